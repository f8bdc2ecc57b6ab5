/** Computes which of the user's groups a recovery file can restore, and which groups could be covered by one. */
import { type InviteView, isCurrentMember, isInviteUsable } from '../../../shared/model.ts';
import { wallNow } from '../../util/clock.ts';
import { indexed } from '../../util/indexed.ts';
import { type ActiveMembership, revokeDeviceInvites } from '../common/active-membership.ts';
import { stayedOutAtOf } from '../common/staying-out.ts';
import type { HomeServer, KnownRecoveryFile } from './recovery-file-store.ts';

/** Whether a recovery file could restore this group. A restored device needs another device to admit it and send it the history. */
export function isCoverable({ status }: ActiveMembership): boolean {
  const hasMailbox = status.mailbox?.state === 'on';
  return status.members.some(
    (member) =>
      member.key !== status.key &&
      isCurrentMember(member) &&
      (member.learner !== true || hasMailbox),
  );
}

/** The server's own group, whose recovery invite vouches for a passkey's file. */
export function homeGroupIn(
  all: readonly ActiveMembership[],
  server: HomeServer | undefined,
): ActiveMembership | undefined {
  return all.find((group) => server?.isOwnGroup(group.origin) === true && isCoverable(group));
}

function isValidRecoveryInvite(invite: InviteView): boolean {
  return invite.device === 'recovery' && isInviteUsable(invite, wallNow());
}

/** The user's recovery invites that are still valid. */
export function recoveryInvitesIn({ peer }: ActiveMembership): readonly InviteView[] {
  return peer.devices.invites().filter(isValidRecoveryInvite);
}

export function revokeRecoveryInvites(
  group: ActiveMembership,
  shouldRevoke: (invite: string) => boolean,
): Promise<void> {
  return revokeDeviceInvites(
    group,
    (invite) => isValidRecoveryInvite(invite) && shouldRevoke(invite.key),
  );
}

/** Revokes every recovery invite that none of these files has. */
export async function revokeUnknownInvites(
  all: readonly ActiveMembership[],
  kept: readonly KnownRecoveryFile[],
): Promise<void> {
  for (const group of all)
    await revokeRecoveryInvites(
      group,
      (key) => !kept.some((file) => holdsInvite(file, group.origin, key)),
    );
}

/** Whether the file has this invite to the group `id`, directly or through a recovery note. */
export function holdsInvite(file: KnownRecoveryFile | null, id: string, invite: string): boolean {
  return file?.groups[id]?.invites.includes(invite) === true;
}

/** Whether another file has replaced this one in a group, or an admin has revoked it. */
export function isRevokedIn(file: KnownRecoveryFile, { origin, peer }: ActiveMembership): boolean {
  const newest = file.groups[origin]?.invites.at(-1);
  return peer.devices.invites().some(({ isRevoked, key }) => isRevoked && key === newest);
}

/** Whether the file's newest invite admits a device of the user. One from before they left and joined again doesn't. */
export function admitsTo(file: KnownRecoveryFile, { origin, peer }: ActiveMembership): boolean {
  const newest = file.groups[origin]?.invites.at(-1);
  return peer.devices.invites().some(({ isRevoked, key }) => !isRevoked && key === newest);
}

/** Whether the user has chosen to stay out of a later group since the note about it was written. */
export function lacksTheNo(
  file: KnownRecoveryFile,
  { origin, session }: ActiveMembership,
): boolean {
  const { carriers = [], stayedOutAt } = file.groups[origin] ?? {};
  const isOut = stayedOutAtOf(session.settings) !== undefined;
  return carriers.length > 0 && isOut && stayedOutAt === undefined;
}

/**
 * The ids of the groups that the file restores, directly or through notes in other restored groups. `isIntact` says whether
 * a group still has the user and the invite.
 */
export function restorableGroups(
  file: KnownRecoveryFile,
  isIntact: (id: string) => boolean,
): ReadonlySet<string> {
  const intact = Object.entries(file.groups).filter(([id]) => isIntact(id));
  const reached = new Set(
    intact.filter(([, { carriers }]) => carriers.length === 0).map(([id]) => id),
  );
  const byCarrier = indexed(intact, ([, { carriers }]) => carriers);
  for (const carrier of reached) for (const [id] of byCarrier.get(carrier) ?? []) reached.add(id);
  return reached;
}
