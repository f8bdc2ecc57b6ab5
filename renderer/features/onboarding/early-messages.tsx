/** Messages that a joining user writes before admission. They are sent as greetings in a join request, or queued. */
import { Check, Clock, Trash2 } from 'lucide-react';
import { useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { findInvite } from '../../../shared/invites/link.ts';
import { type JoiningPhase, needsInvitation } from '../../../shared/ipc/contract.ts';
import type { EarlyMessage } from '../../../shared/mailbox/early-message.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { ok } from '../../../shared/result.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { groupTitle, selectedGroup } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { TextWithSpoilers } from '../../text/spoiler.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { isSendKey, placeholderIn, SendButton } from '../composer/composer.tsx';
import { useContentHeight } from '../composer/use-content-height.ts';
import { useStoredText } from '../composer/use-stored-text.ts';
import { useTypeToFocus } from '../composer/use-type-to-focus.ts';

export function selectEarlyMessages({ app }: ChatState): readonly EarlyMessage[] | undefined {
  return selectedGroup(app)?.early;
}

/** `isStalled`: no request by mail is under way. */
export function EarlyMessages({ isStalled }: { readonly isStalled: boolean }) {
  const { deleteEarly } = useActions();
  const messages = useChat(selectEarlyMessages);
  const list = useRef<HTMLUListElement>(null);
  const count = messages?.length;
  useEffect(() => {
    list.current?.scrollIntoView({ block: 'end' });
  }, [count]);
  if (messages === undefined) return null;
  return (
    <ul ref={list} className="early" aria-label={t.joining.early.title}>
      {messages.map((message, index) => (
        <li key={`${index} ${message.text}`} data-kind={message.kind}>
          <p className="text" dir="auto">
            <TextWithSpoilers text={message.text} />
          </p>
          <EarlyState message={message} isStalled={isStalled} />
          {message.kind === 'queued' && (
            <IconButton
              Icon={Trash2}
              size={16}
              label={t.joining.early.delete}
              onClick={() => void deleteEarly({ index })}
            />
          )}
        </li>
      ))}
    </ul>
  );
}

function EarlyState(props: { readonly message: EarlyMessage; readonly isStalled: boolean }) {
  const { isStalled, message } = props;
  const isPage = useCapabilities().host === 'browser';
  const { sending, sent, waits } = t.joining.early;
  const isSent = !isStalled && message.kind === 'greeting' && message.isPosted;
  const queued = isPage ? t.mailbox.joining.inBrowser.waits : waits;
  const greeting = isStalled ? waits : sending;
  const unsent = message.kind === 'queued' ? queued : greeting;
  return (
    <p className="early-state">
      {isSent ? <Check size={12} aria-hidden /> : <Clock size={12} aria-hidden />}
      {isSent ? sent : unsent}
    </p>
  );
}

/** A text-only composer: files and lists need an open group. */
export function EarlyComposer({ phase }: { readonly phase: JoiningPhase }) {
  const wantsInvitation = needsInvitation(phase);
  const { openLink, saveDraft, sendEarly } = useActions();
  const group = useChat(groupTitle);
  const [text, setText] = useState(useChat((state) => state.draft));
  const field = useRef<HTMLTextAreaElement>(null);
  const line = useId();
  const storedText = useStoredText();
  const bytes = new TextEncoder().encode(text).length;
  const isTooLong = bytes > TEXT_BYTES_MAX;
  const isReady = text.trim() !== '' && !isTooLong;
  useTypeToFocus(field);
  useContentHeight(field, text);
  const isTouch = useIsTouch();
  useEffect(() => {
    // The keyboard would cover what the screen says about joining.
    if (isTouch) return;
    field.current?.focus();
    field.current?.setSelectionRange(TEXT_BYTES_MAX, TEXT_BYTES_MAX);
  }, [isTouch]);

  /** Saves without debouncing: the group may open at any moment, and its composer takes over the draft. */
  function change(next: string): void {
    setText(next);
    void saveDraft({ text: next });
  }

  /** Opens a pasted invite link instead of treating it as a message. */
  function type(next: string): void {
    const invite = findInvite(next, ok);
    if (invite.ok) void openLink({ url: invite.value.link });
    else change(next);
  }

  function send(event: { readonly preventDefault: () => void }): void {
    event.preventDefault();
    if (!isReady) return;
    void sendEarly({ text: storedText(text) });
    change('');
  }

  return (
    <form className="composer" aria-label={t.composer.title} onSubmit={send}>
      <div className="composer-box early-box" data-invalid={isTooLong}>
        <textarea
          ref={field}
          className="composer-field"
          rows={1}
          dir="auto"
          aria-label={t.composer.field}
          aria-describedby={line}
          placeholder={wantsInvitation ? t.joining.tooFar.paste : placeholderIn(group)}
          value={text}
          onChange={({ target }) => type(target.value)}
          onKeyDown={(event) => {
            if (isSendKey(event, isTouch)) send(event);
          }}
        />
        <SendButton isReady={isReady} />
      </div>
      <div className="composer-line" id={line}>
        {isTooLong ? (
          <p className="composer-error" role="alert">
            {t.errors.tooLong(bytes, TEXT_BYTES_MAX)}
          </p>
        ) : (
          <p>{!wantsInvitation && <SayHello isByMail={phase.mail !== undefined} />}</p>
        )}
      </div>
    </form>
  );
}

function SayHello({ isByMail }: { readonly isByMail: boolean }) {
  const hasWritten = useChat((state) => selectEarlyMessages(state) !== undefined);
  if (hasWritten) return null;
  return isByMail ? t.mailbox.joining.sayHello : t.joining.early.invite;
}
