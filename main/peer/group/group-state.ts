/** The group that this peer belongs to: its identity and roster, and this peer's credentials and rights in it. */
import type {
  DeviceOrPersonKey,
  ForkPoint,
  PeerId,
  PeerKey,
  PersonKey,
} from '../../../shared/model.ts';
import { isTypedFounderId } from '../../../shared/names.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { deviceDeletionIn } from '../../../shared/record/device-deletion.ts';
import { deletingAdminIn } from '../../../shared/record/erasure.ts';
import { LearnerDirectory } from '../../../shared/record/directories/learner-directory.ts';
import type { Admission } from '../../../shared/record/membership.ts';
import { Roster } from '../../../shared/record/roster/roster.ts';
import { must } from '../../../shared/util/assert.ts';
import {
  AdmissionControl,
  type AdmissionDeps,
  type ReadonlyRoster,
} from '../admission/admission-control.ts';
import { ForkEvidence } from '../admission/fork-evidence.ts';
import { TurnedAwayLog } from '../admission/turned-away-log.ts';
import {
  forkPointsOf,
  createGroup,
  decodeRoots,
  encodeRoots,
  type GroupIdentity,
  groupOf,
  isDirectChatRoots,
} from '../keys/group-id.ts';
import { verifySignature } from '../keys/identity.ts';
import type { InviteStore } from '../keys/invite-store.ts';
import { createInvite, bearerInviteOf } from '../keys/invite.ts';
import {
  type Credentials,
  decodeCredentials,
  encodeCredentials,
} from '../network/connection/credentials.ts';
import { RecordVerifier } from '../record/verification.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import { StateWriter } from '../../util/state-writer.ts';
import type { MissingRecords } from './missing-records.ts';
import { isHoleHash } from '../../../shared/protocol/hole-hash.ts';
import { isExpiredForm, isPremature } from '../../../shared/record/expiry.ts';
import { wallNow } from '../../util/clock.ts';

export interface GroupStateDeps extends Pick<
  RuntimeParts,
  'identity' | 'inviteCredentials' | 'logger' | 'metadata' | 'outbox' | 'runner' | 'store'
> {
  readonly inviteStore: InviteStore;
  readonly missingRecords: MissingRecords;
  readonly isMailboxFull: () => boolean;
  readonly onApplication: AdmissionDeps['onApplication'];
  readonly onWithdrawal: AdmissionDeps['onWithdrawal'];
  readonly protocol: number;
  /** A joining peer was turned away, or a member has named another protocol number. */
  readonly onStatusChange: () => void;
  readonly wouldBeRefused: (peer: ConnectedPeer) => boolean;
}

/** The group's identity, and the checks that depend on it. */
export interface KnownGroup extends GroupIdentity {
  readonly verifier: RecordVerifier;
  readonly admissionControl: AdmissionControl;
  readonly forkEvidence: ForkEvidence;
}

export class GroupState {
  /** This peer's public key. */
  readonly self: PeerKey;
  readonly learners = new LearnerDirectory(
    (message) => this.hasValidSignature(message),
    () => this.roster,
  );
  readonly turnedAway = new TurnedAwayLog({
    roster: () => this.roster,
    isSelfPerson: (key) => this.isSelfPerson(key),
    isMailboxFull: () => this.#deps.isMailboxFull(),
    protocol: () => this.#deps.protocol,
    onChange: () => this.#deps.onStatusChange(),
  });
  readonly #deps: GroupStateDeps;
  /** No host lists its failures: each start renews the invite, and a service's home folder is often read-only. */
  readonly #inviteWriter: StateWriter;
  #knownGroup: KnownGroup | null = null;
  #roster = new Roster(null, { hasValidSignature: () => false, verify: verifySignature });
  #firstEntryHash: Uint8Array | null = null;
  #founderId: PeerId | null = null;
  #joinCredentials: Credentials | null = null;
  readonly #protocols = new Map<PeerKey, number>();

  constructor(deps: GroupStateDeps) {
    this.#deps = deps;
    this.#inviteWriter = new StateWriter(deps.logger);
    this.self = deps.identity.publicKey;
    const stored = deps.store.stored.group;
    if (stored === null) return;
    const joinCredentials = decodeCredentials(stored.credentials);
    if (joinCredentials.ok) this.#joinCredentials = joinCredentials.value;
    this.initialise(groupOf(must(decodeRoots(stored.roots), 'the stored group roots are valid')));
  }

  /** This peer's protocol number. */
  get protocol(): number {
    return this.#deps.protocol;
  }

  /** The highest protocol number in a member's HELLOs and letters; 0 if there were none. */
  protocolOf(key: PeerKey): number {
    return key === this.self ? this.protocol : (this.#protocols.get(key) ?? 0);
  }

  trackProtocol(member: PeerKey, protocol: number): void {
    if (protocol <= this.protocolOf(member)) return;
    this.#protocols.set(member, protocol);
    this.#deps.onStatusChange();
  }

  /** Null until the peer has founded, resumed or joined a group. */
  get knownGroup(): KnownGroup | null {
    return this.#knownGroup;
  }

  /** Null until the group is known: a joining peer admits nobody. */
  get admissionControl(): AdmissionControl | null {
    return this.#knownGroup?.admissionControl ?? null;
  }

  /** The group's id; while joining, the one in the invite link. Null if there is neither. */
  get id(): Uint8Array | null {
    return this.#knownGroup?.id ?? this.#deps.inviteCredentials.groupId;
  }

  /** The credentials with which this peer joined; null for a founder. */
  get joinCredentials(): Credentials | null {
    return this.#joinCredentials;
  }

  /** The admission that this peer has signed to join with an invite link. */
  get ownAdmission(): Admission | null {
    return this.#joinCredentials?.kind === 'invited' ? this.#joinCredentials.admission : null;
  }

  /** Empty until the group is known. */
  get roster(): ReadonlyRoster {
    return this.#roster;
  }

  /** Only `Directories` may change the roster. */
  get mutableRoster(): Roster {
    return this.#roster;
  }

  /** The hash of entry 1, which only admitted peers know. Null while this peer has no history. */
  get firstEntryHash(): Uint8Array | null {
    return this.#firstEntryHash;
  }

  /** Whether the founder has chosen an id. Such a group forks only on a command. False while this peer has no history. */
  get hasTypedIds(): boolean {
    return this.#founderId !== null && isTypedFounderId(this.#founderId);
  }

  /** The id in entry 1; null while this peer has no history. */
  get founderId(): PeerId | null {
    return this.#founderId;
  }

  /** The group's forks, in log order. */
  get forks(): readonly ForkPoint[] {
    return this.#knownGroup === null ? [] : forkPointsOf(this.#knownGroup.roots);
  }

  /** Whether this peer's user is an admin. Pending appointments count. */
  get isAdmin(): boolean {
    return this.roster.admins.has(this.self);
  }

  /** Whether this peer is a member of a group that others can join now. */
  get mayInvite(): boolean {
    const { knownGroup, roster, self } = this;
    if (this.#deps.missingRecords.areRightsUnknown) return false;
    if (knownGroup === null || isDirectChatRoots(knownGroup.roots)) return false;
    return roster.isAuthorised(self) && !roster.departed.has(self);
  }

  /** Whether a committed voter set has bound this peer's current id to its key. */
  get isOwnIdCommitted(): boolean {
    return this.#deps.runner.isBoundTo(this.self, this.#deps.metadata.current.selfId);
  }

  /** Whether `key` has never been a voter. Always false while this peer is joining and may lack voter sets. */
  readonly isKnownNeverToHaveVoted = (key: PeerKey): boolean =>
    (this.isOwnIdCommitted || this.learners.isFinalLearner(this.self)) &&
    !this.#deps.runner.wasEverVoter(key);

  /** Whether `key` was never a voter and is no learner. All such peers share one read budget. */
  readonly isStranger = (key: PeerKey): boolean =>
    this.isKnownNeverToHaveVoted(key) && !this.learners.isFinalLearner(key);

  /** Whether `key` is in the newest voter set. */
  readonly hasVote = (who: PeerKey): boolean =>
    this.#deps.runner.replica?.status().members.some(({ key, voter }) => voter && key === who) ===
    true;

  /** Whether an admin's ban of browsers applies to this learner. A learner with a vote is exempt, so that it can hand the vote over. */
  isForbiddenIfBrowser(key: PeerKey): boolean {
    return this.learners.areBrowsersForbidden && !this.hasVote(key);
  }

  /**
   * This peer's user. A linked device takes the person from its device link, because its own admission is at the end of the log
   * and arrives last.
   */
  get selfPerson(): PersonKey {
    const linked =
      this.#joinCredentials?.kind === 'invited' ? this.#joinCredentials.person : undefined;
    return linked ?? this.roster.personOf(this.self);
  }

  /** The person who owns a device. Pending admissions count. */
  readonly personOf = (key: DeviceOrPersonKey): PersonKey =>
    key === this.self ? this.selfPerson : this.roster.personOf(key);

  /** All devices that the owner of `key` has ever had. */
  devicesOf(key: PeerKey): readonly PeerKey[] {
    const { roster } = this;
    if (!roster.hasLinkedDevices || !roster.admittedDevices.has(key)) return [key];
    const person = roster.personOf(key);
    return [...roster.admittedDevices.keys()].filter(
      (device) => roster.personOf(device) === person,
    );
  }

  /**
   * The devices whose message a `DEVICE_DELETION` may erase. Empty for other records, and unless the roster confirms that the author is a
   * member and that all these devices belong to one person. The record's own proof is not enough: it stays valid after a retirement, and
   * anyone who has seen a used device link can construct such a proof.
   */
  readonly devicesErasedBy = (deletion: Message): readonly PeerKey[] => {
    const proof = deviceDeletionIn(deletion.body);
    if (proof?.by !== deletion.author || !this.roster.isAuthorised(proof.by)) return [];
    const devices = proof.path.flatMap(({ invite, joiner }) => [invite.maker, joiner]);
    const person = this.personOf(proof.by);
    const isOnePerson = devices.every((device) => this.personOf(device) === person);
    return isOnePerson && this.#knownGroup?.verifier.isValidDeletion(deletion) === true
      ? devices
      : [];
  };

  /**
   * Whether a tombstone rests on the deletion of a member who is not known ever to have been an admin. It must not become pending, or it
   * could be ordered in place of the whole record. A former admin's passes, because a fork makes final tombstones pending again. An entry is
   * judged later (void-erasures.ts), since it precedes its deletion, and perhaps the admin's appointment.
   */
  readonly isWithheld = ({ author, body }: Message, from?: PeerKey): boolean => {
    // Only its author may take a message back before its expiry.
    if (isExpiredForm(body)) return from !== author && isPremature(body, wallNow());
    const deleter = deletingAdminIn(body);
    return deleter !== null && !this.roster.wasEverAdmin(deleter);
  };

  /** Whether `key` is this peer's user, or one of the user's devices. */
  isSelfPerson(key: DeviceOrPersonKey): boolean {
    return this.personOf(key) === this.selfPerson;
  }

  readonly hasValidSignature = (message: Message): boolean =>
    this.#knownGroup?.verifier.isSignedByAuthor(message) === true;

  /** See {@link RecordVerifier.isIntact}. */
  readonly isIntact = (message: Message): boolean =>
    this.#knownGroup?.verifier.isIntact(message) === true;

  /** Founds a new group. */
  async create(isDirect: boolean): Promise<void> {
    const group = createGroup(this.self, isDirect);
    this.initialise(group);
    // The invite is saved before this peer listens: a local peer that is already dialling looks for it at once. If the start fails,
    // the invite is never used.
    await this.saveLocalInvite(group);
  }

  initialise(group: GroupIdentity): void {
    const { outbox, runner } = this.#deps;
    const { roots } = group;
    const checks = { hasValidSignature: this.hasValidSignature, verify: verifySignature };
    this.#roster = new Roster(roots.founder, checks, forkPointsOf(roots), isDirectChatRoots(roots));
    const admissionControl = new AdmissionControl(group, {
      self: this.self,
      roster: this.#roster,
      areRightsUnknown: () => this.#deps.missingRecords.areRightsUnknown,
      mayHideRevokedInvite: () => this.#deps.missingRecords.isUnrecordedInviteRevoked === 'unknown',
      commitIndex: () => runner.commitIndex,
      hasQuorum: () => runner.replica?.status().established === true,
      leads: () => (runner.replica?.inspect().leading ?? null) !== null,
      isCatchingUp: () => !runner.isCaughtUp,
      isMailboxFull: this.#deps.isMailboxFull,
      onApplication: this.#deps.onApplication,
      onWithdrawal: this.#deps.onWithdrawal,
      wouldBeRefused: this.#deps.wouldBeRefused,
      writeRecord: (type, value, sentAt) => outbox.sendWithoutEvent(type, value, sentAt),
      protocol: this.#deps.protocol,
      onTurnedAway: (admission, name, protocol) => this.turnedAway.track(admission, name, protocol),
    });
    const forkEvidence = new ForkEvidence(group, admissionControl);
    const verifier = new RecordVerifier(group.origin);
    this.#knownGroup = { ...group, admissionControl, forkEvidence, verifier };
  }

  /** Persists the group; `first` is entry 1 if this peer is the founder. */
  save({ origin, roots }: GroupIdentity, first: Entry | null): Promise<void> {
    const credentials =
      this.#joinCredentials === null ? new Uint8Array(0) : encodeCredentials(this.#joinCredentials);
    return this.#deps.store.saveGroup(
      { id: origin, roots: encodeRoots(roots), credentials },
      first,
    );
  }

  /** Stores an invite on this machine, so that the user's other local peers need only an address to join. */
  async saveLocalInvite({ id, origin }: GroupIdentity): Promise<void> {
    const { identity, inviteStore } = this.#deps;
    const bearerInvite = bearerInviteOf(identity, createInvite(identity, { until: 0, uses: 0 }));
    await this.#inviteWriter.writeAsync('local invite', async () => {
      const saved = await inviteStore.put({ groupId: id, origin, bearerInvite });
      if (!saved.ok) throw new Error(saved.error);
    });
  }

  /** Afterwards the local invite is not written again, so the host can remove it. */
  close(): Promise<void> {
    return this.#inviteWriter.close();
  }

  trackFirstEntry({ epoch, hash, seq }: Entry): void {
    if (seq !== 1) return;
    if (!isHoleHash(hash)) this.#firstEntryHash = hash.slice();
    this.#founderId = epoch.leader;
  }

  /** Derives the credentials for joining from this peer's invite, and keeps them. */
  createJoinCredentials(knock: Uint8Array): Credentials {
    return (this.#joinCredentials = this.#deps.inviteCredentials.credentials(knock));
  }
}
