/** An open group as the code that works across groups sees it. */
import { isCurrentMember, type PeerStatus } from '../../../../shared/model.ts';
import { personsOf } from '../../../../shared/persons.ts';
import type { GroupManager } from '../group-manager.ts';
import type { OpenGroup } from '../open-group.ts';
import type { GroupPeer } from '../peer-handle.ts';

/** A snapshot. */
export interface Running {
  readonly group: OpenGroup;
  /** Its id before any fork, hex. */
  readonly id: string;
  /** A group has a new one after each sleep and each reopening. */
  readonly peer: GroupPeer;
  readonly status: PeerStatus;
}

/** Null unless the group is open and this device is a member. A `reported` status saves building the present one. */
export function runningOf(group: OpenGroup | null, reported?: PeerStatus | null): Running | null {
  const handle = group?.opener.attempt?.peer ?? null;
  if (group?.phase.kind !== 'open' || handle === null || group.hasMembershipEnded) return null;
  const status = reported ?? group.withKnownDeparture(handle.status());
  return { group, id: group.phase.group, peer: handle.last, status };
}

export function allRunning(manager: Pick<GroupManager, 'list'>): readonly Running[] {
  return manager.list().flatMap((group) => runningOf(group) ?? []);
}

export function peopleIn({ status }: Pick<Running, 'status'>): number {
  return personsOf(status.members).filter(isCurrentMember).length;
}

/** The groups most likely to bring a note to a device that is off come first: those with a mailbox, then those with most people. */
export function asCarriers<Group extends Pick<Running, 'status'>>(
  groups: readonly Group[],
): readonly Group[] {
  const hasMailbox = ({ status }: Group): number => Number(status.mailbox?.state === 'on');
  return groups.toSorted((a, b) => hasMailbox(b) - hasMailbox(a) || peopleIn(b) - peopleIn(a));
}

export { refusal } from '../window/error-text.ts';
