/** The member directory: names, topics and features as declared in the log, and which members are connected or reachable. */
import {
  type Features,
  FEATURES_OF_MAIL_APPS,
  recordFeaturesIn,
  hasLearnerFlag,
} from '../../../../shared/features.ts';
import { BlobDirectory } from '../../../../shared/mailbox/blob-directory.ts';
import { MailDirectory } from '../../../../shared/mailbox/directory.ts';
import {
  isLive,
  type MemberDevice,
  type PeerId,
  type PeerKey,
  type PeerView,
  type ReplicaStatus,
  type TopicView,
} from '../../../../shared/model.ts';
import type { ConnectedPeer } from '../../../../shared/protocol/ready.ts';
import type { Entry, Message } from '../../../../shared/protocol/types.ts';
import { PushDirectory } from '../../../../shared/push/directory.ts';
import { encodeFeatures } from '../../../../shared/record/contents.ts';
import { AliasDirectory } from '../../../../shared/record/direct.ts';
import { GroupProfile } from '../../../../shared/record/group-profile.ts';
import { FEATURES, RETIREMENT } from '../../../../shared/record/record-types.ts';
import { isControlRecord, recordTypeOf } from '../../../../shared/record/record.ts';
import { TopicDirectory } from '../../../../shared/record/topic-directory.ts';
import { verifySignature } from '../../keys/identity.ts';
import type { Outbox } from '../commands/outbox.ts';
import type { PeerNetwork } from '../runtime/network.ts';
import { votersIn } from '../runtime/status.ts';
import type { GroupState } from './group-state.ts';

export interface MembersDeps {
  readonly group: GroupState;
  readonly network: Pick<PeerNetwork, 'connections'>;
  readonly outbox: Outbox;
  /** The features of this build. */
  readonly features: Features;
}

export class Members {
  /** The group's relays, and its devices' mail keys. */
  readonly mail: MailDirectory;
  readonly blobs: BlobDirectory;
  readonly push: PushDirectory;
  /** Empty unless the group is a direct chat. */
  readonly aliases = new AliasDirectory();
  readonly #deps: MembersDeps;
  readonly #profile: GroupProfile;
  readonly #topics: TopicDirectory;
  readonly #connected = new Map<PeerId, PeerKey>();
  /** For each connected member, the peers that its last heartbeat reported as reachable. */
  readonly #reachableVia = new Map<PeerId, readonly PeerId[]>();
  /** The features in each member's last HELLO, and this peer's own. */
  readonly #features = new Map<PeerKey, Features>();
  /** The peers whose last HELLO said that they are learners. */
  readonly #announcedLearners = new Set<PeerKey>();
  #hasAnnouncedFeatures = false;
  /** The voters while there is no quorum; otherwise empty. */
  #neededVoters: readonly PeerId[] = [];

  constructor(deps: MembersDeps) {
    this.#deps = deps;
    this.#features.set(deps.group.self, recordFeaturesIn(deps.features));
    this.#profile = new GroupProfile(deps.group.isSigned, () => deps.group.roster);
    this.#topics = new TopicDirectory(deps.group.isSigned);
    this.mail = new MailDirectory({ isSigned: deps.group.isSigned, verify: verifySignature });
    this.blobs = new BlobDirectory(deps.group.isSigned);
    this.push = new PushDirectory(deps.group.isSigned);
  }

  /** Oldest first. */
  get topics(): readonly TopicView[] {
    return this.#topics.all;
  }

  /** Empty while the group has no name. */
  get groupName(): string {
    return this.#profile.groupName;
  }

  get connected(): ReadonlyMap<PeerId, PeerKey> {
    return this.#connected;
  }

  /** Members that have left permanently, and have not come back since. */
  get departed(): ReadonlySet<PeerKey> {
    return this.#profile.departed;
  }

  hasAnnouncedLearner(key: PeerKey): boolean {
    return this.#announcedLearners.has(key);
  }

  /** Whether the log, or else the member's HELLO, says that the member is a learner. */
  isLearner(key: PeerKey): boolean {
    return this.hasAnnouncedLearner(key) || this.#deps.group.learners.has(key);
  }

  /** Adds what the replica does not know of a member: its newest name, its admission, and indirect reachability. */
  describe(
    member: MemberDevice,
    { members, peers }: Pick<ReplicaStatus, 'members' | 'peers'>,
  ): MemberDevice {
    const { id, key } = member;
    const person = this.#deps.group.personOf(key);
    const first = person === key ? member : members.find((one) => one.key === person);
    const name = this.#profile.nameOf(person) ?? (first ?? member).name;
    // A learner enters no voter set, and announces no name unless it changes it.
    const admitted = this.isLearner(key)
      ? this.#deps.group.roster?.admittedDevices.get(key)?.seq
      : null;
    const joined = admitted ?? this.#profile.joinedOf(key);
    // The HELLO wins over the log: a member may have downgraded, and older apps announce nothing.
    const features =
      this.#features.get(key) ?? (this.#profile.featuresOf(key) || this.#impliedFeatures(key));
    const isIndirect = key !== this.#deps.group.self && this.#isOnlyIndirectlyReachable(id, peers);
    return {
      ...member,
      name,
      ...this.#membershipOf(key),
      ...this.#deviceLinkOf(key),
      ...this.#profile.seniorityOf(person),
      ...(joined !== null && { joined }),
      ...(features !== 0 && { features }),
      ...(this.#profile.departed.has(key) && { departed: true as const }),
      ...(this.isLearner(key) && { learner: true as const }),
      ...(isIndirect && { heard: true as const }),
    };
  }

  /**
   * The features that a member must have if it has mail keys or is a learner. It can announce its features only with a quorum,
   * for which a member that joined by mail may wait long.
   */
  #impliedFeatures(key: PeerKey): Features {
    return this.mail.hasKeys(key) || this.isLearner(key) ? FEATURES_OF_MAIL_APPS : 0;
  }

  /** The name that this device has last announced; null if there is none. */
  get announcedName(): string | null {
    return this.#profile.announcedBy(this.#deps.group.self);
  }

  /**
   * Records this build's features in the log, unless they are there. Call it only with a quorum: the first release shows a
   * placeholder row for an unknown record while that is pending.
   */
  announceFeatures(): void {
    const { group, outbox } = this.#deps;
    const own = this.#features.get(group.self) ?? 0;
    if (this.#hasAnnouncedFeatures || this.#profile.featuresOf(group.self) === own) return;
    this.#hasAnnouncedFeatures = true;
    void outbox.trySendAutomatic(FEATURES, encodeFeatures(own));
  }

  #isOnlyIndirectlyReachable(id: PeerId, peers: readonly PeerView[]): boolean {
    const peer = peers.find((one) => one.id === id);
    if (peer !== undefined && isLive(peer)) return false;
    return [...this.#reachableVia.values()].some((ids) => ids.includes(id));
  }

  /** Records the peers that a member's heartbeat reports as reachable. They are up, so their dial backoff is reset. */
  trackReachable(via: PeerId, ids: readonly PeerId[]): void {
    this.#reachableVia.set(via, ids);
    this.#deps.network.connections?.resetBackoff(ids);
  }

  #deviceLinkOf(key: PeerKey): Pick<MemberDevice, 'person' | 'linkedBy' | 'linkedAt'> {
    const { group } = this.#deps;
    const person = group.personOf(key);
    if (person === key) return {};
    const { admission, voucher } = group.roster?.admittedDevices.get(key) ?? {};
    const link = admission &&
      voucher && { linkedBy: admission.invite.maker, linkedAt: voucher.sentAt };
    return { person, ...link };
  }

  #membershipOf(
    key: PeerKey,
  ): Pick<
    MemberDevice,
    | 'admin'
    | 'removed'
    | 'retired'
    | 'removedBy'
    | 'uninvited'
    | 'invitedBy'
    | 'invitedWith'
    | 'admitted'
  > {
    const roster = this.#deps.group.roster;
    if (roster === undefined) return {};
    const device = roster.admittedDevices.get(key);
    const removal = roster.removed.get(key);
    const inviter = roster.admittedDevices.get(roster.personOf(key))?.admission?.invite.maker;
    // An honest voter was admitted before it entered a voter set.
    const isUninvited = device === undefined && this.#profile.sinceOf(key) !== null;
    return {
      ...(roster.admins.has(key) && { admin: true }),
      ...(removal !== undefined && { removed: true, removedBy: roster.personOf(removal.author) }),
      ...(recordTypeOf(removal?.body) === RETIREMENT && { retired: true }),
      ...(isUninvited && { uninvited: true }),
      ...(inviter !== undefined && { invitedBy: roster.personOf(inviter) }),
      ...(device?.admission && { invitedWith: device.admission.invite.key }),
      ...(device?.admission && device.seq !== null && { admitted: device.seq }),
    };
  }

  onConnected({ id, key }: ConnectedPeer, features: Features): void {
    this.#features.set(key, recordFeaturesIn(features));
    if (hasLearnerFlag(features)) this.#announcedLearners.add(key);
    else this.#announcedLearners.delete(key);
    this.#connected.set(id, key);
  }

  /** Returns the key of the peer that was connected. */
  onDisconnected(id: PeerId): PeerKey | null {
    const key = this.#connected.get(id) ?? null;
    this.#connected.delete(id);
    this.#reachableVia.delete(id);
    return key;
  }

  /** Passes a committed voter set to the roster, which learns from it which members have followed a fork. */
  applyVoters(entry: Entry): void {
    const voters = votersIn(entry).map(({ key }) => key);
    this.#deps.group.mutableRoster?.applyVoters(entry.seq, voters);
  }

  /** Call in log order. Returns what the entry may have changed. */
  applyFinal(entry: Entry): 'roster' | 'profile' | null {
    const { admissionControl, mutableRoster: roster } = this.#deps.group;
    if (entry.kind === 'voters') {
      this.applyVoters(entry);
      return this.#profile.trackVoters(entry.seq, votersIn(entry)) ? 'profile' : null;
    }
    if (entry.kind !== 'message' || !isControlRecord(entry.body)) return null;
    if (roster !== undefined && this.#topics.applyFinal(entry, roster)) return 'profile';
    this.push.applyFinal(entry);
    this.aliases.apply(entry);
    if (roster !== undefined) this.blobs.applyFinal(entry, roster);
    const isMail = roster !== undefined && this.mail.applyFinal(entry, roster);
    if (this.#deps.group.learners.applyFinal(entry)) return 'profile';
    const isRenamed = this.#profile.applyFinal(entry);
    if (roster?.applyFinal(entry) === true) {
      admissionControl?.onFinal(entry);
      return 'roster';
    }
    return isRenamed || isMail ? 'profile' : null;
  }

  /** Returns whether the message may have changed something. */
  applyPending(message: Message): boolean {
    if (!isControlRecord(message.body)) return false;
    const roster = this.#deps.group.mutableRoster;
    if (roster !== undefined && this.#topics.applyPending(message, roster)) return true;
    this.push.applyPending(message);
    this.aliases.apply(message);
    this.blobs.applyPending(message);
    if (this.mail.applyPending(message)) return true;
    if (this.#deps.group.learners.applyPending(message)) return true;
    const isRenamed = this.#profile.applyPending(message);
    return roster?.applyPending(message) === true || isRenamed;
  }

  trackQuorum({ established, lists }: Pick<ReplicaStatus, 'established' | 'lists'>): void {
    this.#neededVoters = established ? [] : lists.flat();
  }

  /** Without a quorum the voters are dialled without backoff, since nothing signals the end of a partition. */
  resetVoterBackoff(): void {
    this.#deps.network.connections?.resetBackoff(this.#neededVoters);
  }
}
