/**
 * Mutation testing of the protocol core. A mutant removes one rule through small source edits, and that rule's protocol
 * script must then fail. If random schedules reach the case often enough, the simulator must also kill the mutant
 * within a budget. Mutants are plain data; e2e/sim/mutants.ts builds and runs them.
 */
import type { FaultWeights } from '../options.ts';

/** Replaces `find`, which must occur exactly once in the file. */
export interface SourceEdit {
  /**
   * Path relative to shared/protocol. Rules that the host enforces outside the core are mutated in the simulator's
   * hosts (`../sim`).
   */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

export interface Mutant {
  /** Kebab-case name of the defect. */
  readonly name: string;
  /** The rule that the mutant breaks. */
  readonly breaks: string;
  /**
   * The script under shared/protocol/testdata that demonstrates the rule. Null for a rule outside the core, whose
   * mutant the simulator must kill.
   */
  readonly script: string | null;
  readonly edits: readonly SourceEdit[];
  /**
   * Budget of schedules in which the simulator must kill the mutant; measured, with a margin for timing changes. Null
   * if only the script detects it: the defect costs only time, which no checker sees, or few schedules reach it.
   */
  readonly scheduleBudget: number | null;
  /** The seed that last killed the mutant, if it was slow to find; tests start with it. */
  readonly seed?: number;
  /** Fault weights that override the seed's in every schedule. */
  readonly weights?: Partial<FaultWeights>;
  /** Every schedule includes a Byzantine host. */
  readonly liars?: true;
  /** Every schedule has a mailbox, or learners. */
  readonly mode?: 'mail' | 'learners';
  /** A machine that loses its data keeps its identity key. */
  readonly amnesia?: boolean;
}
