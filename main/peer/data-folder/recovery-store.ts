/** Keeps the value of shared/recovery/recovery.ts in the log's database, where it is written in order with the log. */
import { files } from '#platform/files';
import type { PeerKey, Seq } from '../../../shared/model.ts';
import {
  avoids,
  DOUBT_KINDS,
  type FormerMembers,
  HEALTHY,
  type Recovery,
  type RecoveryEvent,
  reduce,
} from '../../../shared/recovery/recovery.ts';
import { parseJson } from '../../../shared/util/parse-json.ts';
import { wallNow } from '../../util/clock.ts';
import { fileErrorCode } from '../../util/file-error.ts';
import type { LogStore } from '../storage/log-store.ts';
import * as v from 'valibot';

/** Up to data layout 15 the value was in this file. */
const RELEASED_FILE = 'doubts.json';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const RELEASED_FORMAT = v.object({
  doubt: v.nullable(
    v.object({
      kind: v.picklist(DOUBT_KINDS),
      since: count,
      challenge: v.nullable(v.string()),
      answers: v.record(v.string(), count),
      firstAnswerAt: v.nullable(count),
    }),
  ),
  conflict: v.nullable(v.object({ seq: count, by: v.array(v.string()), differs: v.boolean() })),
  repair: v.nullable(v.object({ askedAt: count, cuts: count, after: count })),
});

export class RecoveryStore {
  readonly #store: Pick<LogStore, 'saveRecovery'>;
  readonly #onChange: () => void;
  #current: Recovery;

  constructor(store: Pick<LogStore, 'saveRecovery' | 'stored'>, onChange: () => void) {
    this.#store = store;
    this.#onChange = onChange;
    this.#current = store.stored.recovery;
  }

  get current(): Recovery {
    return this.#current;
  }

  /** Such a peer posts nothing, and sends no read receipt: its numbers mean other messages. */
  get differs(): boolean {
    return this.#current.conflict?.differs === true;
  }

  /** See {@link avoids}. */
  avoids(key: PeerKey, commit: Seq, roster: FormerMembers): boolean {
    return avoids(this.#current, key, { commit, now: wallNow(), roster });
  }

  /** The new value is on the disk before anything that is written later. */
  dispatch(event: RecoveryEvent): void {
    const before = this.#current;
    this.#current = reduce(before, event);
    if (this.#current === before) return;
    void this.#store.saveRecovery(this.#current);
    this.#onChange();
  }
}

/** Moves an older version's file into the database. Returns whether there was one; `store.stored` is outdated then. */
export async function importDoubts(store: LogStore, folder: string): Promise<boolean> {
  const path = files.join(folder, RELEASED_FILE);
  const text = await files
    .readText(path)
    .catch((error: unknown) => (fileErrorCode(error) === 'ENOENT' ? null : ''));
  if (text === null) return false;
  const parsed = v.safeParse(RELEASED_FORMAT, parseJson(text));
  const { durable, metadata } = store.stored;
  if (parsed.success) await store.saveRecovery({ ...HEALTHY, ...parsed.output });
  // The file may have held this peer's vote.
  else if (metadata !== null && durable !== null)
    await store.saveMetadata({ ...metadata, stale: metadata.stale ?? 'restored' });
  await files.remove(path).catch(() => undefined);
  return true;
}
