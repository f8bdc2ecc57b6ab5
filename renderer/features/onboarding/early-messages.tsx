/** Messages that a joining user writes before admission. They either travel inside the join request, as “greetings”, or are queued. */
import { Plus } from 'lucide-react';
import { Fragment, useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { inviteIn } from '../../../shared/invites/join-text.ts';
import { type JoiningPhase, needsInvitation } from '../../../shared/ipc/contract.ts';
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import { TEXT_BYTES_MAX, TIME_MAX } from '../../../shared/model.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { GUEST_COLOUR, preferredColourOf } from '../../store/colours.ts';
import { shownDirectChat } from '../../store/direct.ts';
import { groupTitle, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat, useDraft } from '../../store/store-context.tsx';
import { dayOf, formatDay } from '../../text/dates.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { TextArea } from '../../ui/text-area.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { isSendKey, placeholderIn, SendButton } from '../composer/composer.tsx';
import { useCommandQuestion } from '../composer/use-command-question.tsx';
import { useContentHeight } from '../composer/use-content-height.ts';
import { useTypeToFocus } from '../../hooks/use-type-to-focus.ts';
import { DayDivider } from '../conversation/conversation-row.tsx';
import { EarlyRow, type EarlyRowProps } from './early-row.tsx';
import { useIsVisible } from '../../hooks/use-is-visible.ts';
import { useToday } from '../../hooks/use-today.ts';

export function selectEarlyMessages({ app }: ChatState): readonly EarlyMessage[] | undefined {
  return selectedGroup(app)?.earlyMessages;
}

/**
 * The messages that the user has written before admission, among those of other waiting guests. In a direct chat they
 * follow the other person's opening messages.
 */
export function EarlyMessageList() {
  const { deleteEarlyMessage, markGreetingsRead } = useActions();
  const chat = useChat(shownDirectChat);
  const name = useChat(({ app }) => selectedGroup(app)?.earlyAuthor ?? '');
  const isStopped = useChat(({ phase }) => phase.kind === 'joining' && needsInvitation(phase));
  const unsent = isStopped ? 'undelivered' : 'sending';
  // A greeting that was posted has not arrived if the join request was refused, or no longer uses the mailbox.
  const isPostVoid =
    useChat(({ phase }) => phase.kind === 'joining' && phase.mail === undefined) || isStopped;
  const own = useEarlyMessages();
  const partnerTexts = chat?.texts ?? [];
  const guestGreetings =
    useChat(({ phase }) => (phase.kind === 'joining' ? phase.otherGreetings : undefined)) ?? [];
  const today = useToday();
  const list = useRef<HTMLDivElement>(null);
  const count = own.length + partnerTexts.length + guestGreetings.length;
  useEffect(() => {
    // Scroll to the end of the parent, because an explanation may follow the messages.
    list.current?.parentElement?.scrollIntoView({ block: 'end' });
  }, [count]);
  const until = Math.max(0, ...guestGreetings.map(({ sentAt }) => sentAt));
  const isShown = useIsVisible();
  useEffect(() => {
    if (isShown && until > 0) void markGreetingsRead({ until });
  }, [isShown, markGreetingsRead, until]);
  if (count === 0) return null;
  const self = chat?.own ?? { name, colour: preferredColourOf(name) };
  const rows: EarlyRowProps[] = [
    ...partnerTexts.map((text) => ({ ...text, profile: chat ?? self, tick: null })),
    ...guestGreetings.map(({ name, sentAt, text, who }) => {
      const profile = { name, colour: GUEST_COLOUR };
      return { profile, guest: who, sentAt, text, tick: null };
    }),
    ...own.map((message, index): EarlyRowProps =>
      message.kind === 'greeting'
        ? { ...message, profile: self, tick: message.isPosted && !isPostVoid ? 'sent' : unsent }
        : {
            ...message,
            profile: self,
            tick: unsent,
            onDelete: () => void deleteEarlyMessage({ index }),
          },
    ),
  ];
  if (guestGreetings.length > 0)
    rows.sort((a, b) => (a.sentAt ?? TIME_MAX) - (b.sentAt ?? TIME_MAX));
  const lastOwn = rows.findLastIndex(({ tick }) => tick !== null);
  return (
    <div ref={list} className="list-sizer">
      {rows.map((row, index) => {
        const above = rows[index - 1];
        const { sentAt = above?.sentAt ?? today } = row;
        const beginsDay = above === undefined || dayOf(sentAt) > dayOf(above.sentAt ?? sentAt);
        return (
          <Fragment key={`${index} ${row.text}`}>
            {beginsDay && <DayDivider day={formatDay(sentAt, today)} />}
            <EarlyRow
              {...row}
              first={beginsDay || authorOf(above) !== authorOf(row)}
              isLast={index === lastOwn}
            />
          </Fragment>
        );
      })}
    </div>
  );
}

function authorOf({ profile, guest }: EarlyRowProps): string {
  return guest ?? JSON.stringify(profile);
}

/** On admission the greetings vanish from the `GroupCard` a moment before the conversation shows them, so this keeps the last ones. */
function useEarlyMessages(): readonly EarlyMessage[] {
  const messages = useChat(selectEarlyMessages);
  const [last, setLast] = useState(messages);
  if (messages !== undefined && messages !== last) setLast(messages);
  return messages ?? last?.filter(({ kind }) => kind === 'greeting') ?? [];
}

/** A text-only composer: files and lists need an open group. */
export function EarlyComposer({ phase }: { readonly phase: JoiningPhase }) {
  const wantsInvitation = needsInvitation(phase);
  const { changeDraft, openLink, queueEarlyMessage } = useActions();
  const group = useChat(groupTitle);
  const [place] = useState({ group: useChat(({ app }) => app.selected ?? '') });
  const text = useDraft(place, (draft) => draft.text);
  const [wantsFiles, setWantsFiles] = useState(false);
  const field = useRef<HTMLTextAreaElement>(null);
  const statusLineId = useId();
  const bytes = new TextEncoder().encode(text).length;
  const isTooLong = bytes > TEXT_BYTES_MAX;
  const isReady = text.trim() !== '' && !isTooLong;
  useTypeToFocus(field);
  useContentHeight(field, text);
  const isTouch = useIsTouch();
  const placeholder = isTouch ? t.composer.field : placeholderIn(group);
  useEffect(() => {
    // Don't autofocus in touch mode: the on-screen keyboard would cover the join status.
    if (isTouch) return;
    field.current?.focus();
    field.current?.setSelectionRange(TEXT_BYTES_MAX, TEXT_BYTES_MAX);
  }, [isTouch]);

  /** Opens a pasted invite link instead of treating it as a message. */
  function type(next: string): void {
    const invite = inviteIn(next);
    if (invite !== null) void openLink({ url: invite.link });
    else changeDraft(place, next);
  }

  const { question, sendOrAsk } = useCommandQuestion(text, () => {
    void queueEarlyMessage({ ...place, text });
    changeDraft(place, '');
  });

  function send(event: { readonly preventDefault: () => void }): void {
    event.preventDefault();
    if (isReady) sendOrAsk();
  }

  return (
    <form className="composer" aria-label={t.composer.title} onSubmit={send}>
      <div className="composer-box" data-invalid={isTooLong}>
        <IconButton
          Icon={Plus}
          label={t.joining.early.files}
          aria-expanded={wantsFiles}
          onClick={() => setWantsFiles(!wantsFiles)}
        />
        <TextArea
          ref={field}
          className="composer-field"
          rows={1}
          dir="auto"
          aria-label={t.composer.field}
          aria-describedby={statusLineId}
          placeholder={wantsInvitation ? t.joining.tooFar.paste : placeholder}
          value={text}
          onChange={({ target }) => type(target.value)}
          onKeyDown={(event) => {
            if (isSendKey(event, isTouch)) send(event);
          }}
        />
        <SendButton isReady={isReady} />
      </div>
      {question}
      <div className="composer-line" id={statusLineId}>
        {isTooLong ? (
          <p className="composer-error" role="alert">
            {t.errors.tooLong(bytes, TEXT_BYTES_MAX)}
          </p>
        ) : (
          <p aria-live="polite">
            {wantsFiles ? (
              <TextOnlyHint phase={phase} />
            ) : (
              !wantsInvitation &&
              phase.mail === undefined &&
              !phase.invited?.asks && <GreetingHint />
            )}
          </p>
        )}
      </div>
    </form>
  );
}

function TextOnlyHint({ phase }: { readonly phase: JoiningPhase }) {
  const group = useChat(({ app }) => selectedGroup(app));
  if (phase.approval === 'declined') return t.joining.asking.declined.title;
  if (needsInvitation(phase)) return t.joining.needsInvitation;
  return t.joining.early.textOnly(group?.isDirect === true ? sanitizeLine(group.name) : '');
}

function GreetingHint() {
  const hasWritten = useChat((state) => selectEarlyMessages(state) !== undefined);
  const isDirect = useChat(({ app }) => selectedGroup(app)?.isDirect === true);
  return hasWritten || isDirect ? null : t.joining.early.invite;
}
