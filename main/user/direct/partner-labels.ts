/** Keeps the titles of direct chats equal to their partners' labels. */
import { must } from '../../../shared/util/assert.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { groupTitleOf } from '../../groups/group-title.ts';
import type { ChatFinder } from './chat-finder.ts';
import type { DirectContext } from './direct-context.ts';

/** A chat's title is its partner's label. */
export function labelPartners(context: DirectContext, finder: ChatFinder): void {
  const { labels, manager } = context;
  const isOpening = manager.list().some(({ phase }) => phase.kind === 'opening');
  const partners = finder.chats.flatMap((chat) => {
    const initial = finder.initialContactOf(chat);
    const contacts = initial === null ? finder.allPartnersIn(chat) : [initial];
    // The group that tells who the partner is may open yet.
    if (contacts.length === 0 && isOpening) return [];
    return { ...chat, contacts, name: sanitizeLine(groupTitleOf(chat.status) ?? '') };
  });
  const given = labels.partnerLabels(partners);
  for (const [at, { name, session }] of partners.entries())
    session.directChat.setTitleSuffix(must(given[at], 'each has a label').slice(name.length));
}
