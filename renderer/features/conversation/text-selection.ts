/** Which rows of the conversation are selected. The list gives each of its rows an element with `data-place`. */
import type { Place } from '../../../shared/view/row.ts';
import type { Span } from '../../store/conversation/rows.ts';

/**
 * The rows in which the selection begins and ends. While they are drawn the browser keeps it, however far somebody scrolls
 * before they select on.
 */
export function endsOfSelection(list: HTMLElement | null): readonly Place[] {
  const range = selectedRange();
  if (list === null || range === null) return [];
  return [range.startContainer, range.endContainer]
    .map(slotOf)
    .flatMap((slot) => (slot !== null && list.contains(slot) ? [placeOf(slot)] : []));
}

/** The rows that are selected, if there are several; `last` is the place of the last one. */
export function selectedIn(list: HTMLElement | null, last: Place): Span | null {
  const range = selectedRange();
  if (list === null || range === null || range.collapsed) return null;
  const [rows] = list.children;
  if (rows !== undefined && document.getSelection()?.containsNode(rows) === true)
    return { from: 1, to: last };
  const slots = [...list.querySelectorAll<HTMLElement>('[data-place]')].filter((slot) =>
    range.intersectsNode(slot),
  );
  const [top, bottom] = [slots[0], slots.at(-1)];
  if (top === undefined || bottom === undefined) return null;
  const from = placeOf(top) + (hasWords(range, top) ? 0 : 1);
  const to = placeOf(bottom) - (hasWords(range, bottom) ? 0 : 1);
  return from < to ? { from, to } : null;
}

function selectedRange(): Range | null {
  const selection = document.getSelection();
  return selection === null || selection.rangeCount === 0 ? null : selection.getRangeAt(0);
}

function slotOf(node: Node): HTMLElement | null {
  const element = node instanceof Element ? node : node.parentElement;
  return element?.closest<HTMLElement>('[data-place]') ?? null;
}

function placeOf(slot: HTMLElement): Place {
  return Number(slot.dataset['place']);
}

/** A selection may end before the first word of a row, or begin behind the last one. */
function hasWords(range: Range, slot: HTMLElement): boolean {
  const part = range.cloneRange();
  if (!slot.contains(range.startContainer)) part.setStart(slot, 0);
  if (!slot.contains(range.endContainer)) part.setEnd(slot, slot.childNodes.length);
  return part.toString().trim() !== '';
}
