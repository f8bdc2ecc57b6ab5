/** What was said in a group, as its peer has it: final entries from the disk, and messages that wait for a final number. */
import {
  type MessageId,
  type PersonKey,
  personOf,
  type Seq,
  type WaitingMessage,
} from '../../../shared/model.ts';
import type { DurableState } from '../../../shared/protocol/ready.ts';
import { type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import { waitingOf } from '../../../shared/record/payload.ts';
import { isErased, needsAdmin, PICK } from '../../../shared/record/record.ts';
import { encodeRoots } from '../keys/group-id.ts';
import type { EntryRange, LogStore } from '../storage/log-store.ts';
import type { GroupState } from './membership/group-state.ts';
import type { CoreRunner } from './runtime/core-runner.ts';

/** Bytes of entries in one read, so that no read holds up the queue of writes for long. */
const READ_BYTES = 1024 * 1024;

/** Bytes of entries in one read for another thread: it unpacks them in a few milliseconds, and can answer others in between. */
const PACKED_READ_BYTES = 256 * 1024;

export interface HistoryDeps {
  readonly core: CoreRunner;
  readonly group: GroupState;
  readonly store: LogStore;
}

export class History {
  readonly #deps: HistoryDeps;

  constructor(deps: HistoryDeps) {
    this.#deps = deps;
  }

  /** Verifies the author's signature. */
  readonly isSigned = (message: Message): boolean => this.#deps.group.isSigned(message);

  /** Whether a message that is not final has an effect already. Some acts are for admins, and only members pick. */
  readonly hasEffect = (message: Message): boolean => {
    if (!this.isSigned(message)) return false;
    const { author, body } = message;
    const roster = this.#deps.group.roster;
    if (body[0] === PICK) return roster?.isMember(author) === true;
    return !needsAdmin(body) || roster?.admins.has(personOf(author)) === true;
  };

  /** The admin who has hidden a final message; null if it can be read. */
  hiderOf(message: MessageId): PersonKey | null {
    return this.#deps.group.roster?.hiderOf(message) ?? null;
  }

  /** The message with this id, final or not; null if this peer does not have it. */
  async find(message: MessageId): Promise<Message | null> {
    const waiting = this.#deps.core.replica?.waiting(message);
    if (waiting !== undefined) return waiting;
    for await (const [entry] of this.all({ message }, Infinity)) return entry ?? null;
    return null;
  }

  /**
   * Whether a message that this peer does not have may be on its way: the peer still gets what was said before, or the
   * message is newer than all that is here. Ids begin with their time.
   */
  mayCome(message: MessageId): boolean {
    const { replica } = this.#deps.core;
    if (replica === null || replica.status().progress !== null) return true;
    const { entryAt, last } = replica.inspect();
    return message > (entryAt(last.seq)?.id ?? '');
  }

  /** True if the log has the message, and its text was deleted. */
  async isErased(message: MessageId): Promise<boolean> {
    for await (const entries of this.all({ message }, Infinity)) {
      for (const { body } of entries) if (isErased(body)) return true;
    }
    return false;
  }

  /** Entry 1, committed or not. */
  async first(): Promise<Entry | undefined> {
    return (await this.#deps.store.readEntries({ from: 1, to: 1, bytesMax: 1 }))[0];
  }

  /** Final entries from `from` on, at most `limit`, as they are stored. */
  async entries(from: Seq, limit: number): Promise<Entry[]> {
    const last = Math.min(this.#commitIndex, from + limit - 1);
    const found: Entry[] = [];
    for (let next = Math.max(1, from); next <= last;) {
      const range = { from: next, to: last, bytesMax: READ_BYTES };
      const entries = await this.#deps.store.readEntries(range);
      if (entries.length === 0) break;
      for (const entry of entries) found.push(entry);
      next += entries.length;
    }
    return found;
  }

  /**
   * Final entries from `from` on as bytes that the caller owns, for another thread to unpack; empty if there are
   * none. It gives as many as one read should, and at least one.
   */
  async packedEntries(from: Seq): Promise<Uint8Array> {
    return this.#deps.store.readPacked({
      from,
      to: this.#commitIndex,
      bytesMax: PACKED_READ_BYTES,
    });
  }

  /** What the id of the group is made of; null while this peer knows no group. */
  roots(): Uint8Array | null {
    const group = this.#deps.group.current;
    return group === null ? null : encodeRoots(group.roots);
  }

  /** Stored entries of one kind between two numbers, piece by piece. */
  async *all(
    only: NonNullable<EntryRange['only']>,
    to: Seq,
    first: Seq = 1,
  ): AsyncGenerator<readonly Entry[]> {
    let from = first;
    for (;;) {
      const range = { from, to, only, bytesMax: READ_BYTES };
      const entries = await this.#deps.store.readEntries(range);
      const last = entries.at(-1);
      if (last === undefined) return;
      yield entries;
      from = last.seq + 1;
    }
  }

  /** Messages that are held and not final, in order: those in the log's open end first. */
  waiting(): WaitingMessage[] {
    const look = this.#deps.core.replica?.inspect();
    if (look === undefined) return [];
    const found: Message[] = [];
    for (let seq = look.commitIndex + 1; seq <= look.last.seq; seq++) {
      const entry = look.entryAt(seq);
      if (entry?.kind === 'message') found.push(messageOf(entry));
    }
    for (const id of look.pending) {
      const message = look.pendingMessage(id);
      if (message !== undefined) found.push(message);
    }
    return found.map((each) => waitingOf(each, look.pendingPlace(each.id), this.hasEffect));
  }

  get #commitIndex(): Seq {
    return this.#deps.core.replica?.inspect().commitIndex ?? 0;
  }
}

/** The stored messages that are not final: the log's uncommitted tail, then the pending ones. */
export function uncommittedIn({ commitIndex, pending, tail }: DurableState): readonly Message[] {
  return [...tail.filter(({ kind, seq }) => kind === 'message' && seq > commitIndex), ...pending];
}
