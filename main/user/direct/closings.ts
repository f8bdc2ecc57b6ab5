/** Derives from the list of blocks whom each group folds away and which chats are closed, and applies the closings of the user's other devices. */
import { partnerOf } from '../../../shared/direct-partner.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import type { GroupSession } from '../../groups/session/group-session.ts';
import type { ClosingChoice } from '../../groups/settings/settings-schema.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { BlockChoice } from '../common/address-book.ts';
import { lastWriteOf } from '../../groups/synced/last-writer-wins.ts';
import type { ServiceDeps } from '../common/lazy-service.ts';
import { PERSON, rowOf } from '../../groups/synced/synced-values.ts';
import type { ChatFinder } from './chat-finder.ts';
import type { DirectStore } from './direct-store.ts';

/** Applies the later of a chat's own choice and this one. An ended block closes no chat: it may be older than the chat. */
export function blockChat({ closing }: GroupSession, { at, isOn }: BlockChoice): void {
  const known = closing.choice;
  if (known === undefined && !isOn) return;
  const since = known?.kind === 'block' ? known.since : at;
  closing.choose(lastWriteOf(known, { kind: 'block', isOn, at, since }));
}

export function applyBlocks(finder: ChatFinder, store: DirectStore): void {
  const { book } = finder;
  for (const chat of finder.allChats) {
    const { closing } = chat.session;
    for (const contact of finder.everPartnersIn(chat, book.everBlocked())) {
      const choice = book.blockOf(contact);
      if (choice !== undefined) blockChat(chat.session, choice);
    }
    const { choice } = closing;
    if (choice === undefined) continue;
    // The user may have chosen in the chat, or on a device that knows the partner by no other group.
    for (const contact of finder.everPartnersIn(chat))
      store.storeBlock(contact, { isOn: choice.isOn, at: choice.at });
    closing.setBlocked([partnerOf(chat.status)?.key ?? []].flat());
  }
}

/** Former members count too, since their messages stay. */
export function foldBlocked({ book, groups }: ChatFinder): void {
  for (const group of groups) {
    const blocked = book
      .everBlocked()
      .filter(
        (contact) =>
          contact.carrier === group &&
          contact.person !== personKeyOf(group.status) &&
          book.isBlocked(contact),
      );
    group.session.closing.setBlocked(blocked.map(({ person }) => person));
  }
}

/** Merges each group's closing with the list that the user's devices share. Cancels the join to a chat that is closed. */
export async function syncClosings(
  { manager, settingsStore: { synced } }: ServiceDeps,
  finder: ChatFinder,
): Promise<void> {
  for (const { settings } of manager.list()) {
    if (settings?.closing === undefined) continue;
    const { closing: value, origin } = settings;
    synced.merge([rowOf(PERSON, 'closing', origin, { value, at: value.at })]);
  }
  for (const { id: origin, value: choice } of synced.all('closing', PERSON)) {
    const session = finder.sessionWithOrigin(origin);
    if (session?.settings === null && choice.kind === 'block') await manager.removeAndStop(session);
    else if (session?.settings) await close(session, choice);
  }
}

/** Starts the peer again if the choice opens the group. */
export async function close(session: GroupSession, choice: ClosingChoice): Promise<void> {
  if (isDeepEqual(choice, session.closing.choice)) return;
  const wasReadOnly = session.closing.isReadOnly;
  session.closing.choose(choice);
  if (wasReadOnly && !session.closing.isReadOnly) await session.opener.reopenGroup();
}

/** Starts the chats that were held back. Call once all blocks are applied. */
export async function releaseChats(
  { manager, settingsStore }: ServiceDeps,
  finder: ChatFinder,
): Promise<void> {
  settingsStore.store.batch(() => {
    for (const { session } of finder.allChats)
      if (session.settings?.blocked === undefined) session.closing.setBlocked([]);
  });
  for (const { closing, opener } of manager.list()) {
    if (!closing.isHeld) continue;
    closing.isHeld = false;
    if (!closing.isReadOnly) await opener.reopenGroup();
  }
}
