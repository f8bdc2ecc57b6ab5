/** The composer's formatting: a bar that appears while text is selected, and the keys that do the same. */
import { Bold, Code, EyeOff, Italic, List, Strikethrough } from 'lucide-react';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { platformChordOf, withChord } from '../../hooks/use-shortcuts.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { replaceInputText } from '../../ui/text-area.tsx';
import { type TextStyle, toggleStyle } from './toggle-style.ts';
import './format-bar.css';

export const STYLES = [
  { style: 'bold', Icon: Bold, chord: 'Mod+B' },
  { style: 'italic', Icon: Italic, chord: 'Mod+I' },
  { style: 'strike', Icon: Strikethrough, chord: 'Mod+Shift+X' },
  { style: 'spoiler', Icon: EyeOff, chord: 'Mod+Shift+B' },
  { style: 'code', Icon: Code, chord: 'Mod+E' },
  { style: 'list', Icon: List, chord: 'Mod+Shift+L' },
] as const;

/** Applies the style for a formatting shortcut to the input. False if the key press is not such a shortcut. */
export function handleFormatKey(event: KeyboardEvent, field: HTMLTextAreaElement): boolean {
  const pressed = platformChordOf(event);
  const found = STYLES.find(({ chord }) => chord === pressed);
  if (found === undefined) return false;
  event.preventDefault();
  applyStyle(field, found.style);
  return true;
}

/** Toggles the style with a single text replacement, so that one Ctrl+Z undoes it. */
function applyStyle(field: HTMLTextAreaElement | null, style: TextStyle): void {
  if (field === null) return;
  const { selectionEnd: to, selectionStart: from, value } = field;
  const edit = toggleStyle(value, { from, to }, style);
  if (value.slice(edit.from, edit.to) !== edit.text) replaceInputText(field, edit);
  field.setSelectionRange(edit.selection.from, edit.selection.to);
}

export function FormatBar(props: {
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly text: string;
}) {
  const { field, text } = props;
  const bar = useRef<HTMLDivElement>(null);
  const [isShown, setIsShown] = useState(false);
  useEffect(() => {
    const update = (event?: Event): void => {
      const input = field.current;
      const focused =
        event?.type === 'focusout' ? (event as FocusEvent).relatedTarget : document.activeElement;
      const hasFocus = focused === input || bar.current?.contains(focused as Node | null) === true;
      setIsShown(input !== null && hasFocus && input.selectionStart !== input.selectionEnd);
    };
    update();
    // Listen in the capture phase, because browsers differ in whether an input's selection events bubble.
    const events = ['selectionchange', 'select', 'focusin', 'focusout'];
    for (const name of events) document.addEventListener(name, update, true);
    return () => {
      for (const name of events) document.removeEventListener(name, update, true);
    };
  }, [field, text]);
  if (!isShown) return null;
  return (
    <div ref={bar} className="format-bar" role="group" aria-label={t.formatting.title}>
      {STYLES.map(({ Icon, chord, style }) => (
        <IconButton
          key={style}
          Icon={Icon}
          size={16}
          label={t.formatting.styles[style]}
          title={withChord(t.formatting.styles[style], chord)}
          // Keep the input's focus and selection, so that a phone's on-screen keyboard stays open too.
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => applyStyle(field.current, style)}
        />
      ))}
    </div>
  );
}
