/** One position of the conversation, with the dividers that stand above it. */
import { Flag, LogIn, LogOut, PenLine, TriangleAlert } from 'lucide-react';
import { memo, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { PersonKey, Seq } from '../../../shared/model.ts';
import type { ProtocolRun } from '../../../shared/view/row.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Tile } from '../../store/conversation/albums.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { isFileOnlyHere, isOnlyHere, isReadByAll } from '../../store/conversation/holders.ts';
import {
  awaitedBy,
  continuesGroup,
  describeRow,
  describeRun,
  describeWaitingArrival,
  stateIn,
} from '../../store/conversation/rows.ts';
import type { NoteRow, RowInPlace, ShownRow } from '../../store/conversation/rows.ts';
import { authorIn, colourIn } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { dayOf, formatDay, formatFull } from '../../text/dates.ts';
import { MessageLine } from '../message/message-line.tsx';
import { RowNumber } from './row-number.tsx';
import { useGap } from './use-gap.ts';

export interface ConversationRowProps extends RowInPlace {
  readonly self: PersonKey;
  /** The newest time at which any row above it was written, but for times to come; 0 if there is none. */
  readonly newestAbove: number;
  /** How its picture stands beside others. */
  readonly tile: Tile;
  /** Start of the present day. */
  readonly today: number;
  /** The divider “new since you looked” stands above it. */
  readonly fresh: boolean;
  /** Elections and changes of the voters have lines. */
  readonly protocol: boolean;
  /** Its long text is shown in full. */
  readonly unfolded: boolean;
  readonly onToggle: (id: string) => void;
  /** It is the newest message: from the composer the keyboard comes here first. */
  readonly isLast: boolean;
}

/** A row with its dividers. */
export const ConversationRow = memo(function ConversationRow(props: ConversationRowProps) {
  const { above, arrivedAbove, arrivedBelow, end, fresh, newestAbove, protocol, row, today } =
    props;
  const standing = useChat(useShallow((chat) => standingOf(chat, row, props.self)));
  if (row.kind === 'gap') return <GapLine />;
  const { beginsDay, isOutOfOrder } = inCalendar(row.sentAt, newestAbove, today);
  const day = above?.kind !== 'gap' && beginsDay;
  const hasRun = protocol && row.protocol !== null;
  const seqAbove = above === null || above.kind === 'gap' ? null : above.seq;
  const isSetApart = day || fresh || hasRun || arrivedAbove !== undefined;
  return (
    <>
      {hasRun && <RunLine run={row.protocol} />}
      {day && <DayDivider day={formatDay(row.sentAt, today)} />}
      {fresh && <FreshDivider />}
      {arrivedAbove && <ArrivalLine people={arrivedAbove} isFirst={above?.kind === 'message'} />}
      {row.kind === 'note' && (
        <NoteLine row={row} seqAbove={seqAbove} isFirst={above?.kind === 'message'} />
      )}
      {row.kind === 'message' && standing !== null && (
        <MessageLine
          {...row}
          {...standing}
          seqAbove={seqAbove}
          isLate={isOutOfOrder}
          today={today}
          self={props.self}
          isLast={props.isLast}
          {...props.tile}
          first={isSetApart || !continuesGroup(row, above)}
          unfolded={props.unfolded}
          onToggle={props.onToggle}
        />
      )}
      {protocol && end !== null && <RunLine run={end} />}
      {arrivedBelow && <ArrivalLine people={arrivedBelow} isFirst={row.kind === 'message'} />}
    </>
  );
});

/** The name and colour of a message's author, and the state of its delivery. Null for a row that is no message. */
function standingOf(chat: ChatState, row: ShownRow, self: PersonKey) {
  if (row.kind !== 'message') return null;
  const { author, seq } = row;
  const state = stateIn(chat, row);
  const isHeldBack = author === self && isOnlyHere(chat, row);
  const digest = row.said.kind === 'text' ? row.said.file?.digest : undefined;
  const file = digest === undefined ? undefined : chat.files.get(digest);
  return {
    name: authorIn(chat.status, author),
    colour: colourIn(chat.status, author),
    state,
    isHeldBack,
    isUndelivered: author === self && file !== undefined && isFileOnlyHere(chat.status, file),
    repairs: file?.repairs ?? 0,
    isRead: author === self && seq !== null && isReadByAll(chat, seq),
    awaited: awaitedBy(chat, isHeldBack ? 'unsent' : state),
  };
}

/**
 * Rows stand in the order of their numbers, and a message may be final days after it was written: a day that has begun does
 * not begin again. A clock that is ahead begins none.
 */
function inCalendar(sentAt: number, newestAbove: number, today: number) {
  const [written, begun] = [dayOf(sentAt), newestAbove === 0 ? 0 : dayOf(newestAbove)];
  return {
    beginsDay: written > begun && written <= today,
    isOutOfOrder: written < begun || written > today,
  };
}

function FreshDivider() {
  return (
    <div className="divider divider-fresh" role="separator" aria-label={t.conversation.freshAloud}>
      <span>{t.conversation.fresh}</span>
    </div>
  );
}

function DayDivider({ day }: { readonly day: string }) {
  return (
    <div className="divider" role="separator" aria-label={day}>
      <span>{day}</span>
    </div>
  );
}

/** Stands in the place of a row that can't be drawn, whatever is wrong with it. */
export function BrokenLine({ seq }: { readonly seq: number | null }) {
  return (
    <div className="row row-note" role="note" data-seq={seq ?? undefined}>
      <RowNumber text={seq === null ? '' : `#${seq}`} />
      <span className="row-note-text">
        <TriangleAlert size={14} aria-hidden />
        {t.cards.brokenRow}
      </span>
    </div>
  );
}

function GapLine() {
  return (
    <div className="row row-gap" aria-hidden>
      <RowNumber text="" />
      <span className="row-gap-bar" />
    </div>
  );
}

/** The result of elections and changes of the voters, however many there were. */
function RunLine({ run }: { readonly run: ProtocolRun }) {
  const { from, to } = run;
  const words = useChat((state) => describeRun(state.status, run));
  const numbers = from === to ? `#${from}` : t.rows.numbers(from, to);
  return (
    <div
      className="row row-note"
      role="note"
      aria-label={`${numbers} ${words}`}
      data-seq={from}
      data-kind="protocol"
    >
      <RowNumber text={`#${from}`} title={numbers} />
      <span className="row-note-text">{words}</span>
    </div>
  );
}

/** It stands where a message has its face, so that nobody reads the note as a part of the message above. */
const NOTE_ICONS = {
  founded: Flag,
  joined: LogIn,
  departure: LogOut,
  removal: LogOut,
  'went-on': Flag,
  'group-name': PenLine,
  'member-name': PenLine,
} satisfies Record<NoteRow['about']['kind'], unknown>;

/** `isFirst`: a message stands above it. */
function NoteLine(props: {
  readonly row: NoteRow;
  readonly seqAbove: Seq | null;
  readonly isFirst: boolean;
}) {
  const { isFirst, row, seqAbove } = props;
  const { about, id, sentAt, seq } = row;
  const [wasPointedAt, setPointedAt] = useState(false);
  const gap = useGap(seqAbove, seq, wasPointedAt);
  const words = useChat((state) => describeRow(state.status, about));
  const Icon = NOTE_ICONS[about.kind];
  return (
    <div
      className="row row-note"
      role="note"
      aria-label={`#${seq} ${words}`}
      data-seq={seq}
      data-state="final"
      data-kind={about.kind}
      data-message={id}
      data-first={isFirst}
      onPointerEnter={() => setPointedAt(true)}
    >
      <Icon className="row-note-icon" size={14} aria-hidden />
      <RowNumber
        text={`#${seq}`}
        gap={gap}
        title={`${t.conversation.missingNumbers}\n${formatFull(sentAt)}`}
      />
      <span className="row-note-text">{words}</span>
    </div>
  );
}

/** Says who has joined while too few are here for numbers. A {@link NoteLine} takes its place later. */
function ArrivalLine(props: { readonly people: readonly PersonKey[]; readonly isFirst: boolean }) {
  const words = useChat((state) => describeWaitingArrival(state.status, props.people));
  if (words === '') return null;
  return (
    <div className="row row-note" role="note" data-kind="joined" data-first={props.isFirst}>
      <LogIn className="row-note-icon" size={14} aria-hidden />
      <span className="row-note-text">{words}</span>
    </div>
  );
}
