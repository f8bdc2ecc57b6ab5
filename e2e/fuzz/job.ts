/** The job that the fuzz runner passes to its worker, and the progress record that survives a worker crash. */
import type { FuzzTargetName } from './registry.ts';

/** Exit code of a worker that has found and reported a failure. */
export const FAILURE_EXIT_CODE = 3;

/** Three doubles: the target's index, the input's index, and the number of executions. */
export const PROGRESS_RECORD_BYTES = 24;

/** Passed to the worker as JSON. */
export interface FuzzJob {
  readonly kinds: readonly FuzzTargetName[];
  /** Random inputs per target, with seeds from `seed` on; null uses the short run's count. */
  readonly runs: number | null;
  readonly seed: number;
  /** The fraction of the short run's inputs that is run if `runs` is null. */
  readonly share: number;
  /** Whether failing inputs are added to the corpus. */
  readonly keep: boolean;
  /** File in which the worker records the input that it is about to run. */
  readonly note: string;
  /** Runs only this input, given in the corpus's line format. */
  readonly only: string | null;
}
