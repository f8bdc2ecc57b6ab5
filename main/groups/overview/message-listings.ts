/**
 * Answers the queries across all groups: the saved messages, the mentions, and the search. Each answer is read from the groups'
 * views, also while their peers are suspended. The first change in any group after an answer marks that answer as outdated.
 */
import type { GroupEvent } from '../../../shared/ipc/contract.ts';
import type { ListedMessage, MessageListing } from '../../../shared/ipc/overview.ts';
import type { Handlers, Args, LISTING_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { UnsearchedArchives } from '../../../shared/view/archive-hits.ts';
import type { GroupManager } from '../group-manager.ts';
import type { GroupSession } from '../session/group-session.ts';
import type { Bookmark } from '../settings/settings-schema.ts';
import type { SettingsStore } from '../settings/settings-store.ts';
import { findInGroup, mentionsInGroup, searchArchivesOf, searchInGroup } from './group-messages.ts';

export interface MessageListingsDeps {
  readonly manager: Pick<GroupManager, 'list'>;
  readonly settingsStore: Pick<SettingsStore, 'bookmarks'>;
  /** {@link MessageListings.version} has changed. */
  readonly onOutdated: () => void;
}

/** The events after which a listing may differ. */
const INVALIDATING_EVENTS: ReadonlySet<GroupEvent['kind']> = new Set([
  'message-durable',
  'message-pending',
  'phase-changed',
  'rows-changed',
  'bookmarks-changed',
  'reminders-changed',
]);

export class MessageListings implements Handlers<typeof LISTING_REQUESTS> {
  readonly #deps: MessageListingsDeps;
  #version = 0;
  #changeCount = 0;
  /** The last query's result is still current. */
  #isCurrent = false;

  constructor(deps: MessageListingsDeps) {
    this.#deps = deps;
  }

  /** Grows when the last answer may be outdated. */
  get version(): number {
    return this.#version;
  }

  onGroupEvent({ kind }: GroupEvent): void {
    if (!INVALIDATING_EVENTS.has(kind)) return;
    this.#changeCount += 1;
    if (this.#isCurrent) this.#invalidate();
  }

  getBookmarks({ limit }: Args<'getBookmarks'>): Promise<MessageListing> {
    return this.#runTrackedQuery(async () => {
      const { manager, settingsStore } = this.#deps;
      const all = settingsStore.bookmarks().toReversed();
      const messages: ListedMessage[] = [];
      // A bookmark yields nothing if its message is deleted or hidden, so one page of them may not be enough.
      for (let from = 0; from < all.length && messages.length <= limit; from += limit + 1)
        messages.push(...(await this.#read(all.slice(from, from + limit + 1))));
      const refs = new Set(all.map(({ group }) => group));
      return listingOf(
        messages,
        limit,
        manager.list().filter(({ ref }) => refs.has(ref)),
      );
    });
  }

  getMentions({ limit }: Args<'getMentions'>): Promise<MessageListing> {
    return this.#runTrackedQuery(async () => {
      const groups = this.#deps.manager.list();
      const found = await Promise.all(groups.map((session) => mentionsInGroup(session, limit + 1)));
      const isRead = ({ unread }: ListedMessage): number => Number(unread === undefined);
      const messages = found
        .flat()
        .sort((a, b) => isRead(a) - isRead(b) || b.writtenAt - a.writtenAt);
      return listingOf(messages, limit, groups);
    });
  }

  searchAllGroups({ limit, query }: Args<'searchAllGroups'>): Promise<MessageListing> {
    return this.#runTrackedQuery(async () => {
      const groups = this.#deps.manager.list();
      const found = await Promise.all(
        groups.map((session) => searchInGroup(session, query, limit + 1)),
      );
      const archived = await Promise.all(
        groups.map((session) => searchArchivesOf(session, query, limit + 1)),
      );
      const countOf = (cause: keyof UnsearchedArchives): number =>
        archived.reduce((sum, { unsearched }) => sum + unsearched[cause], 0);
      const messages = [...found, ...archived]
        .flatMap((result) => result.messages)
        .sort((a, b) => b.writtenAt - a.writtenAt);
      const listing = listingOf(messages, limit, groups);
      return {
        ...listing,
        isComplete:
          listing.isComplete && [...found, ...archived].every((result) => result.isComplete),
        unsearched: {
          missing: countOf('missing'),
          pending: countOf('pending'),
          refused: countOf('refused'),
        },
      };
    });
  }

  /** The messages of these bookmarks, in their order. Removes the bookmarks of deleted messages. */
  async #read(bookmarks: readonly Bookmark[]): Promise<readonly ListedMessage[]> {
    const found = new Map<string, ListedMessage>();
    const read = async (session: GroupSession): Promise<void> => {
      const ids = bookmarks.flatMap((bookmark) =>
        bookmark.group === session.ref ? [bookmark.message] : [],
      );
      if (ids.length === 0) return;
      const { erased, messages } = await findInGroup(session, ids);
      session.bookmarks.remove(erased);
      const { reminders } = session.bookmarks;
      for (const message of messages) {
        const remindsAt = reminders[message.id];
        found.set(`${session.ref} ${message.id}`, {
          ...message,
          ...(remindsAt !== undefined && { remindsAt }),
        });
      }
    };
    await Promise.all(this.#deps.manager.list().map(read));
    return bookmarks.flatMap(({ group, message }) => found.get(`${group} ${message}`) ?? []);
  }

  /** Runs a query and tracks whether its result is current. A change during the query invalidates it at the end, so queries don't pile up. */
  async #runTrackedQuery(query: () => Promise<MessageListing>): Promise<MessageListing> {
    const before = this.#changeCount;
    const listing = await query();
    if (this.#changeCount === before) this.#isCurrent = true;
    else this.#invalidate();
    return listing;
  }

  #invalidate(): void {
    this.#isCurrent = false;
    this.#version += 1;
    this.#deps.onOutdated();
  }
}

function listingOf(
  messages: readonly ListedMessage[],
  limit: number,
  groups: readonly GroupSession[],
): MessageListing {
  return {
    messages: messages.slice(0, limit),
    hasMore: messages.length > limit,
    isComplete: groups.every(({ phase }) => phase.kind !== 'opening'),
    unreadable: groups.filter(({ phase }) => phase.kind === 'ended').map(({ ref }) => ref),
  };
}
