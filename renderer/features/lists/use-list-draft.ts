/** Keeps a list form's draft after its dialog closes, until it is submitted or explicitly cancelled. */
import { useState } from 'react';
import type { ListFormDraft } from '../../store/chat-state.ts';
import { useChat } from '../../store/store-context.tsx';

/** By group, topic and form. */
const drafts = new Map<string, ListFormDraft>();

/** `form` identifies the form within the visible topic. `initialise` maps the saved draft to the form's initial values. */
export function useListDraft(
  form: string,
  initialise: (saved: ListFormDraft | undefined) => ListFormDraft,
) {
  const shownKey = useChat(({ app, conversation }) =>
    [app.selected, conversation.topic, form].join('/'),
  );
  const [key] = useState(shownKey);
  const [typed, setTyped] = useState(() => initialise(drafts.get(key)));
  return {
    typed,
    change: (part: Partial<ListFormDraft>): void => {
      setTyped({ ...typed, ...part });
      drafts.set(key, { ...typed, ...part });
    },
    keep: (): void => void drafts.set(key, typed),
    discard: (): void => void drafts.delete(key),
  };
}
