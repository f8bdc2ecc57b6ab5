/** Submits a composer's text with Slack's habits translated. The table of shortcodes is loaded only for a text that may have one. */
import { useEffect, useEffectEvent, useState } from 'react';
import { mayHaveShortcode, withHabitsTranslated } from '../../store/composer/slack-habits.ts';
import { useChat } from '../../store/store-context.tsx';

type Shortcodes = { readonly withEmoji: ((text: string) => string) | null };

/** `stored` is the text of the message that is being edited. If the table is still loading, the submission waits, and lapses if the text changes. */
export function useTranslatedSend(
  text: string,
  stored: string | undefined,
  submit: (message: string) => void,
): () => void {
  const members = useChat(({ status }) => status?.members);
  const [shortcodes, setShortcodes] = useState<Shortcodes | null>(null);
  const [waitingText, setWaitingText] = useState<string | null>(null);
  const isLoading = shortcodes === null && mayHaveShortcode(text);
  const submitWith = ({ withEmoji }: Shortcodes): void =>
    submit(withHabitsTranslated(text, { members: members ?? [], stored, withEmoji }));
  const onLoaded = useEffectEvent((loaded: Shortcodes): void => {
    setShortcodes(loaded);
    setWaitingText(null);
    if (waitingText === text) submitWith(loaded);
  });
  useEffect(() => {
    if (!isLoading) return undefined;
    let isCurrent = true;
    void import('../../../shared/markup/shortcodes.ts')
      // Without a connection a page may lack the table. The text is then sent as typed.
      .catch(() => ({ withEmoji: null }))
      .then((loaded) => isCurrent && onLoaded(loaded));
    return () => {
      isCurrent = false;
    };
  }, [isLoading]);
  return () => (isLoading ? setWaitingText(text) : submitWith(shortcodes ?? { withEmoji: null }));
}
