/**
 * Finds text and controls that a page does not show whole. The functions in {@link IN_PAGE} run in the page, and so may use only
 * the DOM and each other.
 */
import type { Page, ViewportSize } from '@playwright/test';
import { fileURLToPath } from 'node:url';
import { sampleOf } from '../setup/sample.ts';
import { resize, savePicture } from './gallery.ts';

const PICTURES = fileURLToPath(new URL('../../test-results/layout', import.meta.url));

type NamedSize = ViewportSize & { readonly name: string };

export interface LayoutFault {
  /**
   * - `cut`: an ancestor or the window clips it, without an ellipsis and without a way to scroll there.
   * - `outside`: it sticks out of the nearest ancestor that has a background or a frame.
   * - `covered`: another element of the same layer lies on it.
   * - `squeezed`: the text has room for only a few letters in a line.
   */
  readonly kind: 'cut' | 'outside' | 'covered' | 'squeezed';
  /** The element and the start of its text. */
  readonly what: string;
  /** The element that clips, frames or covers it. */
  readonly by: string;
}

type Axis = 'x' | 'y';
type Span = readonly [from: number, to: number];
type Box = Readonly<Record<Axis, Span>>;

/** A text node with a box for each line, or a control with its one box. */
interface Part {
  readonly element: Element;
  readonly text: string | null;
  readonly boxes: readonly Box[];
}

interface Style {
  readonly box: Box;
  readonly position: string;
  /** It is the containing block of absolutely positioned descendants. */
  readonly holdsAbsolute: boolean;
  readonly isInline: boolean;
  readonly isRow: boolean;
  /** It has a background or a frame. */
  readonly isPainted: boolean;
  readonly isLayer: boolean;
  readonly fontSize: number;
  readonly overflow: Readonly<Record<Axis, string>>;
  readonly clipMargin: number;
  /** It says that its text goes on: by an ellipsis, or by fading it out. */
  readonly shortens: Readonly<Record<Axis, boolean>>;
}

/** The cache of {@link styleOf}, which the script declares. */
declare const styles: Map<Element, Style>;

/** The faults of what the page shows. Under a modal dialog, only that dialog counts. */
export function layoutFaults(page: Page): Promise<readonly LayoutFault[]> {
  const script = `const styles = new Map(); ${IN_PAGE.join('\n')}; return lastingFaults();`;
  return page.evaluate(`(() => { ${script} })()`);
}

/** Describes the faults of what the page shows, also a focus on nothing, and keeps a picture of them in test-results/layout. */
export async function faultsNow(page: Page, picture: string): Promise<readonly string[]> {
  const faults = [...new Set((await layoutFaults(page)).map(describeFault))];
  if (!(await page.evaluate(getsFocus))) faults.push('the focus is on nothing');
  if (faults.length > 0) await savePicture(page, `${PICTURES}/${picture}.png`);
  return faults;
}

/** Resizes the scene that is on screen. Names each fault once, with the sizes that have it. */
export async function faultsAt(
  sizes: readonly NamedSize[],
  page: Page,
  scene: string,
): Promise<readonly string[]> {
  const found = new Map<string, string[]>();
  for (const { height, name, width } of sizes) {
    await resize(page, { width, height });
    for (const fault of await faultsNow(page, `${scene}-${name}`))
      found.set(fault, [...(found.get(fault) ?? []), name]);
  }
  return [...found].map(([fault, names]) => `${fault} at ${names.join(', ')}`);
}

/** All sizes, or one in a sampled run. Consecutive scenes take turns, so what they share is still checked at every size. */
export function sizesFor(sceneIndex: number, sizes: readonly NamedSize[]): readonly NamedSize[] {
  const first = sceneIndex % sizes.length;
  return sampleOf([...sizes.slice(first), ...sizes.slice(0, first)], 1);
}

export function describeFault({ by, kind, what }: LayoutFault): string {
  return by === '' ? `${what} is ${kind}` : `${what} is ${kind} (${by})`;
}

/** Whether an element has the focus, or gets it within some frames. */
async function getsFocus(): Promise<boolean> {
  for (let frame = 0; frame < 10 && document.activeElement === document.body; frame += 1)
    await new Promise(requestAnimationFrame);
  return document.activeElement !== document.body;
}

/** The list and the menus follow a resize some frames later, so a fault counts only if it is still there then. */
async function lastingFaults(): Promise<readonly LayoutFault[]> {
  await new Promise(requestAnimationFrame);
  if (findFaults().length === 0) return [];
  for (let frame = 0; frame < 10; frame += 1) await new Promise(requestAnimationFrame);
  return findFaults();
}

function findFaults(): readonly LayoutFault[] {
  styles.clear();
  const root = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body;
  return partsIn(root).flatMap((part) => {
    const text = part.text ?? part.element.ariaLabel ?? part.element.textContent;
    const what = `${nameOf(part.element)} “${text.trim().slice(0, 30)}”`;
    const chain = containersOf(part);
    const fault = (kind: LayoutFault['kind'], by: Element | null): LayoutFault[] => [
      { kind, what, by: by === null ? '' : nameOf(by) },
    ];
    if (isSqueezed(part, chain)) return fault('squeezed', null);
    for (const box of part.boxes) {
      const [x, y] = [follow(box.x, 'x', chain), follow(box.y, 'y', chain)];
      for (const way of [x, y]) if ('by' in way) return fault(way.kind, way.by);
      const cover = 'by' in x || 'by' in y ? null : coverOf(part, { x, y }, chain);
      if (cover !== null) return fault('covered', cover);
    }
    return [];
  });
}

function partsIn(root: Element): readonly Part[] {
  const parts: Part[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    const [element, text] = [node.parentElement, node.textContent ?? ''];
    if (element !== null && text.trim() !== '' && isShown(element))
      parts.push({ element, text, boxes: linesOf(node, element) });
  }
  const controls = 'button, input, select, textarea, summary, [role^=menuitem], [role=option]';
  for (const element of root.querySelectorAll(controls))
    if (isShown(element)) parts.push({ element, text: null, boxes: [styleOf(element).box] });
  return parts.filter(({ boxes }) => boxes.some(({ x }) => x[1] - x[0] > 1));
}

/** Copies what the checks need, since each read of a computed style is slow. */
function styleOf(element: Element): Style {
  const known = styles.get(element);
  if (known !== undefined) return known;
  const it = getComputedStyle(element);
  const hasFrame = it.borderLeftWidth !== '0px' && it.borderTopWidth !== '0px';
  const fades = it.maskImage !== 'none';
  const { bottom, left, right, top } = element.getBoundingClientRect();
  const style = {
    box: { x: [left, right], y: [top, bottom] },
    position: it.position,
    holdsAbsolute: it.position !== 'static' || it.contain !== 'none' || it.transform !== 'none',
    isInline: it.display === 'inline' || it.display === 'contents',
    isRow: it.display === 'flex' && it.flexDirection === 'row',
    isPainted: hasFrame || it.backgroundColor !== 'rgba(0, 0, 0, 0)',
    isLayer: element.matches(layers()),
    fontSize: parseFloat(it.fontSize),
    overflow: { x: it.overflowX, y: it.overflowY },
    clipMargin: parseFloat(it.overflowClipMargin) || 0,
    shortens: {
      x: fades || it.textOverflow === 'ellipsis',
      y: fades || it.webkitLineClamp !== 'none',
    },
  } as const;
  styles.set(element, style);
  return style;
}

function isShown(element: Element): boolean {
  const isVisible = element.checkVisibility({ opacityProperty: true, visibilityProperty: true });
  return isVisible && element.closest('.sr-only') === null;
}

/** The lines of a text, as high as their letters. */
function linesOf(node: Node, element: Element): readonly Box[] {
  const size = styleOf(element).fontSize;
  const range = new Range();
  range.selectNodeContents(node);
  // A space at which a line breaks has a box of its own.
  const lines = [...range.getClientRects()].filter(({ width }) => width > 0.4 * size);
  return lines.map(({ bottom, left, right, top }) => {
    const middle = (top + bottom) / 2;
    return { x: [left, right], y: [middle - 0.4 * size, middle + 0.4 * size] };
  });
}

/** The boxes that contain a part, from the inside out. A positioned element escapes from static ancestors, a fixed one from all. */
function containersOf({ element, text }: Part): readonly Element[] {
  const chain: Element[] = text === null ? [] : [element];
  let { position } = styleOf(element);
  for (let at = element.parentElement; at !== null && position !== 'fixed'; at = at.parentElement) {
    const style = styleOf(at);
    if (position === 'absolute' && !style.holdsAbsolute) continue;
    chain.push(at);
    position = style.position;
  }
  const hasBox = (it: Element): boolean => !styleOf(it).isInline && it !== document.documentElement;
  return [...chain.filter(hasBox), document.documentElement];
}

/** Follows a span outwards through its containers. Returns what is on screen of it, or its first fault. */
function follow(
  start: Span,
  axis: Axis,
  chain: readonly Element[],
): Span | { readonly kind: 'cut' | 'outside'; readonly by: Element } {
  let [span, shown, isFramed] = [start, start, false];
  for (const by of chain) {
    const style = styleOf(by);
    const [from, to] = style.box[axis];
    const overflow = style.overflow[axis];
    const clips = overflow !== 'visible' || by === document.documentElement;
    const margin = 1.5 + (overflow === 'clip' ? style.clipMargin : 0);
    const excess = [from - margin - span[0], span[1] - to - margin] as const;
    if (clips) {
      if (Math.max(...excess) > 0 && !style.shortens[axis] && !scrollsBy(by, axis, excess))
        return { kind: 'cut', by };
      const clamp = (at: number): number => Math.max(from, Math.min(at, to));
      span = [clamp(span[0]), clamp(span[1])];
      shown = [Math.max(shown[0], from), Math.min(shown[1], to)];
    } else if (!isFramed && style.isPainted && Math.max(...excess) > 0) {
      return { kind: 'outside', by };
    }
    isFramed ||= style.isLayer;
  }
  return shown;
}

/** Whether the user can scroll to what lies this far before and after the element's box. */
function scrollsBy(element: Element, axis: Axis, [before, after]: Span): boolean {
  const { isRow, overflow } = styleOf(element);
  if (!/auto|scroll/.test(overflow[axis])) return false;
  // Only code, a table and a row of tabs or cards may scroll sideways (WCAG 1.4.10).
  if (axis === 'x') return element.matches('pre, .table') || isRow;
  // A conversation that offers no jump to its end claims to be there.
  const claimsEnd = element.matches('[role=log]:not(:has(~ .list-jump))');
  // A reversed column counts from its end.
  const { clientHeight, scrollHeight, scrollTop } = element;
  const isReversed = getComputedStyle(element).flexDirection === 'column-reverse';
  const above = isReversed ? scrollHeight - clientHeight + scrollTop : scrollTop;
  return before <= above && (after <= 0 || !claimsEnd);
}

/** Selects what the user opens over the page, and closes again. */
function layers(): string {
  return 'dialog, [data-base-ui-portal], [role=menu], [role=listbox], [data-over=true], .menu-place';
}

/** Hit-tests the start, the middle and the end of what is on screen of a part. */
function coverOf(part: Part, { x, y }: Box, chain: readonly Element[]): Element | null {
  const { element, text } = part;
  if (x[1] - x[0] < 4 || y[1] - y[0] < 4) return null;
  const top = (y[0] + y[1]) / 2;
  for (const share of [0.15, 0.5, 0.85]) {
    const left = x[0] + share * (x[1] - x[0]);
    if (element.contains(document.elementFromPoint(left, top))) continue;
    const stack = document.elementsFromPoint(left, top);
    const above = stack.slice(0, Math.max(0, stack.indexOf(element)));
    const cover = above.find(
      (it) =>
        !it.contains(element) &&
        !element.contains(it) &&
        !(it instanceof HTMLLabelElement && it.control === element) &&
        it.closest(layers()) === element.closest(layers()) &&
        // Anything keeps a click from a control, but a text shows through what paints nothing.
        (text === null ? !isInsetIn(it, element) : paintsAt(it, left, top)) &&
        !scrollsClear(chain, it),
    );
    if (cover !== undefined) return cover;
  }
  return null;
}

/** Whether the cover is a small button within a large control, as on a card that is one button or at the end of a field. */
function isInsetIn(cover: Element, control: Element): boolean {
  const button = cover.closest('button');
  if (button === null) return false;
  const [{ x, y }, outer] = [styleOf(button).box, styleOf(control).box];
  const isWithin = (span: Span, [from, to]: Span) => span[0] >= from - 1 && span[1] <= to + 1;
  const isSmall = 2 * (x[1] - x[0]) < outer.x[1] - outer.x[0];
  return isSmall && isWithin(x, outer.x) && isWithin(y, outer.y);
}

function paintsAt(element: Element, left: number, top: number): boolean {
  if (!isShown(element)) return false;
  const { box, isPainted } = styleOf(element);
  // A touch target reaches beyond what its element paints.
  const painted = element.matches('img, svg') || isPainted ? [box] : [];
  return [...element.childNodes]
    .flatMap((node) => (node instanceof Text ? linesOf(node, element) : []))
    .concat(painted)
    .some(({ x, y }) => x[0] < left && left < x[1] && y[0] < top && top < y[1]);
}

/** Whether the user can scroll the part out from under a cover that stays in place, such as a sticky header. */
function scrollsClear(chain: readonly Element[], cover: Element): boolean {
  return chain.some((scroller) => {
    if (!/auto|scroll/.test(styleOf(scroller).overflow.y)) return false;
    const around = [cover, ...containersOf({ element: cover, text: null, boxes: [] })];
    const inside = around.slice(0, Math.max(0, around.indexOf(scroller)));
    if (inside.length > 0 && inside.every((it) => styleOf(it).position !== 'sticky')) return false;
    const [over, box] = [styleOf(cover).box.y, styleOf(scroller).box.y];
    const { clientHeight, scrollHeight, scrollTop } = scroller;
    const [below, isAtTop] = [scrollHeight - clientHeight - scrollTop, over[0] - box[0] < 16];
    return (isAtTop ? scrollTop : below) >= 1;
  });
}

/** A text is squeezed if it is a narrow column, has its short words broken, or is shortened to next to nothing. */
function isSqueezed({ boxes, element, text }: Part, chain: readonly Element[]): boolean {
  const [block] = chain;
  if (text === null || block === undefined) return false;
  const style = styleOf(block);
  const size = styleOf(element).fontSize;
  const room = block.clientWidth / size;
  if (style.shortens.x && block.scrollWidth > block.clientWidth) return room < 2;
  const lines = new Set(boxes.map(({ y }) => Math.round(y[0]))).size;
  const words = text.trim().split(/[\s\u00ad/-]+/).length;
  return room < 6 && (lines >= 4 || lines > words);
}

function nameOf(element: Element): string {
  const named = element.closest('[class]:not([class=""])') ?? element;
  const name = [named.localName, ...[...named.classList].slice(0, 2)].join('.');
  return named === element ? name : `${name} ${element.localName}`;
}

const IN_PAGE = [
  ...[lastingFaults, findFaults, partsIn, styleOf, isShown, linesOf, containersOf, follow],
  ...[scrollsBy, layers, coverOf, isInsetIn, paintsAt, scrollsClear, isSqueezed, nameOf],
].map(String);
