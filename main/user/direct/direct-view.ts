/** Builds the UI's view of direct chats from the state that is kept outside their logs. Pure. */
import type { DirectChatView, DirectView } from '../../../shared/ipc/contract.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { skeletonOf } from '../../../shared/util/confusables.ts';
import { groupTitleOf } from '../../groups/group-title.ts';
import type { ActiveMembership } from '../common/active-membership.ts';
import { appearanceOf, nameOf } from '../common/address-book.ts';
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

/** What tells a chat from those with namesakes: the partner's number in the shared group, and else that group's name. Mostly empty. */
export function titleSuffixesOf(finder: ChatFinder): ReadonlyMap<ActiveMembership, string> {
  const titled = finder.chats.map((chat) => {
    const title = groupTitleOf(chat.status, 'once') ?? '';
    const contact = finder.initialContactOf(chat);
    const name = contact === null ? title : nameOf(contact);
    const number = name.startsWith(`${title} (`) ? name.slice(title.length) : '';
    return { chat, contact, number, looks: skeletonOf(title + number) };
  });
  return new Map(
    titled.map(({ chat, contact, looks, number }) => {
      const isTwin = titled.some((other) => other.chat !== chat && other.looks === looks);
      const group = isTwin ? (contact ?? finder.allPartnersIn(chat)[0])?.carrier : undefined;
      return [chat, group === undefined ? number : `${number} · ${group.session.card().name}`];
    }),
  );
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
