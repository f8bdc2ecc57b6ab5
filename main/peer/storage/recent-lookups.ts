/**
 * Remembers the lookups of entries by message id for a moment. A lookup waits in the store's queue behind every fsync, and one command makes several
 * for the same message. Each write drops the lookups that it may change, so a remembered one still sees every write before it.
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

export class RecentLookups {
  readonly #lookups = new Map<MessageId, Promise<readonly Entry[]>>();
  #wasAsked = false;
  readonly #expiry: Alarm = new Alarm(() => {
    if (this.#wasAsked) this.#expiry.within(IDLE_MS);
    else this.clear();
    this.#wasAsked = false;
  });

  get(id: MessageId, read: () => Promise<readonly Entry[]>): Promise<readonly Entry[]> {
    this.#wasAsked = true;
    const known = this.#lookups.get(id);
    if (known !== undefined) return known;
    const [oldest] = this.#lookups.keys();
    if (oldest !== undefined && this.#lookups.size >= LOOKUPS_MAX) this.#lookups.delete(oldest);
    const lookup = read();
    this.#lookups.set(id, lookup);
    this.#expiry.within(IDLE_MS);
    return lookup;
  }

  onWrite(op: StoreOp): void {
    if (this.#lookups.size === 0) return;
    if (op.kind === 'cut') this.clear();
    else if (op.kind === 'append') for (const entry of op.entries) this.onStored(entry);
    else if (op.kind === 'add-pending') for (const message of op.messages) this.onStored(message);
  }

  /** Storing a deletion also erases its targets. */
  onStored({ body, id }: Message): void {
    this.#lookups.delete(id);
    for (const target of erasureTargetsOf(body)) this.#lookups.delete(target);
  }

  clear(): void {
    this.#lookups.clear();
    this.#expiry.clear();
  }
}
