/**
 * Derives the displayed rows, final and pending, from the conversation. Pure, and cheap enough to call for each visible
 * row on every render: nothing here scans the whole conversation.
 */
import { t } from '../../../shared/i18n/texts.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import { usesMailbox } from '../../../shared/mailbox/availability.ts';
import {
  type DeviceOrPersonKey,
  type MessageId,
  type PersonKey,
  personKeyFrom,
  type Seq,
  type TopicId,
} from '../../../shared/model.ts';
import { isExclusionUnsent } from '../../../shared/persons.ts';
import type { List } from '../../../shared/record/list.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import type { PendingCall, PendingMessageRow } from '../../../shared/view/fold-pending.ts';
import { describeCallFor, rowAsText } from '../../../shared/i18n/row-text.ts';
import {
  isMessageRow,
  type MessageRowContent,
  type ProtocolSummary,
  type Row,
  type RowIndex,
} from '../../../shared/view/row.ts';
import type { ChatState } from '../chat-state.ts';
import {
  authorName,
  canSendToGroup,
  isAlone,
  isSelfPerson,
  nameOf,
  personEntryOf,
} from '../selectors.ts';
import { type ConversationState, finalRowAt, PAGE_SIZE, pageOf } from './conversation.ts';
import { calendarTimeAt, collapsedJoinsAt } from './join-rows.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { isWrittenBy, programOf } from '../../../shared/sender.ts';

/**
 * A message's progress towards a final sequence number. Which members have it is a separate state: see delivery.ts.
 * - `written-alone`: no other member has confirmed it, and none is online.
 * - `in-flight`: no leader has given it a position yet.
 * - `awaiting-quorum`: it has a provisional position, or it travels by mail.
 * - `unsendable`: it will get no sequence number, because this peer no longer syncs.
 * - `diverged`: it is final here, but this peer's history has diverged from the group's.
 */
export type MessageState =
  | 'written-alone'
  | 'in-flight'
  | 'awaiting-quorum'
  | 'unsendable'
  | 'final'
  | 'diverged';

/** A user's message. */
export interface ShownMessage {
  readonly kind: 'message';
  readonly id: MessageId;
  readonly state: MessageState;
  /** Final sequence number; null until the message is final. */
  readonly seq: Seq | null;
  readonly author: PersonKey;
  /** The current content. Referentially stable while unchanged, to avoid re-rendering. */
  readonly content: MessageRowContent;
  /** The list computed from final entries only; absent unless the message is a final list. */
  readonly finalList?: List | undefined;
  readonly topic?: TopicId | undefined;
  /** See `ThreadPlace`. */
  readonly threadRoot?: MessageId | undefined;
  readonly staysInThread?: true | undefined;
  /** Of the final answers only: see `replyCountOf` and `repliersOf`. */
  readonly repliers?: readonly PersonKey[] | undefined;
  readonly replyCount?: number | undefined;
  /** See `Row.movedAt`. It is infinite while a move is pending. */
  readonly movedAt?: Seq | undefined;
  readonly writtenAt: number;
  /** Local arrival time, if that was long after the message was written. */
  readonly arrivedAt?: number | undefined;
  /** See `Row.expiresAt`. */
  readonly expiresAt?: number | undefined;
  /** Protocol events since the row above. */
  readonly protocolEventsBefore: ProtocolSummary | null;
}

/** A text message, whether or not its signature is valid. */
export type ShownText = ShownMessage & {
  readonly content: Extract<MessageRowContent, { readonly kind: 'text' }>;
};

export function isText(row: ShownRow): row is ShownText {
  return row.kind === 'message' && row.content.kind === 'text';
}

/** A system message, such as a join or a rename. */
export interface ShownSystemRow {
  readonly kind: 'system';
  readonly id: MessageId;
  readonly seq: Seq;
  readonly writtenAt: number;
  readonly protocolEventsBefore: ProtocolSummary | null;
  readonly content: SystemRowContent;
}

export type SystemRowContent = Exclude<Row, Pick<MessageRowContent, 'kind'>>;

/** Placeholder for a row that is not loaded. */
export interface ShownPlaceholder {
  readonly kind: 'placeholder';
}

export type ShownRow = ShownMessage | ShownSystemRow | ShownPlaceholder;

const PLACEHOLDER: ShownPlaceholder = { kind: 'placeholder' };

/** Final rows come first, then pending ones. Row indexes start at 1. */
export function totalRowCount({ foldedPending, rowCount }: ConversationState): number {
  return rowCount + foldedPending.rows.length;
}

/** The row to display at an index: final, pending, or a placeholder if it is not loaded. */
export function rowAt(conversation: ConversationState, rowIndex: RowIndex): ShownRow {
  const { foldedPending, rowCount } = conversation;
  if (rowIndex > rowCount) {
    const pending = foldedPending.rows[rowIndex - rowCount - 1];
    return pending === undefined ? PLACEHOLDER : shownPending(pending);
  }
  const stored = finalRowAt(conversation, rowIndex);
  return stored === undefined ? PLACEHOLDER : withPendingChanges(conversation, stored);
}

export function shownPending(pending: PendingMessageRow): ShownMessage {
  const isInFlight = pending.provisionalSeq === null && pending.isDetached !== true;
  const state = isInFlight ? 'in-flight' : 'awaiting-quorum';
  return toShownMessage(pending, { state, seq: null, protocolEventsBefore: null });
}

/** A row with the row above it and the system lines around it. */
export interface RowWithNeighbours {
  readonly row: ShownRow;
  /** Null for the first row. */
  readonly above: ShownRow | null;
  /** Members whose pending admission is shown directly above or below the row. */
  readonly joinedAbove: readonly PersonKey[] | undefined;
  readonly joinedBelow: readonly PersonKey[] | undefined;
  /** Likewise the pending lines of calls. */
  readonly callsAbove: readonly PendingCall[] | undefined;
  readonly callsBelow: readonly PendingCall[] | undefined;
  /** See {@link collapsedJoinsAt}. */
  readonly collapsedJoins: readonly PersonKey[] | null;
  /** See {@link calendarTimeAt}. */
  readonly calendarTime: number;
  /** Earlier messages are missing. True for one row at most. */
  readonly isBelowHistoryGap: boolean;
  /** For the last final row: the protocol events after it. */
  readonly protocolEventsAfter: ProtocolSummary | null;
  /** True for the first pending row if protocol events follow the last final row. */
  readonly isBelowTrailingProtocol: boolean;
}

export function rowWithNeighbours(
  conversation: ConversationState,
  rowIndex: RowIndex,
): RowWithNeighbours {
  const { pendingCalls, pendingJoins } = conversation.foldedPending;
  const row = rowAt(conversation, rowIndex);
  return {
    row,
    above: rowIndex === 1 ? null : rowAt(conversation, rowIndex - 1),
    joinedAbove: row.kind === 'placeholder' ? undefined : pendingJoins.get(row.id),
    joinedBelow: rowIndex === totalRowCount(conversation) ? pendingJoins.get(null) : undefined,
    callsAbove: row.kind === 'placeholder' ? undefined : pendingCalls.get(row.id),
    callsBelow: rowIndex === totalRowCount(conversation) ? pendingCalls.get(null) : undefined,
    collapsedJoins: collapsedJoinsAt(conversation, rowIndex),
    calendarTime: calendarTimeAt(conversation, rowIndex),
    isBelowHistoryGap: row.kind === 'message' && row.id === conversation.messageBelowGap,
    protocolEventsAfter:
      rowIndex === conversation.rowCount ? conversation.protocolEventsAfter : null,
    isBelowTrailingProtocol:
      rowIndex === conversation.rowCount + 1 && conversation.protocolEventsAfter !== null,
  };
}

/** The index of the newest loaded message; system rows may follow it. */
export function newestMessageIndex(conversation: ConversationState): RowIndex {
  let rowIndex = totalRowCount(conversation);
  while (rowIndex > 1 && rowAt(conversation, rowIndex).kind === 'system') rowIndex -= 1;
  return rowIndex;
}

/** Maximum number of rows to scan backwards for the user's newest message. */
const OWN_SEARCH_MAX = 500;
const newestOwnMessageCache = new WeakMap<ConversationState, MessageId | null>();

/** The user's newest message, if it is among the loaded rows at the end. */
export function newestOwnMessage(
  conversation: ConversationState,
  selfPerson: PersonKey,
): MessageId | null {
  const cached = newestOwnMessageCache.get(conversation);
  if (cached !== undefined) return cached;
  const end = totalRowCount(conversation);
  let found: MessageId | null = null;
  for (
    let rowIndex = end;
    found === null && rowIndex > Math.max(0, end - OWN_SEARCH_MAX);
    rowIndex -= 1
  ) {
    const row = rowAt(conversation, rowIndex);
    if (row.kind === 'placeholder') break;
    if (row.kind === 'message' && isWrittenBy(row, selfPerson)) found = row.id;
  }
  newestOwnMessageCache.set(conversation, found);
  return found;
}

/** An inclusive range of row indexes. */
export interface RowRange {
  readonly from: RowIndex;
  readonly to: RowIndex;
}

/** The rows of a range; null unless all are loaded. */
export function rowsBetween(
  conversation: ConversationState,
  { from, to }: RowRange,
): readonly (ShownMessage | ShownSystemRow)[] | null {
  const rows: (ShownMessage | ShownSystemRow)[] = [];
  for (let rowIndex = from; rowIndex <= to; rowIndex += 1) {
    const row = rowAt(conversation, rowIndex);
    if (row.kind === 'placeholder') return null;
    rows.push(row);
  }
  return rows;
}

/** Memoises rows, so that the list does not re-render them. */
const shownRowCache = new WeakMap<
  Row,
  { readonly changes: unknown; readonly shown: ShownMessage | ShownSystemRow }
>();

/** A final row with its pending changes applied. */
export function withPendingChanges(
  { foldedPending }: ConversationState,
  stored: Row,
): ShownMessage | ShownSystemRow {
  const changes = foldedPending.changes.get(stored.id);
  const cached = shownRowCache.get(stored);
  if (cached !== undefined && cached.changes === changes) return cached.shown;
  const shown = toShownRow(changes === undefined ? stored : rowAfter(stored, changes), stored);
  shownRowCache.set(stored, { changes, shown });
  return shown;
}

function toShownRow(row: Row, stored: Row): ShownMessage | ShownSystemRow {
  const { id, protocolEventsBefore, writtenAt, seq } = row;
  if (!isMessageRow(row))
    return { kind: 'system', id, seq, writtenAt, protocolEventsBefore, content: row };
  const finalList = stored.kind === 'text' ? stored.list : undefined;
  const { repliers, replyCount } = row;
  const shown = toShownMessage(row, {
    state: 'final',
    seq,
    protocolEventsBefore,
    finalList,
    repliers,
    replyCount,
  });
  const movedAt = row.topic === stored.topic ? row.movedAt : Infinity;
  return movedAt === undefined ? shown : { ...shown, movedAt };
}

function toShownMessage(
  content: PendingMessageRow | Extract<Row, Pick<MessageRowContent, 'kind'>>,
  progress: Pick<
    ShownMessage,
    'state' | 'seq' | 'protocolEventsBefore' | 'finalList' | 'repliers' | 'replyCount'
  >,
): ShownMessage {
  const { arrivedAt, author, expiresAt, id, writtenAt, staysInThread, threadRoot, topic } = content;
  const place = { topic, threadRoot, staysInThread };
  const times = { writtenAt, arrivedAt, expiresAt };
  return { kind: 'message', id, author, content, ...times, ...place, ...progress };
}

/**
 * For each row index in a range, the latest timestamp of any loaded row above it; 0 if there is none. Timestamps from
 * `until` on are ignored: they come from a wrong clock or a malicious peer. Scans the range and one page; other pages
 * cost one cached number each, unless they contain a future timestamp.
 */
export function latestTimestampsAbove(
  conversation: ConversationState,
  { from, to, until }: { readonly from: RowIndex; readonly to: RowIndex; readonly until: number },
): readonly number[] {
  const { latestTimeByPage, rowCount } = conversation;
  const timeAt = (rowIndex: RowIndex): number => {
    const time = calendarTimeAt(conversation, rowIndex);
    return time < until ? time : 0;
  };
  const page = pageOf(Math.max(1, Math.min(from, rowCount)));
  // `latestTimeByPage` ignores join rows. A join's time is capped by the row after it, so only a join that ends the previous page can be later than
  // all the other rows above. Start with that page's last row.
  let newest = page === 0 ? 0 : timeAt(page * PAGE_SIZE);
  for (const [other, latest] of latestTimeByPage) {
    if (other >= page) continue;
    if (latest < until) newest = Math.max(newest, latest);
    else for (const rowIndex of rowIndexesOn(other)) newest = Math.max(newest, timeAt(rowIndex));
  }
  const found: number[] = [];
  for (let rowIndex = page * PAGE_SIZE + 1; rowIndex <= to; rowIndex += 1) {
    if (rowIndex >= from) found.push(newest);
    newest = Math.max(newest, timeAt(rowIndex));
  }
  return found;
}

function rowIndexesOn(page: number): readonly RowIndex[] {
  return Array.from({ length: PAGE_SIZE }, (_, slot) => page * PAGE_SIZE + slot + 1);
}

/** An author's consecutive rows within this interval are grouped. */
const ROW_GROUPING_WINDOW_MS = 5 * 60_000;

/** Whether a row is grouped with the row above, and so omits the author's name. Each report of a program stands alone. */
export function continuesAuthorRun(row: ShownRow, above: ShownRow | null): boolean {
  return (
    row.kind === 'message' &&
    above?.kind === 'message' &&
    row.author === above.author &&
    programOf(row) === undefined &&
    programOf(above) === undefined &&
    row.topic === above.topic &&
    Math.abs(row.writtenAt - above.writtenAt) <= ROW_GROUPING_WINDOW_MS
  );
}

/**
 * A message's effective state. After a divergence every final message is in doubt, because divergence is detected only
 * where two histories are compared and may start at any earlier entry.
 */
export function effectiveStateOf(chat: ChatState, row: ShownMessage): MessageState {
  const { status } = chat;
  if (row.state === 'final') return status?.diverged === true ? 'diverged' : 'final';
  if (!canSendToGroup(status)) return 'unsendable';
  if (usesMailbox(status) || isConfirmedByAny(chat, row.id)) return 'awaiting-quorum';
  return isOnlyHere(chat, row) ? 'written-alone' : row.state;
}

function isConfirmedByAny({ presence }: ChatState, id: MessageId): boolean {
  return Object.values(presence.lastSeen).some(({ holds }) => holds?.includes(id));
}

/** Whether a pending message is the user's, no other device has confirmed it, and none is online to take it. */
export function isOnlyHere(
  chat: ChatState,
  { author, id }: Pick<ShownMessage, 'author' | 'id'>,
): boolean {
  const { status } = chat;
  return (
    status !== null &&
    isAlone(status) &&
    isSelfPerson(status, author) &&
    !isConfirmedByAny(chat, id)
  );
}

/** A row as text: the message's text, or “Ann joined”. */
export function describeRow(status: PeerStatus | null, row: Row): string {
  if (row.kind === 'joined') return describeJoin(status, row.people);
  if (row.kind === 'call') return describeCallFor(status, row);
  if ((row.kind === 'removal' || row.kind === 'retirement') && isExclusionUnsent(row.who, status))
    return t.contacts.lost.unsentRow(authorName(status, row.who));
  if ((row.kind === 'appointment' || row.kind === 'seat-notice') && isSelfPerson(status, row.who))
    return t.rows.personal[row.kind];
  if (status?.direct !== undefined) {
    if (row.kind === 'founded') return t.direct.began(authorName(status, row.author));
    if (row.kind === 'mailbox' && row.isOn) return t.direct.mailboxOn;
  }
  return rowAsText(row, (who) => authorName(status, who), sanitizeLine);
}

/** Maximum number of rows to scan backwards for a call's final line. */
const CALL_SEARCH_MAX = 50;

/** The text for a call's pending line. Empty if another device's line for that call is final. */
export function describePendingCall(
  { conversation, status }: ChatState,
  call: PendingCall,
): string {
  for (let back = 0; back < Math.min(CALL_SEARCH_MAX, conversation.rowCount); back++) {
    const row = finalRowAt(conversation, conversation.rowCount - back);
    if (row?.kind === 'call' && row.call === call.call) return '';
  }
  return describeCallFor(status, call);
}

/** The text for a pending admission. Empty if it admits no new member. */
export function describePendingJoin(
  status: PeerStatus | null,
  people: readonly PersonKey[],
): string {
  const newcomers = (status?.members ?? [])
    .filter(({ admissionSeq, invitedBy }) => invitedBy !== undefined && admissionSeq === undefined)
    .map(({ key }) => personKeyFrom(key))
    .filter((who) => people.includes(who));
  return newcomers.length === 0 ? '' : describeJoin(status, newcomers);
}

/** “Ben joined, invited by Ann”. */
export function describeJoin(status: PeerStatus | null, people: readonly PersonKey[]): string {
  const uninvited = people.filter((who) => personEntryOf(status, who)?.uninvited === true);
  const invited = people.filter((who) => !uninvited.includes(who));
  return [
    ...(invited.length > 0 ? [describeInvited(status, invited)] : []),
    ...(uninvited.length > 0 ? [t.rows.uninvited(namesIn(status, uninvited))] : []),
  ].join(' · ');
}

function describeInvited(status: PeerStatus | null, people: readonly PersonKey[]): string {
  const names = namesIn(status, people);
  const members = people.map((who) => personEntryOf(status, who));
  if (status?.direct !== undefined) return t.direct.accepted(names.join(', '));
  const [by, ...others] = new Set(members.map((member) => member?.invitedBy));
  const hasOneInviter = by !== undefined && others.length === 0;
  // Omit the inviter if the ids were chosen by hand: most such peers join by address, with an invite that their app found automatically.
  if (!hasOneInviter || status === null || hasTypedIds(status)) return t.rows.joined(names);
  return t.rows.invited(names, authorName(status, by));
}

/** “3 elections · Ann led · Ben was elected · epoch 4 · Ann is away”. The count is omitted if each election's winner is named. */
export function describeProtocolSummary(
  status: PeerStatus | null,
  summary: ProtocolSummary,
): string {
  const { droppedVoters, returnedVoters, elections, formerLeaders = [], leader } = summary;
  const parts = [
    ...(elections > 1 + formerLeaders.length ? [t.rows.elections(elections)] : []),
    ...formerLeaders.map((id) => t.rows.led(nameOf(status, id))),
    ...(leader === null
      ? []
      : [t.rows.elected(nameOf(status, leader[1])), t.rows.epoch(leader[0])]),
    ...(returnedVoters.length > 0 ? [t.rows.back(namesIn(status, returnedVoters))] : []),
    ...(droppedVoters.length > 0 ? [t.rows.away(namesIn(status, droppedVoters))] : []),
  ];
  // The voter set has the same members: one changed its name or was briefly absent.
  return parts.length > 0 ? parts.join(' · ') : t.rows.sameVoters;
}

function namesIn(
  status: PeerStatus | null,
  people: readonly DeviceOrPersonKey[],
): readonly string[] {
  return people.map((key) => authorName(status, key));
}
