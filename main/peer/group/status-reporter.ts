/** Builds the peer's status from the replica's, and emits it at most once per turn. */
import {
  firstDeviceOf,
  type MemberDevice,
  personKeyFrom,
  type ReplicaStatus,
} from '../../../shared/model.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { hexOf } from '../../util/bytes.ts';
import { disconnectedStatus, joiningStatus } from '../idle-status.ts';
import { isDirectChatRoots } from '../keys/group-id.ts';
import type { RuntimeParts } from '../runtime/parts.ts';
import type { Directories } from './directories.ts';
import type { GroupState } from './group-state.ts';
import type { MemberDescriber } from './member-describer.ts';
import type { PeerNetwork } from './network.ts';

export interface StatusReporterDeps extends Pick<RuntimeParts, 'lifecycle' | 'runner'> {
  readonly directories: Pick<Directories, 'profiles' | 'topics'>;
  readonly group: GroupState;
  readonly memberDescriber: MemberDescriber;
  readonly network: PeerNetwork;
}

/** A feature that has fields of its own in the status. */
export interface StatusExtension {
  extend(status: PeerStatus): PeerStatus;
}

export class StatusReporter {
  readonly #deps: StatusReporterDeps;
  readonly #extensions: StatusExtension[] = [];
  #isDirty = false;

  constructor(deps: StatusReporterDeps) {
    this.#deps = deps;
  }

  register(extension: StatusExtension): void {
    this.#extensions.push(extension);
  }

  /** Whether something outside the replica has changed since the last status event. */
  get isDirty(): boolean {
    return this.#isDirty;
  }

  /** Call when state outside the replica has changed. The status is emitted at the end of the current turn, or else by the next turn. */
  invalidate(): void {
    this.#isDirty = true;
    this.#deps.runner.schedule();
  }

  current(): PeerStatus {
    const { network, runner } = this.#deps;
    if (runner.replica === null) return this.#withExtensions(joiningStatus(network.member));
    return this.extend(this.ofReplica());
  }

  /** The protocol's part of {@link current}, which costs much less. Its members are neither complete nor described. */
  ofReplica(): ReplicaStatus {
    const { lifecycle, network, runner } = this.#deps;
    const status = runner.replica?.status() ?? joiningStatus(network.member);
    return lifecycle.isReadOnly ? disconnectedStatus(status) : status;
  }

  /** The members of {@link current}, without the fields that extensions add. It costs much less. */
  members(): readonly MemberDevice[] {
    return this.#deps.runner.replica === null ? [] : this.#membersOf(this.ofReplica());
  }

  #membersOf({ members: known, peers }: ReplicaStatus): readonly MemberDevice[] {
    const { memberDescriber, network } = this.#deps;
    const listed = { members: memberDescriber.withLoggedMembers(known), peers };
    return listed.members
      .filter((member) => memberDescriber.isListed(member))
      .map((member) => memberDescriber.describe(withOwnAddress(member, network), listed));
  }

  /** Turns the replica's status into the peer's, by adding the fields from the roster, the directories, the network and the extensions. */
  extend(status: ReplicaStatus): PeerStatus {
    const { directories, group, network } = this.#deps;
    const direct = group.roster.direct;
    const roots = group.knownGroup?.roots;
    const founder = roots?.founder;
    const former = roots?.fork?.former;
    return this.#withExtensions({
      ...status,
      groupId: hexOf(group.knownGroup?.id ?? new Uint8Array(0)),
      ...(former && { formerGroupIds: former.map(({ id }) => hexOf(id)) }),
      members: this.#membersOf(status),
      ...(firstDeviceOf(group.selfPerson) !== group.self && { person: group.selfPerson }),
      groupName: directories.profiles.groupName,
      ...(directories.topics.all.length > 0 && { topics: directories.topics.all }),
      ...(direct && founder && { direct: { founder: personKeyFrom(founder), to: direct.name } }),
      ...(!direct && roots && isDirectChatRoots(roots) && { awaitsChatTerms: true }),
      ...(group.learners.areBrowsersForbidden && { browsersForbidden: true }),
      ...(group.roster.areInvitesRestricted && { invitesRestricted: true }),
      ...(group.turnedAway.all.length > 0 && { turnedAway: group.turnedAway.all }),
      natTraversal: network.natTraversal,
      indirectConnections: network.connections?.indirectConnections() ?? [],
    });
  }

  #withExtensions(plain: PeerStatus): PeerStatus {
    return this.#extensions.reduce((status, extension) => extension.extend(status), plain);
  }

  /** Emits a status event if anything has changed, and returns whether it has. `changed` is the replica's new status, or null if that is unchanged. */
  flush(changed: ReplicaStatus | null): boolean {
    const { lifecycle, runner } = this.#deps;
    const status = changed ?? (this.#isDirty ? runner.replica?.status() : undefined);
    this.#isDirty = false;
    if (status !== undefined) lifecycle.emit({ kind: 'status', status: this.extend(status) });
    return status !== undefined;
  }
}

/** The replica knows this peer by the last voter set, which changes only with a quorum. */
function withOwnAddress(member: MemberDevice, { member: self }: PeerNetwork): MemberDevice {
  return member.key === self.key ? { ...member, address: self.address } : member;
}
