/**
 * The error that a checker throws when a guarantee is violated, which stops the run at that step. Only the simulator
 * catches it.
 */

/** Which rule was broken. Violations of one kind count as the same failure when a run is minimised. */
export type ViolationKind =
  | 'agreement'
  | 'order'
  | 'integrity'
  | 'validity'
  | 'fifo'
  | 'one-leader'
  | 'never-blocks'
  | 'same-history'
  | 'quorum-stored'
  | 'promise'
  | 'mark'
  | 'stored-before-sent'
  | 'storage'
  | 'binding'
  | 'refusal'
  | 'divergence-alarm'
  /** A host wrongly followed an announced fork. */
  | 'fork-following'
  | 'provisional-order'
  /** An invariant of a single replica. */
  | 'invariant'
  | 'assertion'
  | 'liveness';

export class Violation extends Error {
  override readonly name = 'Violation';
  readonly rule: ViolationKind;

  constructor(rule: ViolationKind, message: string) {
    super(message);
    this.rule = rule;
  }
}

/** Throws a {@link Violation} of `rule`; `message` names the peer and the seq. */
export function violated(rule: ViolationKind, message: string): never {
  throw new Violation(rule, message);
}
