/** Copies the tables, formulas and checkboxes in a text selection as their source, which they have in `data-source`. */
import type { ClipboardEvent } from 'react';

/** Leaves a selection without any, or within one cell, to the browser. */
export function copySources(event: ClipboardEvent<HTMLElement>): void {
  const selection = document.getSelection();
  if (selection === null || selection.isCollapsed) return;
  const range = selection.getRangeAt(0);
  const common = range.commonAncestorContainer;
  const around = (common instanceof Element ? common : common.parentElement)?.closest(
    '[data-source], td, th',
  );
  const selected = around?.matches('[data-source]') === true ? around : range.cloneContents();
  if (selected !== around && selected.querySelector('[data-source]') === null) return;
  event.preventDefault();
  event.clipboardData.setData('text/plain', textOf(selected).trimEnd());
}

function textOf(node: Node): string {
  if (node instanceof Text) return node.data;
  const element = node instanceof Element ? node : null;
  if (element?.matches('button, .table-note, .code-language') === true) return '';
  const text = element?.getAttribute('data-source') ?? Array.from(node.childNodes, textOf).join('');
  return element?.matches('p, div, pre, h2, h3') === true && !text.endsWith('\n')
    ? `${text}\n`
    : text;
}
