/** Builds the peer's status from the replica's, and emits it at most once per turn. */
import type { MailboxStatus } from '../../../../shared/mailbox/status.ts';
import type { PeerStatus, ReplicaStatus } from '../../../../shared/model.ts';
import { hexOf } from '../../../util/bytes.ts';
import type { GroupState } from '../membership/group-state.ts';
import type { MemberDescriber } from '../membership/member-describer.ts';
import type { BaseParts } from '../base-parts.ts';
import type { Directories } from '../directories.ts';
import type { PeerNetwork } from './network.ts';
import { disconnectedStatus, joiningStatus } from './status.ts';

export interface StatusReporterDeps extends Pick<BaseParts, 'lifecycle' | 'runner'> {
  readonly directories: Pick<Directories, 'profile' | 'topics'>;
  readonly group: GroupState;
  readonly memberDescriber: MemberDescriber;
  readonly network: PeerNetwork;
  readonly mailbox: () => MailboxStatus | null;
  /** Adds pins, description and pictures. */
  readonly withInfo: (status: PeerStatus) => PeerStatus;
}

export class StatusReporter {
  readonly #deps: StatusReporterDeps;
  #isDirty = false;

  constructor(deps: StatusReporterDeps) {
    this.#deps = deps;
  }

  /** Whether something outside the replica has changed since the last status event. */
  get isDirty(): boolean {
    return this.#isDirty;
  }

  /** Something outside the replica has changed. The end of this turn, or else the next turn, emits the status. */
  invalidate(): void {
    this.#isDirty = true;
    this.#deps.runner.schedule();
  }

  current(): PeerStatus {
    const { lifecycle, network, runner } = this.#deps;
    const status = runner.replica?.status();
    if (status === undefined) return { ...joiningStatus(network.member), ...this.#mailbox() };
    return this.extend(lifecycle.isReadOnly ? disconnectedStatus(status) : status);
  }

  /** Adds what the replica does not know. */
  extend(status: ReplicaStatus): PeerStatus {
    const { directories, group, memberDescriber, network } = this.#deps;
    const [direct, founder] = [group.roster.direct, group.known?.roots.founder];
    return this.#deps.withInfo({
      ...status,
      groupId: hexOf(group.known?.id ?? new Uint8Array(0)),
      members: status.members.map((member) => memberDescriber.describe(member, status)),
      ...(group.person !== group.self && { person: group.person }),
      groupName: directories.profile.groupName,
      ...(directories.topics.all.length > 0 && { topics: directories.topics.all }),
      ...(direct && founder && { direct: { founder, to: direct.name } }),
      ...(group.learners.areForbidden && { browsersForbidden: true }),
      ...(group.turnedAway.all.length > 0 && { turnedAway: group.turnedAway.all }),
      anywhere: network.reachability,
      ...this.#mailbox(),
      farLinks: network.connections?.indirectConnections() ?? [],
    });
  }

  #mailbox(): Pick<PeerStatus, 'mailbox'> {
    const mailbox = this.#deps.mailbox();
    return mailbox === null ? {} : { mailbox };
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
