/**
 * The renderer's paginated cache of the conversation: pages of final rows by row index, with pending messages on top. Pure. Rows
 * arrive in any order and more than once (snapshot, events, pages loaded while scrolling), so insertion is idempotent.
 * Memory is bounded: pages far from both the viewport and the end are evicted, and reloaded on demand.
 */
import type { ConversationRows, DraftScope, RowsUpdate } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import {
  type FoldedPending,
  foldPending,
  type PendingMessageRow,
} from '../../../shared/view/fold-pending.ts';
import {
  BY_POSITION,
  orderPending,
  type PendingOrder,
} from '../../../shared/view/pending-order.ts';
import { passesFilter, type RowFilter, type RowIndex, type Row } from '../../../shared/view/row.ts';
import { mayLackMessages } from './history-gap.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';

/** Rows per page, and per `loadRows` request. */
export const PAGE_SIZE = 100;

/** Cache size in pages: 6,000 rows, a few megabytes. */
export const PAGES_MAX = 60;

/** Pages by which the stored viewport may lag, since storing it renders the list. Eviction spares twice as many on each side. */
export const VIEWPORT_SLACK = 8;

/** PAGE_SIZE slots; an empty slot is a row that this window has not loaded. */
export type RowPage = readonly (Row | undefined)[];

export interface ConversationState extends Omit<ConversationRows, 'rows'> {
  /** The first message, if this is a thread. */
  readonly thread?: MessageId;
  /** The list remounts when this changes. It is the `rowGeneration` with which these rows were first loaded. */
  readonly listId: number;
  /** The rows are those of an earlier visit (recent-places.ts), and the main process has yet to confirm them. */
  readonly isRecalled?: true;
  readonly pages: ReadonlyMap<number, RowPage>;
  /** Pages whose rows were moved up here, and are loaded again: a page that arrived ahead of the shift was moved twice. */
  readonly unconfirmedPages: ReadonlySet<number>;
  /** Latest timestamp in each page, including evicted pages. */
  readonly latestTimeByPage: ReadonlyMap<number, number>;
  /** Pending and detached messages, sorted as `order` specifies. */
  readonly pending: readonly PendingMessage[];
  readonly order: PendingOrder;
  /** The first detached message, above which the history gap is shown; null if none is detached, or no earlier message is missing. */
  readonly messageBelowGap: MessageId | null;
  /** The pending messages projected for display; only those that this view shows. */
  readonly foldedPending: FoldedPending;
  /** The pending rows that it leaves out. */
  readonly pendingElsewhere: ReadonlyMap<MessageId, PendingMessageRow>;
  /** The messages that were looked up, and can't show a thread: this peer lacks them, or they stay in a thread themselves. */
  readonly unfitRoots: ReadonlySet<MessageId>;
  /** Row index of the viewport, which decides eviction. */
  readonly viewport: RowIndex;
}

export const EMPTY_CONVERSATION: ConversationState = {
  rowGeneration: 0,
  listId: 0,
  seq: 0,
  rowCount: 0,
  protocolEventsAfter: null,
  pages: new Map(),
  unconfirmedPages: new Set(),
  latestTimeByPage: new Map(),
  pending: [],
  order: BY_POSITION,
  messageBelowGap: null,
  foldedPending: foldPending([]),
  pendingElsewhere: new Map(),
  unfitRoots: new Set(),
  viewport: 0,
};

export function conversationFromSnapshot(
  { rows, ...view }: ConversationRows,
  pending: readonly PendingMessage[],
  order = BY_POSITION,
): ConversationState {
  const { rowCount: viewport, rowGeneration: listId } = view;
  const empty = { ...EMPTY_CONVERSATION, ...view, listId, order, viewport };
  return withRows(withPendingReplaced(empty, pending), rows);
}

/** The arguments that make a row request use this conversation's row indexes. */
export function placeArgsOf({ thread, topic }: ConversationState): DraftScope {
  return { ...(thread !== undefined && { thread }), ...(topic !== undefined && { topic }) };
}

export function rowFilterOf({ muted = [], thread, topic }: ConversationState): RowFilter {
  return thread === undefined ? (topic ?? { muted }) : { thread };
}

/** The index of the page that holds a row. */
export function pageOf(rowIndex: RowIndex): number {
  return Math.floor((rowIndex - 1) / PAGE_SIZE);
}

/** The stored final row at an index, if it is loaded. */
export function finalRowAt({ pages }: ConversationState, rowIndex: RowIndex): Row | undefined {
  return pages.get(pageOf(rowIndex))?.[(rowIndex - 1) % PAGE_SIZE];
}

/** Whether every row of a page up to the end is loaded. */
export function isPageComplete(conversation: ConversationState, page: number): boolean {
  const { pages, rowCount, unconfirmedPages } = conversation;
  const slots = pages.get(page);
  if (slots === undefined || unconfirmedPages.has(page)) return false;
  const wanted = Math.min(PAGE_SIZE, rowCount - page * PAGE_SIZE);
  for (let slot = 0; slot < wanted; slot += 1) {
    if (slots[slot] === undefined) return false;
  }
  return true;
}

/** Applies a change of the final rows, and drops the pending messages that it made final. */
export function withRowsUpdate(
  conversation: ConversationState,
  {
    protocolEventsAfter,
    leaderChange,
    isShifted,
    removed,
    elsewhere,
    rowGeneration,
    rowCount,
    rows,
    seq,
    projected,
  }: RowsUpdate,
): ConversationState {
  const final = new Set(projected);
  const pending = conversation.pending.filter(({ id }) => !final.has(id));
  const isSame = pending.length === conversation.pending.length;
  const { latestTimeByPage, pages, unconfirmedPages } =
    isShifted === true ? shifted(conversation, removed, elsewhere) : conversation;
  const changed = {
    ...conversation,
    rowGeneration,
    seq,
    rowCount,
    protocolEventsAfter,
    leaderChange,
    pages,
    unconfirmedPages,
    latestTimeByPage,
  };
  return withRows(isSame ? changed : withPendingReplaced(changed, pending), rows);
}

/** The loaded rows after a shift: they close the gaps of the `removed` ones, and after any other shift none is kept. */
function shifted(
  { pages, viewport }: ConversationState,
  removed: readonly RowIndex[] | undefined,
  elsewhere: readonly Row[] = [],
): ConversationState {
  if (removed === undefined) return EMPTY_CONVERSATION;
  const [gaps, gone] = [new Set(removed), new Set(elsewhere.map(({ id }) => id))];
  const rows = [...pages.values()].flat().flatMap((row) => {
    if (row === undefined || gaps.has(row.rowIndex) || gone.has(row.id)) return [];
    const rowIndex = indexWithout(removed, row.rowIndex);
    return rowIndex === row.rowIndex ? row : { ...row, rowIndex };
  });
  const rowCount = rows.reduce((last, { rowIndex }) => Math.max(last, rowIndex), 0);
  const moved = withRows({ ...EMPTY_CONVERSATION, rowCount, viewport }, rows);
  return { ...moved, unconfirmedPages: new Set(moved.pages.keys()) };
}

/** A row's index once the `removed` rows have gone. For one of those, it is that of the next row that stays. */
export function indexWithout(removed: readonly RowIndex[], rowIndex: RowIndex): RowIndex {
  const above = removed.findIndex((gap) => gap >= rowIndex);
  return rowIndex - (above === -1 ? removed.length : above);
}

/** Stores the rows that were loaded for a page, which confirms it. */
export function withPage(
  conversation: ConversationState,
  page: number | undefined,
  rows: readonly Row[],
): ConversationState {
  const unconfirmedPages = new Set(conversation.unconfirmedPages);
  const wasUnconfirmed = page !== undefined && unconfirmedPages.delete(page);
  return withRows(wasUnconfirmed ? { ...conversation, unconfirmedPages } : conversation, rows);
}

/** Stores final rows in their pages, and evicts pages if the cache is full. */
export function withRows(conversation: ConversationState, rows: readonly Row[]): ConversationState {
  if (rows.length === 0) return conversation;
  const pages = new Map(conversation.pages);
  const latestTimeByPage = new Map(conversation.latestTimeByPage);
  const copied = new Map<number, (Row | undefined)[]>();
  for (const row of rows) {
    const page = pageOf(row.rowIndex);
    let slots = copied.get(page);
    if (slots === undefined) {
      slots = [...(pages.get(page) ?? [])];
      copied.set(page, slots);
      pages.set(page, slots);
    }
    slots[(row.rowIndex - 1) % PAGE_SIZE] = row;
    if (row.kind !== 'joined')
      latestTimeByPage.set(page, Math.max(latestTimeByPage.get(page) ?? 0, row.writtenAt));
  }
  return withPagesEvicted({ ...conversation, pages, latestTimeByPage });
}

/** Adds or moves pending messages; those that are already final stay final. */
export function withPendingMessages(
  conversation: ConversationState,
  messages: readonly PendingMessage[],
): ConversationState {
  const final = newestFinalIds(conversation);
  const fresh = messages.filter(({ id }) => !final.has(id));
  if (fresh.length === 0) return conversation;
  const byId = new Map(conversation.pending.map((message) => [message.id, message]));
  for (const message of fresh) {
    // A late `message-durable` event has no `provisionalSeq`, and must not erase the position that the leader has already assigned.
    if (message.provisionalSeq !== null || (byId.get(message.id)?.provisionalSeq ?? null) === null)
      byId.set(message.id, message);
  }
  return withPendingReplaced(conversation, orderPending([...byId.values()], conversation.order));
}

/** Reorders the pending messages when the mailbox is switched on or off. */
export function withOrder(conversation: ConversationState, order: PendingOrder): ConversationState {
  if (order.kind === conversation.order.kind) return conversation;
  return withPendingReplaced({ ...conversation, order }, orderPending(conversation.pending, order));
}

/** Lets a pending answer stand in the conversation while its root can't show it, as the view does with a final one. */
export function withUnfitRoots(
  conversation: ConversationState,
  lookedUp: ReadonlyMap<MessageId, Row | null>,
): ConversationState {
  const unfit = [...lookedUp].flatMap(([id, row]) => (row === null || row.staysInThread ? id : []));
  const before = conversation.unfitRoots;
  if (unfit.length === before.size && unfit.every((id) => before.has(id))) return conversation;
  return withPendingReplaced({ ...conversation, unfitRoots: new Set(unfit) }, conversation.pending);
}

function withPendingReplaced(
  conversation: ConversationState,
  pending: readonly PendingMessage[],
): ConversationState {
  const all = foldPending(pending);
  const { topic, unfitRoots } = conversation;
  const missing = new Set(unfitRoots);
  for (const { id } of missing.size > 0 ? all.rows : []) missing.delete(id);
  const isShown = (row: PendingMessageRow): boolean =>
    passesFilter(
      rowFilterOf(conversation),
      missing.has(row.threadRoot ?? '') ? { topic: row.topic } : row,
    );
  const rows = all.rows.filter(isShown);
  const pendingElsewhere = new Map(
    all.rows.flatMap((row) => (isShown(row) ? [] : [[row.id, row] as const])),
  );
  const linesOf = <Line>(lines: ReadonlyMap<MessageId | null, readonly Line[]>) =>
    topic === undefined ? aboveShownRows(lines, all.rows, pendingElsewhere) : new Map();
  const foldedPending = {
    ...all,
    rows,
    pendingJoins: linesOf(all.pendingJoins),
    pendingCalls: linesOf(all.pendingCalls),
  };
  const detached = foldedPending.rows.find(({ isDetached }) => isDetached === true);
  const belowGap = detached !== undefined && mayLackMessages(pending) ? detached.id : null;
  return { ...conversation, pending, foldedPending, pendingElsewhere, messageBelowGap: belowGap };
}

/** Moves the system lines above a row that is left out to the next row that is shown. */
function aboveShownRows<Line>(
  lines: ReadonlyMap<MessageId | null, readonly Line[]>,
  rows: readonly PendingMessageRow[],
  leftOut: Pick<ReadonlySet<MessageId>, 'has'>,
): ReadonlyMap<MessageId | null, readonly Line[]> {
  if (lines.size === 0) return lines;
  const moved = new Map<MessageId | null, readonly Line[]>();
  const waiting: Line[] = [];
  for (const id of [...rows.map((row) => row.id), null]) {
    waiting.push(...(lines.get(id) ?? []));
    if (waiting.length > 0 && !leftOut.has(id ?? '')) moved.set(id, waiting.splice(0));
  }
  return moved;
}

/**
 * The ids of the final rows in the newest two pages, for ignoring pending events that the snapshot has overtaken. Two pages suffice,
 * because an event in flight cannot concern a message that became final earlier than that.
 */
function newestFinalIds({
  pages,
  rowCount,
}: ConversationState): ReadonlySet<MessageId | undefined> {
  const newest = pageOf(Math.max(rowCount, 1));
  return new Set(
    [newest, newest - 1].flatMap((page) => pages.get(page) ?? []).map((row) => row?.id),
  );
}

/** Evicts the pages farthest from both the viewport and the end. */
function withPagesEvicted(conversation: ConversationState): ConversationState {
  const { pages } = conversation;
  if (pages.size <= PAGES_MAX) return conversation;
  const end = pageOf(conversation.rowCount);
  const viewportPage = pageOf(Math.max(conversation.viewport, 1));
  const nearest = [...pages.keys()].sort((a, b) => distance(a) - distance(b));
  function distance(page: number): number {
    return Math.min(Math.abs(page - viewportPage), Math.abs(page - end));
  }
  const kept = new Set(nearest.slice(0, PAGES_MAX));
  return { ...conversation, pages: new Map([...pages].filter(([page]) => kept.has(page))) };
}
