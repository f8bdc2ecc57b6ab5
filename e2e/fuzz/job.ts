/** The job that the fuzz runner passes to its worker, and the progress record that survives a worker crash. */
import type { KindName } from './kinds.ts';

/** Exit code of a worker that has found and reported a failure. */
export const FOUND = 3;

/** The place of the kind, the number of the input, and how often the product was fed, one double each. */
export const NOTE_BYTES = 24;

/** Travels as JSON. */
export interface Job {
  readonly kinds: readonly KindName[];
  /** Random inputs of each kind, with seeds from `seed` on; null: as many as the short run has. */
  readonly runs: number | null;
  readonly seed: number;
  /** The fraction of the short run's inputs that is run if `runs` is null. */
  readonly share: number;
  /** Failing inputs are added to the kept ones. */
  readonly keep: boolean;
  /** File in which the worker notes what it is about to run. */
  readonly note: string;
  /** Runs this one input, as kept.ts prints it, and nothing else. */
  readonly only: string | null;
}
