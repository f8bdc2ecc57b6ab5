/** A member that was away when the mailbox was switched on learns of it by an invite link, and asks for a welcome like a guest. */
import type { GroupParts } from '../../group/parts.ts';
import { isInvitedGroup } from '../../keys/group-id.ts';

export function isReturning({
  checkedOptions: { parsedLink },
  directories,
  group: { knownGroup, roster },
}: Pick<GroupParts, 'checkedOptions' | 'directories' | 'group'>): boolean {
  if (knownGroup === null || parsedLink?.relays === undefined) return false;
  if (!isInvitedGroup(knownGroup, parsedLink.groupId, parsedLink.origin)) return false;
  // An admitted guest that has yet to store its welcome asks with its admission.
  return directories.mail.isEmpty && roster.admittedDevices.size > 1;
}
