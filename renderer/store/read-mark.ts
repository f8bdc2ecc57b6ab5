/** Tells the main process what the user has read in the selected group. */
import type { MessageId, Seq } from '../../shared/model.ts';
import { highest, NO_TOPIC, type PlaceMarks, placeKeyOf } from '../../shared/read-marks.ts';
import type { RowIndex } from '../../shared/view/row.ts';
import type { ChatState } from './chat-state.ts';
import { type ConversationState, finalRowAt, placeArgsOf } from './conversation/conversation.ts';
import { isText, rowAt, type RowRange, totalRowCount } from './conversation/rows.ts';
import { isSamePlace, type Place, shownPlace } from './composer/place.ts';
import { isOwnMessage } from './selectors.ts';
import type { IpcRequests } from './requests.ts';
import type { StateStore } from './state-store.ts';

/** How far each place has been on screen in one list. */
interface Seen {
  readonly list: string;
  readonly onScreen: PlaceMarks;
  readonly scrolledPast: PlaceMarks;
}

export class ReadReporter {
  readonly #requests: IpcRequests;
  readonly #store: StateStore;
  #lastSeen: Seen | null = null;

  constructor(requests: IpcRequests, store: StateStore) {
    this.#requests = requests;
    this.#store = store;
  }

  /** Reports whenever the user sees something new at the end. Returns the function that stops this. */
  start(): () => void {
    return this.#store.subscribe((state, before) => {
      if (!isReadingEnd(state)) return;
      const { app, attention, conversation } = state;
      const isSameConversation =
        before.app.selected === app.selected && before.conversation.topic === conversation.topic;
      const wasViewingEnd =
        before.attention.isViewingEnd && !before.attention.hasMissedMessages && isSameConversation;
      const hasNothingNew =
        before.attention.lastSeenRow === attention.lastSeenRow &&
        before.conversation.pending.length >= conversation.pending.length;
      if (wasViewingEnd && hasNothingNew && !isUnconfirmed(before)) return;
      void this.#requests.markRead(this.#readUpTo(conversation.seq));
    });
  }

  /** Call with the rows on screen. Those that the user scrolls past stay seen, unlike those at which a list rests before a jump. */
  trackScreen(range: RowRange, isScrolling: boolean): void {
    const state = this.#store.getState();
    const { list, scrolledPast, onScreen: before } = this.#seen;
    const onScreen = marksOfRows(state.conversation, range);
    this.#lastSeen = {
      list,
      onScreen,
      scrolledPast: isScrolling ? highest(scrolledPast, onScreen) : scrolledPast,
    };
    // New rows reach the store before they reach the screen.
    const hasNew = Object.entries(onScreen).some(([place, seq]) => seq > (before[place] ?? -1));
    if (!hasNew || !isReadingEnd(state) || range.to < totalRowCount(state.conversation)) return;
    const read = this.#readUpTo(state.conversation.seq);
    if ('shown' in read) void this.#requests.markRead(read);
  }

  get #seen(): Seen {
    const { app, conversation } = this.#store.getState();
    const list = `${app.selected} ${conversation.topic} ${conversation.listId}`;
    return this.#lastSeen?.list === list
      ? this.#lastSeen
      : { list, onScreen: {}, scrolledPast: {} };
  }

  /** A list that mixes places reports each of them. Any other list is one place, and is read up to `seq`. */
  #readUpTo(seq: Seq, alsoShown: PlaceMarks = {}) {
    const { conversation, status } = this.#store.getState();
    const { onScreen, scrolledPast } = this.#seen;
    const shown = highest(highest(scrolledPast, onScreen), alsoShown);
    const hasTopics =
      status?.topics?.[0] !== undefined || Object.keys(shown).some((place) => place !== NO_TOPIC);
    return hasTopics && conversation.topic === undefined
      ? { seq, shown }
      : { seq, ...placeArgsOf(conversation) };
  }

  /**
   * Writing in a conversation whose rows are on screen marks the place as read. Call it before sending, so that the text's letter carries the read
   * receipt. Writing in a thread does not, since the conversation may be covered.
   */
  reportWriting(place: Place): void {
    const state = this.#store.getState();
    const { attention, conversation } = state;
    const isMarked = attention.isViewingEnd && !attention.hasMissedMessages;
    const { seq } = conversation;
    if (!isUnconfirmed(state) && !isMarked && isSamePlace(place, shownPlace(state)))
      void this.#requests.markRead(this.#readUpTo(seq, { [NO_TOPIC]: seq }));
  }

  /** Marks what was shown down to `rowIndex` as read, and lowers the unread count. */
  async reportUpTo(rowIndex: RowIndex): Promise<void> {
    const { app, conversation } = this.#store.getState();
    const pending = conversation.foldedPending.rows[rowIndex - conversation.rowCount - 1]?.id;
    const seq = pending === undefined ? finalRowAt(conversation, rowIndex)?.seq : conversation.seq;
    if (isUnconfirmed(this.#store.getState()) || seq === undefined) return;
    const unread = await this.#requests.markPartlyRead({
      ...this.#readUpTo(seq),
      ...(pending !== undefined && { pending }),
    });
    const now = this.#store.getState();
    const isCurrent =
      now.app.selected === app.selected &&
      now.conversation.topic === conversation.topic &&
      totalRowCount(now.conversation) === totalRowCount(conversation);
    if (isCurrent && unread !== null) this.#store.apply({ kind: 'partly-read', unread });
  }

  /**
   * Moves the read marks over the unread messages that the user has `seen` in a thread. A mark is a position in the conversation, so it stops
   * at the first unread message that was not seen.
   */
  async reportInThread(seen: ReadonlySet<MessageId>): Promise<void> {
    const { attention, conversation, status } = this.#store.getState();
    const unread: { readonly id: MessageId; readonly rowIndex: RowIndex }[] = [];
    let rowIndex = totalRowCount(conversation);
    for (; rowIndex > 0 && unread.length < attention.unreadCount; rowIndex -= 1) {
      const isLoaded = rowIndex > conversation.rowCount || finalRowAt(conversation, rowIndex);
      if (!isLoaded) return;
      const row = rowAt(conversation, rowIndex);
      if (isText(row) && !isOwnMessage(status, row)) unread.unshift({ id: row.id, rowIndex });
    }
    if (isUnconfirmed(this.#store.getState()) || unread.length === 0) return;
    const firstUnseen = unread.findIndex(({ id }) => !seen.has(id));
    const lastSeen = firstUnseen === -1 ? unread.at(-1) : unread[firstUnseen - 1];
    if (lastSeen === undefined) return;
    this.trackScreen({ from: rowIndex + 1, to: lastSeen.rowIndex }, true);
    if (firstUnseen !== -1) return this.reportUpTo(lastSeen.rowIndex);
    this.#store.apply({ kind: 'attention-changed', isViewingEnd: true });
    this.#store.apply({ kind: 'attention-changed', isViewingEnd: attention.isViewingEnd });
  }
}

/** Nothing is marked before a place's snapshot: a read mark also covers all pending messages, and the screen may lack some of them. */
export function isUnconfirmed({ destination, isCached }: ChatState): boolean {
  return isCached || destination !== null;
}

function isReadingEnd(state: ChatState): boolean {
  const { app, attention, conversation, phase, status } = state;
  if (app.selected === null || phase.kind !== 'open' || isUnconfirmed(state)) return false;
  // Before the status and the first entry have arrived, the conversation only appears empty.
  if (status === null || (conversation.seq === 0 && conversation.pending.length === 0))
    return false;
  // Missed messages count as read once their end is visible.
  return (
    attention.isViewingEnd &&
    !attention.hasMissedMessages &&
    attention.lastSeenRow >= conversation.rowCount
  );
}

/** Each place among these rows is read up to the last of them. At the end of the list, that includes the later entries without a row. */
function marksOfRows(conversation: ConversationState, { from, to }: RowRange): PlaceMarks {
  const { foldedPending, rowCount } = conversation;
  const rows = Array.from({ length: to - from + 1 }, (_, at) =>
    from + at > rowCount
      ? foldedPending.rows[from + at - rowCount - 1]
      : finalRowAt(conversation, from + at),
  );
  const last = to >= rowCount ? conversation : finalRowAt(conversation, to);
  if (last === undefined) return {};
  return Object.fromEntries(rows.flatMap((row) => (row ? [[placeKeyOf(row), last.seq]] : [])));
}
