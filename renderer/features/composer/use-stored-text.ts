/** Converts typed text to its stored form. In touch mode `*bold*` and `~struck~` work as in WhatsApp; otherwise the text is Markdown. */
import { storedText, withDoubledMarks } from '../../../shared/markup/typed-text.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

export function useStoredText(): typeof storedText {
  const isTouch = useIsTouch();
  return (typed, before) => storedText(isTouch ? withDoubledMarks(typed, before) : typed, before);
}
