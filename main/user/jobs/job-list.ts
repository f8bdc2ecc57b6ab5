/**
 * The table of jobs: all unfinished work of the user's layer, from before a tap is answered until it is done. Only this list runs, resumes
 * and retries them. The app may be closed at any moment, so each job must bear being repeated.
 */
import type { PeerError } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import { backoffMs } from '../../../shared/util/backoff.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { Table } from '../../groups/store/table.ts';
import { Alarm } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Logger } from '../../util/logger.ts';
import { type Attempt, DONE, isForGood, LATER } from './attempt.ts';
import { JobFailures } from './job-failures.ts';
import { type Job, type JobOf, jobSchema } from './job.ts';
import type { WorkerLine, WorkerTable } from './worker.ts';
import * as v from 'valibot';

/** A job is tried again after this long, and then ever less often. */
const RETRY_MS = { first: 250, max: 60_000 };

export interface JobListDeps {
  readonly settingsStore: Pick<SettingsStore, 'store' | 'writer'>;
  readonly logger: Logger;
  readonly workers: WorkerTable;
  /** Whether the log of a group that the job concerns may lack records, so that a refusal proves nothing. */
  readonly mayLackRecords: (job: Job) => boolean;
  /** A job was added, has advanced, or has ended. */
  readonly onChange: () => void;
}

export interface BeginOptions {
  /** The tap's other changes to the store. They are committed with its jobs, or not at all. */
  readonly alongside?: () => void;
  /** Called once the jobs are stored, before their first attempts. */
  readonly onStored?: (() => void) | undefined;
  /** With `go-on`, jobs that the disk refuses stay in memory and are tried. Only for work that the next start would derive again. */
  readonly ifUnsaved?: 'refuse' | 'go-on';
}

/** What this run of the app knows about a job. */
interface Progress {
  readonly alarm: Alarm;
  retries: number;
  /** An attempt waits for its worker's code, or for its turn. */
  isQueued: boolean;
  /** An attempt may outlast its turn, as on a disk that hangs. */
  isRunning: boolean;
  /** What has happened since the running attempt began, and which it may have missed. */
  missed: 'added' | 'change' | null;
}

const KINDS: readonly string[] = jobSchema.options.map(({ entries }) => entries.kind.literal);

/** A later version's job stays as it is. */
const unknownJobSchema = v.looseObject({ kind: v.pipe(v.string(), v.notValues(KINDS)) });

export class JobList {
  readonly failures: JobFailures;
  readonly #deps: JobListDeps;
  /** By a number that rises with each job. */
  readonly #table: Table<Job | { readonly kind: string }>;
  /** The key of each job that was handed out, also after {@link update} has replaced it. */
  readonly #keys = new WeakMap<Job, string>();
  readonly #progress = new Map<string, Progress>();
  /** These stay in the table while any state is unsaved, since that may hold their effects. */
  readonly #ended = new Set<string>();
  #lastKey: number;
  #isClosed = false;

  constructor(deps: JobListDeps) {
    const { store, writer } = (this.#deps = deps).settingsStore;
    const schema = v.union([jobSchema, unknownJobSchema]);
    this.#table = new Table(store, { name: 'jobs', schema, about: 'jobs', failSafe: () => [] });
    this.#lastKey = Math.max(0, ...this.#table.keys().map(Number));
    this.failures = new JobFailures(store);
    writer.subscribe((change) => change === 'saved' && this.#removeEnded());
  }

  /** Oldest first. */
  get all(): readonly Job[] {
    const inOrder = this.#table.keys().sort((a, b) => Number(a) - Number(b));
    return inOrder.flatMap((key) => this.#jobAt(key) ?? []);
  }

  of<Kind extends Job['kind']>(kind: Kind): readonly JobOf<Kind>[] {
    return this.all.filter((job): job is JobOf<Kind> => job.kind === kind);
  }

  /**
   * Stores a job, as a part of the open transaction if there is one, and has it tried at its worker's next turn. If an equal job is listed
   * already, that one is tried again.
   */
  add(job: Job): void {
    this.#schedule(this.#put(job), 'added');
  }

  /**
   * For a tap that answers with the outcome: stores its jobs in one transaction, and resolves with their first attempts. These don't wait
   * for a turn, so call it within a command of their worker's service.
   */
  async begin(
    jobs: readonly Job[],
    { alongside, ifUnsaved = 'refuse', onStored }: BeginOptions = {},
  ): Promise<Result<readonly Attempt[], PeerError>> {
    const { store } = this.#deps.settingsStore;
    const keys: string[] = [];
    const tap = (): void => {
      alongside?.();
      keys.push(...jobs.map((job) => this.#put(job)));
    };
    if (ifUnsaved === 'go-on') store.batch(tap);
    const saving =
      ifUnsaved === 'go-on' ? store.whenDurable().then(ok) : store.transactDurably(tap);
    // No change of a group may start a job before it lasts.
    const held = keys.map((key) => this.#progressOf(key)).filter(({ isQueued }) => !isQueued);
    for (const progress of held) progress.isQueued = true;
    this.#deps.onChange();
    const saved = await saving;
    for (const progress of held) progress.isQueued = false;
    if (!saved.ok) return saved;
    onStored?.();
    return ok(await Promise.all(keys.map((key) => this.#attempt(key, true))));
  }

  /** Tries listed jobs now, for a command of their worker's service that answers only afterwards. A failure becomes a notice. */
  async attempt(jobs: readonly Job[]): Promise<void> {
    await Promise.all(jobs.map((job) => this.#attempt(this.#keyOf(job), false)));
  }

  /** The job as it is now: one that was handed out never changes. */
  current<One extends Job>(job: One): One {
    return (this.#table.get(this.#keyOf(job)) as One | undefined) ?? job;
  }

  /** Stores a job's progress. If that fails, the next start may repeat a stage. */
  async update<One extends Job>(job: One, change: Partial<One>): Promise<void> {
    const key = this.#keyOf(job);
    const changed = { ...this.current(job), ...change };
    this.#keys.set(changed, key);
    if (this.#table.has(key)) this.#table.set(key, changed);
    this.#deps.onChange();
    await this.#deps.settingsStore.store.whenDurable();
  }

  /** For a job that a later tap has made pointless. */
  cancel(job: Job): void {
    this.#table.delete(this.#keyOf(job));
  }

  /** Call when a group has opened, closed or changed its members: tries all jobs. With `eager`, only those whose line asks for every change. */
  wake(which: 'all' | 'eager'): void {
    for (const job of this.all)
      if (which === 'all' || this.#lineOf(job).isEager) this.#schedule(this.#keyOf(job), 'change');
  }

  /** From now on no job is retried, and one that fails stays, since the cause may be that the peers stop. */
  close(): void {
    this.#isClosed = true;
    for (const { alarm } of this.#progress.values()) alarm.clear();
  }

  #schedule(key: string, cause: NonNullable<Progress['missed']>): void {
    const job = this.#jobAt(key);
    if (job === undefined || this.#isClosed) return this.#forget(key);
    const progress = this.#progressOf(key);
    if (progress.isRunning && progress.missed !== 'added') progress.missed = cause;
    if (progress.isRunning || progress.isQueued) return;
    progress.isQueued = true;
    const turn = async (): Promise<boolean> => {
      progress.isQueued = false;
      if (!this.#isClosed) await this.#attempt(key, false);
      return this.#jobAt(key) === undefined;
    };
    this.#lineOf(job)
      .load()
      .then(({ reconciler }) => (reconciler === undefined ? turn() : reconciler.takeTurn(turn)))
      .catch((error: unknown) => {
        progress.isQueued = false;
        this.#deps.logger.info('worker-not-loaded', { kind: job.kind, why: String(error) });
        this.#retryLater(progress);
      });
  }

  async #attempt(key: string, isAwaited: boolean): Promise<Attempt> {
    const job = this.#jobAt(key);
    if (job === undefined) return DONE;
    const progress = this.#progressOf(key);
    if (progress.isRunning) return LATER;
    progress.isRunning = true;
    const attempt = await this.#work(job);
    const { missed } = progress;
    Object.assign(progress, { isRunning: false, missed: null });
    if (attempt.kind === 'failed' || (attempt.kind === 'done' && missed !== 'added'))
      this.#end(job, attempt.kind === 'failed' && !isAwaited);
    else if (missed === 'added' || (missed === 'change' && attempt.kind === 'waiting'))
      this.#schedule(key, missed);
    else if (attempt.kind === 'later') this.#retryLater(progress, attempt.hasProgressed);
    return attempt;
  }

  /** Only a failure for good stays `failed`. A job that throws, as when a page can't fetch its code, holds up no other. */
  async #work(job: Job): Promise<Attempt> {
    const { logger, mayLackRecords } = this.#deps;
    try {
      const attempt = await (await this.#lineOf(job).load()).work(job);
      if (attempt.kind !== 'failed') return attempt;
      const { code, reason } = attempt.error;
      const isFinal = isForGood(attempt.error) && !this.#isClosed && !mayLackRecords(job);
      logger.info('job-failed', { kind: job.kind, code, reason: reason ?? '', isFinal });
      return isFinal ? attempt : LATER;
    } catch (error) {
      logger.error('job-threw', { kind: job.kind, why: String(error) });
      return LATER;
    }
  }

  #end(job: Job, needsNotice: boolean): void {
    const key = this.#keyOf(job);
    const failure = needsNotice ? this.#lineOf(job).failure?.(job) : undefined;
    this.#forget(key);
    this.#ended.add(key);
    this.#deps.settingsStore.store.batch(() => {
      if (failure !== undefined) this.failures.add(failure);
      this.#removeEnded();
    });
    this.#deps.onChange();
  }

  #forget(key: string): void {
    this.#progress.get(key)?.alarm.clear();
    this.#progress.delete(key);
  }

  #removeEnded(): void {
    const { store, writer } = this.#deps.settingsStore;
    if (writer.unsaved.length > 0) return;
    store.batch(() => {
      for (const key of this.#ended) this.#table.delete(key);
      this.#ended.clear();
    });
  }

  #retryLater(progress: Progress, hasProgressed = false): void {
    if (hasProgressed) progress.retries = 0;
    if (!this.#isClosed)
      progress.alarm.within(backoffMs(progress.retries, RETRY_MS.first, RETRY_MS.max));
  }

  /** Returns the job's key. */
  #put(job: Job): string {
    const equal = this.all.find((known) => isDeepEqual(known, job));
    const key = equal === undefined ? String(++this.#lastKey) : this.#keyOf(equal);
    this.#keys.set(job, key);
    this.#table.set(key, job);
    return key;
  }

  /** Undefined if it has ended, or its kind is unknown. */
  #jobAt(key: string): Job | undefined {
    const job = this.#table.get(key);
    if (job === undefined || !isKnown(job) || this.#ended.has(key)) return undefined;
    this.#keys.set(job, key);
    return job;
  }

  #keyOf(job: Job): string {
    return must(this.#keys.get(job), 'the job is from this list');
  }

  #lineOf({ kind }: Job): WorkerLine<Job> {
    return this.#deps.workers[kind] as WorkerLine<Job>;
  }

  #progressOf(key: string): Progress {
    const progress: Progress = this.#progress.get(key) ?? {
      alarm: new Alarm(() => {
        progress.retries++;
        this.#schedule(key, 'change');
      }),
      retries: 0,
      isQueued: false,
      isRunning: false,
      missed: null,
    };
    this.#progress.set(key, progress);
    return progress;
  }
}

function isKnown(job: { readonly kind: string }): job is Job {
  return KINDS.includes(job.kind);
}
