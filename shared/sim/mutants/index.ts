/** All mutants of the protocol core. */
import { electionVariants } from './election.ts';
import { lifetimeVariants } from './lifetime.ts';
import { lieVariants } from './byzantine.ts';
import { livenessVariants } from './liveness.ts';
import { membershipVariants } from './membership.ts';
import { orderVariants } from './order.ts';
import { safetyVariants } from './safety.ts';
import type { Mutant } from './mutant.ts';

export type { Edit, Mutant } from './mutant.ts';

export const mutants: readonly Mutant[] = [
  ...safetyVariants,
  ...orderVariants,
  ...livenessVariants,
  ...electionVariants,
  ...membershipVariants,
  ...lifetimeVariants,
  ...lieVariants,
];
