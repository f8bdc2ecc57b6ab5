/** All mutants of the protocol core. */
import { electionMutants } from './election.ts';
import { lifetimeMutants } from './lifetime.ts';
import { byzantineMutants } from './byzantine.ts';
import { livenessMutants } from './liveness.ts';
import { learnerMutants } from './learners.ts';
import { mailMutants } from './mail.ts';
import { membershipMutants } from './membership.ts';
import { orderMutants } from './order.ts';
import { safetyMutants } from './safety.ts';
import type { Mutant } from './mutant.ts';

export type { SourceEdit, Mutant } from './mutant.ts';

export const mutants: readonly Mutant[] = [
  ...safetyMutants,
  ...orderMutants,
  ...livenessMutants,
  ...electionMutants,
  ...membershipMutants,
  ...lifetimeMutants,
  ...byzantineMutants,
  ...mailMutants,
  ...learnerMutants,
];
