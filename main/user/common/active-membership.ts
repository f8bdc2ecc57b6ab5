/** This device's membership in one group, as the code that works across groups sees it. */
import { type InviteView, isFormerMember } from '../../../shared/model.ts';
import { personsOf } from '../../../shared/persons.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';

/** A request waits this long for a group that restarts, because a disk may hang. */
const RESTART_WAIT_MS = 5_000;

/** The membership in a group that is open. `peer` and `status` are those of the moment at which it was looked up. */
export interface ActiveMembership {
  readonly session: GroupSession;
  /** The group's id before any fork, hex. */
  readonly origin: string;
  /** Closed during a suspension, and replaced afterwards. A command that fails for this reason is repeated by the next reconciliation. */
  readonly peer: Peer;
  readonly status: PeerStatus;
}

/** Null unless the group is open and this device is a member. Pass the last `reported` status to avoid building a fresh one. */
export function activeMembershipOf(
  session: GroupSession | null,
  reported?: PeerStatus | null,
): ActiveMembership | null {
  return session?.hasMembershipEnded === false ? openMembershipOf(session, reported) : null;
}

/** Like {@link activeMembershipOf}, also if the membership has ended. */
export function openMembershipOf(
  session: GroupSession,
  reported?: PeerStatus | null,
): ActiveMembership | null {
  const handle = session.peerHandle;
  if (session.phase.kind !== 'open' || handle === null) return null;
  const status = reported ?? handle.status();
  return { session, origin: session.phase.origin, peer: handle.newestInstance, status };
}

/** With each group's `currentStatus`. */
export function allActiveMemberships(
  manager: Pick<GroupManager, 'list'>,
): readonly ActiveMembership[] {
  return manager
    .list()
    .filter(({ phase }) => phase.kind === 'open')
    .flatMap((session) => activeMembershipOf(session, session.currentStatus) ?? []);
}

/** A group that restarts, as for a fork, stays on screen but has no active membership. So a user's request waits for this first. */
export async function afterRestarts(manager: Pick<GroupManager, 'list'>): Promise<void> {
  const restarts = manager.list().map(async ({ opener }) => opener.betweenRestarts(() => null));
  await waitAtMost(Promise.all(restarts), RESTART_WAIT_MS);
}

export function personCountOf({ status }: Pick<ActiveMembership, 'status'>): number {
  return personsOf(status.members).filter((member) => !isFormerMember(member)).length;
}

/** Sorts groups by how likely they deliver a note to an offline device: those with a mailbox first, then the largest. */
export function rankedForDelivery<Group extends Pick<ActiveMembership, 'status'>>(
  groups: readonly Group[],
): readonly Group[] {
  const hasMailbox = ({ status }: Group): number => Number(status.mailbox?.state === 'on');
  return groups
    .map((group) => ({ group, size: personCountOf(group) }))
    .sort((a, b) => hasMailbox(b.group) - hasMailbox(a.group) || b.size - a.size)
    .map(({ group }) => group);
}

/** Revokes the user's device invites (links and recovery invites) that match, one after another. */
export async function revokeDeviceInvites(
  { peer }: ActiveMembership,
  shouldRevoke: (invite: InviteView) => boolean,
): Promise<void> {
  for (const invite of peer.devices.invites())
    if (shouldRevoke(invite)) await peer.membership.revokeInvite({ inviteKey: invite.key });
}
