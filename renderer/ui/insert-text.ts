/**
 * Puts words into a field for somebody who goes on typing. They replace what stands between two places, and the cursor is
 * behind them when this returns. The browser writes them, so that Ctrl+Z takes them back: a new `value` would end the
 * history of the field.
 */
export function putText(
  field: HTMLTextAreaElement | null,
  words: { readonly text: string; readonly from: number; readonly to: number },
): void {
  if (field === null) return;
  const { from, text, to } = words;
  field.focus();
  field.setSelectionRange(from, to);
  // There is no other way to write into this history, and no browser has plans to remove this one.
  // oxlint-disable-next-line typescript/no-deprecated
  document.execCommand(text === '' ? 'delete' : 'insertText', false, text);
}
