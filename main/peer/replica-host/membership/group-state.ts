/** The group that this peer belongs to: its identity and roster, and this peer's credentials and rights in it. */
import { must } from '../../../../shared/assert.ts';
import { FEATURE, hasFeature, hasLearnerFlag } from '../../../../shared/features.ts';
import type { ForkPoint, PeerKey, PersonKey } from '../../../../shared/model.ts';
import type { ConnectedPeer } from '../../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../../shared/protocol/types.ts';
import { deviceDeletionIn } from '../../../../shared/record/device-deletion.ts';
import { LearnerDirectory } from '../../../../shared/record/learner-directory.ts';
import type { Admission } from '../../../../shared/record/membership.ts';
import { Roster } from '../../../../shared/record/roster.ts';
import {
  forkPointsOf,
  createGroup,
  decodeRoots,
  encodeRoots,
  type GroupIdentity,
  groupOf,
  isChatRoots,
} from '../../keys/group-id.ts';
import { verifySignature } from '../../keys/identity.ts';
import type { InviteStore } from '../../keys/invite-store.ts';
import { createInvite, ticketOf } from '../../keys/invite.ts';
import {
  type Credentials,
  decodeCredentials,
  encodeCredentials,
} from '../../network/connection/credentials.ts';
import type { AuthenticatedPeer, Refusal } from '../../network/connections.ts';
import { RecordVerifier } from '../../record/verification.ts';
import type { BaseParts } from '../base-parts.ts';
import { NO_BROWSERS } from './admission-refusals.ts';
import { AdmissionControl, type ReadonlyRoster } from './admission-control.ts';
import { refusalFor } from './id-conflicts.ts';
import type { InviteCredentials } from './invite-credentials.ts';
import { TurnedAwayLog } from './turned-away-log.ts';

export interface GroupStateDeps extends Pick<
  BaseParts,
  'core' | 'identity' | 'logger' | 'metadata' | 'outbox' | 'store'
> {
  /** Used until the group is known. */
  readonly invite: InviteCredentials;
  readonly inviteStore: InviteStore;
  readonly onTurnedAway: () => void;
}

/** The group's identity, and the checks that depend on it. */
export interface KnownGroup extends GroupIdentity {
  readonly verifier: RecordVerifier;
  readonly admissionControl: AdmissionControl;
}

const OUTDATED_MAX = 1_000;

const LACKS_MULTI_DEVICE: Refusal = {
  code: 'TOO_OLD',
  message: 'people in this group have several devices, which this app does not know',
};

export class GroupState {
  /** This peer's public key. */
  readonly self: PeerKey;
  readonly learners = new LearnerDirectory(
    (message) => this.hasValidSignature(message),
    () => this.roster,
  );
  readonly turnedAway = new TurnedAwayLog({
    roster: () => this.roster,
    isSelf: (key) => this.isSelf(key),
    onChange: () => this.#deps.onTurnedAway(),
  });
  readonly #deps: GroupStateDeps;
  #known: KnownGroup | null = null;
  #roster = new Roster(null, { hasValidSignature: () => false, verify: verifySignature });
  #firstEntryHash: Uint8Array | null = null;
  /** Null for a founder. */
  #joinCredentials: Credentials | null = null;
  /** Joining peers whose last HELLO lacked a feature that the group needs. */
  readonly #outdated = new Set<PeerKey>();

  constructor(deps: GroupStateDeps) {
    this.#deps = deps;
    this.self = deps.identity.publicKey;
    const stored = deps.store.stored.group;
    if (stored === null) return;
    const joinCredentials = decodeCredentials(stored.credentials);
    if (joinCredentials.ok) this.#joinCredentials = joinCredentials.value;
    this.initialise(groupOf(must(decodeRoots(stored.roots), 'the stored group roots are valid')));
  }

  /** Null until the peer has founded, resumed or joined a group. */
  get known(): KnownGroup | null {
    return this.#known;
  }

  /** The group's id; while joining, the one in the invite link. Null if there is neither. */
  get id(): Uint8Array | null {
    return this.#known?.id ?? this.#deps.invite.groupId;
  }

  /** The admission that this peer has signed to join with an invite link. */
  get admission(): Admission | null {
    return this.#joinCredentials?.kind === 'invited' ? this.#joinCredentials.admission : null;
  }

  /** Empty until the group is known. */
  get roster(): ReadonlyRoster {
    return this.#roster;
  }

  /**
   * Only two components may change the roster: `Directories` applies records, and `AccessEnforcer` applies the evidence of this
   * peer's own removal.
   */
  get mutableRoster(): Roster {
    return this.#roster;
  }

  /** The hash of entry 1, which only admitted peers know. Null while this peer has no history. */
  get firstEntryHash(): Uint8Array | null {
    return this.#firstEntryHash;
  }

  /** The group's forks, in log order. */
  get forks(): readonly ForkPoint[] {
    return this.#known === null ? [] : forkPointsOf(this.#known.roots);
  }

  /** Whether this peer's user is an admin. Pending appointments count. */
  get isAdmin(): boolean {
    return this.roster.admins.has(this.self);
  }

  /** Whether a committed voter set has bound this peer's current id to its key. */
  get isBound(): boolean {
    return this.#deps.core.isBoundTo(this.self, this.#deps.metadata.current.selfId);
  }

  /** Whether `key` has never been a voter. Always false while this peer is joining and may lack voter sets. */
  readonly wasNeverVoter = (key: PeerKey): boolean =>
    (this.isBound || this.learners.isFinal(this.self)) && !this.#deps.core.isBound(key);

  /** Whether `key` was never a voter and is no learner. All such peers share one read budget. */
  readonly isStranger = (key: PeerKey): boolean =>
    this.wasNeverVoter(key) && !this.learners.isFinal(key);

  /** Whether `key` is in the newest voter set. */
  readonly hasVote = (who: PeerKey): boolean =>
    this.#deps.core.replica?.status().members.some(({ key, voter }) => voter && key === who) ===
    true;

  /**
   * The refusal for a peer whose id or promised epoch contradicts the voter sets, whose id belongs to a learner, or whose app is too
   * old.
   */
  readonly refusalFor = (peer: ConnectedPeer): Refusal | null =>
    this.#outdated.has(peer.key)
      ? LACKS_MULTI_DEVICE
      : refusalFor(peer, this.#deps.core.known, this.learners.memberWithId(peer.id));

  /**
   * The refusal for a learner while an admin has forbidden browsers. A learner that is still a voter is accepted, because it has
   * to hand over its vote.
   */
  refusalForLearner(key: PeerKey): Refusal | null {
    return this.learners.areForbidden && !this.hasVote(key) ? NO_BROWSERS : null;
  }

  /**
   * This peer's user. A linked device takes the person from its device link, because its own admission is at the end of the log
   * and arrives last.
   */
  get person(): PersonKey {
    const linked =
      this.#joinCredentials?.kind === 'invited' ? this.#joinCredentials.person : undefined;
    return linked ?? this.roster.personOf(this.self);
  }

  /** The person who owns a device. Pending admissions count. */
  readonly personOf = (key: PeerKey): PersonKey =>
    key === this.self ? this.person : this.roster.personOf(key);

  /** All devices that the owner of `key` has ever had. */
  everyDeviceOf(key: PeerKey): readonly PeerKey[] {
    const { roster } = this;
    if (!roster.hasLinkedDevices || !roster.admittedDevices.has(key)) return [key];
    const person = roster.personOf(key);
    return [...roster.admittedDevices.keys()].filter(
      (device) => roster.personOf(device) === person,
    );
  }

  /**
   * The devices whose message a `DEVICE_DELETION` may erase. Empty for other records, and unless the roster confirms that the
   * author is a member and that all these devices belong to one person. The record's own proof is not enough: it stays valid
   * after a retirement, and anyone who has seen a used device link can make one.
   */
  readonly devicesErasedBy = (deletion: Message): readonly PeerKey[] => {
    const proof = deviceDeletionIn(deletion.body);
    if (proof?.by !== deletion.author || !this.roster.isMember(proof.by)) return [];
    const devices = proof.path.flatMap(({ invite, who }) => [invite.maker, who]);
    const person = this.personOf(proof.by);
    const isOnePerson = devices.every((device) => this.personOf(device) === person);
    return isOnePerson && this.#known?.verifier.isValidDeletion(deletion) === true ? devices : [];
  };

  /** Whether `key` is this peer's user, or one of the user's devices. */
  isSelf(key: PeerKey): boolean {
    return this.personOf(key) === this.person;
  }

  /** Verifies the author's signature. */
  readonly hasValidSignature = (message: Message): boolean =>
    this.#known?.verifier.isSignedByAuthor(message) === true;

  /** See {@link RecordVerifier.isIntact}. */
  readonly isIntact = (message: Message): boolean =>
    this.#known?.verifier.isIntact(message) === true;

  /** Founds a new group. */
  async create(isDirect: boolean): Promise<void> {
    const group = createGroup(this.self, isDirect);
    this.initialise(group);
    // The invite is saved before this peer listens: a local peer that is already dialling looks for it at once. If the start fails,
    // the invite is never used.
    await this.saveLocalInvite(group);
  }

  initialise(group: GroupIdentity): void {
    const { core, outbox } = this.#deps;
    const { roots } = group;
    const checks = { hasValidSignature: this.hasValidSignature, verify: verifySignature };
    this.#roster = new Roster(roots.founder, checks, forkPointsOf(roots), isChatRoots(roots));
    const admissionControl = new AdmissionControl(group, {
      roster: this.#roster,
      commitIndex: () => core.commitIndex,
      hasQuorum: () => core.replica?.status().established === true,
      isCatchingUp: () => !core.isCaughtUp,
      wouldBeRefused: (peer) => this.refusalFor(peer) !== null,
      writeRecord: (type, content) => outbox.trySendAutomatic(type, content),
      onRefused: (admission, name) => this.turnedAway.track(admission, name),
    });
    this.#known = { ...group, admissionControl, verifier: new RecordVerifier(group.origin) };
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
  async saveLocalInvite({ id }: GroupIdentity): Promise<void> {
    const { identity, inviteStore, logger } = this.#deps;
    const ticket = ticketOf(identity, createInvite(identity, { until: 0, uses: 0 }));
    const saved = await inviteStore.put({ group: id, ticket });
    if (!saved.ok) logger.warn('invite-not-kept', { why: saved.error });
  }

  trackFirstEntry({ hash, seq }: Pick<Entry, 'hash' | 'seq'>): void {
    if (seq === 1) this.#firstEntryHash = hash.slice();
  }

  /** The pre-shared keys that this peer offers or accepts in a KNOCK. */
  knockKeys(): Promise<readonly Uint8Array[]> {
    return this.#known === null
      ? this.#deps.invite.keys()
      : Promise.resolve(this.#known.admissionControl.knockKeys());
  }

  /** A member whose log does not hold its own admission yet presents the credentials with which it joined. */
  credentials(knock: Uint8Array): Credentials {
    if (this.#known === null) {
      this.#joinCredentials = this.#deps.invite.credentials(knock);
      return this.#joinCredentials;
    }
    const credentials =
      this.#known.admissionControl.credentialsOf(this.self) ?? this.#joinCredentials;
    return must(credentials, 'a member has founded the group, or has joined with credentials');
  }

  /** Authorises an authenticated peer; null accepts the connection. */
  authorise(remote: AuthenticatedPeer): Promise<Refusal | null> {
    const { features = 0, peer } = remote;
    this.#trackOutdated(peer.key, features);
    const ban = hasLearnerFlag(features) ? this.refusalForLearner(peer.key) : null;
    if (ban !== null)
      return Promise.resolve(this.#known?.admissionControl.refusalIfRemoved(peer.key) ?? ban);
    return (
      this.#known?.admissionControl.authorise(remote) ??
      Promise.resolve(this.#deps.invite.authorise(remote))
    );
  }

  /**
   * Remembers a joining peer whose app is too old. It is refused only after this peer has authenticated itself, since it
   * would not show the reason of an unauthenticated refusal.
   */
  #trackOutdated(key: PeerKey, features: number): void {
    const isOld = !hasFeature(features, FEATURE.devices) && !this.roster.isMember(key);
    if (!isOld || this.#known?.admissionControl.requiresMultiDevice !== true) {
      this.#outdated.delete(key);
      return;
    }
    // Any holder of an invite can try any number of keys.
    if (this.#outdated.size >= OUTDATED_MAX) this.#outdated.clear();
    this.#outdated.add(key);
  }

  hasMembershipProof(remote: AuthenticatedPeer): boolean {
    return (this.#known?.admissionControl ?? this.#deps.invite).hasMembershipProof(remote);
  }
}
