/** Lists the unread messages that may notify, as they read now, and tells which of them are new since the last list. */
import { textWithSchedule } from '../../../shared/i18n/event-text.ts';
import { messageSummaryOf } from '../../../shared/i18n/row-text.ts';
import { isMentioned } from '../../../shared/mentions.ts';
import type { Mention, MessageId, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import {
  callsOn,
  followersAddedBy,
  isImportant,
  type UnreadMessages,
} from '../../../shared/notifications.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import { isShown } from '../../../shared/view/concealment.ts';
import { announcedChangeOf } from '../../../shared/view/events.ts';
import type { FoldedPending, PendingMessageRow } from '../../../shared/view/fold-pending.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import { passesFilter, type Row } from '../../../shared/view/row.ts';
import { wallNow } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { ViewHandle } from '../../view/view-client.ts';
import type { UnreadQuery } from '../../view/view-messages.ts';

/** Age threshold: while the peer is catching up, an older message counts as missed. */
const SENT_WHILE_OFFLINE_AFTER_MS = 60_000;

export interface UnreadMessage {
  readonly id: MessageId;
  readonly author: PersonKey;
  readonly program?: string;
  readonly writtenAt: number;
  readonly expiresAt?: number;
  readonly text: string;
  readonly mentions: readonly Mention[];
  readonly topic: TopicId | undefined;
  /** The root of the thread in which it stays. */
  readonly thread?: MessageId;
  /** It is unread, and the view of all topics leaves it out. */
  readonly isAside?: true;
  /** See `isImportant`. Every answer in a thread that the user follows is important. */
  readonly isMention: boolean;
  /** The message has come, or has become important, since the last list. */
  readonly isNew: boolean;
  /** The message was sent while this peer was offline or partitioned. */
  readonly wasSentWhileOffline: boolean;
}

/** The conversation when the view is asked. A message that becomes final meanwhile is then found twice, and is never missed. */
export interface UnreadSnapshot {
  /** The seq of the view. */
  readonly seq: Seq;
  readonly pending: FoldedPending;
  readonly unreadRows: readonly PendingMessageRow[];
  /** The messages that an unread pending edit mentions the user in. */
  readonly edited: readonly MessageId[];
}

export interface UnreadListDeps {
  /** The commit index when the group was opened. */
  readonly commit: Seq;
  /** Whether others may have final messages that this peer lacks. */
  readonly isBehind: () => boolean;
}

export class UnreadList {
  readonly #deps: UnreadListDeps;
  /** Whether each message of the last list was important. */
  #known: ReadonlyMap<MessageId, boolean> = new Map();
  #words: UnreadQuery['words'];
  /** The last list was of a view that had all that was stored. */
  #isLoaded = false;
  /** The messages that were pending when the group was opened. */
  #stored: ReadonlySet<MessageId> = new Set();
  /** No final message up to this seq is new. */
  #listedTo: Seq;
  /** When the newest missed message was written. */
  #missedUntil = 0;

  constructor(deps: UnreadListDeps) {
    this.#deps = deps;
    this.#listedTo = deps.commit;
  }

  trackStored(pending: readonly Pick<PendingMessage, 'id'>[]): void {
    this.#stored = new Set(pending.map(({ id }) => id));
  }

  /** Age alone does not make a message a missed one, because its author's clock may be slow. */
  trackArrived({ writtenAt }: PendingMessage): void {
    if (this.#deps.isBehind() && wallNow() - writtenAt > SENT_WHILE_OFFLINE_AFTER_MS)
      this.#missedUntil = Math.max(this.#missedUntil, writtenAt);
  }

  async read(
    query: ViewHandle['query'],
    criteria: UnreadQuery,
    { edited, pending, seq, unreadRows }: UnreadSnapshot,
  ): Promise<UnreadMessages<UnreadMessage>> {
    const parentIds = unreadRows.flatMap((row) => (row.kind === 'text' && row.replyTo) || []);
    const ids = [...new Set([...parentIds, ...edited])];
    const threads = [
      ...new Set(unreadRows.flatMap((row) => (row.staysInThread && row.threadRoot) ?? [])),
    ];
    const [inView, aside, found] = await Promise.all([
      query({ kind: 'unread-rows', ...criteria }),
      query({ kind: 'unread-aside', ...criteria, threads }),
      ids.length === 0 ? [] : query({ kind: 'find', ids }),
    ]);
    const final = {
      ...inView,
      rows: [...inView.rows, ...aside.rows].toSorted((a, b) => a.seq - b.seq),
    };
    const followed = new Set([...aside.followed, ...followedIn(pending, criteria.selfPerson)]);
    const important = new Set(
      aside.rows.flatMap((row) =>
        (row.staysInThread ?? (row.kind === 'text' && row.replyTo)) ? row.id : [],
      ),
    );
    const filter = { muted: criteria.muted ?? [] };
    const authors = new Map([...pending.rows, ...found].map(({ author, id }) => [id, author]));
    for (const [id, author] of final.parents) authors.set(id, author);
    const mentionedByEdit = [
      ...found.filter((row) => row.kind === 'text' && !isMentioned(row, criteria.selfPerson)),
      ...pending.rows,
    ].filter(({ id }) => edited.includes(id));
    const unread = new Set([...final.rows, ...unreadRows].map(({ id }) => id));
    const rows = new Map<MessageId, Row | PendingMessageRow>();
    for (const row of [...final.rows, ...mentionedByEdit, ...unreadRows]) {
      if (!rows.has(row.id))
        rows.set(row.id, 'seq' in row ? rowAfter(row, pending.changes.get(row.id) ?? []) : row);
    }
    const known = new Map<MessageId, boolean>();
    // A word that the user has just chosen makes no message new.
    const haveWordsChanged = !isDeepEqual(this.#words, criteria.words);
    this.#words = criteria.words;
    const messages = [...rows.values()].flatMap((row) => {
      // An edit that adds a mention brings a message here that is not unread.
      if (row.kind !== 'text' || !isShown(row, criteria)) return [];
      const { author, id, mentions = [], replyTo = '', topic, writtenAt } = row;
      const thread = row.staysInThread && row.threadRoot;
      const isMention =
        important.has(id) ||
        (thread === undefined
          ? isImportant(row, criteria, authors.get(replyTo))
          : callsOn(row, criteria) || (unread.has(id) && followed.has(thread)));
      known.set(id, isMention);
      if (!isMention && !(unread.has(id) && passesFilter(filter, row))) return [];
      const isNew = this.#isNew(row, isMention && !haveWordsChanged);
      const wasSentWhileOffline = writtenAt <= this.#missedUntil && !(isMention && row.isEdited);
      const text =
        textWithSchedule(withEventOf(row, found, pending), 'here') || messageSummaryOf(row);
      return {
        id,
        author,
        ...(row.program !== undefined && { program: row.program }),
        writtenAt,
        ...(row.expiresAt !== undefined && { expiresAt: row.expiresAt }),
        text,
        mentions,
        topic,
        ...(thread !== undefined && { thread }),
        ...(unread.has(id) && !passesFilter(filter, row) && { isAside: true as const }),
        isMention,
        isNew,
        wasSentWhileOffline,
      };
    });
    this.#known = known;
    this.#isLoaded = seq >= this.#deps.commit;
    this.#listedTo = Math.max(this.#listedTo, seq, ...final.rows.map((row) => row.seq));
    return { messages, unlisted: final.unlisted };
  }

  #isNew(row: (Row | PendingMessageRow) & { readonly kind: 'text' }, isMention: boolean): boolean {
    const wasMention = this.#known.get(row.id);
    if (wasMention !== undefined) return isMention && !wasMention;
    const isOld = this.#stored.has(row.id) || ('seq' in row && row.seq <= this.#listedTo);
    return !isOld || (isMention && row.isEdited === true && this.#isLoaded);
  }
}

/** A pending notice learns from its event which date is moved. */
function withEventOf(
  row: (Row | PendingMessageRow) & { readonly kind: 'text' },
  found: readonly Row[],
  { changes }: FoldedPending,
): typeof row {
  const final = row.announces && !('seq' in row) && found.find(({ id }) => id === row.replyTo);
  const parent = final && rowAfter(final, changes.get(final.id) ?? []);
  if (!row.announces || !parent || parent.kind !== 'text') return row;
  return { ...row, announces: announcedChangeOf(row.announces, parent.list?.event) };
}

/** The threads that pending messages make a person follow. */
function followedIn({ rows }: FoldedPending, person: PersonKey): readonly MessageId[] {
  return rows.flatMap((row) =>
    followersAddedBy(row).includes(person) ? (row.threadRoot ?? row.id) : [],
  );
}
