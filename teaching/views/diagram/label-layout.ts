/** Places arrow labels without overlaps. Positions are cached, so that labels do not jump as the timeline grows. */

import { partitionPoint } from '../../../shared/trace/timeline.ts';
import type { TimeAxis } from './axis.ts';

/** A label's height with padding, in pixels. */
const HEIGHT = 14;
/** The distance from an arrow up to its label's middle line, in pixels. */
export const LIFT = 10;
/** The positions that are tried, as fractions of the range that a label may take. */
const STEPS = [0, 0.15, 0.3, 0.45, 0.6, 0.8, 1];
/** Only this many preceding labels are checked for overlap. */
const NEIGHBOURS = 60;

export interface ArrowSegment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export class LabelLayout {
  readonly #places = new Map<number, number | null>();
  /** The middle lines of the labels so far. */
  #lines: ArrowSegment[] = [];
  /** Those of the other texts, which are horizontal, from the top down. */
  #obstacles: readonly ArrowSegment[] = [];
  #axis: TimeAxis | null = null;
  #laneWidth = 0;

  /** Call before each render. A different axis or lane spacing invalidates the cached positions. */
  begin(axis: TimeAxis, laneWidth: number, obstacles: readonly ArrowSegment[]): void {
    if (axis !== this.#axis || laneWidth !== this.#laneWidth) this.#places.clear();
    this.#axis = axis;
    this.#laneWidth = laneWidth;
    this.#lines = [];
    this.#obstacles = obstacles.toSorted((a, b) => a.y1 - b.y1);
  }

  /** The label's centre as a fraction of the arrow, between `from` (preferred) and `to`. Null if it would cover another. */
  placeOf(
    frame: number,
    line: ArrowSegment,
    halfWidth: number,
    [from, to]: readonly [number, number],
  ): number | null {
    const known = this.#places.get(frame);
    const candidates = known === undefined ? STEPS : [];
    const parts = candidates.map((step) => from + step * (to - from));
    const part =
      known ??
      parts.find((candidate) => this.#isFree(middleLineAt(line, halfWidth, candidate))) ??
      null;
    this.#places.set(frame, part);
    if (part !== null) this.#lines.push(middleLineAt(line, halfWidth, part));
    return part;
  }

  #isFree(line: ArrowSegment): boolean {
    const isClear = (other: ArrowSegment): boolean => distanceBetween(line, other) >= HEIGHT;
    const [top, bottom] = [
      Math.min(line.y1, line.y2) - HEIGHT,
      Math.max(line.y1, line.y2) + HEIGHT,
    ];
    const near = this.#obstacles.slice(
      partitionPoint(this.#obstacles, ({ y1 }) => y1 > top),
      partitionPoint(this.#obstacles, ({ y1 }) => y1 > bottom),
    );
    return near.every(isClear) && this.#lines.slice(-NEIGHBOURS).every(isClear);
  }
}

/** The middle line of a label that lies along an arrow. */
function middleLineAt(
  { x1, y1, x2, y2 }: ArrowSegment,
  halfWidth: number,
  part: number,
): ArrowSegment {
  const [x, y] = [x1 + part * (x2 - x1), y1 + part * (y2 - y1) - LIFT];
  const scale = halfWidth / (Math.hypot(x2 - x1, y2 - y1) || 1);
  const [dx, dy] = [scale * (x2 - x1), scale * (y2 - y1)];
  return { x1: x - dx, y1: y - dy, x2: x + dx, y2: y + dy };
}

function distanceBetween(a: ArrowSegment, b: ArrowSegment): number {
  if (straddles(a, b) && straddles(b, a)) return 0;
  return Math.min(
    distanceTo(a, b.x1, b.y1),
    distanceTo(a, b.x2, b.y2),
    distanceTo(b, a.x1, a.y1),
    distanceTo(b, a.x2, a.y2),
  );
}

/** Whether the ends of `a` lie on different sides of the line through `b`. */
function straddles(a: ArrowSegment, { x1, y1, x2, y2 }: ArrowSegment): boolean {
  const sideOf = (x: number, y: number): number => (x2 - x1) * (y - y1) - (y2 - y1) * (x - x1);
  return sideOf(a.x1, a.y1) * sideOf(a.x2, a.y2) < 0;
}

function distanceTo({ x1, y1, x2, y2 }: ArrowSegment, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const part = Math.min(1, Math.max(0, ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1)));
  return Math.hypot(x1 + part * dx - x, y1 + part * dy - y);
}
