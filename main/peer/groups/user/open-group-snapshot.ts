/** An open group as the code that works across groups sees it. */
import { isCurrentMember, type PeerStatus } from '../../../../shared/model.ts';
import { personsOf } from '../../../../shared/persons.ts';
import type { Peer } from '../../assembly/peer.ts';
import type { GroupManager } from '../group-manager.ts';
import type { GroupSession } from '../session/group-session.ts';

/** An open group with a snapshot of its peer and status. */
export interface OpenGroupSnapshot {
  readonly group: GroupSession;
  /** The group's id before any fork, hex. */
  readonly origin: string;
  /** Replaced after each suspension and each reopening. */
  readonly peer: Peer;
  readonly status: PeerStatus;
}

/** Null unless the group is open and this device is a member. Pass the last `reported` status to avoid building a fresh one. */
export function openSnapshotOf(
  group: GroupSession | null,
  reported?: PeerStatus | null,
): OpenGroupSnapshot | null {
  const handle = group?.peer ?? null;
  if (group?.phase.kind !== 'open' || handle === null || group.hasMembershipEnded) return null;
  const status = reported ?? group.completeStatus(handle.status());
  return { group, origin: group.phase.group, peer: handle.latestInstance, status };
}

export function allOpenSnapshots(
  manager: Pick<GroupManager, 'list'>,
): readonly OpenGroupSnapshot[] {
  return manager.list().flatMap((group) => openSnapshotOf(group) ?? []);
}

export function personCountOf({ status }: Pick<OpenGroupSnapshot, 'status'>): number {
  return personsOf(status.members).filter(isCurrentMember).length;
}

/** Sorts groups by how likely they deliver a note to an offline device: those with a mailbox first, then the largest. */
export function rankedForDelivery<Group extends Pick<OpenGroupSnapshot, 'status'>>(
  groups: readonly Group[],
): readonly Group[] {
  const hasMailbox = ({ status }: Group): number => Number(status.mailbox?.state === 'on');
  return groups.toSorted(
    (a, b) => hasMailbox(b) - hasMailbox(a) || personCountOf(b) - personCountOf(a),
  );
}
