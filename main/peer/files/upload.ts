/**
 * Serves WANT requests. A PART is sent only after the connection has accepted the previous one, so chat messages and heartbeats
 * overtake queued file data.
 */
import { runtime, type Timer } from '#platform/runtime';
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { MANIFEST_INDEX, type FileFrame } from '../../../shared/files/frames.ts';
import type { PeerId } from '../../../shared/model.ts';
import type { BlobStore } from './blob-store.ts';

/** Limit on a peer's outstanding bytes. A well-behaved peer never exceeds it. */
const WANTED_BYTES_MAX = 8 * 1024 * 1024;

/** Limit on a peer's outstanding requests, since tiny ones cost time too. */
const WANTS_MAX = 10_000;

type Want = Extract<FileFrame, { readonly kind: 'want' }>;

/** How long a peer's chunk buffer is retained after its last request. */
const IDLE_MS = 2_000;
const NOTHING = new Uint8Array(0);

/** A peer's outstanding requests. */
interface Queue {
  readonly wants: Want[];
  bytes: number;
}

export class Uploader {
  readonly #blobs: BlobStore;
  /** Resolves once the connection has accepted the frame; false if the connection is gone. */
  readonly #send: (to: PeerId, frame: FileFrame) => Promise<boolean>;
  readonly #wanted = new Map<PeerId, Queue>();
  readonly #readers = new Map<PeerId, PieceReader>();

  constructor(blobs: BlobStore, send: (to: PeerId, frame: FileFrame) => Promise<boolean>) {
    this.#blobs = blobs;
    this.#send = send;
  }

  /** Queues a request. False if the peer exceeds the limits. */
  enqueue(from: PeerId, want: Want): boolean {
    const queue = this.#wanted.get(from) ?? { wants: [], bytes: 0 };
    queue.wants.push(want);
    queue.bytes += want.length;
    if (!this.#wanted.has(from)) {
      this.#wanted.set(from, queue);
      void this.#give(from, queue);
    }
    return queue.bytes <= WANTED_BYTES_MAX && queue.wants.length <= WANTS_MAX;
  }

  lose(peer: PeerId): void {
    this.#wanted.delete(peer);
  }

  async #give(to: PeerId, queue: Queue): Promise<void> {
    const reader = this.#readers.get(to) ?? new PieceReader(this.#blobs);
    this.#readers.set(to, reader);
    reader.work();
    while (this.#wanted.get(to) === queue) {
      const [want] = queue.wants;
      if (want === undefined) break;
      const { digest, from, length, piece } = want;
      const bytes = (await reader.read(digest, piece)).subarray(from, from + length);
      if (!(await this.#send(to, { kind: 'part', digest, piece, from, bytes }))) break;
      queue.wants.shift();
      queue.bytes -= length;
    }
    // After a reconnect the peer has a new queue, which must stay.
    if (this.#wanted.get(to) === queue) this.#wanted.delete(to);
    reader.rest(() => this.#readers.delete(to));
  }
}

/**
 * Caches the last chunk read for one peer. Peers request a chunk's ranges in order, so each is read once, into one
 * buffer.
 */
class PieceReader {
  readonly #blobs: BlobStore;
  readonly #memory = new Uint8Array(FILE_CHUNK_BYTES);
  #last: { digest: string; piece: number; bytes: Uint8Array } | null = null;
  #timer: Timer | null = null;

  constructor(blobs: BlobStore) {
    this.#blobs = blobs;
  }

  /** Calls `end` after {@link IDLE_MS} without a request. */
  rest(end: () => void): void {
    this.#timer = runtime.unref(setTimeout(end, IDLE_MS));
  }

  work(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  /** Empty if the chunk is damaged or gone. The bytes are valid until the next call. */
  async read(digest: string, piece: number): Promise<Uint8Array> {
    const holding = this.#blobs.holding(digest);
    if (holding === null) return NOTHING;
    if (piece === MANIFEST_INDEX) return (await this.#blobs.manifestOf(digest)) ?? NOTHING;
    if (!holding.hasChunk(piece)) return NOTHING;
    if (this.#last?.digest === digest && this.#last.piece === piece) return this.#last.bytes;
    const bytes = await this.#blobs.readChunk(digest, piece, this.#memory);
    // A failed read is not cached: the error may be transient.
    this.#last = bytes && { digest, piece, bytes };
    return bytes ?? NOTHING;
  }
}
