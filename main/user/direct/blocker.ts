/** Blocks and unblocks people, and tells the partners of the chats that this ends. */
import { t } from '../../../shared/i18n/texts.ts';
import type { Args } from '../../../shared/ipc/requests.ts';
import { ok } from '../../../shared/util/result.ts';
import { wallNow } from '../../util/clock.ts';
import { notReady } from '../../groups/error-text.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import { timestampAfter } from '../../groups/synced/last-writer-wins.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { type Contact, deviceKeysOf } from '../common/through-carrier.ts';
import type { ChatFinder, ReceivedInvitation } from './chat-finder.ts';
import { applyBlocks, blockChat, foldBlocked, releaseChats, syncClosings } from './closings.ts';
import { contactAt, type DirectContext, type Outcome, sendNote } from './direct-context.ts';

export function setBlockedAt(
  context: DirectContext,
  finder: ChatFinder,
  { group, who }: Args<'block'>,
  isOn: boolean,
): Outcome {
  const chat = finder.allChats.find(({ session }) => session.ref === group);
  if (chat === undefined) {
    const contact = contactAt(finder, group, who);
    return contact === undefined ? notReady(t.errors.notOpen) : setBlocked(context, contact, isOn);
  }
  const earlier = finder.everPartnersIn(chat).map((contact) => finder.book.blockOf(contact));
  const times = [chat.session.closing.choice, ...earlier].map((one) =>
    timestampAfter(one, wallNow()),
  );
  blockChat(chat.session, { isOn, at: Math.max(...times) });
  enforceBlocks(context);
  return ok(null);
}

export function setBlocked(context: DirectContext, contact: Contact, isOn: boolean): Outcome {
  if (context.finder().book.isBlocked(contact) !== isOn) context.inbox.setBlocked(contact, isOn);
  enforceBlocks(context);
  return ok(null);
}

/** One commit has the blocks and the chats' closings, so no start finds one without the other. */
function enforceBlocks(context: DirectContext): void {
  const isUnused = ({ settings }: GroupSession): boolean =>
    !settings?.closing && !settings?.blocked?.length;
  if (context.directStore.blocks.size === 0 && context.manager.list().every(isUnused)) return;
  context.settingsStore.store.batch(() => {
    applyBlocks(context.finder(), context.directStore);
    context.inbox.spreadBlocks();
    foldBlocked(context.finder());
  });
}

/** Resolves with whether any note was written. */
export async function tellLeft(chat: ActiveMembership, finder: ChatFinder): Promise<boolean> {
  let isTold = false;
  for (const partner of finder.partnersIn(chat)) {
    const note = { kind: 'withdrawal', chat: chat.origin } as const;
    if ((await sendNote(partner.carrier, note, deviceKeysOf(partner))) !== null) isTold = true;
  }
  return isTold;
}

export async function reconcileClosings(context: DirectContext): Promise<void> {
  const { manager, settingsStore } = context;
  context.inbox.spreadBlocks();
  await syncClosings(context, context.finder());
  enforceBlocks(context);
  await syncClosings(context, context.finder());
  const finder = context.finder();
  // A group that is still opening may be the one with the block.
  if (
    context.directStore.blocks.size > 0 &&
    manager.list().every(({ phase }) => phase.kind !== 'opening')
  )
    await releaseChats(context, finder);
  // The note is that of a deleted chat. It stops the partner's app, also towards a device of the user that has yet to hear of the block.
  for (const chat of finder.allChats) {
    const { closing, hasToldPartner = false, ref } = chat.session.settings ?? {};
    if (ref && closing !== undefined && !hasToldPartner && (await tellLeft(chat, finder)))
      settingsStore.updateGroupNow(ref, { hasToldPartner: true });
  }
  for (const received of finder.received.filter((one) => finder.isBlocked(one)))
    await turnDown(context, received, finder);
}

/** Cancels the join to a blocked sender's chat. After the block it ends that chat, which the sender's app would merge into the next one. */
async function turnDown(
  context: DirectContext,
  received: ReceivedInvitation,
  finder: ChatFinder,
): Promise<void> {
  const [{ directStore }, { carrier, invitation }] = [context, received];
  const session = finder.sessionWithOrigin(invitation.chat);
  const isBlocked = finder.book.isBlocked(received);
  if (isBlocked && session?.phase.kind === 'joining') {
    directStore.changeInvitation(carrier.origin, invitation, { state: 'ignored' });
    await context.manager.removeAndStop(session);
  }
  if (isBlocked || session !== null || invitation.state === 'closed') return;
  const note = { kind: 'withdrawal', chat: invitation.chat } as const;
  if ((await sendNote(carrier, note, deviceKeysOf(received))) === null) return;
  directStore.answer(carrier.origin, invitation, { state: 'closed', isWithdrawn: true });
}

/** A person has one row in the list: a chat that has ended goes into the archive once there is a new one. */
export function archiveSuperseded(finder: ChatFinder): void {
  for (const chat of finder.allChats) {
    const { closing, directChat, settings } = chat.session;
    if (settings?.isSuperseded === true || !closing.isClosed) continue;
    if (finder.allPartnersIn(chat).some((contact) => finder.chatsWith(contact).length > 0))
      directChat.onSuperseded();
  }
}
