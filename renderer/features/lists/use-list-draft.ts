/** Keeps a list form's draft after its dialog closes, until it is submitted or explicitly cancelled. */
import { useState } from 'react';
import type { TypedList } from './list-draft.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** `form` identifies the form within the visible topic. `begin` maps the saved draft to the form's initial values. */
export function useTypedList(form: string, begin: (kept: TypedList | undefined) => TypedList) {
  const { keepTypedList } = useActions();
  const shownKey = useChat(({ app, conversation }) =>
    [app.selected, conversation.topic, form].join('/'),
  );
  const [key] = useState(shownKey);
  const kept = useChat(({ typedLists }) => typedLists.get(key));
  const [typed, setTyped] = useState(() => begin(kept));
  return {
    typed,
    change: (part: Partial<TypedList>): void => {
      setTyped({ ...typed, ...part });
      keepTypedList(key, { ...typed, ...part });
    },
    keep: (): void => keepTypedList(key, typed),
    discard: (): void => keepTypedList(key, null),
  };
}
