/**
 * The table of jobs: what the user has asked for, from before the tap is answered until it is done. The app may be closed at any moment, so each
 * job must bear being repeated.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import { must } from '../../../shared/util/assert.ts';
import { backoffMs } from '../../../shared/util/backoff.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { Table } from '../../groups/store/table.ts';
import { Alarm } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { Logger } from '../../util/logger.ts';
import { type Job, type JobOf, jobSchema } from './job.ts';
import * as v from 'valibot';

/** While any job waits, its service is woken after this long, and then ever less often. */
const RETRY_MS = { first: 250, max: 60_000 };

/** A job that is `done` or `failed` is removed. The writes of its effects must have been tried by then. */
export type Attempt<Value = unknown> =
  | { readonly kind: 'done'; readonly value: Value }
  | { readonly kind: 'failed'; readonly error: PeerError }
  | { readonly kind: 'later' };

export const LATER = { kind: 'later' } as const;
export const DONE = { kind: 'done', value: null } as const;

export type Worker<Kind extends Job['kind'], Value> = (job: JobOf<Kind>) => Promise<Attempt<Value>>;

export function attemptOf<Value>(result: Result<Value, PeerError>): Attempt<Value> {
  return result.ok
    ? { kind: 'done', value: result.value }
    : { kind: 'failed', error: result.error };
}

/** A tap's answer. A job that waits is not done yet, but will be. */
export function resultOf<Value>(attempt: Attempt<Value>): Result<Value, PeerError> {
  if (attempt.kind === 'later') return notReady(t.errors.doneLater);
  return attempt.kind === 'done' ? ok(attempt.value) : err(attempt.error);
}

export interface JobListDeps {
  readonly settingsStore: Pick<SettingsStore, 'store' | 'writer'>;
  readonly logger: Logger;
  /** A job was added, has advanced, or has ended. */
  readonly onChange: () => void;
  /** It is time to {@link JobList.resume} every kind. */
  readonly onDue: () => void;
}

export interface BeginOptions {
  /** The tap's other changes to the store. They are committed with its jobs, or not at all. */
  readonly alongside?: () => void;
  /** With `go-on`, jobs that the disk refuses stay in memory and are tried. */
  readonly ifUnsaved?: 'refuse' | 'go-on';
}

const KINDS: readonly string[] = jobSchema.options.map(({ entries }) => entries.kind.literal);

/** A later version's job stays as it is. */
const unknownJobSchema = v.looseObject({ kind: v.pipe(v.string(), v.notValues(KINDS)) });

export class JobList {
  readonly #deps: JobListDeps;
  /** By a number that rises with each job. */
  readonly #table: Table<Job | { readonly kind: string }>;
  /** The key of each job that was handed out, also after {@link update} has replaced it. */
  readonly #keys = new WeakMap<Job, string>();
  readonly #alarm: Alarm;
  /** An attempt may outlast the call that began it, as on a disk that hangs. */
  readonly #running = new Set<string>();
  /** These stay in the table while any state is unsaved, since that may hold their effects. */
  readonly #ended = new Set<string>();
  #lastKey: number;
  #retries = 0;
  #isClosed = false;

  constructor(deps: JobListDeps) {
    const { onDue, settingsStore } = (this.#deps = deps);
    const { store, writer } = settingsStore;
    const schema = v.union([jobSchema, unknownJobSchema]);
    this.#table = new Table(store, { name: 'jobs', schema, about: 'jobs', failSafe: () => [] });
    this.#lastKey = Math.max(0, ...this.#table.keys().map(Number));
    this.#alarm = new Alarm(() => {
      this.#retries++;
      this.#retryLater();
      onDue();
    });
    writer.subscribe((change) => change === 'saved' && this.#removeEnded());
  }

  get count(): number {
    return this.#waiting().length;
  }

  /** Oldest first. */
  of<Kind extends Job['kind']>(...kinds: readonly Kind[]): readonly JobOf<Kind>[] {
    return this.#waiting().filter((job): job is JobOf<Kind> =>
      kinds.some((kind) => kind === job.kind),
    );
  }

  /** Stores a tap with all its jobs in one transaction, and tries each job once. If that fails, the tap is refused. */
  async begin<Kind extends Job['kind'], Value>(
    jobs: readonly JobOf<Kind>[],
    work: Worker<Kind, Value>,
    { alongside, ifUnsaved = 'refuse' }: BeginOptions = {},
  ): Promise<Result<readonly Attempt<Value>[], PeerError>> {
    const { store } = this.#deps.settingsStore;
    const tap = (): void => {
      alongside?.();
      for (const job of jobs) this.#running.add(this.#add(job));
    };
    this.#retries = 0;
    if (ifUnsaved === 'go-on') store.batch(tap);
    const saving =
      ifUnsaved === 'go-on' ? store.whenDurable().then(ok) : store.transactDurably(tap);
    this.#deps.onChange();
    const saved = await saving;
    if (saved.ok) return ok(await Promise.all(jobs.map((job) => this.#run(job, () => work(job)))));
    for (const job of jobs) this.#running.delete(this.#keyOf(job));
    return saved;
  }

  /** Tries each waiting job of these kinds once. Nobody waits for the outcome, so a failure is logged. */
  async resume<Kind extends Job['kind']>(
    kinds: readonly Kind[],
    work: Worker<Kind, unknown>,
  ): Promise<void> {
    const waiting = this.of(...kinds).filter((job) => !this.#running.has(this.#keyOf(job)));
    await Promise.all(
      waiting.map(async (job) => {
        const attempt = await this.#run(job, () => work(job));
        if (attempt.kind === 'failed')
          this.#deps.logger.warn('job-refused', { kind: job.kind, code: attempt.error.code });
      }),
    );
  }

  /** Takes over the work that old data remembers elsewhere. Clear it there in the same batch. */
  adopt(jobs: readonly Job[]): void {
    const isNew = (job: Job): boolean =>
      !this.#table.values().some((known) => isDeepEqual(known, job));
    this.#deps.settingsStore.store.batch(() => {
      for (const job of jobs.filter(isNew)) this.#add(job);
    });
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

  /** From now on a job that fails stays, since the cause may be that the peers stop. */
  close(): void {
    this.#isClosed = true;
    this.#alarm.clear();
  }

  /** A job that throws, as when a page can't fetch its code, is tried again, and holds up no other. */
  async #run<Value>(job: Job, work: () => Promise<Attempt<Value>>): Promise<Attempt<Value>> {
    const key = this.#keyOf(job);
    this.#running.add(key);
    const attempt = await work().catch((error: unknown) => {
      this.#deps.logger.error('job-threw', { kind: job.kind, why: String(error) });
      return LATER;
    });
    this.#running.delete(key);
    if (attempt.kind === 'done' || (attempt.kind === 'failed' && !this.#isClosed)) {
      this.#ended.add(key);
      this.#removeEnded();
      this.#deps.onChange();
    }
    this.#retryLater();
    return attempt;
  }

  #removeEnded(): void {
    const { store, writer } = this.#deps.settingsStore;
    if (writer.unsaved.length > 0) return;
    store.batch(() => {
      for (const key of this.#ended) this.#table.delete(key);
      this.#ended.clear();
    });
  }

  /** Returns the job's key. */
  #add(job: Job): string {
    const key = String(++this.#lastKey);
    this.#keys.set(job, key);
    this.#table.set(key, job);
    return key;
  }

  #keyOf(job: Job): string {
    return must(this.#keys.get(job), 'the job is from this list');
  }

  #waiting(): readonly Job[] {
    const inOrder = this.#table.entries().sort(([a], [b]) => Number(a) - Number(b));
    return inOrder.flatMap(([key, job]) => {
      if (!isKnown(job) || this.#ended.has(key)) return [];
      this.#keys.set(job, key);
      return job;
    });
  }

  #retryLater(): void {
    if (this.#isClosed || this.count === 0) this.#alarm.clear();
    else this.#alarm.within(backoffMs(this.#retries, RETRY_MS.first, RETRY_MS.max));
  }
}

function isKnown(job: { readonly kind: string }): job is Job {
  return KINDS.includes(job.kind);
}
