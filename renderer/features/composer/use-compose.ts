/**
 * The composer's text and its submission. New text is saved as the topic's draft; the text of an edit temporarily
 * replaces it and is not saved as that draft. A text stays visible until the peer accepts it; a rejected text returns to
 * the input.
 */
import { useEffect, useRef, useState } from 'react';
import { type MessageId, TEXT_BYTES_MAX } from '../../../shared/model.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { joinLines } from '../../../shared/util/join-lines.ts';
import { ok } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { parseListCommand } from '../lists/list-draft.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { previewIn, useLinkPreview } from '../link-preview/use-link-preview.ts';
import { useMounted } from '../../hooks/use-mounted.ts';
import { useStoredText } from './use-stored-text.ts';
import { withoutSpoilerMarks } from '../../../shared/markup/spoilers.ts';

/** Threshold above which the composer shows the text's size and the limit, in bytes. */
export const LENGTH_WARNING_BYTES = TEXT_BYTES_MAX * 0.9;

/** A submitted text that the peer has not stored durably yet. */
export interface SubmittedText {
  readonly key: number;
  readonly text: string;
}

/** The state of the input, for a new message or for an edit. `hasFiles`: the draft has attachments that are not sent yet. */
export function useCompose(hasFiles: boolean) {
  const draftTarget = useChat((state) => state.draftTarget);
  const { setDiscardedRecording, openDialog } = useActions();
  const edit = useEdit();
  const draft = useDraft(draftTarget?.kind === 'reply' ? draftTarget.message : null, hasFiles);
  const active = edit ?? draft;
  const { text } = active;
  const link = useLinkPreview(text, !hasFiles && draftTarget?.kind !== 'edit');
  const bytes = text.length * 3 > LENGTH_WARNING_BYTES ? new TextEncoder().encode(text).length : 0;
  return {
    draftTarget,
    text,
    bytes,
    error: active.error,
    change: active.change,
    submitted: draft.submitted,
    link,
    send: (): void => {
      if (text.trim() === '' && (edit !== null || !hasFiles)) {
        edit?.showError(t.composer.emptyEdit);
        return;
      }
      setDiscardedRecording(null);
      const form = edit === null && !hasFiles ? parseListCommand(text) : null;
      if (form !== null) {
        active.change('');
        openDialog(form);
      } else if (bytes <= TEXT_BYTES_MAX) active.send(previewIn(link));
      else active.showError(t.errors.tooLong(bytes, TEXT_BYTES_MAX));
    },
  };
}

/** State of editing an own message; null when not editing. */
function useEdit() {
  const { changeEdit, setDraftTarget, editMessage } = useActions();
  const draftTarget = useChat((state) =>
    state.draftTarget?.kind === 'edit' ? state.draftTarget : null,
  );
  const [error, setError] = useState<string | null>(null);
  const storedText = useStoredText();
  const isSaving = useRef(false);
  const mounted = useMounted();
  useEffect(() => setError(null), [draftTarget]);
  if (draftTarget === null) return null;
  const text = draftTarget.typed;

  async function save(target: NonNullable<typeof draftTarget>): Promise<void> {
    if (isSaving.current) return;
    isSaving.current = true;
    const edit = { message: target.message, text: storedText(text, target.text) };
    const saved = text === withoutSpoilerMarks(target.text) ? ok(null) : await editMessage(edit);
    isSaving.current = false;
    if (!mounted.current) return;
    if (saved.ok) setDraftTarget(null);
    else setError(saved.error.message);
  }

  return {
    text,
    error,
    showError: setError,
    change: changeEdit,
    send: () => void save(draftTarget),
  };
}

/** State of a new message, which replies to `replyTo` unless that is null. It is sent with the draft's attachments. */
function useDraft(replyTo: MessageId | null, hasFiles: boolean) {
  const { addLinkPreview, setDraftTarget, sendFiles, sendText, isSendingFiles } = useActions();
  const group = useChat(({ app }) => app.selected);
  const storedText = useStoredText();
  const { latest, updateText, text } = useDraftText();
  const [error, setError] = useState<string | null>(null);
  const [submitted, setSubmitted] = useState<readonly SubmittedText[]>([]);
  const lastKey = useRef(0);
  const mounted = useMounted();
  /** Rejected texts that were restored at the start of the input. */
  const restored = useRef('');

  function change(next: string): void {
    setError(null);
    restored.current = '';
    updateText(next);
  }

  /** The user can type during a send, so rejected texts are restored in order, above the newly typed text. */
  function restore(rejected: string): void {
    const before = restored.current;
    const typedSince = latest.current.slice(before.length).replace(/^\n/, '');
    restored.current = joinLines(before, rejected);
    updateText(joinLines(restored.current, typedSince));
    if (replyTo !== null) setDraftTarget({ kind: 'reply', message: replyTo });
  }

  async function submitFiles(text: string): Promise<void> {
    const rejected = withoutSpoilerMarks(await sendFiles({ text: storedText(text), replyTo }));
    if (rejected !== '' && mounted.current) restore(rejected);
  }

  async function submit(sent: string, preview: LinkPreview | null): Promise<void> {
    lastKey.current += 1;
    const key = lastKey.current;
    // The store shows a text that waits for a file, and returns it if it is refused: the wait may outlast this composer.
    const isHeld = isSendingFiles();
    if (!isHeld) setSubmitted((others) => [...others, { key, text: sent }]);
    const outcome = await sendText({ text: storedText(sent), replyTo });
    if (outcome.ok && preview !== null && group !== null) {
      // The text is already sent. If this fails, the link just has no preview.
      void addLinkPreview({ group, message: outcome.value, preview });
    }
    setSubmitted((texts) => texts.filter((other) => other.key !== key));
    // Another group or topic may be selected by now; the text is back in its stored draft.
    if (outcome.ok || isHeld || !mounted.current) return;
    setError(outcome.error.message);
    restore(sent);
  }

  return {
    text,
    error,
    submitted,
    change,
    showError: setError,
    send: (preview: LinkPreview | null): void => {
      // Submit first: the journal then stores the end of the draft together with the tap.
      void (hasFiles ? submitFiles(text.trim()) : submit(text, preview));
      change('');
      if (replyTo !== null) setDraftTarget(null);
    },
  };
}

/** The input's text: the stored draft until the user types. */
function useDraftText() {
  const { scheduleDraftSave, setTextToAppend } = useActions();
  const textToAppend = useChat((state) => state.textToAppend);
  const draft = useChat((state) => state.draft);
  const [text, setText] = useState(draft);
  const hasTyped = useRef(false);
  const latest = useRef(draft);

  // The snapshot with the draft may arrive after mount; it must not overwrite text typed since.
  useEffect(() => {
    if (hasTyped.current) return;
    latest.current = draft;
    setText(draft);
  }, [draft]);

  function updateText(next: string): void {
    hasTyped.current = true;
    latest.current = next;
    setText(next);
    scheduleDraftSave(next);
  }

  useEffect(() => {
    if (textToAppend === '') return;
    setTextToAppend('');
    updateText(joinLines(latest.current, textToAppend));
    // oxlint-disable-next-line react/exhaustive-deps -- `updateText` is new at each render, and the text must be added once.
  }, [textToAppend]);

  return { text, latest, updateText };
}
