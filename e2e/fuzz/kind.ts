/**
 * The interface of a fuzz target: an input generator and the invariants to check. Every input is a list of byte arrays
 * (a frame, stream chunks, command-line arguments), so all targets share mutation, shrinking and the corpus.
 */
import type { Random } from '../../shared/random.ts';

/** One input. A kind with a single piece reads only the first. */
export type Input = readonly Uint8Array[];

/** One kind of input, ready to run. */
export interface Kind {
  /** The same input for the same stream of chance. */
  readonly draw: (random: Random) => Input;
  /** Feeds the input to the product; throws if the product does something that it must not. */
  readonly check: (input: Input) => void | Promise<void>;
  /** Random inputs of the short run, which takes a second or so for each kind; 0 leaves the kind out of it. */
  readonly shortRuns: number;
  /** What one input may take, milliseconds of processor time. */
  readonly limitMs: number;
}

/** Throws with this message unless `condition` holds: the product has failed. */
export function demand(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message);
}

/** The piece at `at` as text; empty if there is none. Bytes that are not UTF-8 become U+FFFD. */
export function textOf(input: Input, at = 0): string {
  return Buffer.from(input[at] ?? []).toString();
}

/** Texts as an input. */
export function inputOf(...texts: readonly string[]): Input {
  return texts.map((text) => Buffer.from(text));
}
