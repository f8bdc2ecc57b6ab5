/**
 * One message: author, quoted message, body and reactions. The sequence number is at the right. The delivery state is
 * shown there as a label, a tooltip and screen reader text, and never changes the row's height.
 */
import { TriangleAlert } from 'lucide-react';
import {
  type CSSProperties,
  type FocusEvent,
  type KeyboardEvent,
  memo,
  type MouseEvent,
  useState,
} from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId, PersonKey, Seq } from '../../../shared/model.ts';
import type { AlbumTile } from '../../store/conversation/albums.ts';
import { readersOf } from '../../store/conversation/holders.ts';
import { explainMail, type MailProgress } from '../../store/conversation/mail-progress.ts';
import { isText, type MessageRow, type TextRow } from '../../store/conversation/rows.ts';
import { authorName, canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatArrival, formatFull, formatTime, formatWritten, isoTime } from '../../text/dates.ts';
import { MessageText } from '../../text/message-text.tsx';
import { RichSentence } from '../../ui/rich-sentence.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { type DeliveryTick, RowNumber } from '../conversation/row-number.tsx';
import { SelectionCheckbox } from '../conversation/selection-checkbox.tsx';
import { useGap } from '../conversation/use-gap.ts';
import { AttachedFile } from '../files/attachment.tsx';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { PinMark } from '../group-info/pin-parts.tsx';
import { ListCard } from '../lists/list-card.tsx';
import { SavedMark } from '../overview/bookmark.tsx';
import { TopicLabel } from '../topics/topic-parts.tsx';
import { Bubble, TouchActions, useMessageTouch } from '../touch/message-touch.tsx';
import { AlbumCaption } from './album-caption.tsx';
import { LinkCard } from './link-preview.tsx';
import { MessageActions } from './message-actions.tsx';
import { clickAnchorOf, useMessagePopups } from './message-popups.tsx';
import { Quote } from './quote.tsx';
import { Reactions } from './reactions.tsx';
import '../files/album.css';

type MessageLineProps = MessageRow &
  AlbumTile &
  Partial<MailProgress> & {
    readonly name: string;
    readonly colour: number;
    /** The message was written on another day than that of the divider above it. */
    readonly isLate: boolean;
    /** Start of the current day. It also changes with the time zone, which re-renders the times. */
    readonly today: number;
    readonly self: PersonKey;
    /** Sequence number of the row above; null if that row is pending or not loaded. */
    readonly seqAbove: Seq | null;
    /** Names of the members needed to make the message final; may be empty. */
    readonly awaited: string;
    /** An own message that no other member has yet. */
    readonly isHeldBack: boolean;
    /** An own message whose file neither another member nor two file servers have yet. */
    readonly isUndelivered: boolean;
    /** How far such a file has got towards the file servers; null if it needs a connection. */
    readonly uploadNote: string | null;
    /** How many times the file was repaired after corruption. */
    readonly repairs: number;
    /** An own message that all members have read. */
    readonly isRead: boolean;
    /** First of an author's consecutive rows; it shows the name. */
    readonly first: boolean;
    readonly isLast: boolean;
    readonly unfolded: boolean;
    readonly onToggle: (id: string) => void;
  };

export const MessageLine = memo(function MessageLine(props: MessageLineProps) {
  const { author, columns, first, id, isLate, name, self, sentAt, seq, state } = props;
  const time = isLate ? formatWritten(sentAt, props.today) : formatTime(sentAt);
  const arrived = describeArrival(props);
  const { isActive: isBusy, ...handlers } = useActive(id);
  // Only the tooltip lists the readers, so other rows skip the computation.
  const readers = useChat((chat) =>
    isBusy && author === self ? t.and(readersOf(chat, props)) : '',
  );
  const words = describeState(props, readers);
  const gap = useGap(props.seqAbove, seq, isBusy);
  const { toggleSelected: choose } = useActions();
  const isChosen = useChat(({ selection }) => selection?.messages.has(id));
  const isSelecting = isChosen !== undefined;
  const isActive = isBusy && !isSelecting;
  const { open } = useMessagePopups();
  const isTouch = useIsTouch();
  const touch = useMessageTouch(isTouch && !isSelecting && isText(props) ? props : null);
  return (
    <article
      className="row row-message"
      aria-label={[name, time, arrived, words.short].filter((part) => part !== '').join(', ')}
      data-seq={seq ?? undefined}
      data-state={state}
      data-message={id}
      data-author={author}
      data-own={author === self}
      data-first={first}
      data-late={isLate}
      data-held-back={props.isHeldBack}
      data-undelivered={waitsForFile(props)}
      data-tile={columns > 1}
      data-album={columns > 1 ? props.part : undefined}
      data-line-start={(props.isOpen && props.column === 0) || undefined}
      data-open={props.isOpen}
      data-chosen={isText(props) ? isChosen : undefined}
      style={columns > 1 ? placeIn(props) : undefined}
      // Roving tabindex: Tab reaches the newest message and arrow keys the others. A message must be focusable because
      // it contains its actions.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={props.isLast ? 0 : -1}
      onKeyDown={moveToNeighbour}
      onClickCapture={(event) => {
        if (!isSelecting || isBox(event.target)) return;
        // In selection mode, clicks open neither links nor pictures.
        event.preventDefault();
        event.stopPropagation();
        if (isText(props)) choose(id, event.shiftKey);
        boxIn(event.currentTarget)?.focus({ preventScroll: true });
      }}
      onContextMenu={(event) => {
        if (!isText(props) || (!isTouch && isForSystem(event))) return;
        event.preventDefault();
        if (!isSelecting) open({ kind: 'menu', message: props, anchor: clickAnchorOf(event) });
      }}
      {...handlers}
      {...touch.gestures}
    >
      <MessageParts
        {...props}
        gap={gap}
        isActive={isActive}
        isSelecting={isSelecting}
        time={time}
        words={words}
      />
      {isActive && !isTouch && isText(props) && <MessageActions message={props} />}
      {touch.openSheet !== null && <TouchActions isTabbable={isActive} onOpen={touch.openSheet} />}
    </article>
  );
});

/** Number, avatar, name and body: as columns of a row, or in touch mode as a bubble. */
function MessageParts(
  props: MessageLineProps & {
    readonly gap: string;
    readonly isActive: boolean;
    readonly isSelecting: boolean;
    readonly time: string;
    readonly words: ReturnType<typeof describeState>;
  },
) {
  const { author, captioned, first, isActive, isSelecting, name, self, time, words } = props;
  const written = formatFull(props.sentAt);
  const isTouch = useIsTouch();
  // Phones show numbers with the protocol's rows, and in a message's details.
  const showsNumber = useChat(({ app }) => !isTouch || app.settings.protocol);
  const place = showsNumber || props.seq === null ? words.place : '';
  const number = (
    <RowNumber
      text={isTouch ? [place, time].filter((part) => part !== '').join(' · ') : place}
      gap={props.gap}
      note={explainsFile(props) ? undefined : words.note}
      title={`${words.long}\n${written}`}
      tick={author === self ? tickOf(props) : null}
    />
  );
  const head = first && (
    <MessageHead {...props} time={isTouch ? null : time} written={written} isActive={isActive} />
  );
  const body = <MessageBody {...props} isActive={isActive} />;
  return (
    <>
      {!isTouch && number}
      {isSelecting && isText(props) ? (
        <SelectionCheckbox message={props} written={`${name}, ${time}`} isLast={props.isLast} />
      ) : (
        first && !(isTouch && author === self) && <MemberAvatar who={author} size="large" />
      )}
      {isTouch ? (
        <Bubble colour={props.colour} head={head}>
          {body}
          {captioned !== null && (
            <AlbumCaption
              of={captioned}
              isSelecting={isSelecting}
              unfolded={props.unfolded}
              onToggle={() => props.onToggle(props.id)}
            />
          )}
          {(props.part === 'alone' || props.part === 'end') && number}
        </Bubble>
      ) : (
        <>
          {head}
          {body}
        </>
      )}
    </>
  );
}

function MessageHead(
  props: MessageLineProps & {
    /** Null in a bubble, which has the time at its end. */
    readonly time: string | null;
    readonly written: string;
    readonly isActive: boolean;
  },
) {
  const { isActive, name, sentAt, time, topic, written } = props;
  return (
    <header className="row-head">
      <bdi className="row-author">{name}</bdi>
      {time !== null && (
        <time className="row-time" dateTime={isoTime(sentAt)} title={written}>
          {time}
        </time>
      )}
      {props.arrivedAt !== undefined && (
        <span className="row-arrived">{describeArrival(props)}</span>
      )}
      {topic !== undefined && <TopicLabel topic={topic} isTabbable={isActive} />}
    </header>
  );
}

/** Empty unless the message arrived late. */
function describeArrival({ arrivedAt, sentAt, today }: MessageLineProps): string {
  return arrivedAt === undefined ? '' : t.delivery.arrived(formatArrival(arrivedAt, sentAt, today));
}

/** CSS variables for album.css. */
function placeIn({ column, columns }: AlbumTile): CSSProperties {
  return { '--column': column, '--columns': columns } as CSSProperties;
}

/** The body's controls enter the tab order once the message is active. */
function MessageBody(props: MessageLineProps & { readonly isActive: boolean }) {
  switch (props.content.kind) {
    case 'text':
      return <TextBody {...props} content={props.content} />;
    case 'hidden':
      return <HiddenBody message={props.id} by={props.content.by} />;
    case 'erased':
    case 'unknown':
      return (
        <div className="row-body">
          <p className="row-flaw">{t.rows[props.content.kind]}</p>
        </div>
      );
  }
}

/** A hidden message shows only who hid it. Admins can unhide it. */
function HiddenBody({ by, message }: { readonly by: PersonKey; readonly message: MessageId }) {
  const { hideMessage } = useActions();
  const name = useChat(({ status }) => authorName(status, by));
  const mayShow = useChat(({ status }) => canSendToGroup(status) && isAdmin(status));
  return (
    <div className="row-body">
      <p className="row-flaw">
        {t.rows.hidden(name)}
        {mayShow && (
          <button
            type="button"
            className="link-button"
            onClick={() => void hideMessage({ message, isHidden: false })}
          >
            {t.hiding.showAgain}
          </button>
        )}
      </p>
    </div>
  );
}

function TextBody(props: MessageLineProps & TextRow & { readonly isActive: boolean }) {
  const { id, isActive, name, content } = props;
  const { file, isEdited, isUnsigned, linkPreview, list, mentions, re, reactions, text } = content;
  const { open } = useMessagePopups();
  // An album's bubble has the caption at its end.
  const hasText = !useIsTouch() || props.part === 'alone';
  return (
    <div className="row-body">
      {re !== undefined && <Quote id={re} isTabbable={isActive} />}
      {file !== undefined && (
        // The key remounts a picture or player that failed on corrupt data, once the file is repaired.
        <AttachedFile
          key={props.repairs}
          message={id}
          file={file}
          reduced={content.reduced}
          isTabbable={isActive}
          isTile={props.columns > 1}
        />
      )}
      {hasText && (file === undefined || text !== '') && (
        <MessageText
          text={text}
          mentions={mentions}
          unfolded={props.unfolded}
          onToggle={() => props.onToggle(id)}
        />
      )}
      {list !== undefined && (
        <ListCard message={props} list={list} self={props.self} isTabbable={isActive} />
      )}
      {linkPreview !== undefined && <LinkCard preview={linkPreview} isTabbable={isActive} />}
      {hasText && isEdited && (
        <button
          type="button"
          className="row-edited"
          title={t.message.showEarlier}
          tabIndex={isActive ? 0 : -1}
          onClick={() => open({ kind: 'details', message: props })}
        >
          {t.message.edited}
        </button>
      )}
      <SavedMark message={id} />
      <PinMark message={id} />
      {isUnsigned && (
        <p className="row-flaw">
          <TriangleAlert size={14} aria-hidden />
          <RichSentence of={t.message.unsigned(<bdi>{name}</bdi>)} />
        </p>
      )}
      {reactions !== undefined && (
        <Reactions message={id} reactions={reactions} self={props.self} isTabbable={isActive} />
      )}
      {hasMailLine(props) && <p className="row-mail">{mailLineText(props)}</p>}
    </div>
  );
}

function hasMailLine({ columns, isLast, mailStep = 'plain' }: MessageLineProps): boolean {
  return isLast && columns === 1 && mailStep !== 'plain';
}

/**
 * “Sent”, “Delivered” or “Read”, below the user's message if it is the newest; never more than its tick claims. An empty
 * line keeps its height.
 */
function mailLineText(row: MessageLineProps): string | undefined {
  if (explainsFile(row)) return row.uploadNote ?? t.mailbox.delivery.withoutFile;
  if (waitsForFile(row)) return '';
  return tickOf(row) === 'read' ? t.mailbox.delivery.read : row.mailNote;
}

/** The message's file is not in the mailbox. The mail line then says so, in place of the note. */
function explainsFile(row: MessageLineProps): boolean {
  return (
    hasMailLine(row) && (row.mailStep === 'left' || row.uploadNote !== null) && waitsForFile(row)
  );
}

/** The delivery tick of an own message; null if it can no longer be delivered. */
function tickOf(row: MessageLineProps): DeliveryTick | null {
  const { isHeldBack, isRead, state } = row;
  if (waitsForFile(row) || row.mailStep === 'posting') return 'waits';
  if (row.mailStep === 'left') return 'left';
  if (row.mailStep === 'plain') return null;
  switch (state) {
    case 'final':
      if (isHeldBack) return 'waits';
      return isRead ? 'read' : 'arrived';
    case 'provisional':
      return 'arrived';
    case 'pending':
    case 'unsent':
      return 'waits';
    case 'doubtful':
    case 'stranded':
      return null;
  }
}

/** The message's file holds its tick back. Without file servers, a reduced picture stands in for the file. */
function waitsForFile({
  isHeldBack,
  isUndelivered,
  mailStep,
  content,
  state,
  uploadNote,
}: MessageLineProps): boolean {
  if (uploadNote !== null) return true;
  if (mailStep === 'posting' || (content.kind === 'text' && content.reduced !== undefined))
    return false;
  return isUndelivered && (state === 'provisional' || (state === 'final' && !isHeldBack));
}

/** Links and selected text get the native context menu, for copying. */
function isForSystem({ target }: MouseEvent): boolean {
  const isLink = target instanceof Element && target.closest('a') !== null;
  return isLink || document.getSelection()?.isCollapsed === false;
}

/** Whether a message is hovered, focused, or has an open popup. */
function useActive(id: string) {
  const { openFor } = useMessagePopups();
  const [isPointed, setPointed] = useState(false);
  const [isFocused, setFocused] = useState(false);
  return {
    isActive: isPointed || isFocused || openFor === id,
    // Not `pointerenter`: that also fires for rows scrolling under a still pointer, and mounting their buttons would
    // drop frames.
    onPointerMove: () => setPointed(true),
    // A tap fires no `pointermove`.
    onPointerDown: () => setPointed(true),
    onPointerLeave: () => setPointed(false),
    onFocus: () => setFocused(true),
    onBlur: ({ currentTarget, relatedTarget }: FocusEvent) => {
      if (!currentTarget.contains(relatedTarget)) setFocused(false);
    },
  };
}

/** In selection mode, the checkbox takes the focus instead of the message. */
function boxIn(message: HTMLElement): HTMLElement | null {
  return message.querySelector<HTMLElement>('.choice-box');
}

function isBox(target: EventTarget): boolean {
  return target instanceof Element && target.matches('.choice-box');
}

/** Arrow key navigation between messages. */
function moveToNeighbour(event: KeyboardEvent<HTMLElement>): void {
  const { currentTarget, key, target } = event;
  if ((target !== currentTarget && !isBox(target)) || (key !== 'ArrowUp' && key !== 'ArrowDown'))
    return;
  event.preventDefault();
  const side = key === 'ArrowUp' ? 'previousElementSibling' : 'nextElementSibling';
  let slot = currentTarget.closest('.list-slot')?.[side] ?? null;
  while (slot !== null) {
    const message = slot.querySelector<HTMLElement>('article');
    if (message !== null) {
      (boxIn(message) ?? message).focus();
      return;
    }
    slot = slot[side];
  }
}

function describeUndelivered({ uploadNote }: MessageLineProps): typeof t.delivery.fileOnlyHere {
  if (uploadNote === null) return t.delivery.fileOnlyHere;
  return { note: uploadNote, short: uploadNote, long: t.delivery.upload.keepOpen };
}

/** The text shown in place of the sequence number, with a short and a full explanation. */
function describeState(
  row: MessageLineProps,
  readers: string,
): {
  readonly place: string;
  readonly short: string;
  readonly long: string;
  readonly note?: string;
} {
  const number = String(row.seq);
  const place = `#${number}`;
  if (waitsForFile(row))
    return { ...describeUndelivered(row), place: row.seq === null ? '' : place };
  const { deliveredTo = '', leftFor = '', mailNote = '', mailStep } = row;
  if (mailStep !== undefined && !row.isRead) {
    const mail = { deliveredTo, leftFor, mailStep };
    const short = row.seq === null ? t.states.provisional.short : t.states.final.short(number);
    const long = row.seq === null ? t.mailbox.delivery.noNumber : t.states.final.long(row.seq);
    const read = readers === '' ? [] : [t.states.arrived.long(readers)];
    return {
      place: row.seq === null ? '' : place,
      short: [short, mailNote].filter((part) => part !== '').join(', '),
      long: [...explainMail(mail), ...read, long].join('\n'),
    };
  }
  const reach = row.isRead ? t.states.read.long : t.states.arrived.long(readers);
  const came = row.author === row.self ? `${reach}\n` : '';
  switch (row.state) {
    case 'final':
      if (row.isHeldBack) return { ...t.states.unsent, long: t.states.unsent.long(row.awaited) };
      return {
        place,
        short: `${t.states.final.short(number)}${row.isRead ? `, ${t.states.read.short}` : ''}`,
        long: `${came}${t.states.final.long(row.seq ?? 0)}`,
      };
    case 'doubtful':
      return {
        place,
        short: t.states.doubtful.short(number),
        long: t.states.doubtful.long(row.seq ?? 0),
      };
    case 'stranded':
      return t.states.stranded;
    case 'provisional':
      return {
        place: '',
        short: t.states.provisional.short,
        long: t.states.provisional.long(row.awaited),
      };
    case 'pending':
    case 'unsent': {
      const words = t.states[row.state];
      return { ...words, long: words.long(row.awaited) };
    }
  }
}
