/**
 * The events that the cursors have passed, but that have not had their whole effect yet. They are kept on disk, sealed as they came, and
 * received again at the next start. Each frame of the file is a record.
 *
 *     record    id 32 · author 32 · time 8 · held since 8 · has tag 1 · length 4 · tag · envelope
 */
import { files } from '#platform/files';
import { RETENTION_MS } from '../../../../shared/mailbox/state.ts';
import type { Seq } from '../../../../shared/model.ts';
import type { ByteReader } from '../../../../shared/protocol/wire/byte-reader.ts';
import { ByteWriter } from '../../../../shared/protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../../../../shared/protocol/wire/utf8.ts';
import { wallNow } from '../../../util/clock.ts';
import type { Logger } from '../../../util/logger.ts';
import { appendFrames, readFrames, rewriteFrames } from '../../data-folder/frame-file.ts';
import type { RelayEvent } from '../../network/nostr-relays.ts';

export const HELD_EVENTS_FILE = 'held-mail.bin';
/** Beyond this the events that were held first are dropped, and a refill brings their records. */
const BYTES_MAX = 32 * 1024 * 1024;

/**
 * What an event waits for:
 * - `letter`: the other fragments of its letter, or the batch that applies it.
 * - `log`: the log to reach `seq`. Until then its letter's entries are only in memory.
 * - `backlog`: the end of the read. It is about joining, and is answered only then.
 * - `answer`: two hours. It is a join request, whose answer may wait in memory, and which the cursors may not fetch again.
 */
export type Awaited =
  | { readonly kind: 'letter' | 'backlog' | 'answer' }
  | { readonly kind: 'log'; readonly seq: Seq };

export interface HeldEvent {
  readonly event: RelayEvent;
  /** On this peer's clock. */
  readonly since: number;
  readonly awaits: Awaited;
}

export class HeldEvents {
  readonly #path: string;
  readonly #logger: Logger;
  readonly #held = new Map<string, HeldEvent>();
  /** The ids in the file, released ones included. Null while the file's end is in doubt. */
  #written: Set<string> | null = new Set();

  constructor(folder: string, logger: Logger) {
    this.#path = files.join(folder, HELD_EVENTS_FILE);
    this.#logger = logger;
  }

  get all(): readonly HeldEvent[] {
    return [...this.#held.values()];
  }

  /** Returns the events of the last run. Call it before the first {@link flush}. */
  async load(): Promise<readonly RelayEvent[]> {
    const { isTorn, items: records } = await readFrames(this.#path, decodeRecord).catch(
      (error: unknown) => {
        this.#warn(error);
        return { isTorn: true, items: [] };
      },
    );
    this.#written = isTorn ? null : new Set(records.map(({ event }) => event.id));
    const unknown = records.filter(({ event }) => !this.#held.has(event.id));
    for (const held of unknown) this.#held.set(held.event.id, held);
    return unknown.map(({ event }) => event);
  }

  hold(event: RelayEvent): void {
    const since = this.#held.get(event.id)?.since ?? wallNow();
    this.#held.set(event.id, { event, since, awaits: { kind: 'letter' } });
  }

  /** Says what held events wait for now. Null releases them. */
  update(ids: readonly string[], awaits: Awaited | null): void {
    for (const id of ids) {
      const held = this.#held.get(id);
      if (held !== undefined && awaits !== null) this.#held.set(id, { ...held, awaits });
      else this.#held.delete(id);
    }
  }

  release(isSettled: (held: HeldEvent) => boolean): void {
    for (const [id, held] of this.#held) if (isSettled(held)) this.#held.delete(id);
  }

  /** Resolves with whether all held events are on disk. `barrier` resolves once the released ones' effects are. Calls must not overlap. */
  async flush(barrier: () => Promise<unknown>): Promise<boolean> {
    this.#evict();
    const [all, written] = [this.all, this.#written];
    const added = all.filter(({ event }) => written?.has(event.id) !== true);
    // To receive a released event again does no harm, so the file is rewritten only once those are the majority.
    const isRewritten = written === null || written.size > 2 * (all.length - added.length);
    if (!isRewritten && added.length === 0) return true;
    this.#written = null;
    try {
      if (isRewritten) await barrier();
      if (isRewritten) await rewriteFrames(this.#path, all.map(encodeRecord));
      else await appendFrames(this.#path, added.map(encodeRecord));
    } catch (error) {
      this.#warn(error);
      return false;
    }
    this.#written = new Set([...(isRewritten ? [] : written), ...all.map(({ event }) => event.id)]);
    return true;
  }

  #evict(): void {
    const wall = wallNow();
    let bytes = this.all.reduce((sum, { event }) => sum + event.content.length, 0);
    this.release(({ event, since }) => {
      const isDropped = bytes > BYTES_MAX || Math.abs(wall - since) > RETENTION_MS;
      if (isDropped) bytes -= event.content.length;
      return isDropped;
    });
  }

  #warn(error: unknown): void {
    this.#logger.warn('held-mail-file-failed', { why: String(error) });
  }
}

function encodeRecord({ event, since }: HeldEvent): Uint8Array {
  const w = new ByteWriter();
  const tag = encodeUtf8(event.tag ?? '');
  w.key(event.id);
  w.key(event.author);
  w.u53(event.createdAt);
  w.u53(since);
  w.u8(Number(event.tag !== null));
  w.u32(tag.length);
  w.bytes(tag);
  w.bytes(event.content);
  return w.take();
}

function decodeRecord(r: ByteReader): HeldEvent {
  const [id, author, createdAt, since, hasTag] = [r.key(), r.key(), r.u53(), r.u53(), r.flag()];
  const tag = decodeUtf8(r.bytes(r.u32()));
  const event = { id, author, createdAt, tag: hasTag ? tag : null, content: r.bytes(r.remaining) };
  return { event, since, awaits: { kind: 'letter' } };
}
