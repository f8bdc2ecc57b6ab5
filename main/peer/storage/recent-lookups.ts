/**
 * Remembers the lookups of entries by message id for a moment. A lookup waits in the store's queue behind every fsync, and one command makes several
 * for the same message. The lookups of one turn go to the store together. Each write drops the lookups that it may change, so a remembered one still sees every write before it.
 */
import type { MessageId } from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { Alarm } from '../../util/clock.ts';
import type { StoreOp } from './log-store.ts';

/** All are forgotten once none has been asked for during this time. */
const IDLE_MS = 5_000;
/** More than the commands in one chunk of a program's input, which are looked up together. */
const LOOKUPS_MAX = 2_048;
/** Lookups in one read, which bounds its answer to 20 MiB. */
const BATCH_MAX = 256;

type Found = readonly Entry[];

export class RecentLookups {
  readonly #read: (ids: readonly MessageId[]) => Promise<Found>;
  readonly #lookups = new Map<MessageId, Promise<Found>>();
  /** The lookups that the store has not been asked for yet. */
  #batch = new Map<MessageId, (found: Promise<Found>) => void>();
  #wasAsked = false;
  readonly #expiry: Alarm = new Alarm(() => {
    if (this.#wasAsked) this.#expiry.within(IDLE_MS);
    else this.clear();
    this.#wasAsked = false;
  });

  constructor(read: (ids: readonly MessageId[]) => Promise<Found>) {
    this.#read = read;
  }

  get(id: MessageId): Promise<Found> {
    this.#wasAsked = true;
    const known = this.#lookups.get(id);
    if (known !== undefined) return known;
    const [oldest] = this.#lookups.keys();
    if (oldest !== undefined && this.#lookups.size >= LOOKUPS_MAX) this.#lookups.delete(oldest);
    const lookup = new Promise<Found>((resolve) => this.#batch.set(id, resolve));
    this.#lookups.set(id, lookup);
    this.#expiry.within(IDLE_MS);
    if (this.#batch.size === 1) queueMicrotask(() => this.send());
    else if (this.#batch.size === BATCH_MAX) this.send();
    return lookup;
  }

  /** Asks the store now. Call it before a write that an earlier lookup must not see. */
  send(): void {
    const batch = this.#batch;
    if (batch.size === 0) return;
    this.#batch = new Map();
    const byId = this.#read([...batch.keys()]).then(
      (entries) => new Map(entries.map((entry) => [entry.id, [entry]])),
    );
    for (const [id, resolve] of batch) resolve(byId.then((found) => found.get(id) ?? []));
  }

  onWrite(op: StoreOp): void {
    if (this.#lookups.size === 0) return;
    if (op.kind === 'cut') this.clear();
    else if (op.kind === 'append') for (const entry of op.entries) this.onStored(entry);
    else if (op.kind === 'add-pending') for (const message of op.messages) this.onStored(message);
  }

  /** Storing a deletion also erases its targets. A lookup that is not sent yet will see that. */
  onStored({ body, id }: Message): void {
    for (const changed of [id, ...erasureTargetsOf(body)])
      if (!this.#batch.has(changed)) this.#lookups.delete(changed);
  }

  clear(): void {
    this.send();
    this.#lookups.clear();
    this.#expiry.clear();
  }
}
