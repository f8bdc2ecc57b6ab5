/** Describes each member for the status, from the roster, the directories and the connections. */
import { hasFeature, LIMITATION, limitationsIn } from '../../../shared/features.ts';
import {
  type Features,
  firstDeviceOf,
  isLive,
  type MemberDevice,
  type PeerKey,
  type ReplicaStatus,
} from '../../../shared/model.ts';
import { RETIREMENT } from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import type { Directories } from './directories.ts';
import type { GroupState } from './group-state.ts';
import type { OnlinePeers } from './online-peers.ts';

export interface MemberDescriberDeps extends Pick<RuntimeParts, 'checkedOptions'> {
  readonly directories: Pick<Directories, 'deviceProofs' | 'mail' | 'profiles' | 'replacements'>;
  readonly group: GroupState;
  readonly onlinePeers: OnlinePeers;
}

export class MemberDescriber {
  readonly #deps: MemberDescriberDeps;

  constructor(deps: MemberDescriberDeps) {
    this.#deps = deps;
  }

  /** Whether the log, or else the member's HELLO, says that the member is a learner. */
  #isLearner(key: PeerKey): boolean {
    return this.#deps.onlinePeers.hasAnnouncedLearner(key) || this.#deps.group.learners.has(key);
  }

  /** Every learner is a browser, unless it says that it is a program. */
  isBrowser(key: PeerKey): boolean {
    return this.#isLearner(key) && !hasFeature(this.#featuresOf(key), LIMITATION.program);
  }

  /** The replica's members, and the admitted devices that only the log names: one that took part by mail may never have met this peer, and the replica hears of learners only in its first turn. */
  withLoggedMembers(known: readonly MemberDevice[]): readonly MemberDevice[] {
    const { directories, group } = this.#deps;
    const keys = new Set(known.map(({ key }) => key));
    const learners = Array.from(group.learners.all.values(), ({ member }) => member);
    const named = [...learners, ...directories.mail.members.values()];
    const logged = [...new Map(named.map((member) => [member.key, member])).values()]
      .filter(({ key }) => !keys.has(key) && group.roster.admittedDevices.has(key))
      .map((member) => ({ ...member, voter: false }));
    return logged.length === 0 ? known : [...logged, ...known].sort((a, b) => a.id - b.id);
  }

  /**
   * The replica also remembers a peer whose admission has turned out void. That is no member, and is left out unless it has a part in the
   * group all the same: a vote, a connection or a name in the log.
   */
  isListed({ key, voter }: MemberDevice): boolean {
    const { directories, group, onlinePeers } = this.#deps;
    if (!group.roster.wasRefused(key) || key === group.self) return true;
    return (
      voter || onlinePeers.hasConnectionTo(key) || directories.profiles.nameSeqOf(key) !== null
    );
  }

  /** Extends the replica's view of a member with the newest name, the admission, its app and indirect reachability. */
  describe(
    member: MemberDevice,
    { members, peers }: Pick<ReplicaStatus, 'members' | 'peers'>,
  ): MemberDevice {
    const { directories, group } = this.#deps;
    const { key } = member;
    const { profiles } = directories;
    const person = group.personOf(key);
    const first = firstDeviceOf(person);
    const firstDevice = first === key ? member : members.find((device) => device.key === first);
    const name = profiles.nameOf(person) ?? (firstDevice ?? member).name;
    // A learner's `joinSeq` is the seq of its admission: a learner enters no voter set, and writes no name record unless it is renamed.
    const learnerAdmissionSeq = this.#isLearner(key)
      ? group.roster.admittedDevices.get(key)?.seq
      : null;
    const joinSeq = learnerAdmissionSeq ?? profiles.joinSeqOf(key);
    const features = this.#featuresOf(key);
    const protocol = this.#protocolOf(key);
    const foundedAs = key === group.knownGroup?.roots.founder ? group.founderId : null;
    return {
      ...member,
      name,
      ...(foundedAs !== null && { foundedAs }),
      ...this.#membershipOf(key),
      ...this.#deviceLinkOf(key),
      ...profiles.seniorityOf(person),
      ...(joinSeq !== null && { joinSeq }),
      ...(features !== 0 && { features }),
      ...(protocol !== 0 && { protocol }),
      ...(this.#deps.group.roster.departed.has(key) && { departed: true as const }),
      ...(this.isBrowser(key) && { learner: true as const }),
      ...(this.isHeardOnlyByOthers(member, peers) && { isHeardOnlyByOthers: true as const }),
    };
  }

  isHeardOnlyByOthers({ id, key }: MemberDevice, peers: ReplicaStatus['peers']): boolean {
    const { group, onlinePeers } = this.#deps;
    const isConnected = key === group.self || peers.some((peer) => peer.id === id && isLive(peer));
    return !isConnected && onlinePeers.isHeardByOthers(id);
  }

  #featuresOf(key: PeerKey): Features {
    const { checkedOptions, directories, group, onlinePeers } = this.#deps;
    const announced = key === group.self ? checkedOptions.features : onlinePeers.featuresOf(key);
    return limitationsIn(announced ?? directories.profiles.appOf(key)?.features ?? 0);
  }

  /** 0 if unknown. */
  #protocolOf(key: PeerKey): number {
    const { directories, group, onlinePeers } = this.#deps;
    const connectedWith = onlinePeers.featuresOf(key) === undefined ? 0 : group.protocol;
    const announced = directories.profiles.appOf(key)?.protocol ?? 0;
    return Math.max(connectedWith, announced, group.protocolOf(key));
  }

  #deviceLinkOf(key: PeerKey): Pick<MemberDevice, 'person' | 'linkedBy' | 'linkedAt'> {
    const { group } = this.#deps;
    const person = group.personOf(key);
    if (firstDeviceOf(person) === key) return {};
    const { admission, record } = group.roster.admittedDevices.get(key) ?? {};
    const link = admission &&
      record && { linkedBy: admission.invite.maker, linkedAt: record.sentAt };
    return { person, ...link };
  }

  #membershipOf(key: PeerKey): Partial<MemberDevice> {
    const roster = this.#deps.group.roster;
    const device = roster.admittedDevices.get(key);
    const removal = roster.excluded.get(key);
    const heir = roster.heirs.get(roster.personOf(key));
    const replacedBy =
      heir ?? (removal && this.#deps.directories.replacements.replacementFor(removal));
    const claimsToBe = roster.heirClaimOf(roster.personOf(key));
    const deviceId = this.#deps.directories.deviceProofs.of(key)?.id;
    const maker = roster.admittedDevices.get(firstDeviceOf(roster.personOf(key)))?.admission?.invite
      .maker;
    // Flag a voter without an admission: an honest peer is always admitted before it enters a voter set.
    const isUninvited =
      device === undefined && this.#deps.directories.profiles.nameSeqOf(key) !== null;
    return {
      ...(roster.admins.has(key) && { admin: true }),
      ...(removal !== undefined && { excluded: true, excludedBy: roster.personOf(removal.author) }),
      ...(recordTypeOf(removal?.body) === RETIREMENT && { retired: true }),
      ...(replacedBy !== undefined && { replacedBy }),
      ...(heir !== undefined && { isInherited: true }),
      ...(claimsToBe !== undefined && { claimsToBe }),
      ...(deviceId !== undefined && { deviceId }),
      ...(isUninvited && { uninvited: true }),
      ...(maker !== undefined && { invitedBy: roster.personOf(maker) }),
      ...(device?.admission && { invitedWith: device.admission.invite.key }),
      ...(device?.admission && device.seq !== null && { admissionSeq: device.seq }),
    };
  }
}
