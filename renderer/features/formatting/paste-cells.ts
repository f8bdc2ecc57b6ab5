/** Pastes spreadsheet cells as a markdown table. They are inserted as they are and then replaced, so one undo yields the plain cells. */
import type { ClipboardEvent } from 'react';
import { tableSourceOf } from '../../../shared/markup/tables.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';
import { insertAtCursor, replaceInputText } from '../../ui/text-area.tsx';

/** Returns false for any other clipboard content, which it leaves to the browser. */
export function pasteCells(event: ClipboardEvent<HTMLTextAreaElement>): boolean {
  const { clipboardData, currentTarget: field } = event;
  const cells = clipboardData.getData('text/plain').replaceAll(/\r\n?/g, '\n').replace(/\n$/, '');
  const html = clipboardData.getData('text/html');
  const isTable = html === '' ? /\S\t/.test(cells) : /<table/i.test(html);
  if (!isTable || cells === '') return false;
  event.preventDefault();
  const before = field.value.slice(0, field.selectionStart);
  insertAtCursor(field, cells);
  const isInCode = (before.match(/^ {0,3}```/gm) ?? []).length % 2 === 1;
  if (!isInCode && cells.length <= TEXT_BYTES_MAX)
    void replaceWithTable(field, before, cells, html);
  return true;
}

async function replaceWithTable(
  field: HTMLTextAreaElement,
  before: string,
  cells: string,
  html: string,
): Promise<void> {
  const pasted = field.value;
  const parser = await import('../../text/copied-cells.ts').catch(() => null);
  const rows = parser?.copiedCellsIn(cells, html) ?? null;
  // The user may have typed, sent or left while the parser loaded.
  if (rows === null || field.value !== pasted || document.activeElement !== field) return;
  const text = `${before === '' || before.endsWith('\n') ? '' : '\n'}${tableSourceOf(rows)}\n`;
  replaceInputText(field, { text, from: before.length, to: before.length + cells.length });
}
