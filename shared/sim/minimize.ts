/**
 * Shrinks a failing run by delta debugging. It removes operations,
 * then disables random faults in the options, as long as the same core violates the same rule. The result is a
 * new failing run, not an excerpt of the original.
 */
import { deltaDebug } from '../util/delta-debug.ts';
import type { CoreUnderTest } from './core-under-test.ts';
import type { Operation } from './operations.ts';
import type { SimOptions } from './options.ts';
import { type RunOutcome, runSchedule } from './simulator.ts';
import { recorded } from './workload.ts';

/** Limit on shrinking attempts, because a developer waits for the result. */
const TRIES_MAX = 400;

/** A smaller failing run. */
export interface Minimized {
  readonly options: SimOptions;
  readonly operations: readonly Operation[];
  readonly healAt: number | undefined;
  readonly failure: NonNullable<RunOutcome['failure']>;
  readonly states: readonly string[];
}

/** The smallest failing run found in bounded time; `outcome` is the result of the original run. */
export function minimize(core: CoreUnderTest, options: SimOptions, outcome: RunOutcome): Minimized {
  const { failure } = outcome;
  if (failure === null) throw new RangeError('only a failing run can be minimised');
  // A run that failed before its faults were healed must not be healed earlier.
  let healAt: number | undefined = outcome.healedAt ?? outcome.at + 1;
  let best: Minimized = {
    options,
    operations: outcome.operations,
    healAt,
    failure,
    states: outcome.states,
  };
  let tries = 0;
  const attempt = (options: SimOptions, operations: readonly Operation[]): boolean => {
    if (tries >= TRIES_MAX) return false;
    tries += 1;
    const next = runSchedule(core, options, { source: recorded(operations), healAt });
    if (next.failure?.rule !== failure.rule) return false;
    best = { options, operations, healAt, failure: next.failure, states: next.states };
    return true;
  };
  const removeOperations = (): void => {
    const search = deltaDebug(best.operations);
    for (let next = search.next(); next.done !== true;)
      next = search.next(attempt(best.options, next.value));
  };
  if (!attempt(options, outcome.operations)) {
    // An event coincided with the healing, so heal after a number of events instead of at a time.
    healAt = undefined;
    if (!attempt(options, outcome.operations)) return { ...best, healAt };
  }
  removeOperations();
  for (const simplification of SIMPLIFICATIONS)
    attempt({ ...best.options, ...simplification }, best.operations);
  removeOperations();
  return best;
}

/** Option overrides that simplify a run, each kept if the run still fails. */
const SIMPLIFICATIONS: readonly Partial<SimOptions>[] = [
  { drop: 0, duplicate: 0 },
  { spike: 0 },
  { drift: 0 },
  { wire: false },
  { leaveDead: false },
  { leaveAtEnd: false },
  { visitors: 0 },
  { deadLink: false },
];
