/**
 * Hands out the bytes of files. A PART leaves only when the link has taken the one before: so texts and heartbeats overtake
 * whatever is asked for.
 */
import { runtime, type Timer } from '#platform/runtime';
import { LIST, type FileFrame } from '../../../shared/files/frames.ts';
import { PIECE_BYTES } from '../../../shared/files/pieces.ts';
import type { PeerId } from '../../../shared/model.ts';
import type { BlobStore } from './blob-store.ts';

/** More than this is never asked for at once: whoever does so floods. */
const WANTED_BYTES_MAX = 8 * 1024 * 1024;

/** The same for questions: one for a few bytes costs time, too. */
const WANTS_MAX = 10_000;

type Want = Extract<FileFrame, { readonly kind: 'want' }>;

/** The memory of a piece is kept for this long after the last question, milliseconds. */
const IDLE_MS = 2_000;
const NOTHING = new Uint8Array(0);

/** What a peer has asked for and not got. */
interface Queue {
  readonly wants: Want[];
  bytes: number;
}

export class Uploader {
  readonly #shelf: BlobStore;
  /** Resolves once the link has taken the frame; false if there is no link any more. */
  readonly #send: (to: PeerId, frame: FileFrame) => Promise<boolean>;
  readonly #wanted = new Map<PeerId, Queue>();
  readonly #readers = new Map<PeerId, PieceReader>();

  constructor(shelf: BlobStore, send: (to: PeerId, frame: FileFrame) => Promise<boolean>) {
    this.#shelf = shelf;
    this.#send = send;
  }

  /** False if a peer asks for far more than a link holds. */
  take(from: PeerId, want: Want): boolean {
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
    const reader = this.#readers.get(to) ?? new PieceReader(this.#shelf);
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
    // After a new link it has a new queue.
    if (this.#wanted.get(to) === queue) this.#wanted.delete(to);
    reader.rest(() => this.#readers.delete(to));
  }
}

/** Reads pieces for one peer. It asks for one part of a piece after the other, so each is read once, into the same memory. */
class PieceReader {
  readonly #shelf: BlobStore;
  readonly #memory = new Uint8Array(PIECE_BYTES);
  #last: { readonly digest: string; readonly piece: number; readonly bytes: Uint8Array } = {
    ...{ digest: '', piece: 0, bytes: NOTHING },
  };

  #timer: Timer | null = null;

  constructor(shelf: BlobStore) {
    this.#shelf = shelf;
  }

  /** Calls `end` if nobody asks for anything for a while. */
  rest(end: () => void): void {
    this.#timer = runtime.unref(setTimeout(end, IDLE_MS));
  }

  work(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
  }

  /** Nothing if it is damaged, or not here any more. The bytes are valid until the next call. */
  async read(digest: string, piece: number): Promise<Uint8Array> {
    const holding = this.#shelf.holding(digest);
    if (holding === null) return NOTHING;
    if (piece === LIST) return (await this.#shelf.listOf(digest)) ?? NOTHING;
    if (!holding.hasPiece(piece)) return NOTHING;
    if (this.#last.digest !== digest || this.#last.piece !== piece) {
      const bytes = await this.#shelf.readPiece(digest, piece, this.#memory);
      // What the disk refuses now it may give the next time.
      this.#last = { digest: bytes === null ? '' : digest, piece, bytes: bytes ?? NOTHING };
    }
    return this.#last.bytes;
  }
}
