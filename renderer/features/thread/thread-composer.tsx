/** The field of a thread. It sends an ordinary reply to the root. The store keeps its text while the thread is closed. */
import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { type MessageId, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { useMounted } from '../../hooks/use-mounted.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { TextArea } from '../../ui/text-area.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import { Completions, isSendKey, SendButton } from '../composer/composer.tsx';
import { HeldTexts } from '../composer/held-texts.tsx';
import { useCompletion } from '../composer/use-completion.ts';
import { useContentHeight } from '../composer/use-content-height.ts';
import { useStoredText } from '../composer/use-stored-text.ts';
import { handleFormatKey } from '../formatting/format-bar.tsx';
import { pasteCells } from '../formatting/paste-cells.ts';

export function ThreadComposer(props: { readonly root: MessageId; readonly onSend: () => void }) {
  const { root } = props;
  const { isSendingFiles, sendText, setThreadDraft } = useActions();
  const { setDraftTarget, setTextToAppend, showWarning } = useActions();
  const text = useChat(({ threadDrafts }) => threadDrafts.get(root) ?? '');
  const [error, setError] = useState<string | null>(null);
  const field = useRef<HTMLTextAreaElement>(null);
  const completion = useCompletion(field, text);
  const storedText = useStoredText();
  const isTouch = useIsTouch();
  const mounted = useMounted();
  const id = useId();
  useContentHeight(field, text);
  useEffect(() => {
    // On a touch screen the focus would open the keyboard over the replies.
    if (isTouch) return;
    field.current?.focus();
    field.current?.setSelectionRange(TEXT_BYTES_MAX, TEXT_BYTES_MAX);
  }, [isTouch]);

  async function send(): Promise<void> {
    if (text.trim() === '') return;
    const stored = storedText(text);
    const bytes = new TextEncoder().encode(stored).length;
    if (bytes > TEXT_BYTES_MAX) {
      setError(t.errors.tooLong(bytes, TEXT_BYTES_MAX));
      return;
    }
    const isHeld = isSendingFiles();
    setThreadDraft(root, '');
    props.onSend();
    const outcome = await sendText({ text: stored, replyTo: root });
    if (outcome.ok || isHeld || !mounted.current) return;
    // The journal has returned the text to the conversation's stored draft, so that is where it is shown.
    showWarning(outcome.error.message);
    setTextToAppend(text);
    setDraftTarget({ kind: 'reply', message: root });
  }

  function onKeyDown(event: KeyboardEvent<HTMLTextAreaElement>): void {
    if (completion.handleKey(event)) return;
    if (handleFormatKey(event.nativeEvent, event.currentTarget)) return;
    if (!isSendKey(event, isTouch)) return;
    event.preventDefault();
    void send();
  }

  return (
    <form
      className="composer"
      aria-label={t.thread.answer}
      onSubmit={(event) => {
        event.preventDefault();
        void send();
        field.current?.focus();
      }}
    >
      <Completions id={id} {...completion} />
      <HeldTexts />
      <div className="composer-box" data-invalid={error !== null}>
        <TextArea
          ref={field}
          className="composer-field"
          rows={1}
          dir="auto"
          aria-label={t.thread.answer}
          aria-autocomplete="list"
          aria-controls={id}
          aria-activedescendant={
            completion.selectedIndex < 0 ? undefined : `${id}-${completion.selectedIndex}`
          }
          placeholder={t.thread.answer}
          value={text}
          onChange={({ target }) => {
            setError(null);
            setThreadDraft(root, target.value);
            completion.onCursorChange(target.selectionStart);
          }}
          onSelect={({ currentTarget }) => completion.onCursorChange(currentTarget.selectionStart)}
          onKeyDown={onKeyDown}
          onPaste={pasteCells}
        />
        <SendButton isReady={text.trim() !== ''} />
      </div>
      <div className="composer-line">
        {error !== null && (
          <p className="composer-error" role="alert">
            {error}
          </p>
        )}
      </div>
    </form>
  );
}
