/** Persists which relay servers have rate-limited this client within the last day. Losing the file costs one more rejected event. */
import { files } from '#platform/files';
import { DAY_MS } from '../../../../shared/util/durations.ts';
import { wallNow } from '../../../util/clock.ts';
import type { Logger } from '../../../util/logger.ts';
import * as v from 'valibot';

const FILE = 'relay-limits.json';
const RETENTION_MS = DAY_MS;
/** Each server with the time of its last refusal. */
const SCHEMA = v.array(v.tuple([v.string(), v.number()]));

export class RateLimitedServers {
  readonly #folder: string | null;
  readonly #logger: Logger;
  #refusedAt = new Map<string, number>();

  /** Without a folder, nothing outlasts the process. */
  constructor(folder: string | null, logger: Logger) {
    this.#folder = folder;
    this.#logger = logger;
    this.#withFile((path) => {
      this.#refusedAt = new Map(v.parse(SCHEMA, JSON.parse(files.documents.read(path) ?? '[]')));
    });
  }

  has(server: string): boolean {
    // The clock may have been set back.
    return Math.abs(wallNow() - (this.#refusedAt.get(server) ?? -Infinity)) < RETENTION_MS;
  }

  add(server: string): void {
    this.#refusedAt.set(server, wallNow());
    const current = [...this.#refusedAt].filter(([known]) => this.has(known));
    this.#withFile((path) => files.documents.write(path, JSON.stringify(current)));
  }

  #withFile(use: (path: string) => void): void {
    try {
      if (this.#folder !== null) use(files.join(this.#folder, FILE));
    } catch (error) {
      this.#logger.info('relay-limits-lost', { why: (error as Error).message });
    }
  }
}
