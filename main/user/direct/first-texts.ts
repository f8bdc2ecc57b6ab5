/**
 * Delivers the first messages of a direct chat that its addressee has not joined yet. Only the founder can admit the addressee, so a
 * copy is sent as an encrypted note in the group that both are in, and can be read while the founder is offline. The note is deleted
 * once it is outdated. It has no text that will expire, since its addressee stores what it says.
 */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { sha256 } from '../../peer/keys/identity.ts';
import { concatBytes, hexOf } from '../../util/bytes.ts';
import { writeNote } from '../common/note-bus.ts';
import { encodeNote } from '../common/note-format.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { deviceKeysOf } from '../common/through-carrier.ts';
import { type ChatFinder, isOpeningOrJoining } from './chat-finder.ts';
import { type DirectNote, FIRST_TEXT_LENGTH_MAX, FIRST_TEXTS_MAX } from './direct-note.ts';
import type { DirectStore, SentChatInvitation } from './direct-store.ts';
import { ownTextsIn } from './move-messages.ts';

/** Replaces the note if the texts or the invited devices have changed. Resolves with the invitation as it is then. */
export async function sendFirstTexts(
  chat: ActiveMembership,
  carrier: ActiveMembership,
  sent: SentChatInvitation,
): Promise<SentChatInvitation> {
  const { openGroup } = chat.session;
  if (openGroup === null) return sent;
  const first = (await ownTextsIn(chat, openGroup))
    .filter(({ text }) => text !== '' && text.length <= FIRST_TEXT_LENGTH_MAX)
    .filter(({ expiresAt }) => expiresAt === undefined)
    .slice(0, FIRST_TEXTS_MAX);
  const texts = first.map(({ text }) => text);
  const times = first.map(({ writtenAt }) => writtenAt);
  const current = deviceKeysOf({ carrier, person: sent.person });
  const to = sent.told.filter((key) => current.includes(key));
  const note: DirectNote = { kind: 'first-texts', chat: chat.origin, texts, times };
  const digest = hexOf(sha256(concatBytes(encodeNote(note), encodeUtf8(to.join()))));
  const isDue =
    sent.firstTexts === undefined ? texts.length > 0 : sent.firstTexts.digest !== digest;
  if (!isDue || to.length === 0) return sent;
  if (sent.firstTexts !== undefined)
    await carrier.peer.messages.deleteMessage({ message: sent.firstTexts.note });
  const written = await writeNote(carrier.peer, 'direct', note, to);
  if (written === null) return sent;
  // For a file or a list the note carries only the caption, so it does not count as a copy of such a message.
  const unsent = first.filter(({ file, list }) => !file && !list).map(({ id }) => id);
  return { ...sent, firstTexts: { note: written, digest }, unsent };
}

/** Deletes received first texts that will no longer be shown, because the sender's deletions can't reach these stored copies. */
export function forgetFirstTexts(finder: ChatFinder, store: DirectStore): void {
  for (const received of finder.received) {
    const { carrier, invitation } = received;
    if (invitation.texts === undefined || finder.isUsable(received)) continue;
    const session =
      invitation.isWithdrawn === true ? null : finder.sessionWithOrigin(invitation.chat);
    if (session !== null && isOpeningOrJoining(session)) continue;
    store.changeInvitation(carrier.origin, invitation, { texts: undefined, times: undefined });
  }
}
