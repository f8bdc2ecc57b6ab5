/** Sends, withdraws and forgets the invitations to the chats that the user has begun, and writes the user's aliases. */
import { currentDevicesOf, partnerOf } from '../../../shared/direct-partner.ts';
import type { DeviceOrPersonKey } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { base64UrlOf } from '../../../shared/util/base64.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { isNoteHandedOff } from '../common/note-bus.ts';
import type { Contact } from '../common/through-carrier.ts';
import { aliasesIn, type ChatFinder } from './chat-finder.ts';
import { type DirectContext, sendNote } from './direct-context.ts';
import { INVITATION_ALIASES_MAX } from './direct-note.ts';
import { notifyInvited } from './direct-pushes.ts';
import type { SentChatInvitation } from './direct-store.ts';
import { sendFirstTexts } from './first-texts.ts';
import { proveInvitation } from './invitation-proof.ts';

/** Invites each of the addressee's devices once. Resends if the addressee starts a rival chat, a sign that the invitation was lost. */
export async function inviteAddressee(
  context: DirectContext,
  chat: ActiveMembership,
  contact: Contact,
  finder: ChatFinder,
): Promise<void> {
  const { person, carrier } = contact;
  const rivals = finder.usableInvitationsOf(contact);
  const link = chat.peer.direct.link();
  if (link === null) return;
  const { directStore, pages } = context;
  const store = (next: SentChatInvitation): SentChatInvitation => {
    directStore.sentInvitations.set(chat.origin, next);
    return next;
  };
  const fresh = { group: carrier.origin, person, told: [], rivals: [] };
  let sent = store(directStore.sentInvitations.get(chat.origin) ?? fresh);
  const devices = currentDevicesOf(person, carrier.status);
  if (pages?.isServing(carrier.session.ref) === true && devices.some(({ learner }) => learner)) {
    await pages.serve(chat.session.ref);
  }
  // The rival invitations will soon be withdrawn, and must not prompt the user once the addressee has joined this chat.
  for (const rival of rivals.filter(({ invitation }) => invitation.state === 'open')) {
    directStore.answer(rival.carrier.origin, rival.invitation, { state: 'ignored' });
  }
  const rivalIds = rivals.map(({ invitation }) => invitation.chat);
  const hasNewRival = rivalIds.some((id) => !sent.rivals.includes(id));
  sent = store({ ...sent, rivals: rivalIds, told: hasNewRival ? [] : sent.told });
  const to = devices.map(({ key }) => key).filter((key) => !sent.told.includes(key));
  if (to.length > 0) {
    const elsewhere = finder.groups.filter(({ origin }) => origin !== carrier.origin);
    const aliases = aliasesFor(chat.origin, carrier.status.key, elsewhere)
      .slice(0, INVITATION_ALIASES_MAX)
      .map(base64UrlOf);
    const proof = proveInvitation(chat, carrier);
    const note = await sendNote(carrier, { kind: 'invitation', link, aliases, ...proof }, to);
    if (note !== null) {
      const rung = to.filter((device) => context.pushes.tryTake(device));
      const rings = [...(sent.rings ?? []), ...rung.map((device) => ({ device, note }))];
      sent = store({ ...sent, told: [...sent.told, ...to], rings });
    }
  }
  notifyInvited(chat, carrier, sent);
  sent = store(await sendFirstTexts(chat, carrier, sent));
  if (sent.unsent === undefined || !isNoteHandedOff(carrier, sent.firstTexts?.note)) return;
  chat.session.directChat.trackSentAhead([...sent.unsent]);
  store({ ...sent, unsent: undefined });
}

/** Forgets a sent invitation and deletes its first-texts note. An invitation with such a note is kept until its carrier is open. */
export async function forgetSentInvitation(
  context: DirectContext,
  chat: string,
  finder: ChatFinder,
): Promise<void> {
  const { sentInvitations } = context.directStore;
  const sent = sentInvitations.get(chat);
  if (sent?.firstTexts !== undefined) {
    const carrier = finder.groups.find(({ origin }) => origin === sent.group);
    if (carrier === undefined) return;
    await carrier.peer.messages.deleteMessage({ message: sent.firstTexts.note });
  }
  sentInvitations.delete(chat);
}

/** Withdraws the invitations to chats that the user has left, and forgets those to closed chats. */
export async function withdrawAbandonedInvitations(
  context: DirectContext,
  finder: ChatFinder,
): Promise<void> {
  const { sentInvitations } = context.directStore;
  for (const [chat, { group, told }] of sentInvitations.entries()) {
    const carrier = finder.groups.find(({ origin }) => origin === group);
    const session = finder.sessionWithOrigin(chat);
    if (session?.directChat.replacement !== undefined || session?.closing.isReadOnly === true)
      await forgetSentInvitation(context, chat, finder);
    if (session !== null || carrier === undefined) continue;
    if (
      told.length === 0 ||
      (await sendNote(carrier, { kind: 'withdrawal', chat }, told)) !== null
    ) {
      await forgetSentInvitation(context, chat, finder);
    }
  }
}

/** Writes the user's aliases that the chat's log lacks, so that the partner recognises the user in other groups. */
export async function addAliases(chat: ActiveMembership, finder: ChatFinder): Promise<void> {
  // Wait until the peer has caught up, because its log may still lack the aliases that the user has already added.
  if (chat.status.progress !== null) return;
  const stored = aliasesIn(chat.peer);
  const subject = { chat: chat.origin, person: personKeyOf(chat.status) };
  const lacking = finder.groups.filter(
    ({ origin, status }) => !stored.hasTagOf({ ...subject, origin, device: status.key }),
  );
  for (const alias of aliasesFor(chat.origin, subject.person, lacking))
    await chat.peer.direct.addAlias(alias);
}

/** Signs one alias per group with other people, which links the user's key there to the key `subject`. See keys/alias.ts. */
function aliasesFor(
  chat: string,
  subject: DeviceOrPersonKey,
  groups: readonly ActiveMembership[],
): readonly Uint8Array[] {
  return groups
    .filter(({ status }) => partnerOf(status) !== null)
    .map(({ peer }) => peer.direct.signAlias(chat, subject));
}
