/**
 * What is written, and sending it. A new text is kept as the topic's draft; another text for an old message lies over it
 * and is not. A text that is not accepted yet stays in sight, and a refused one comes back into the field.
 */
import { useEffect, useRef, useState } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { ok } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { formIn } from '../lists/list-draft.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { previewIn, useLinkPreview } from './use-link-preview.ts';
import { useMounted } from '../../hooks/use-mounted.ts';

/** From here on the composer says how much room is left, in bytes. */
export const NEARLY_FULL = TEXT_BYTES_MAX * 0.9;

/** A text on its way from the field to the disk. */
export interface Leaving {
  readonly key: number;
  readonly text: string;
}

export function useCompose(hasFiles: boolean) {
  const aim = useChat((state) => state.aim);
  const { noteDiscarded, openDialog } = useActions();
  const edit = useEdit();
  const draft = useDraft(aim?.kind === 'reply' ? aim.message : null, hasFiles);
  const now = edit ?? draft;
  const { text } = now;
  const link = useLinkPreview(text, !hasFiles && aim?.kind !== 'edit');
  const bytes = text.length * 3 > NEARLY_FULL ? new TextEncoder().encode(text).length : 0;
  return {
    ...{ aim, text, bytes, error: now.error, change: now.change, leaving: draft.leaving },
    link,
    send: (): void => {
      if (text.trim() === '' && !(hasFiles && aim?.kind !== 'edit')) return;
      noteDiscarded(null);
      const form = edit === null && !hasFiles ? formIn(text) : null;
      if (form !== null) {
        now.change('');
        openDialog(form);
      } else if (bytes <= TEXT_BYTES_MAX) now.send(previewIn(link));
      else now.refuse(t.errors.tooLong(bytes, TEXT_BYTES_MAX));
    },
  };
}

/** Another text for a message of one's own; null while none is written. */
function useEdit() {
  const { aimAt, editMessage } = useActions();
  const aim = useChat((state) => (state.aim?.kind === 'edit' ? state.aim : null));
  const [error, setError] = useState<string | null>(null);
  const isSaving = useRef(false);
  const mounted = useMounted();
  useEffect(() => setError(null), [aim]);
  if (aim === null) return null;
  const text = aim.typed;

  async function save(of: NonNullable<typeof aim>): Promise<void> {
    if (isSaving.current) return;
    isSaving.current = true;
    const saved = text === of.text ? ok(null) : await editMessage({ message: of.message, text });
    isSaving.current = false;
    if (!mounted.current) return;
    if (saved.ok) aimAt(null);
    else setError(saved.error.message);
  }

  return {
    ...{ text, error, refuse: setError },
    change: (next: string): void => aimAt({ ...aim, typed: next }),
    send: () => void save(aim),
  };
}

/** A new message, as an answer to `re` if that is not null. It goes with the files that stand above it. */
function useDraft(re: MessageId | null, hasFiles: boolean) {
  const { addLinkPreview, aimAt, sendFiles, sendMessage } = useActions();
  const group = useChat(({ app }) => app.selected);
  const returnToDraft = useReturnToDraft();
  const { latest, put, text } = useDraftText();
  const [error, setError] = useState<string | null>(null);
  const [leaving, setLeaving] = useState<readonly Leaving[]>([]);
  const sends = useRef(0);
  const mounted = useMounted();
  /** Refused texts with which the field begins. */
  const returned = useRef('');

  function change(next: string): void {
    setError(null);
    returned.current = '';
    put(next);
  }

  /** Typing goes on while an answer is awaited: refused texts return, in order, above what was typed. */
  function putBack(refused: string): void {
    const before = returned.current;
    const typedSince = latest.current.slice(before.length).replace(/^\n/, '');
    returned.current = inLines(before, refused);
    put(inLines(returned.current, typedSince));
  }

  async function submitFiles(text: string): Promise<void> {
    const unsent = await sendFiles({ text, re });
    if (unsent !== '' && !mounted.current) returnToDraft(unsent);
    if (unsent === '' || !mounted.current) return;
    putBack(unsent);
    if (re !== null) aimAt({ kind: 'reply', message: re });
  }

  async function submit(sent: string, preview: LinkPreview | null): Promise<void> {
    sends.current += 1;
    const key = sends.current;
    setLeaving((others) => [...others, { key, text: sent }]);
    const said = await sendMessage({ text: sent, re });
    if (said.ok && preview !== null && group !== null) {
      // The text is sent. If this fails, the message has a link like any other.
      void addLinkPreview({ group, message: said.value, preview });
    }
    setLeaving((all) => all.filter((one) => one.key !== key));
    // Another group or topic may be on screen by now; the draft of this one has the text.
    if (said.ok || !mounted.current) return;
    setError(said.error.message);
    putBack(sent);
    if (re !== null) aimAt({ kind: 'reply', message: re });
  }

  return {
    ...{ text, error, leaving, change, refuse: setError },
    send: (preview: LinkPreview | null): void => {
      // In this order: at no moment does main know of neither the message nor its draft.
      void (hasFiles ? submitFiles(text.trim()) : submit(text, preview));
      change('');
      if (re !== null) aimAt(null);
    },
  };
}

/** The text in the field: the stored draft until a key changes it. */
function useDraftText() {
  const { keepDraft } = useActions();
  const draft = useChat((state) => state.draft);
  const [text, setText] = useState(draft);
  const typed = useRef(false);
  const latest = useRef(draft);

  // The snapshot with the draft may come after the composer; it must not undo what was typed since.
  useEffect(() => {
    if (typed.current) return;
    latest.current = draft;
    setText(draft);
  }, [draft]);

  function put(next: string): void {
    typed.current = true;
    latest.current = next;
    setText(next);
    keepDraft(next);
  }

  return { text, latest, put };
}

/** Puts a text back into this composer's draft, after another one has come on screen. */
function useReturnToDraft(): (text: string) => void {
  const { returnToDraft } = useActions();
  const group = useChat(({ app }) => app.selected);
  const topic = useChat(({ conversation }) => conversation.topic);
  return (text) => {
    if (group !== null) void returnToDraft({ group, text, topic });
  };
}

function inLines(first: string, second: string): string {
  return first === '' || second === '' ? first + second : `${first}\n${second}`;
}
