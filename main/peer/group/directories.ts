/** Applies each control record, pending or final, to the roster and to the directories: the state derived from control records. */
import { BlobDirectory } from '../../../shared/mailbox/blob-directory.ts';
import { MailDirectory } from '../../../shared/mailbox/directory.ts';
import type { Trust } from '../../../shared/mailbox/finality.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { votersIn } from '../../../shared/protocol/wire/entry-codec.ts';
import { PushDirectory } from '../../../shared/push/directory.ts';
import { DeviceProofDirectory } from '../../../shared/record/device-proof.ts';
import { DhtSecretDirectory } from '../../../shared/record/roster/dht-secret.ts';
import { AliasDirectory } from '../../../shared/record/direct.ts';
import { HandoverDirectory } from '../../../shared/record/handover.ts';
import { ProfileDirectory } from '../../../shared/record/directories/profile-directory.ts';
import { ReachDirectory } from '../../../shared/record/reach.ts';
import { isReplayedRecord } from '../../../shared/record/record.ts';
import { ReplacementDirectory } from '../../../shared/record/roster/replacement-directory.ts';
import type { Roster } from '../../../shared/record/roster/roster.ts';
import { TopicDirectory } from '../../../shared/record/directories/topic-directory.ts';
import { VoterDirectory } from '../../../shared/record/roster/voter-directory.ts';
import { verifySignature } from '../keys/identity.ts';
import type { GroupState } from './group-state.ts';
import { AdminChoice } from '../../../shared/record/admin-choice.ts';
import type { ValueOf } from '../../../shared/record/declaration.ts';
import { LIFETIME } from '../../../shared/record/record-types.ts';

/** A directory ignores the record types of the others. Each method returns whether the directory may have changed. */
interface Directory {
  applyPending(message: Message, roster: Roster): boolean;
  /** Called in log order. */
  applyFinal(entry: Entry, roster: Roster): boolean;
}

export class Directories {
  /** The names of the group and its members, and their features. */
  readonly profiles: ProfileDirectory;
  readonly topics: TopicDirectory;
  /** The group's relays, and its devices' mail keys. */
  readonly mail: MailDirectory;
  readonly blobPointers: BlobDirectory;
  readonly push: PushDirectory;
  readonly reach: ReachDirectory;
  readonly lifetime: AdminChoice<ValueOf<typeof LIFETIME>>;
  readonly dhtSecrets: DhtSecretDirectory;
  readonly handovers: HandoverDirectory;
  readonly voters: VoterDirectory;
  readonly replacements: ReplacementDirectory;
  readonly deviceProofs: DeviceProofDirectory;
  /** Empty unless the group is a direct chat. */
  readonly aliases = new AliasDirectory();
  readonly #group: GroupState;
  readonly #all: readonly Directory[];

  constructor(group: GroupState) {
    const { hasValidSignature } = (this.#group = group);
    this.profiles = new ProfileDirectory(hasValidSignature, () => group.roster);
    this.topics = new TopicDirectory(hasValidSignature);
    this.mail = new MailDirectory({ hasValidSignature, verify: verifySignature });
    this.blobPointers = new BlobDirectory(hasValidSignature);
    this.push = new PushDirectory(hasValidSignature);
    this.reach = new ReachDirectory(hasValidSignature);
    this.lifetime = new AdminChoice(LIFETIME, hasValidSignature);
    this.dhtSecrets = new DhtSecretDirectory(hasValidSignature);
    this.handovers = new HandoverDirectory(hasValidSignature, () => group.id);
    this.voters = new VoterDirectory(hasValidSignature);
    this.replacements = new ReplacementDirectory(hasValidSignature);
    this.deviceProofs = new DeviceProofDirectory({
      hasValidSignature,
      verify: verifySignature,
      origin: () => group.knownGroup?.origin,
    });
    const { aliases, blobPointers, handovers, mail, profiles, push, topics, voters } = this;
    this.#all = [
      aliases,
      blobPointers,
      this.deviceProofs,
      this.dhtSecrets,
      group.learners,
      handovers,
      this.lifetime,
      mail,
      profiles,
      push,
      this.reach,
      this.replacements,
      topics,
      voters,
    ];
  }

  /** Whose checkpoints count (M3). */
  trust(welcomed: readonly PeerKey[] = []): Trust {
    const { forks, knownGroup, roster } = this.#group;
    const founders = knownGroup === null ? [] : [knownGroup.roots.founder];
    return {
      voters: new Set([...founders, ...forks.map(({ by }) => by), ...this.voters.keys]),
      isRemoved: (key) => roster.isExclusionFinal(key),
      fork: forks.at(-1) ?? null,
      welcomed,
    };
  }

  /** Passes a committed voter set to the roster, which learns from it which members have followed a fork. */
  applyVoters(entry: Entry): void {
    const voters = votersIn(entry).map(({ key }) => key);
    this.#group.mutableRoster.applyVoters(entry.seq, voters);
  }

  /** Call in log order. Returns whether anything may have changed. */
  applyFinal(entry: Entry): boolean {
    if (entry.kind === 'voters') {
      this.applyVoters(entry);
      this.voters.trackVoters(entry);
      this.dhtSecrets.trackVoters(entry);
      this.profiles.trackVoters(entry.seq, votersIn(entry));
      return true;
    }
    return (
      entry.kind === 'message' &&
      this.#apply(entry, (directory, roster) => directory.applyFinal(entry, roster))
    );
  }

  /** Returns whether anything may have changed. */
  applyPending(message: Message): boolean {
    return this.#apply(message, (directory, roster) => directory.applyPending(message, roster));
  }

  /** Applies a record that proves this peer's own removal, to the roster alone. Returns whether the roster may have changed. */
  applyEvidence(message: Message, stage: 'pending' | 'final-elsewhere'): boolean {
    const roster = this.#group.mutableRoster;
    return stage === 'pending' ? roster.applyPending(message) : roster.applyFinalElsewhere(message);
  }

  /** The roster comes last, so that the directories judge a record by the rights that its author had before it. */
  #apply({ body }: Message, applyTo: (directory: Directory, roster: Roster) => boolean): boolean {
    const roster = this.#group.mutableRoster;
    if (!isReplayedRecord(body)) return false;
    return [...this.#all, roster].map((directory) => applyTo(directory, roster)).includes(true);
  }
}
