/**
 * `doubts.json`: what a peer has observed against its own log. A healthy folder has no such file. Losing it costs only time, since each
 * observation is made again.
 */
import { files } from '#platform/files';
import { DOUBT_KINDS } from '../../../shared/stance.ts';
import type { Logger } from '../../util/logger.ts';
import { readLargeStateFile } from '../../util/state-file.ts';
import * as v from 'valibot';

const FILE = 'doubts.json';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const STATE = v.object({
  /** See `Doubt` in shared/stance.ts. `challenge` is the id of the record whose receipts count as answers. */
  doubt: v.nullable(
    v.object({
      kind: v.picklist(DOUBT_KINDS),
      since: count,
      challenge: v.nullable(v.string()),
      answers: v.record(v.string(), count),
      firstAnswerAt: v.nullable(count),
    }),
  ),
  /** A doubt with a challenge was confirmed. A member that was away may still remember promises of the lost original. */
  hasRecovered: v.boolean(),
  /** The lowest seq at which these signers have another hash. `differs`: they speak for the group. */
  conflict: v.nullable(v.object({ seq: count, by: v.array(v.string()), differs: v.boolean() })),
  /** When the user asked for the group's order, how often the log has been cut since, and after which seq last. */
  repair: v.nullable(v.object({ askedAt: count, cuts: count, after: count })),
});

export type LogDoubtsState = Readonly<v.InferOutput<typeof STATE>>;

const NONE: LogDoubtsState = { doubt: null, hasRecovered: false, conflict: null, repair: null };

export class LogDoubts {
  readonly #path: string;
  readonly #logger: Logger;
  #current: LogDoubtsState;
  #writing: Promise<void> = Promise.resolve();

  private constructor(path: string, current: LogDoubtsState, logger: Logger) {
    this.#path = path;
    this.#current = current;
    this.#logger = logger;
  }

  static async load(folder: string, logger: Logger): Promise<LogDoubts> {
    const file = await readLargeStateFile({ folder, name: FILE, schema: STATE, logger });
    return new LogDoubts(files.join(folder, FILE), file.kind === 'read' ? file.data : NONE, logger);
  }

  get current(): LogDoubtsState {
    return this.#current;
  }

  update(change: Partial<LogDoubtsState>): void {
    const before = JSON.stringify(this.#current);
    this.#current = { ...this.#current, ...change };
    const text = JSON.stringify(this.#current);
    if (text === before) return;
    this.#writing = this.#writing
      .then(() => files.writeAtomically(this.#path, text))
      .catch((error: unknown) => this.#logger.warn('doubts-not-saved', { why: String(error) }));
  }

  /** Resolves once all changes are written, or the write has failed. */
  whenSaved(): Promise<void> {
    return this.#writing;
  }
}
