/** Keeps a list form's draft after its dialog closes, until it is submitted or explicitly cancelled. */
import { useState } from 'react';
import { useChat } from '../../store/store-context.tsx';

/** By group, topic and form. */
const drafts = new Map<string, object>();

/** `form` identifies the form within the visible topic, and so the draft's type. `initialise` maps the saved draft to the form's initial values. */
export function useListDraft<Draft extends object>(
  form: string,
  initialise: (saved: Draft | undefined) => Draft,
) {
  const shownKey = useChat(({ app, conversation }) =>
    [app.selected, conversation.topic, form].join('/'),
  );
  const [key] = useState(shownKey);
  const [typed, setTyped] = useState(() => initialise(drafts.get(key) as Draft | undefined));
  return {
    typed,
    change: (part: Partial<Draft>): void => {
      setTyped({ ...typed, ...part });
      drafts.set(key, { ...typed, ...part });
    },
    keep: (): void => void drafts.set(key, typed),
    discard: (): void => void drafts.delete(key),
  };
}
