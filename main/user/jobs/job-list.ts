/**
 * `jobs.json`: what the user has asked for, from before the tap is answered until it is done. The app may be closed at any moment, so each
 * job must bear being repeated.
 */
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import { backoffMs } from '../../../shared/util/backoff.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { notReady } from '../../groups/error-text.ts';
import type { SettingsStore } from '../../groups/settings/settings-store.ts';
import { Alarm } from '../../util/clock.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { JsonDocument } from '../../util/json-document.ts';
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
  readonly settingsStore: Pick<SettingsStore, 'damage' | 'folder' | 'writer'>;
  readonly logger: Logger;
  /** A job was added, has advanced, or has ended. */
  readonly onChange: () => void;
  /** It is time to {@link JobList.resume} every kind. */
  readonly onDue: () => void;
}

export class JobList {
  readonly #deps: JobListDeps;
  readonly #document: JsonDocument<{ jobs: Job[] }>;
  readonly #alarm: Alarm;
  /** An attempt may outlast the call that began it, as on a disk that hangs. */
  readonly #running = new Set<Job>();
  /** These stay in the file while any file of state is unsaved, since that may hold their effects. */
  readonly #ended = new Set<Job>();
  #retries = 0;
  #isClosed = false;

  constructor(deps: JobListDeps) {
    const { logger, onDue, settingsStore } = (this.#deps = deps);
    const { damage, folder, writer } = settingsStore;
    const schema = v.object({ jobs: v.array(jobSchema) });
    const failSafe = (): { jobs: Job[] } => ({ jobs: [] });
    const file = { folder, name: 'jobs.json', schema, damage, logger, writer };
    this.#document = new JsonDocument({ ...file, empty: failSafe(), failSafe });
    this.#alarm = new Alarm(() => {
      this.#retries++;
      this.#retryLater();
      onDue();
    });
    writer.subscribe((change) => change === 'saved' && this.#removeEnded());
  }

  get count(): number {
    return this.#document.data.jobs.length - this.#ended.size;
  }

  of<Kind extends Job['kind']>(...kinds: readonly Kind[]): readonly JobOf<Kind>[] {
    const isWanted = (job: Job): job is JobOf<Kind> =>
      kinds.some((kind) => kind === job.kind) && !this.#ended.has(job);
    return this.#document.data.jobs.filter(isWanted);
  }

  /** Stores all jobs of a tap in one write, and tries each once. If the write fails, the tap is refused, unless `ifUnsaved` says otherwise. */
  async begin<Kind extends Job['kind'], Value>(
    jobs: readonly JobOf<Kind>[],
    work: Worker<Kind, Value>,
    ifUnsaved: 'refuse' | 'go-on' = 'refuse',
  ): Promise<Result<readonly Attempt<Value>[], PeerError>> {
    const { data } = this.#document;
    data.jobs = [...data.jobs, ...jobs];
    this.#retries = 0;
    for (const job of jobs) this.#running.add(job);
    const takeBack = ifUnsaved === 'refuse' ? () => this.#remove(new Set(jobs)) : undefined;
    const saving = this.#document.saveDurably(takeBack);
    this.#deps.onChange();
    const saved = await saving;
    if (saved.ok || ifUnsaved === 'go-on')
      return ok(await Promise.all(jobs.map((job) => this.#run(job, () => work(job)))));
    for (const job of jobs) this.#running.delete(job);
    return saved;
  }

  /** Tries each waiting job of these kinds once. Nobody waits for the outcome, so a failure is logged. */
  async resume<Kind extends Job['kind']>(
    kinds: readonly Kind[],
    work: Worker<Kind, unknown>,
  ): Promise<void> {
    const waiting = this.of(...kinds).filter((job) => !this.#running.has(job));
    await Promise.all(
      waiting.map(async (job) => {
        const attempt = await this.#run(job, () => work(job));
        if (attempt.kind === 'failed')
          this.#deps.logger.warn('job-refused', { kind: job.kind, code: attempt.error.code });
      }),
    );
  }

  /** Takes over the work that an old file remembers. Clear it there afterwards. */
  adopt(jobs: readonly Job[]): void {
    const { data } = this.#document;
    const isNew = (job: Job): boolean => !data.jobs.some((known) => isDeepEqual(known, job));
    data.jobs = [...data.jobs, ...jobs.filter(isNew)];
    this.#document.save();
  }

  /** Stores a job's progress. If that fails, the next start may repeat a stage. */
  async update<One extends Job>(job: One, change: Partial<One>): Promise<void> {
    Object.assign(job, change);
    this.#deps.onChange();
    await this.#document.saveDurably();
  }

  /** From now on a job that fails stays, since the cause may be that the peers stop. */
  close(): void {
    this.#isClosed = true;
    this.#alarm.clear();
  }

  /** A job that throws, as when a page can't fetch its code, is tried again, and holds up no other. */
  async #run<Value>(job: Job, work: () => Promise<Attempt<Value>>): Promise<Attempt<Value>> {
    this.#running.add(job);
    const attempt = await work().catch((error: unknown) => {
      this.#deps.logger.error('job-threw', { kind: job.kind, why: String(error) });
      return LATER;
    });
    this.#running.delete(job);
    if (attempt.kind === 'done' || (attempt.kind === 'failed' && !this.#isClosed)) {
      this.#ended.add(job);
      this.#removeEnded();
      this.#deps.onChange();
    }
    this.#retryLater();
    return attempt;
  }

  #removeEnded(): void {
    if (this.#ended.size === 0 || this.#deps.settingsStore.writer.unsaved.length > 0) return;
    this.#remove(this.#ended);
    this.#ended.clear();
    this.#document.save();
  }

  #remove(jobs: ReadonlySet<Job>): void {
    const { data } = this.#document;
    data.jobs = data.jobs.filter((job) => !jobs.has(job));
  }

  #retryLater(): void {
    if (this.#isClosed || this.count === 0) this.#alarm.clear();
    else this.#alarm.within(backoffMs(this.#retries, RETRY_MS.first, RETRY_MS.max));
  }
}
