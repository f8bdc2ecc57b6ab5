/** Maps the DOM text selection to conversation rows, through each row's `data-row-index` attribute. */
import type { RowIndex } from '../../../shared/view/row.ts';
import type { RowRange } from '../../store/conversation/rows.ts';

/**
 * The rows that contain the ends of the selection. As long as these stay mounted, the browser keeps the selection
 * however far the user scrolls.
 */
export function endsOfSelection(list: HTMLElement | null): readonly RowIndex[] {
  const range = selectedRange();
  if (list === null || range === null) return [];
  return [range.startContainer, range.endContainer]
    .map(slotOf)
    .flatMap((slot) => (slot !== null && list.contains(slot) ? [rowIndexOf(slot)] : []));
}

/**
 * The selected rows, if there are several. `last` is the index of the conversation's last row. A selection that reaches
 * an edge of the list includes all rows on that side, mounted or not.
 */
export function selectedRowRange(list: HTMLElement | null, last: RowIndex): RowRange | null {
  const range = selectedRange();
  if (list === null || range === null || range.collapsed) return null;
  const slots = [...list.querySelectorAll<HTMLElement>('[data-row-index]')].filter((slot) =>
    range.intersectsNode(slot),
  );
  const top = slots[0];
  const bottom = slots.at(-1);
  if (top === undefined || bottom === undefined) return null;
  // Ask the range: Chromium's `Selection.containsNode` first shrinks the selection to its visible text.
  const reachesStart = range.isPointInRange(list, 0);
  const reachesEnd = range.isPointInRange(list, list.childNodes.length);
  const from = reachesStart ? 1 : rowIndexOf(top) + (selectsTextIn(range, top) ? 0 : 1);
  const to = reachesEnd ? last : rowIndexOf(bottom) - (selectsTextIn(range, bottom) ? 0 : 1);
  return from < to ? { from, to } : null;
}

function selectedRange(): Range | null {
  const selection = document.getSelection();
  return selection === null || selection.rangeCount === 0 ? null : selection.getRangeAt(0);
}

function slotOf(node: Node): HTMLElement | null {
  const element = node instanceof Element ? node : node.parentElement;
  return element?.closest<HTMLElement>('[data-row-index]') ?? null;
}

export function rowIndexOf(slot: Element): RowIndex {
  return Number(slot.getAttribute('data-row-index'));
}

/**
 * Whether the selection covers any selectable text or picture of this row. It may start after the last word, or end before the first, as
 * after a triple click on the row above: it then spans the row's number and name, which can't be selected.
 */
function selectsTextIn(range: Range, slot: HTMLElement): boolean {
  const nodes = document.createTreeWalker(slot);
  for (let node = nodes.nextNode(); node !== null; node = nodes.nextNode()) {
    if (!range.intersectsNode(node)) continue;
    const from = node === range.startContainer ? range.startOffset : 0;
    const to = node === range.endContainer ? range.endOffset : undefined;
    const isCovered =
      node instanceof Text
        ? node.data.slice(from, to).trim() !== ''
        : node instanceof HTMLImageElement && to === undefined;
    if (isCovered && isSelectable(node.parentElement)) return true;
  }
  return false;
}

function isSelectable(element: Element | null): boolean {
  if (element === null) return true;
  // Safari has only the prefixed name.
  const value = getComputedStyle(element).getPropertyValue('-webkit-user-select');
  return value === 'auto' ? isSelectable(element.parentElement) : value !== 'none';
}
