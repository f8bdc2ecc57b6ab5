/**
 * The part of the conversation that the page holds: pages of final rows by their places, and what waits on top of
 * them. Pure. Rows arrive in any order and more than once (snapshot, events, pages loaded while scrolling); putting
 * one in twice changes nothing. Memory is bounded: pages far from both the reader and the end are let go and loaded
 * again when somebody scrolls there.
 */
import type { ConversationView, RowsChange } from '../../../shared/ipc/contract.ts';
import type { MessageId, TopicId, WaitingMessage } from '../../../shared/model.ts';
import type { Place, Row } from '../../../shared/view/row.ts';
import { foldWaiting, type Waiting } from '../../../shared/view/changes.ts';

/** Rows per page, and per `load-rows` request. */
export const PAGE_SIZE = 100;

/** Pages kept at once: 6,000 rows, a few megabytes. */
export const PAGES_MAX = 60;

/** PAGE_SIZE slots; an empty slot is a row that this window has not loaded. */
export type Page = readonly (Row | undefined)[];

export interface Conversation extends Omit<ConversationView, 'rows'> {
  readonly pages: ReadonlyMap<number, Page>;
  /** When the newest row of a page was written; also of pages that were let go. */
  readonly newestIn: ReadonlyMap<number, number>;
  /** Messages without a final place: the ordered ones by their place, then the others as they came. */
  readonly waiting: readonly WaitingMessage[];
  /** The same as people see them; in a topic only its own. */
  readonly onTop: Waiting;
  /** Where the reader is, for deciding which pages to keep. */
  readonly viewport: Place;
}

export const EMPTY_CONVERSATION: Conversation = {
  numbering: 0,
  seq: 0,
  places: 0,
  end: null,
  pages: new Map(),
  newestIn: new Map(),
  waiting: [],
  onTop: foldWaiting([]),
  viewport: 0,
};

/** The conversation that a snapshot tells of. */
export function conversationIn(
  { rows, ...view }: ConversationView,
  waiting: readonly WaitingMessage[],
): Conversation {
  const empty = { ...EMPTY_CONVERSATION, ...view, viewport: view.places };
  return withRows(holding(empty, waiting), rows);
}

/** What a request for rows has to say, so that it gets the places of this conversation. */
export function within({ topic }: Pick<Conversation, 'topic'>): { readonly topic?: TopicId } {
  return topic === undefined ? {} : { topic };
}

/** The page that holds a place. */
export function pageOf(place: Place): number {
  return Math.floor((place - 1) / PAGE_SIZE);
}

/** The final row at a place as it is stored, when it is loaded. */
export function finalRowAt({ pages }: Conversation, place: Place): Row | undefined {
  return pages.get(pageOf(place))?.[(place - 1) % PAGE_SIZE];
}

/** Whether every row of a page up to the end is loaded. */
export function isPageComplete({ pages, places }: Conversation, page: number): boolean {
  const slots = pages.get(page);
  if (slots === undefined) return false;
  const wanted = Math.min(PAGE_SIZE, places - page * PAGE_SIZE);
  for (let slot = 0; slot < wanted; slot += 1) {
    if (slots[slot] === undefined) return false;
  }
  return true;
}

/** Takes what has become of the final part; what was settled there waits no longer. */
export function withChange(
  conversation: Conversation,
  { end, isShifted, numbering, places, rows, seq, settled }: RowsChange,
): Conversation {
  const final = new Set(settled);
  const waiting = conversation.waiting.filter(({ id }) => !final.has(id));
  const isSame = waiting.length === conversation.waiting.length;
  const { newestIn, pages } = isShifted === true ? EMPTY_CONVERSATION : conversation;
  const changed = { ...conversation, numbering, seq, places, end, pages, newestIn };
  return withRows(isSame ? changed : holding(changed, waiting), rows);
}

/** Puts rows in their places. */
export function withRows(conversation: Conversation, rows: readonly Row[]): Conversation {
  if (rows.length === 0) return conversation;
  const pages = new Map(conversation.pages);
  const newestIn = new Map(conversation.newestIn);
  const copied = new Map<number, (Row | undefined)[]>();
  for (const row of rows) {
    const page = pageOf(row.place);
    let slots = copied.get(page);
    if (slots === undefined) {
      slots = [...(pages.get(page) ?? [])];
      copied.set(page, slots);
      pages.set(page, slots);
    }
    slots[(row.place - 1) % PAGE_SIZE] = row;
    newestIn.set(page, Math.max(newestIn.get(page) ?? 0, row.sentAt));
  }
  return trimmed({ ...conversation, pages, newestIn });
}

/** Adds or moves a waiting message; one that is final already stays final. */
export function withWaiting(conversation: Conversation, message: WaitingMessage): Conversation {
  if (isFinal(conversation, message.id)) return conversation;
  const before = conversation.waiting.find(({ id }) => id === message.id);
  // An accepted event that arrives after the order event must not take the place away again.
  const placed = message.n === null && before !== undefined ? before : message;
  const list =
    before === undefined
      ? [...conversation.waiting, placed]
      : conversation.waiting.map((one) => (one === before ? placed : one));
  return holding(conversation, list.sort(byPlace));
}

/** Remembers where the reader is, so that pages around it are kept. */
export function withViewport(conversation: Conversation, place: Place): Conversation {
  return place === conversation.viewport ? conversation : { ...conversation, viewport: place };
}

function holding(conversation: Conversation, waiting: readonly WaitingMessage[]): Conversation {
  const onTop = foldWaiting(waiting);
  const { topic } = conversation;
  if (topic === undefined) return { ...conversation, waiting, onTop };
  const rows = onTop.rows.filter((row) => row.topic === topic);
  return { ...conversation, waiting, onTop: { ...onTop, rows, arrivals: new Map() } };
}

/** Stable: messages without a place keep the order in which they came. */
function byPlace(a: WaitingMessage, b: WaitingMessage): number {
  return (a.n ?? Number.MAX_SAFE_INTEGER) - (b.n ?? Number.MAX_SAFE_INTEGER);
}

/**
 * Whether a message is among the newest final rows. Events may repeat what the snapshot held; a message that became
 * final longer ago than two pages cannot be in an event that is still on its way.
 */
function isFinal({ pages, places }: Conversation, id: MessageId): boolean {
  const newest = pageOf(Math.max(places, 1));
  return [newest, newest - 1].some(
    (page) => pages.get(page)?.some((row) => row?.id === id) === true,
  );
}

/** Lets go of the pages farthest from both the reader and the end. */
function trimmed(conversation: Conversation): Conversation {
  const { pages } = conversation;
  if (pages.size <= PAGES_MAX) return conversation;
  const end = pageOf(conversation.places);
  const here = pageOf(Math.max(conversation.viewport, 1));
  const nearest = [...pages.keys()].sort((a, b) => distance(a) - distance(b));
  function distance(page: number): number {
    return Math.min(Math.abs(page - here), Math.abs(page - end));
  }
  const kept = new Set(nearest.slice(0, PAGES_MAX));
  return { ...conversation, pages: new Map([...pages].filter(([page]) => kept.has(page))) };
}
