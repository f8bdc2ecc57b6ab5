/** What the job list needs to know about a kind of job. The table itself is ../job-workers.ts. */
import type { Attempt } from './attempt.ts';
import type { JobFailure } from './job-failures.ts';
import type { Job, JobOf } from './job.ts';

interface Worker<One extends Job> {
  /** Takes the steps that are possible now. It must bear being repeated. */
  readonly work: (job: One) => Promise<Attempt>;
  /** The service's queue, in which attempts take turns with its commands. `turn` resolves with whether the job has ended. */
  readonly reconciler?: { readonly takeTurn: (turn: () => Promise<boolean>) => Promise<unknown> };
}

export interface WorkerLine<One extends Job> {
  /** Rejects if the worker's code can't be fetched. */
  readonly load: () => Promise<Worker<One>>;
  /** What the user is told if the job fails for good while no tap waits. Null if it never does, or shows that in another way. */
  readonly failure: ((job: One) => JobFailure) | null;
  /** The job is tried at every change of the app's state, and also before the first screen. */
  readonly isEager?: true;
}

export type WorkerTable = { readonly [Kind in Job['kind']]: WorkerLine<JobOf<Kind>> };
