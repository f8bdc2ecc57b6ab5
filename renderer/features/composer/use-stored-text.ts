/** Converts typed text to its stored form. In touch mode single delimiters mean what they do in WhatsApp; elsewhere they are Markdown. */
import { storedText, withDoubledMarks } from '../../../shared/markup/typed-text.ts';
import { useIsTouch } from '../../ui/touch/touch-context.ts';

export function useStoredText(): typeof storedText {
  const isTouch = useIsTouch();
  return (typed, before) => storedText(isTouch ? withDoubledMarks(typed, before) : typed, before);
}
