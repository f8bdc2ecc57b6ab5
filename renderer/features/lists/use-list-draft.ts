/** Keeps a list form's draft after its dialog closes, until it is submitted or explicitly cancelled. */
import { useState } from 'react';
import type { ListFormDraft } from '../../store/chat-state.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** `form` identifies the form within the visible topic. `begin` maps the saved draft to the form's initial values. */
export function useListDraft(
  form: string,
  begin: (kept: ListFormDraft | undefined) => ListFormDraft,
) {
  const { saveListDraft } = useActions();
  const shownKey = useChat(({ app, conversation }) =>
    [app.selected, conversation.topic, form].join('/'),
  );
  const [key] = useState(shownKey);
  const kept = useChat(({ listDrafts }) => listDrafts.get(key));
  const [typed, setTyped] = useState(() => begin(kept));
  return {
    typed,
    change: (part: Partial<ListFormDraft>): void => {
      setTyped({ ...typed, ...part });
      saveListDraft(key, { ...typed, ...part });
    },
    keep: (): void => saveListDraft(key, typed),
    discard: (): void => saveListDraft(key, null),
  };
}
