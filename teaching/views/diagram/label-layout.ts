/** Places arrow labels without overlaps. Positions are cached, so that labels do not jump as the timeline grows. */

import type { TimeAxis } from './axis.ts';

/** Half a label's height, with padding. */
const HALF_HEIGHT = 7;
/** Only this many preceding labels are checked for overlap. */
const NEIGHBOURS = 60;

export interface ArrowSegment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

interface Box {
  readonly x: number;
  readonly y: number;
  readonly halfWidth: number;
  /** The label's rise or fall along its width. */
  readonly slope: number;
}

export class LabelLayout {
  readonly #places = new Map<number, number | null>();
  #boxes: Box[] = [];
  #axis: TimeAxis | null = null;
  #laneWidth = 0;

  /** Call before each render. A different axis or lane spacing invalidates the cached positions. */
  begin(axis: TimeAxis, laneWidth: number): void {
    if (axis !== this.#axis || laneWidth !== this.#laneWidth) this.#places.clear();
    this.#axis = axis;
    this.#laneWidth = laneWidth;
    this.#boxes = [];
  }

  /** The label's centre as a fraction of the arrow, between `from` (preferred) and `to`. Null if it would cover another. */
  placeOf(
    frame: number,
    line: ArrowSegment,
    halfWidth: number,
    [from, to]: readonly [number, number],
  ): number | null {
    const known = this.#places.get(frame);
    const candidates = known === undefined ? [0, 0.35, 0.7, 1] : [];
    const parts = candidates.map((step) => from + step * (to - from));
    const part =
      known ?? parts.find((candidate) => this.#isFree(boxAt(line, halfWidth, candidate))) ?? null;
    this.#places.set(frame, part);
    if (part !== null) this.#boxes.push(boxAt(line, halfWidth, part));
    return part;
  }

  #isFree(box: Box): boolean {
    return this.#boxes.slice(-NEIGHBOURS).every((other) => {
      const distance = Math.abs(box.x - other.x);
      if (distance > box.halfWidth + other.halfWidth) return true;
      const slant = Math.abs(box.slope - other.slope) * Math.min(box.halfWidth, other.halfWidth);
      return Math.abs(box.y - other.y) > 2 * HALF_HEIGHT + slant / 2;
    });
  }
}

function boxAt({ x1, y1, x2, y2 }: ArrowSegment, halfWidth: number, part: number): Box {
  const slope = (y2 - y1) / (x2 - x1 || 1);
  return { x: x1 + part * (x2 - x1), y: y1 + part * (y2 - y1), halfWidth, slope };
}
