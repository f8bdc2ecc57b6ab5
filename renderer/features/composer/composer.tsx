/**
 * The message composer. Enter sends and Shift+Enter inserts a line break; in touch mode the button and Mod+Enter
 * send. Sending is never blocked: a message that cannot become final yet is still accepted, and the status line says why
 * it is pending. A text stays visible until the peer accepts it; a rejected text returns to the input.
 */
import { Hourglass, SendHorizontal, Smile, X } from 'lucide-react';
import {
  type ClipboardEvent,
  type KeyboardEvent,
  type RefObject,
  useEffect,
  useId,
  useRef,
  useState,
} from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { DraftTarget } from '../../../shared/ipc/contract.ts';
import { type PersonKey, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { mayWriteIn } from '../../../shared/topic-rights.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { shortcutsOf } from '../../../shared/ui-commands.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { replyToOf } from '../../store/composer/composer-actions.ts';
import type { SubmittedText } from '../../store/composer/drafts.ts';
import { isImageUrlOnly } from '../../store/files/dropped-files.ts';
import type { Place } from '../../store/composer/place.ts';
import { describeNamesake, describeTyping, groupTitle, isAdmin } from '../../store/selectors.ts';
import { useActions, useChat, useDraft } from '../../store/store-context.tsx';
import { topicById } from '../../store/topics.ts';
import { ComboboxOption } from '../../ui/combobox-option.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { insertAtCursor, TextArea } from '../../ui/text-area.tsx';
import { KeyChord } from '../../ui/keys.tsx';
import { PopoverButton } from '../../ui/popover-button.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { QuickReactions } from '../emoji/quick-reactions.tsx';
import { FormatBar, handleFormatKey } from '../formatting/format-bar.tsx';
import { FormatHelp } from '../formatting/format-help.tsx';
import { pasteCells } from '../formatting/paste-cells.ts';
import { MemberAvatar } from '../group-info/avatars.tsx';
import { OfferedLinkPreview } from '../link-preview/link-preview.tsx';
import { Quote, useMessage } from '../message-text/quote.tsx';
import { AttachSheet } from './attach-sheet.tsx';
import type { Completion } from './completions.ts';
import { CreateMenu, CreateMenuItems } from './create-menu.tsx';
import { FileButton } from './file-button.tsx';
import { FileCards, useDraftAttachments } from './file-cards.tsx';
import { HeldTexts } from './held-texts.tsx';
import { isForThread } from './input-target.ts';
import { PastedLink } from './pasted-link.tsx';
import { useCompletion } from './use-completion.ts';
import { LENGTH_WARNING_BYTES, useCompose } from './use-compose.ts';
import { useContentHeight } from './use-content-height.ts';
import { useTypeToFocus } from '../../hooks/use-type-to-focus.ts';
import { DiscardedRecording, VoiceButton, VoiceRecorder } from './voice-recorder.tsx';
import { isExpired } from '../../../shared/view/row.ts';
import { ComposerTimer } from '../group-info/timer-marks.tsx';
import './composer.css';

/** Delay before a submitted text is shown as not yet accepted. */
const NOT_SENT_DELAY_MS = 300;

/** Longest group title that fits into the placeholder, UTF-16 units. */
const TITLE_LENGTH_MAX = 32;

/** Mount it anew for each place. It stays mounted when a chat of two gets its ref. */
export function Composer(props: {
  readonly place: Place;
  /** Why new messages stay on this device; empty if they don't. */
  readonly hint: string;
  /** Called when a new message is submitted. */
  readonly onSend?: () => void;
}) {
  const { hint, onSend, place } = props;
  const isThread = place.thread !== undefined;
  // A poll or a recording is sent at once, which needs the chat that is being made.
  const hasGroup = place.person === undefined;
  const files = useDraftAttachments(place);
  const hasFiles = files.some(({ sending }) => sending === null);
  const compose = useCompose(place, hasFiles, onSend);
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const completion = useCompletion(field, compose.text);
  const { draftTarget, text } = compose;
  const [recording, setRecording] = useState<'held' | 'pressed' | null>(null);
  const isRecording = recording !== null;
  // A non-empty draft stays accessible when its topic is closed.
  const isEmpty = text === '' && files.length === 0;
  const writing = draftTarget?.kind === 'edit' ? 'rewording' : 'message';
  const isHidden = useChat(
    ({ selection, status }) =>
      selection !== null ||
      (isEmpty && !mayWriteIn(topicById({ status }, place.topic), writing, isAdmin(status))),
  );

  const isTouch = useIsTouch();
  const { records } = useCapabilities();
  const offersVoice =
    records && hasGroup && text === '' && !hasFiles && draftTarget?.kind !== 'edit';

  useTypeToFocus(field, (target) => isForThread(target) === isThread);
  // While editing, each keystroke creates a new `draftTarget` object; its message id is stable.
  const targetKey = draftTarget?.kind === 'edit' ? draftTarget.message : draftTarget;
  // Focus the input when it appears, and when the user starts or ends a reply, an edit or a recording.
  useEffect(() => {
    // On a touch screen, focus only for a reply or an edit, because focusing opens the on-screen keyboard.
    if (isHidden || (isTouch && targetKey === null)) return;
    field.current?.focus();
    // Put the cursor at the end of a draft or of the text being edited.
    field.current?.setSelectionRange(TEXT_BYTES_MAX, TEXT_BYTES_MAX);
  }, [targetKey, field, isHidden, isRecording, isTouch]);

  return (
    <form
      className="composer"
      aria-label={isThread ? t.thread.answer : t.composer.title}
      // Never hide the composer while the microphone is recording.
      hidden={isHidden && !isRecording}
      onSubmit={(event) => {
        event.preventDefault();
        compose.send();
        field.current?.focus();
      }}
    >
      <NotSentYet texts={compose.submitted} />
      <Completions id={`${id}-offers`} {...completion} />
      {draftTarget !== null && <DraftTargetLine place={place} draftTarget={draftTarget} />}
      <DiscardedRecording place={place} refocus={() => field.current?.focus()} />
      <FileCards place={place} files={files} />
      <HeldTexts place={place} />
      {draftTarget?.kind !== 'edit' && <PastedLink text={text} change={compose.change} />}
      <OfferedLinkPreview offer={compose.link} refocus={() => field.current?.focus()} />
      {isRecording && (
        <VoiceRecorder
          isHeld={recording === 'held'}
          place={place}
          replyTo={replyToOf(draftTarget)}
          onEnd={() => setRecording(null)}
        />
      )}
      <div className="composer-box" data-invalid={compose.error !== null} hidden={isRecording}>
        {hasGroup && <AddButtons place={place} />}
        <ComposerField
          place={place}
          field={field}
          id={id}
          compose={compose}
          completion={completion}
        />
        <ComposerTimer />
        {/* No emoji button in touch mode, because the on-screen keyboard has its own emoji. */}
        {!isTouch && <EmojiButton field={field} />}
        {/* Both stay mounted: Chromium ends a step of undo when an element is removed, which would split off the first letter. */}
        <VoiceButton hidden={!offersVoice} start={setRecording} />
        <SendButton hidden={offersVoice} isReady={text.trim() !== '' || hasFiles} />
      </div>
      {isThread && draftTarget?.kind !== 'edit' && <AlsoSend place={place} />}
      {compose.question}
      <FormatBar field={field} text={text} />
      <div className="composer-line" id={`${id}-line`}>
        <StatusLine error={compose.error} hint={hint} bytes={compose.bytes} text={text} />
      </div>
    </form>
  );
}

function AlsoSend({ place }: { readonly place: Place }) {
  const { setAlsoSent } = useActions();
  const checked = useDraft(place, ({ isAlsoSent }) => isAlsoSent);
  return (
    <ToggleField
      label={t.thread.alsoSend}
      checked={checked}
      onChange={(isOn) => setAlsoSent(place, isOn)}
    />
  );
}

function EmojiButton({ field }: { readonly field: RefObject<HTMLTextAreaElement | null> }) {
  return (
    <PopoverButton
      Icon={Smile}
      label={t.emoji.title}
      className="composer-emoji"
      popupClassName="menu reaction-choice"
      side="top"
      field={field}
    >
      {(close) => (
        <QuickReactions
          onChoose={(emoji) => {
            insertAtCursor(field.current, emoji);
            close();
          }}
        />
      )}
    </PopoverButton>
  );
}

/** Polls, lists and topics are no replies, so a thread offers only files. */
function AddButtons({ place }: { readonly place: Place }) {
  const creates = place.thread === undefined;
  if (useIsTouch())
    return <AttachSheet place={place}>{creates && <CreateMenuItems />}</AttachSheet>;
  return (
    <>
      <FileButton place={place} />
      {creates && <CreateMenu />}
    </>
  );
}

function ComposerField(props: {
  readonly place: Place;
  readonly field: RefObject<HTMLTextAreaElement | null>;
  /** Prefix for the DOM ids of the suggestions and of the status line. */
  readonly id: string;
  readonly compose: ReturnType<typeof useCompose>;
  readonly completion: ReturnType<typeof useCompletion>;
}) {
  const { completion, compose, field, id, place } = props;
  const group = useChat(
    (state) => sanitizeLine(topicById(state, place.topic)?.name ?? '') || groupTitle(state),
  );
  const { draftTarget, send, text } = compose;
  const { editLast, showWarning, setDraftTarget } = useActions();
  useContentHeight(field, text);
  const isTouch = useIsTouch();
  const label = place.thread === undefined ? t.composer.field : t.thread.answer;

  /** The suggestion list gets each key first. */
  function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>): void {
    if (completion.handleKey(event)) return;
    if (handleFormatKey(event.nativeEvent, event.currentTarget)) return;
    if (event.key === 'Escape' && draftTarget !== null) setDraftTarget(place, null);
    else if (event.key === 'ArrowUp' && text === '' && draftTarget === null) editLast(place);
    else if (isSendKey(event, isTouch)) send();
    else return;
    event.preventDefault();
  }

  /** Handles pasted spreadsheet cells, and an image that comes only as a URL. `DropZone` handles pasted files. */
  function onPaste(event: ClipboardEvent<HTMLTextAreaElement>): void {
    if (pasteCells(event)) return;
    const { clipboardData } = event;
    const hasOnlyImageUrl =
      clipboardData.getData('text/plain') === '' && isImageUrlOnly(clipboardData);
    if (hasOnlyImageUrl) showWarning(t.files.onlyAddress);
  }

  return (
    <TextArea
      ref={field}
      className="composer-field"
      rows={1}
      dir="auto"
      aria-label={label}
      aria-describedby={`${id}-line`}
      aria-invalid={compose.error === null ? undefined : true}
      aria-autocomplete="list"
      aria-controls={`${id}-offers`}
      aria-activedescendant={
        completion.selectedIndex < 0 ? undefined : `${id}-offers-${completion.selectedIndex}`
      }
      placeholder={isTouch || place.thread !== undefined ? label : placeholderIn(group)}
      value={text}
      onChange={({ target }) => {
        compose.change(target.value);
        completion.onCursorChange(target.selectionStart);
      }}
      onSelect={({ currentTarget }) => completion.onCursorChange(currentTarget.selectionStart)}
      onKeyDown={onKeyDown}
      onPaste={onPaste}
    />
  );
}

export function SendButton({
  hidden,
  isReady,
}: {
  readonly hidden?: boolean;
  readonly isReady: boolean;
}) {
  return (
    <IconButton
      hidden={hidden}
      type="submit"
      className="composer-send"
      Icon={SendHorizontal}
      label={t.composer.send}
      title={useIsTouch() ? undefined : t.composer.sendHint}
      data-ready={isReady}
    />
  );
}

export function placeholderIn(group: string): string {
  return group.length > TITLE_LENGTH_MAX ? t.composer.write : t.composer.writeTo(group);
}

/** In touch mode Enter alone inserts a line break: a virtual keyboard has no other key for it, and can't be detected. */
export function isSendKey(event: KeyboardEvent, isTouch: boolean): boolean {
  return event.key === 'Enter' && !event.shiftKey && (!isTouch || event.ctrlKey || event.metaKey);
}

/** Banner that shows which message is being replied to or edited. */
function DraftTargetLine(props: { readonly place: Place; readonly draftTarget: DraftTarget }) {
  const { draftTarget, place } = props;
  const { setDraftTarget } = useActions();
  const message = useMessage(draftTarget.message);
  // The field holds the message's text, which disappears with it.
  const endsEdit = draftTarget.kind === 'edit' && message && isExpired(message.content);
  useEffect(() => {
    if (endsEdit) setDraftTarget(place, null);
  }, [endsEdit, place, setDraftTarget]);
  return (
    <div className="composer-target">
      {draftTarget.kind === 'edit' ? (
        <span>{t.composer.editing}</span>
      ) : (
        <Quote id={draftTarget.message} isTabbable />
      )}
      <IconButton
        Icon={X}
        size={16}
        label={draftTarget.kind === 'edit' ? t.composer.keepText : t.composer.answerNobody}
        title={t.composer.cancelHint}
        onClick={() => setDraftTarget(place, null)}
      />
    </div>
  );
}

/** The suggestion list. The focus stays in the input. */
function Completions(props: ReturnType<typeof useCompletion> & { readonly id: string }) {
  const { choose, id, selectedIndex, suggestions } = props;
  const [first] = suggestions;
  return (
    <div
      className="composer-offers menu"
      id={id}
      role="listbox"
      aria-label={first === undefined ? t.palette.offers : COMPLETION_TITLES[first.kind]()}
      hidden={first === undefined}
    >
      {suggestions.map((completion, index) => (
        <ComboboxOption
          key={keyOf(completion)}
          id={`${id}-${index}`}
          className="menu-item"
          isChosen={index === selectedIndex}
          onChoose={() => choose(completion)}
        >
          <CompletionLabel completion={completion} />
        </ComboboxOption>
      ))}
    </div>
  );
}

const COMPLETION_TITLES = {
  name: () => t.composer.names,
  emoji: () => t.emoji.title,
  command: () => t.palette.commands,
};

/** A React key that is unique even if a member's name equals the word that mentions everybody. */
function keyOf(completion: Completion): string {
  if (completion.kind === 'command') return completion.command;
  return completion.kind === 'name' ? (completion.who ?? '') : completion.emoji;
}

function CompletionLabel({ completion }: { readonly completion: Completion }) {
  switch (completion.kind) {
    case 'name':
      return completion.who === null ? (
        <>
          <bdi>@{completion.name}</bdi>
          <span className="composer-quiet">{t.composer.everybody}</span>
        </>
      ) : (
        <MemberLabel name={completion.name} who={completion.who} />
      );
    case 'emoji':
      return (
        <>
          <span className="composer-sign">{completion.emoji}</span>
          <bdi>{completion.name}</bdi>
        </>
      );
    case 'command': {
      const [chord] = shortcutsOf(completion.command);
      return (
        <>
          <bdi>{completion.label}</bdi>
          {chord !== undefined && <KeyChord chord={chord} />}
        </>
      );
    }
  }
}

/** A member's name with the avatar, which distinguishes members with the same name. */
function MemberLabel({ name, who }: { readonly name: string; readonly who: PersonKey }) {
  const namesake = useChat(({ status }) => describeNamesake(status, who));
  return (
    <>
      <MemberAvatar who={who} size="small" />
      <bdi>@{name}</bdi>
      {namesake !== '' && <span className="composer-quiet">{namesake}</span>}
    </>
  );
}

/** Submitted texts that the peer has not accepted yet, shown so that they look neither sent nor lost. */
function NotSentYet({ texts }: { readonly texts: readonly SubmittedText[] }) {
  const shown = useDelayedValue(texts, (next, before) =>
    next.length > 0 && before.length === 0 ? NOT_SENT_DELAY_MS : 0,
  );
  if (shown.length === 0) return null;
  return (
    <section className="composer-sending" aria-label={t.delivery.sending}>
      <p>{t.delivery.sending}</p>
      <ul>
        {shown.map(({ text }, index) => (
          <li key={index}>
            <Hourglass size={12} aria-hidden />
            <span dir="auto">{text}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

/**
 * Fixed-height status line, usually empty. In order of priority, it shows: an error, the text's size near the limit, the typing
 * indicator, why messages are pending, or formatting help.
 */
function StatusLine(props: {
  readonly error: string | null;
  readonly hint: string;
  readonly bytes: number;
  readonly text: string;
}) {
  const typingText = useChat(describeTyping);
  if (props.error !== null) {
    return (
      <p className="composer-error" role="alert">
        {props.error}
      </p>
    );
  }
  if (props.bytes > LENGTH_WARNING_BYTES) {
    return <p>{t.composer.bytes(props.bytes, TEXT_BYTES_MAX)}</p>;
  }
  if (typingText !== '') return <p>{typingText}</p>;
  if (props.hint !== '')
    return (
      <p className="composer-reason" aria-live="polite" title={props.hint}>
        {props.hint}
      </p>
    );
  return props.text === '' ? null : <FormatHelp />;
}
