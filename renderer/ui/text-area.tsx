/**
 * A controlled `<textarea>` whose undo works. React copies `value` into the element's children at each keystroke, which in Chromium
 * makes each letter a step of its own.
 */
import { type ComponentProps, type RefObject, useLayoutEffect } from 'react';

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
  field.setSelectionRange(from, to);
  // This is the only way to write to the undo history, and no browser plans to remove it.
  // oxlint-disable-next-line typescript/no-deprecated
  document.execCommand(text === '' ? 'delete' : 'insertText', false, text);
}

/** Inserts text at the cursor, replacing the selection. */
export function insertAtCursor(field: HTMLTextAreaElement | null, text: string): void {
  if (field === null) return;
  replaceInputText(field, { from: field.selectionStart, to: field.selectionEnd, text });
}
