/**
 * A controlled `<textarea>` whose undo works. React copies `value` into the element's children at each keystroke, which in Chromium
 * makes each letter a step of its own.
 */
import { type ComponentProps, type RefObject, useLayoutEffect } from 'react';
import { trustedPolicy } from '../trusted-types.ts';

/** Chromium's `insertText` types line by line, with a layout for each. A longer text goes in at once, as escaped HTML. */
const TYPED_LINES_MAX = 10;

const PLAIN_TEXT = trustedPolicy('plain-text', {
  createHTML: (text: string) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
});

export function TextArea(
  props: ComponentProps<'textarea'> & {
    readonly ref: RefObject<HTMLTextAreaElement | null>;
    readonly value: string;
  },
) {
  const { ref, value, ...rest } = props;
  useLayoutEffect(() => {
    // A text area normalises line breaks.
    if (ref.current !== null && ref.current.value !== value.replaceAll(/\r\n?/g, '\n'))
      startOver(ref.current, value);
  });
  return <textarea {...rest} ref={ref} />;
}

/**
 * Sets another text, and ends the editing state of the old one, which outlives an assignment to `value`:
 *
 * - Chromium keeps the undo steps, and applies them to the new text. It drops them when the element leaves the document.
 * - iOS composes Korean without composition events, and adds the last syllable to the new text. It stops when another field gets the
 *   focus, and keeps its keyboard open meanwhile.
 */
function startOver(field: HTMLTextAreaElement, value: string): void {
  const hasFocus = document.activeElement === field;
  const standIn = document.createElement('input');
  // iOS zooms in on a field with a smaller font.
  standIn.style.cssText = 'position: fixed; opacity: 0; font-size: 16px';
  field.before(standIn);
  if (hasFocus) standIn.focus({ preventScroll: true });
  standIn.after(field);
  field.value = value;
  if (hasFocus) field.focus({ preventScroll: true });
  standIn.remove();
}

/**
 * Replaces a range of an input's text and leaves the cursor after it, synchronously. The browser performs the edit so
 * that Ctrl+Z can undo it: setting `value` would clear the undo history.
 */
export function replaceInputText(
  field: HTMLTextAreaElement | null,
  replacement: { readonly text: string; readonly from: number; readonly to: number },
): void {
  if (field === null) return;
  const { from, text, to } = replacement;
  field.focus();
  const { value } = field;
  const edit = (command: string, input: string): void => {
    field.setSelectionRange(from, to + field.value.length - value.length);
    // This is the only way to write to the undo history, and no browser plans to remove it.
    // oxlint-disable-next-line typescript/no-deprecated
    document.execCommand(command, false, input);
  };
  if (text.split('\n', TYPED_LINES_MAX + 1).length > TYPED_LINES_MAX) {
    edit('insertHTML', PLAIN_TEXT.createHTML(text));
    // A browser that takes no HTML in a text area, or changes it, gets the text typed over it.
    if (field.value === value.slice(0, from) + text + value.slice(to)) return;
  }
  edit(text === '' ? 'delete' : 'insertText', text);
}

/** Inserts text at the cursor, replacing the selection. */
export function insertAtCursor(field: HTMLTextAreaElement | null, text: string): void {
  if (field === null) return;
  replaceInputText(field, { from: field.selectionStart, to: field.selectionEnd, text });
}
