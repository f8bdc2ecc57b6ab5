/**
 * A core that is broken on purpose: one rule of the protocol taken out by small edits of its source. Tests
 * are worth what they catch: on each variant its protocol script fails. Where chance meets the case often
 * enough, the simulator must catch it too, within a number of schedules. Edits are data here;
 * e2e/sim/mutants.ts makes a core of them.
 */
import type { FaultWeights } from '../options.ts';

/** Replaces `find`, which stands in the file exactly once. */
export interface Edit {
  /**
   * Path from shared/protocol. What the node keeps of the protocol, and not the core, is in the machines of the simulator
   * (`../sim`).
   */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** One broken core. */
export interface Mutant {
  /** Kebab-case, says what is wrong. */
  readonly name: string;
  /** The rule that is missing, and what it costs. */
  readonly breaks: string;
  /**
   * The script under shared/protocol/testdata that tells why the rule is there. Null for a rule that is not the core's:
   * then the simulator must catch it.
   */
  readonly script: string | null;
  readonly edits: readonly Edit[];
  /**
   * The simulator must catch it within this many schedules; measured, with room for a change of timing. Null
   * where its script alone tells: it costs time, which no checker sees, or hardly any schedule meets it.
   */
  readonly within: number | null;
  /** The schedule that caught it last, if that took long: tests begin with it. */
  readonly seed?: number;
  /** Faults that every schedule has besides what its seed says. */
  readonly weights?: Partial<FaultWeights>;
  /** One machine in every schedule has a hostile program. */
  readonly liars?: true;
  /** A machine that loses its data keeps its identity key. */
  readonly amnesia?: boolean;
}
