/** Builds the UI's view of direct chats from the state that is kept outside their logs. Pure. */
import type { DirectChatView, DirectView } from '../../../shared/ipc/contract.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { appearanceOf } from '../common/address-book.ts';
import { type Contact } from '../common/through-carrier.ts';
import type { ChatFinder, ReceivedInvitation } from './chat-finder.ts';

export function directViewOf(finder: ChatFinder): DirectView {
  const chats = new Map<string, DirectChatView>();
  for (const chat of finder.chats) {
    const contact = finder.initialContactOf(chat);
    if (contact !== null) chats.set(chat.origin, viewOf(chat.origin, contact));
  }
  for (const received of finder.received) {
    const { chat, isAccepted } = received.invitation;
    if (isAccepted === true && finder.sessionWithOrigin(chat) !== null)
      chats.set(chat, withTexts(received));
  }
  return {
    invitations: finder.unanswered().map(withTexts),
    chats: [...chats.values()],
    blocked: finder.book
      .blockChoices()
      .flatMap(([{ carrier, person }, { isOn }]) =>
        isOn ? { group: carrier.session.ref, person } : [],
      ),
  };
}

function withTexts(received: ReceivedInvitation): DirectChatView {
  const { chat, sentAt, texts = [], times = [] } = received.invitation;
  return {
    ...viewOf(chat, received),
    texts: texts.map((text, index) => ({ text, sentAt: times[index] ?? sentAt })),
  };
}

function viewOf(chat: string, contact: Contact): DirectChatView {
  const { carrier } = contact;
  const own = appearanceOf({ carrier, person: personKeyOf(carrier.status) });
  return { ...appearanceOf(contact), chat, group: carrier.session.ref, own, texts: [] };
}
