/**
 * The interface of a fuzz target: an input generator and the invariants to check. Every input is a list of byte arrays
 * (a frame, stream chunks, command-line arguments), so all targets share mutation, shrinking and the corpus.
 */
import type { Random } from '../../shared/util/random.ts';

/** One input. A single-part target reads only the first element. */
export type FuzzInput = readonly Uint8Array[];

export interface FuzzTarget {
  /** Generates an input; deterministic for a given random source. */
  readonly draw: (random: Random) => FuzzInput;
  /** Feeds the input to the product; throws if an invariant is violated. */
  readonly check: (input: FuzzInput) => void | Promise<void>;
  /** Number of random inputs in the short run, about a second per target; 0 skips the target. */
  readonly shortRuns: number;
  /** CPU time limit for one input, milliseconds. */
  readonly limitMs: number;
}

/** Throws with this message unless the invariant `condition` holds. */
export function assertInvariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message);
}

/** Decodes part `at` as UTF-8, with U+FFFD for invalid bytes; empty if the part is missing. */
export function textOf(input: FuzzInput, at = 0): string {
  return Buffer.from(input[at] ?? []).toString();
}

/** Texts as an input. */
export function inputOf(...texts: readonly string[]): FuzzInput {
  return texts.map((text) => Buffer.from(text));
}
