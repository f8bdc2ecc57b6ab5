/** What everything in the diagram needs to know to be drawn. */
import type { Picture } from '../../../shared/trace/timeline.ts';
import type { NameOf } from '../../i18n/index.ts';
import type { Axis } from './axis.ts';
import type { Filter } from './filter.ts';
import type { LabelPlaces } from './label-layout.ts';

/** A frame takes less than this, unless its receiver stands still, milliseconds. */
export const LONGEST_MS = 2_000;

export interface Scene {
  readonly picture: Picture;
  readonly axis: Axis;
  readonly labels: LabelPlaces;
  readonly since: number;
  /** The moment that is looked at, and where it stands. */
  readonly at: number;
  readonly now: number;
  readonly picked: number | null;
  readonly filter: Filter;
  readonly zoom: number;
  /** The width of a letter, about, pixels. */
  readonly letter: number;
  /** From one lane to the next, pixels. */
  readonly room: number;
  /** Where the lanes begin and end. */
  readonly left: number;
  readonly right: number;
  readonly xOf: (peer: number) => number;
  readonly yOf: (at: number) => number;
  readonly nameOf: NameOf;
  readonly onPick: (frame: number) => void;
  /** A frame was dragged off its way. */
  readonly onPull: (frame: number) => void;
}

/** The time that is on screen. */
export interface Window {
  readonly from: number;
  readonly to: number;
}
