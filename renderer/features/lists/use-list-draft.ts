/** What is typed into a list's form outlives the dialog, until it is sent or cancelled with the button. */
import { useState } from 'react';
import type { TypedList } from './list-draft.ts';
import { useActions, useChat } from '../../store/store-context.tsx';

/** `form` names the form within the topic on screen. `begin` gets what was kept, and answers what the form opens with. */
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
