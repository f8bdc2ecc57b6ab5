/** All mutants of the protocol core. */
import { byzantineMutants } from './byzantine.ts';
import { electionMutants } from './election.ts';
import { learnerMutants } from './learners.ts';
import { lifetimeMutants } from './lifetime.ts';
import { livenessMutants } from './liveness.ts';
import { mailMutants } from './mail.ts';
import { membershipMutants } from './membership.ts';
import type { Mutant } from './mutant.ts';
import { orderMutants } from './order.ts';
import { paceMutants } from './pace.ts';
import { safetyMutants } from './safety.ts';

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
  ...paceMutants,
];
