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
    if (ref.current !== null && ref.current.value !== value) ref.current.value = value;
  });
  return <textarea {...rest} ref={ref} />;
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
