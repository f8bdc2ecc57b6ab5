/** One row of the conversation, with the dividers above it. */
import {
  Armchair,
  Ban,
  DoorClosed,
  Flag,
  Globe,
  LogIn,
  LogOut,
  Mailbox,
  PenLine,
  Phone,
  Pin,
  Smartphone,
  Timer,
  TriangleAlert,
  UserCog,
  Vote,
} from 'lucide-react';
import { useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { announcementScopeOf, isAnnouncement } from '../../../shared/announcements.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { PendingCall } from '../../../shared/view/fold-pending.ts';
import { concealmentOf } from '../../../shared/view/concealment.ts';
import type { MessageId, PersonKey } from '../../../shared/model.ts';
import { isOutOfOrder } from '../../../shared/view/late-arrival.ts';
import type { ProtocolSummary, RowIndex } from '../../../shared/view/row.ts';
import type { ChatState } from '../../store/chat-state.ts';
import type { AlbumTile } from '../../store/conversation/albums.ts';
import { deliveryOf } from '../../store/conversation/delivery.ts';
import {
  continuesAuthorRun,
  describeJoin,
  describePendingCall,
  describePendingJoin,
  describeRow,
  describeProtocolSummary,
  newestOwnMessage,
  type ShownMessage,
  type ShownSystemRow,
  type RowWithNeighbours,
  type ShownRow,
  effectiveStateOf,
} from '../../store/conversation/rows.ts';
import { type Display, isHiddenRow, shownSeqAbove } from '../../store/conversation/hidden-rows.ts';
import { replyCountOf } from '../../store/conversation/threads.ts';
import { pinOf } from '../../store/group-info.ts';
import { authorName, selectBlocks, shownColourOf, senderName } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { useToday } from '../../hooks/use-today.ts';
import { dayOf, formatArrival, formatDay, formatFull, isoTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { ShowPinned } from '../group-info/pin-parts.tsx';
import { SeatNoticeLink } from '../lists/seat-notice-link.tsx';
import { MessageLine } from '../message/message-line.tsx';
import { StayOutLink } from '../reach/stay-out-link.tsx';
import { HistoryGapLine } from './history-gap-line.tsx';
import { RowNumber } from '../message/row-number.tsx';
import { skipsNumbers, useSeqGap } from '../message/use-seq-gap.ts';

export interface ConversationRowProps extends RowWithNeighbours {
  readonly rowIndex: RowIndex;
  /** The first message of the thread within which `rowIndex` counts. */
  readonly thread: MessageId | undefined;
  readonly selfPerson: PersonKey;
  /** Latest timestamp of any row above, ignoring future timestamps; 0 if there is none. */
  readonly newestAbove: number;
  /** Position of the row's picture in an album. */
  readonly tile: AlbumTile;
  /** Start of the current day. */
  readonly today: number;
  /** Show the unread divider above the row. */
  readonly hasUnreadDivider: boolean;
  /** Show elections and voter set changes. */
  readonly showsProtocol: boolean;
  /** The row's long text is expanded, or the blocked member's message is shown. */
  readonly unfolded: boolean;
  readonly onToggle: (id: string) => void;
  /** The newest message, which is the first tab stop from the composer. */
  readonly isLast: boolean;
}

export function ConversationRow(props: ConversationRowProps) {
  const { above, hasUnreadDivider, joinedAbove, joinedBelow, newestAbove, row, today } = props;
  const { rowIndex, showsProtocol, protocolEventsAfter } = props;
  const mode = { showsProtocol, isTouch: useIsTouch() };
  const display = useChat(useShallow((chat) => displayStateOf(chat, props, mode)));
  const delivery = useChat(
    useShallow((chat) => (row.kind === 'message' ? deliveryOf(chat, row) : null)),
  );
  const isByBlocked = display?.isByBlocked === true;
  if (row.kind === 'placeholder') return <PlaceholderLine />;
  const { beginsDay, isOfOtherDay } = dayDividerFor(props.calendarTime, newestAbove, today);
  // For `isOutOfOrder`, ignore a system row above: a message sent with a join request is always older than its author's “joined” row.
  const messageAboveAt = above?.kind === 'message' ? Math.min(above.writtenAt, newestAbove) : 0;
  const hasDayDivider = above?.kind !== 'placeholder' && beginsDay;
  const hasProtocolLine = showsProtocol && row.protocolEventsBefore !== null;
  const isBelowProtocol = hasProtocolLine || (showsProtocol && props.isBelowTrailingProtocol);
  const isFoldedAway = isByBlocked && !props.unfolded;
  const isSetApart =
    isByBlocked ||
    (above?.kind === 'message' && above.id === props.thread) ||
    props.isBelowHistoryGap ||
    hasDayDivider ||
    hasUnreadDivider ||
    isBelowProtocol ||
    joinedAbove !== undefined ||
    props.callsAbove !== undefined;
  return (
    <>
      {props.isBelowHistoryGap && <HistoryGapLine />}
      {hasProtocolLine && (
        <ProtocolLine summary={row.protocolEventsBefore} isFirst={above?.kind === 'message'} />
      )}
      {hasDayDivider && <DayDivider day={formatDay(props.calendarTime, today)} />}
      {hasUnreadDivider && <UnreadDivider />}
      {joinedAbove && <PendingJoinLine people={joinedAbove} isFirst={above?.kind === 'message'} />}
      {props.callsAbove?.map((call) => (
        <PendingCallLine key={call.call} call={call} />
      ))}
      {row.kind === 'system' && (
        <SystemLine
          row={row}
          rowIndex={rowIndex}
          above={above}
          mode={mode}
          collapsedJoins={showsProtocol ? null : props.collapsedJoins}
        />
      )}
      {row.kind === 'message' && isFoldedAway && (
        <FoldedLine row={row} onShow={() => props.onToggle(row.id)} />
      )}
      {row.kind === 'message' && display !== null && !isFoldedAway && (
        <MessageLine
          {...row}
          {...display}
          delivery={delivery}
          arrivedAt={isOutOfOrder(row.writtenAt, messageAboveAt) ? row.arrivedAt : undefined}
          isOfOtherDay={isOfOtherDay}
          today={today}
          selfPerson={props.selfPerson}
          isLast={props.isLast}
          {...props.tile}
          showsAuthor={isSetApart || !continuesAuthorRun(row, above)}
          unfolded={props.unfolded}
          onToggle={props.onToggle}
        />
      )}
      {showsProtocol && protocolEventsAfter !== null && (
        <ProtocolLine summary={protocolEventsAfter} isFirst={row.kind === 'message'} />
      )}
      {joinedBelow && <PendingJoinLine people={joinedBelow} isFirst={row.kind === 'message'} />}
      {props.callsBelow?.map((call) => (
        <PendingCallLine key={call.call} call={call} />
      ))}
    </>
  );
}

/** What a message shows of the store, in one subscription: each makes a row slower to mount. Null for other rows. */
function displayStateOf(chat: ChatState, props: ConversationRowProps, mode: Display) {
  const { row, rowIndex, selfPerson } = props;
  if (row.kind !== 'message') return null;
  const { author, content, id } = row;
  const pin = pinOf(chat.status, id);
  const digest = content.kind === 'text' ? content.file?.digest : undefined;
  return {
    name: senderName(chat.status, row),
    colour: shownColourOf(chat, author),
    state: effectiveStateOf(chat, row),
    seqAbove: props.thread === undefined ? shownSeqAbove(chat, rowIndex, mode) : null,
    isAnnouncement:
      row.topic !== undefined &&
      content.kind === 'text' &&
      isAnnouncement({ ...content, author, topic: row.topic }, announcementScopeOf(chat.status)),
    isNewestOwn: author === selfPerson && id === newestOwnMessage(chat.conversation, selfPerson),
    repairs: digest === undefined ? 0 : (chat.files.get(digest)?.repairs ?? 0),
    isByBlocked: concealmentOf(row, selectBlocks(chat)) === 'blocked',
    isSelected: chat.selection?.messages.has(id),
    isDirect: chat.status?.direct !== undefined,
    isBookmarked: chat.bookmarks.has(id),
    pinnedBy: pin && authorName(chat.status, pin.by),
    replies: id === props.thread ? 0 : replyCountOf(chat.conversation, row),
    alwaysShowsNumber: chat.app.settings.showsProtocol,
  };
}

/**
 * Decides on the day divider. Rows are in sequence order, and a message may become final days after it was written, so
 * a day gets its divider only once. A future timestamp starts no day.
 */
function dayDividerFor(writtenAt: number, newestAbove: number, today: number) {
  const writtenDay = dayOf(writtenAt);
  const newestDay = newestAbove === 0 ? 0 : dayOf(newestAbove);
  return {
    beginsDay: writtenDay > newestDay && writtenDay <= today,
    isOfOtherDay: writtenDay < newestDay || writtenDay > today,
  };
}

function UnreadDivider() {
  return (
    <div
      className="divider divider-fresh"
      role="separator"
      aria-label={t.conversation.unreadDividerAloud}
    >
      <span>{t.conversation.unreadDivider}</span>
    </div>
  );
}

export function DayDivider({ day }: { readonly day: string }) {
  return (
    <div className="divider" role="separator" aria-label={day}>
      <span>{day}</span>
    </div>
  );
}

/** Error boundary fallback for a row that fails to render. */
export function RowErrorFallback({ seq }: { readonly seq: number | null }) {
  return (
    <div className="row row-system" role="note" data-seq={seq ?? undefined}>
      <RowNumber text={seq === null ? '' : `#${seq}`} />
      <span className="row-system-text">
        <TriangleAlert size={14} aria-hidden />
        {t.cards.brokenRow}
      </span>
    </div>
  );
}

/** Stands in for a blocked member's message. */
function FoldedLine({ onShow, row }: { readonly row: ShownMessage; readonly onShow: () => void }) {
  return (
    <div
      className="row row-system"
      role="note"
      data-kind="blocked"
      data-message={row.id}
      data-seq={row.seq ?? undefined}
      data-first
    >
      <Ban className="row-system-icon" size={14} aria-hidden />
      <span className="row-system-text">
        {t.direct.blocking.folded}{' '}
        <Button look="link" onClick={onShow}>
          {t.direct.show}
        </Button>
      </span>
    </div>
  );
}

function PlaceholderLine() {
  return (
    <div className="row row-placeholder" aria-hidden>
      <RowNumber text="" />
      <span className="row-placeholder-bar" />
    </div>
  );
}

/** One summary line for any number of consecutive elections and voter set changes. `isFirst`: the row above is a message. */
function ProtocolLine(props: { readonly summary: ProtocolSummary; readonly isFirst: boolean }) {
  const { isFirst, summary } = props;
  const { from, to } = summary;
  const words = useChat((state) => describeProtocolSummary(state.status, summary));
  const numbers = from === to ? `#${from}` : t.rows.numbers(from, to);
  return (
    <div
      className="row row-system"
      role="note"
      aria-label={`${numbers} ${words}`}
      data-seq={from}
      data-kind="protocol"
      data-first={isFirst}
    >
      <Vote className="row-system-icon" size={14} aria-hidden />
      <RowNumber text={from === to ? numbers : `#${from}–${to}`} title={numbers} />
      <span className="row-system-text">{words}</span>
    </div>
  );
}

/** The icon takes the avatar's position, so that a system row is not read as part of the message above. */
const SYSTEM_ICONS = {
  founded: Flag,
  joined: LogIn,
  departure: LogOut,
  removal: LogOut,
  retirement: LogOut,
  forked: Flag,
  hole: TriangleAlert,
  appointment: UserCog,
  'seat-notice': Armchair,
  call: Phone,
  mailbox: Mailbox,
  reach: Globe,
  'invite-restriction': DoorClosed,
  lifetime: Timer,
  'group-name': PenLine,
  'group-info': PenLine,
  'member-name': PenLine,
} satisfies Record<ShownSystemRow['content']['kind'], unknown>;

function SystemLine(props: {
  readonly row: ShownSystemRow;
  readonly above: ShownRow | null;
  readonly rowIndex: RowIndex;
  readonly mode: Display;
  readonly collapsedJoins: readonly PersonKey[] | null;
}) {
  const { above, collapsedJoins, mode, row, rowIndex } = props;
  const isHidden = useChat((chat) => isHiddenRow(chat, rowIndex, mode));
  const seqAbove = useChat((chat) => (isHidden ? null : shownSeqAbove(chat, rowIndex, mode)));
  const { content, id, writtenAt, seq } = row;
  const [wasPointedAt, setPointedAt] = useState(false);
  const gap = useSeqGap(seqAbove, seq, wasPointedAt);
  const words = useChat(({ status }) => {
    if (isHidden) return null;
    return collapsedJoins === null
      ? describeRow(status, content)
      : describeJoin(status, collapsedJoins);
  });
  if (words === null) return null;
  const pinned =
    content.kind === 'group-info' && 'message' in content.change ? content.change.message : null;
  const iconOfKind = 'replacedBy' in content ? Smartphone : SYSTEM_ICONS[content.kind];
  const Icon = pinned === null ? iconOfKind : Pin;
  return (
    <div
      className="row row-system"
      role="note"
      aria-label={`#${seq} ${words}`}
      data-seq={seq}
      data-state="final"
      data-kind={content.kind}
      data-message={id}
      data-first={above?.kind === 'message'}
      onPointerEnter={() => setPointedAt(true)}
    >
      <Icon className="row-system-icon" size={14} aria-hidden />
      <RowNumber
        text={`#${seq}`}
        gap={gap}
        skips={skipsNumbers(seqAbove, seq)}
        title={`${t.conversation.missingNumbers}\n${formatFull(writtenAt)}`}
      />
      <span className="row-system-text">
        {words}
        {content.kind === 'call' && <CallTime call={content} dayAbove={writtenAt} />}
        {pinned !== null && <ShowPinned messageId={pinned} />}
        {content.kind === 'seat-notice' && <SeatNoticeLink notice={content} />}
        {content.kind === 'reach' && content.isAnywhere && <StayOutLink />}
      </span>
    </div>
  );
}

/** A chat by mail may go without numbers for weeks, and a missed call must show before that. */
function PendingCallLine({ call }: { readonly call: PendingCall }) {
  const words = useChat((state) => describePendingCall(state, call));
  if (words === '') return null;
  return (
    <div className="row row-system" role="note" data-kind="call" data-first>
      <Phone className="row-system-icon" size={14} aria-hidden />
      <span className="row-system-text">
        {words}
        <CallTime call={call} />
      </span>
    </div>
  );
}

/** When a call began. Its line may have been written days later, so the day is named unless it is that of `dayAbove`, or else today. */
function CallTime(props: {
  readonly call: Pick<PendingCall, 'call' | 'writtenAt'>;
  readonly dayAbove?: number;
}) {
  const today = useToday();
  const beganAt = Math.min(props.call.call, props.call.writtenAt);
  return (
    <time className="row-time" dateTime={isoTime(beganAt)}>
      {formatArrival(beganAt, props.dayAbove ?? today, today)}
    </time>
  );
}

/**
 * Shows a join that is still pending for lack of a quorum. A {@link SystemLine} replaces it once it is final. `isFirst`: the
 * row above is a message.
 */
function PendingJoinLine(props: {
  readonly people: readonly PersonKey[];
  readonly isFirst: boolean;
}) {
  const words = useChat((state) => describePendingJoin(state.status, props.people));
  if (words === '') return null;
  return (
    <div className="row row-system" role="note" data-kind="joined" data-first={props.isFirst}>
      <LogIn className="row-system-icon" size={14} aria-hidden />
      <span className="row-system-text">{words}</span>
    </div>
  );
}
