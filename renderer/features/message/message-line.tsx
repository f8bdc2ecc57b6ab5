/**
 * One message: author, quoted message, body and reactions. The sequence number and the tick are at the right. The
 * delivery is also a tooltip and screen reader text, and its changes never change the row's height.
 */
import { Megaphone, TriangleAlert } from 'lucide-react';
import {
  type CSSProperties,
  type FocusEvent,
  type KeyboardEvent,
  memo,
  type MouseEvent,
  use,
  useState,
} from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { DeviceOrPersonKey, PersonKey, Seq } from '../../../shared/model.ts';
import { agendaOf, titleOf } from '../../../shared/record/schedule.ts';
import type { AlbumTile } from '../../store/conversation/albums.ts';
import {
  type Delivery,
  describeDelivery,
  isShownAsText,
} from '../../store/conversation/delivery.ts';
import { isText, type ShownMessage, type ShownText } from '../../store/conversation/rows.ts';
import { authorName, canSendToGroup, isAdmin } from '../../store/selectors.ts';
import { PlaceContext, useActions, useChat } from '../../store/store-context.tsx';
import { formatArrival, formatFull, formatTime, formatWritten, isoTime } from '../../text/dates.ts';
import { MessageText } from '../message-text/message-text.tsx';
import { Button } from '../../ui/button.tsx';
import { RichSentence } from '../../ui/rich-sentence.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { RowNumber } from './row-number.tsx';
import { SelectionCheckbox } from './selection-checkbox.tsx';
import { skipsNumbers, useSeqGap } from './use-seq-gap.ts';
import { AttachedFile } from '../attachments/attachment.tsx';
import { SenderAvatar } from '../group-info/avatars.tsx';
import { PinCaption } from '../group-info/pin-parts.tsx';
import { ReplyText } from '../lists/event-parts.tsx';
import { ListCard } from '../lists/list-card.tsx';
import { BookmarkSign } from '../overview/bookmark.tsx';
import { TopicLabel } from '../topics/topic-parts.tsx';
import { Bubble, TouchActions, useMessageTouch } from './message-touch.tsx';
import { AlbumCaption } from './album-caption.tsx';
import { LinkCard } from '../link-preview/link-preview.tsx';
import { MessageActions } from './message-actions.tsx';
import { clickAnchorOf, useMessagePopups } from './message-popups.tsx';
import { ProgramName } from './program-name.tsx';
import { Quote } from '../message-text/quote.tsx';
import { Reactions } from './reactions.tsx';
import { RepliesButton } from './replies-button.tsx';
import { isWrittenBy, programOf } from '../../../shared/sender.ts';
import '../attachments/album.css';
import './message-line.css';

type MessageLineProps = ShownMessage &
  AlbumTile & {
    readonly name: string;
    readonly colour: number;
    /** The message was written on another day than that of the divider above it. */
    readonly isOfOtherDay: boolean;
    /** Start of the current day. It also changes with the time zone, which re-renders the times. */
    readonly today: number;
    readonly selfPerson: PersonKey;
    /** See `shownSeqAbove`. */
    readonly seqAbove: Seq | null;
    readonly delivery: Delivery | null;
    /** True for the user's newest message, which spells out its delivery state. */
    readonly isNewestOwn: boolean;
    /** How many times the file was repaired after corruption. */
    readonly repairs: number;
    /** First of an author's consecutive rows; it shows the name. */
    readonly showsAuthor: boolean;
    readonly isLast: boolean;
    readonly isAnnouncement: boolean;
    /** Undefined outside selection mode. */
    readonly isSelected: boolean | undefined;
    readonly isDirect: boolean;
    readonly isBookmarked: boolean;
    /** The name of the member who has pinned the message. */
    readonly pinnedBy: string | undefined;
    /** See `replyCountOf`. */
    readonly replies: number;
    /** The `showsProtocol` setting. Without it, touch mode shows a sequence number only in the message's details. */
    readonly alwaysShowsNumber: boolean;
    readonly unfolded: boolean;
    readonly onToggle: (id: string) => void;
  };

export const MessageLine = memo(function MessageLine(props: MessageLineProps) {
  const {
    author,
    columns,
    showsAuthor,
    id,
    isDirect,
    isOfOtherDay,
    isSelected,
    name,
    selfPerson,
    writtenAt,
    seq,
    state,
  } = props;
  const time = isOfOtherDay ? formatWritten(writtenAt, props.today) : formatTime(writtenAt);
  const arrived = describeArrival(props);
  const { isHoveredOrFocused, ...handlers } = useHoverOrFocus(id);
  const words = describeState(props);
  const gap = useSeqGap(props.seqAbove, seq, isHoveredOrFocused);
  const { toggleSelected } = useActions();
  const isSelecting = isSelected !== undefined;
  const isActive = isHoveredOrFocused && !isSelecting;
  const { open } = useMessagePopups();
  const isTouch = useIsTouch();
  const touch = useMessageTouch(isTouch && !isSelecting && isText(props) ? props : null);
  return (
    <article
      className="row row-message"
      aria-label={[name, time, arrived, words.short, words.delivery]
        .filter((part) => part !== '')
        .join(', ')}
      data-seq={seq ?? undefined}
      data-state={state}
      data-message={id}
      data-author={author}
      data-own={isWrittenBy(props, selfPerson)}
      data-program={programOf(props) === undefined ? undefined : true}
      data-announcement={props.isAnnouncement || undefined}
      data-direct={isDirect || undefined}
      data-first={showsAuthor}
      data-delivery={props.delivery?.kind}
      data-tile={columns > 1}
      data-album={columns > 1 ? props.part : undefined}
      data-line-start={(props.isOpen && props.column === 0) || undefined}
      data-open={props.isOpen}
      data-chosen={isText(props) ? isSelected : undefined}
      style={columns > 1 ? tileStyleOf(props) : undefined}
      // Roving tabindex: Tab reaches the newest message and arrow keys the others. A message must be focusable because
      // it contains its actions.
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={props.isLast ? 0 : -1}
      onKeyDown={moveToNeighbour}
      onClickCapture={(event) => {
        if (!isSelecting || isCheckbox(event.target)) return;
        // In selection mode, clicks open neither links nor pictures.
        event.preventDefault();
        event.stopPropagation();
        if (isText(props)) toggleSelected(id, event.shiftKey);
        checkboxIn(event.currentTarget)?.focus({ preventScroll: true });
      }}
      onClick={({ target }) => {
        // A finger gets no tooltip.
        if (isText(props) && target instanceof Element && target.matches('[data-skips]'))
          open({ kind: 'details', message: props });
      }}
      onContextMenu={(event) => {
        if (!isText(props) || (!isTouch && wantsNativeMenu(event))) return;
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
      {touch.openSheet !== null && (
        <TouchActions isActive={isActive} isSwiped={touch.isSwiped} onOpen={touch.openSheet} />
      )}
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
  const { author, captioned, isActive, isSelecting, name, showsAuthor, time, topic, words } = props;
  const program = programOf(props);
  const written = formatFull(props.writtenAt);
  const isTouch = useIsTouch();
  const place = !isTouch || props.alwaysShowsNumber || props.seq === null ? words.place : '';
  const number = (
    <RowNumber
      text={isTouch ? [place, time].filter((part) => part !== '').join(' · ') : place}
      gap={props.gap}
      skips={place !== '' && skipsNumbers(props.seqAbove, props.seq)}
      note={hasDeliveryNote(props) ? words.delivery : undefined}
      title={[words.delivery, words.long, written].filter((line) => line !== '').join('\n')}
      tick={props.delivery?.kind ?? null}
    />
  );
  const head = showsAuthor && (
    <header className="row-head">
      {program === undefined ? (
        <bdi className="row-author">{name}</bdi>
      ) : (
        <ProgramName name={program} member={author} />
      )}
      {/* A bubble has the time at its end. */}
      {!isTouch && (
        <time className="row-time" dateTime={isoTime(props.writtenAt)} title={written}>
          {time}
        </time>
      )}
      {props.arrivedAt !== undefined && (
        <span className="row-arrived">{describeArrival(props)}</span>
      )}
      {props.isAnnouncement && (
        <span className="row-announcement">
          <Megaphone size={12} aria-hidden />
          {t.topics.announcements.mark}
        </span>
      )}
      {topic !== undefined && <TopicLabel topic={topic} isTabbable={isActive} />}
    </header>
  );
  const body = <MessageBody {...props} />;
  return (
    <>
      {!isTouch && number}
      {isSelecting && isText(props) ? (
        <SelectionCheckbox message={props} written={`${name}, ${time}`} isLast={props.isLast} />
      ) : (
        showsAuthor &&
        !(isTouch && isWrittenBy(props, props.selfPerson)) && (
          <SenderAvatar message={props} size="large" />
        )
      )}
      {isTouch ? (
        <Bubble colour={props.colour} head={head}>
          {body}
          {captioned !== null && (
            <AlbumCaption
              message={captioned}
              isSelecting={isSelecting}
              unfolded={props.unfolded}
              onToggle={() => props.onToggle(props.id)}
            />
          )}
          {(props.part === 'alone' || props.part === 'end') && (
            <div className="bubble-foot">
              {deliveryLineOf(props)}
              {number}
            </div>
          )}
        </Bubble>
      ) : (
        <>
          {head}
          {body}
          {deliveryLineOf(props)}
        </>
      )}
    </>
  );
}

/** Empty unless the message is out of order. */
function describeArrival({ arrivedAt, writtenAt, today }: MessageLineProps): string {
  return arrivedAt === undefined
    ? ''
    : t.delivery.arrived(formatArrival(arrivedAt, writtenAt, today));
}

/** CSS variables for album.css. */
function tileStyleOf({ column, columns }: AlbumTile): CSSProperties {
  return { '--column': column, '--columns': columns } as CSSProperties;
}

/** The body's controls enter the tab order once the message is active. */
function MessageBody(props: MessageLineProps & { readonly isActive: boolean }) {
  const { content } = props;
  if (content.kind === 'text') return <TextBody {...props} content={content} />;
  return (
    <div className="row-body">
      <p className="row-problem">
        {content.kind === 'hidden' && <HiddenNote message={props} by={content.by} />}
        {content.kind === 'erased' && <ErasedNote {...content} />}
        {content.kind === 'unknown' && t.rows.unknown}
      </p>
      {repliesButtonOf(props)}
    </div>
  );
}

/** `by` is the admin who has deleted the message, unless its author has. */
function ErasedNote(props: { readonly by?: DeviceOrPersonKey; readonly isExpired?: true }) {
  const { by, isExpired } = props;
  return useChat(({ status }) => {
    if (isExpired) return t.rows.expired;
    return by === undefined ? t.rows.erased : t.rows.erasedBy(authorName(status, by));
  });
}

/** A hidden message shows only who hid it. Admins can unhide or delete it. */
function HiddenNote({ by, message }: { readonly by: PersonKey; readonly message: ShownMessage }) {
  const { hideMessage } = useActions();
  const { open } = useMessagePopups();
  const name = useChat(({ status }) => authorName(status, by));
  const mayShow = useChat(({ status }) => canSendToGroup(status) && isAdmin(status));
  return (
    <>
      {t.rows.hidden(name)}
      {mayShow && (
        <>
          <Button
            look="link"
            onClick={() => void hideMessage({ message: message.id, isHidden: false })}
          >
            {t.hiding.showAgain}
          </Button>
          <Button look="link" onClick={() => open({ kind: 'deletion', message })}>
            {t.message.delete}
          </Button>
        </>
      )}
    </>
  );
}

function TextBody(props: MessageLineProps & ShownText & { readonly isActive: boolean }) {
  const { id, isActive, name, content } = props;
  const { file, isEdited, mayBeForged, linkPreview, list, mentions, replyTo, reactions, text } =
    content;
  const { open } = useMessagePopups();
  const isTouch = useIsTouch();
  // In touch mode, `AlbumCaption` shows an album's text below its last picture instead.
  const hasText = !isTouch || props.part === 'alone';
  // In the conversation, an answer from a thread names that thread by its first message.
  const quoted = replyTo ?? (props.staysInThread ? undefined : content.thread);
  const shownThread = use(PlaceContext)?.thread;
  const agenda = list?.event === undefined ? '' : agendaOf(text);
  const shown = {
    text: agenda === '' ? text : titleOf(text),
    mentions,
    program: content.program,
    unfolded: props.unfolded,
    onToggle: () => props.onToggle(id),
  };
  return (
    <div className="row-body">
      {quoted !== undefined && quoted !== shownThread && (
        <Quote id={quoted} isTabbable={isActive} />
      )}
      {file !== undefined && (
        // The key remounts a picture or player that failed on corrupt data, once the file is repaired.
        <AttachedFile
          key={props.repairs}
          messageId={id}
          file={file}
          reduced={content.reducedPicture}
          isTabbable={isActive}
          isTile={props.columns > 1}
        />
      )}
      {hasText &&
        (file === undefined || text !== '') &&
        (replyTo === undefined ? (
          <MessageText {...shown} />
        ) : (
          <ReplyText {...shown} reply={props} replyTo={replyTo} />
        ))}
      {agenda !== '' && <MessageText {...shown} text={agenda} />}
      {list !== undefined && (
        <ListCard message={props} list={list} selfPerson={props.selfPerson} isTabbable={isActive} />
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
      {props.isBookmarked && <BookmarkSign messageId={id} />}
      {props.pinnedBy !== undefined && <PinCaption text={t.pins.by(props.pinnedBy)} />}
      {mayBeForged && (
        <p className="row-problem">
          <TriangleAlert size={14} aria-hidden />
          <span>
            <RichSentence of={t.message.unsigned(<bdi>{name}</bdi>)} />
          </span>
        </p>
      )}
      {reactions !== undefined && (
        <Reactions
          messageId={id}
          reactions={reactions}
          selfPerson={props.selfPerson}
          isTabbable={isActive}
        />
      )}
      {repliesButtonOf(props)}
    </div>
  );
}

function repliesButtonOf(row: MessageLineProps & { readonly isActive: boolean }) {
  const { columns, id, isActive, replies } = row;
  return (
    <RepliesButton
      messageId={id}
      repliers={row.repliers}
      count={replies}
      isTabbable={isActive}
      isTile={columns > 1}
    />
  );
}

function deliveryLineOf(row: MessageLineProps) {
  const isShown = isText(row) && hasDeliveryLine(row);
  return isShown && <p className="row-delivery">{describeState(row).delivery}</p>;
}

function hasDeliveryLine({ columns, delivery, isNewestOwn }: MessageLineProps): boolean {
  return isNewestOwn && columns === 1 && delivery !== null && isShownAsText(delivery);
}

/**
 * Whether the delivery text is shown at the tick instead of in a line of its own: for the user's newest message if it is in an album,
 * which has no room for the line, and for an older message whose file is uploading or was refused.
 */
function hasDeliveryNote(row: MessageLineProps): boolean {
  const { delivery, isNewestOwn } = row;
  if (delivery === null || !isShownAsText(delivery) || hasDeliveryLine(row)) return false;
  return isNewestOwn || delivery.kind === 'refused' || 'percent' in delivery;
}

/** Links and selected text get the native context menu, for copying. */
function wantsNativeMenu({ target }: MouseEvent): boolean {
  const isLink = target instanceof Element && target.closest('a') !== null;
  return isLink || document.getSelection()?.isCollapsed === false;
}

/** Whether a message is hovered, focused, or has an open popup. */
function useHoverOrFocus(id: string) {
  const { openFor } = useMessagePopups();
  const [isPointed, setPointed] = useState(false);
  const [isFocused, setFocused] = useState(false);
  return {
    isHoveredOrFocused: isPointed || isFocused || openFor === id,
    // Not `pointerenter`: that also fires for rows scrolling under a still pointer, and mounting their buttons would
    // drop frames.
    onPointerMove: () => setPointed(true),
    // Also activate on `pointerdown`, because a tap fires no `pointermove`.
    onPointerDown: () => setPointed(true),
    onPointerLeave: () => setPointed(false),
    onFocus: () => setFocused(true),
    onBlur: ({ currentTarget, relatedTarget }: FocusEvent) => {
      if (!currentTarget.contains(relatedTarget)) setFocused(false);
    },
  };
}

/** In selection mode, the checkbox takes the focus instead of the message. */
function checkboxIn(message: HTMLElement): HTMLElement | null {
  return message.querySelector<HTMLElement>('.selection-checkbox');
}

function isCheckbox(target: EventTarget): boolean {
  return target instanceof Element && target.matches('.selection-checkbox');
}

/** Arrow key navigation between messages. */
function moveToNeighbour(event: KeyboardEvent<HTMLElement>): void {
  const { currentTarget, key, target } = event;
  if (
    (target !== currentTarget && !isCheckbox(target)) ||
    (key !== 'ArrowUp' && key !== 'ArrowDown')
  )
    return;
  event.preventDefault();
  const side = key === 'ArrowUp' ? 'previousElementSibling' : 'nextElementSibling';
  let slot = currentTarget.closest('.list-slot')?.[side] ?? null;
  while (slot !== null) {
    const message = slot.querySelector<HTMLElement>('article');
    if (message !== null) {
      (checkboxIn(message) ?? message).focus();
      return;
    }
    slot = slot[side];
  }
}

/**
 * The texts for a message's state: `place` is its sequence number or a substitute, `short` and `long` explain that, and `delivery` is
 * the delivery state. Each may be empty.
 */
function describeState({
  delivery,
  seq,
  state,
}: MessageLineProps): Readonly<Record<'place' | 'short' | 'long' | 'delivery', string>> {
  const words = { delivery: delivery === null ? '' : describeDelivery(delivery) };
  if (state === 'unsendable') return { ...words, ...t.states.unsendable };
  if (seq === null) return { ...words, place: '', short: '', long: '' };
  const { long, short } = t.states[state === 'diverged' ? 'diverged' : 'final'];
  return { ...words, place: `#${seq}`, short: short(String(seq)), long: long(seq) };
}
