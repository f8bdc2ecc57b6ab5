/**
 * Proves, before any connection is made, that an invitation leads to a direct chat that its sender has begun. The salt shows that
 * the group was founded as a chat, whose roster admits only two people. The founder's alias shows that the founder is the sender.
 */
import type { PeerKey } from '../../../shared/model.ts';
import { bytesEqual } from '../../../shared/protocol/types.ts';
import { base64UrlOf, bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { provesAlias } from '../../peer/keys/alias.ts';
import { groupOf, isDirectChatRoots } from '../../peer/keys/group-id.ts';
import { parseInvite } from '../../peer/keys/invite.ts';
import { bytesOfHex, hexOf } from '../../util/bytes.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import type { DirectNote } from './direct-note.ts';

type InvitationNote = Extract<DirectNote, { kind: 'invitation' }>;

/** The proof fields of an invitation to a chat. `carrier` is the group that carries the invitation. */
export function proveInvitation(
  { peer }: Pick<ActiveMembership, 'peer'>,
  carrier: Pick<ActiveMembership, 'origin' | 'status'>,
): Pick<InvitationNote, 'salt' | 'sender'> {
  const sender = base64UrlOf(peer.direct.signAlias(carrier.origin, carrier.status.key));
  return { salt: hexOf(peer.direct.salt), sender };
}

/** The chat's id, if the note proves that `author`, its sender in the group `carrier`, has founded the chat; otherwise null. */
export function provenChatOf(
  note: InvitationNote,
  carrier: string,
  author: PeerKey,
): string | null {
  const parsed = parseInvite(note.link);
  if (!parsed.ok) return null;
  const founder = parsed.value.bearerInvite.invite.maker;
  const roots = { founder, salt: bytesOfHex(note.salt), fork: null };
  if (!isDirectChatRoots(roots) || !bytesEqual(groupOf(roots).id, parsed.value.groupId))
    return null;
  const chat = hexOf(parsed.value.groupId);
  const statement = { origin: chat, device: founder, chat: carrier, person: author };
  return provesAlias([bytesOfBase64Url(note.sender)], statement) ? chat : null;
}
