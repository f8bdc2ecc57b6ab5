/**
 * One end of a stream whose bytes a member passes on. A sender has at most {@link PASSED_BYTES_WAITING} on the way, and
 * sends more when the other end has read them: so a slow reader costs the member in between no memory.
 */
import { Duplex } from 'node:stream';
import { PASSED_BYTES_AT_ONCE, PASSED_BYTES_WAITING } from './limits.ts';

/** What one end tells the other. */
export type Part =
  /** Somebody wants to talk; the other end answers with the same. */
  | { readonly kind: 'call' }
  | { readonly kind: 'data'; readonly bytes: Uint8Array }
  /** This many bytes were read since the last time: as many may follow. */
  | { readonly kind: 'more'; readonly count: number }
  /** Nothing more comes from this end. */
  | { readonly kind: 'end' }
  /** The stream is gone. */
  | { readonly kind: 'cut' };

/** Emits `answered` when the other end is there. */
export class RelayedStream extends Duplex {
  readonly #tell: (part: Part) => void;
  /** How many bytes may leave before the other end has read more. */
  #room = PASSED_BYTES_WAITING;
  #waiting: { readonly bytes: Uint8Array; readonly done: () => void } | null = null;
  /** Bytes that have come, and of which the other end has not been told yet that they were read. */
  #untold = 0;
  #isCut = false;

  /** `tell`: sends a part to the other end. */
  constructor(tell: (part: Part) => void) {
    super();
    this.#tell = tell;
  }

  /** The other end has told this. */
  receive(part: Part): void {
    switch (part.kind) {
      case 'call':
        this.emit('answered');
        return;
      case 'data':
        this.#untold += part.bytes.length;
        if (this.#untold > PASSED_BYTES_WAITING) this.destroy(new Error('more than was asked for'));
        else if (this.push(part.bytes)) this.#tellMore();
        return;
      case 'more':
        this.#room += part.count;
        this.#send();
        return;
      case 'end':
        this.push(null);
        return;
      case 'cut':
        this.#isCut = true;
        this.destroy();
    }
  }

  override _read(): void {
    this.#tellMore();
  }

  override _write(bytes: Uint8Array, _encoding: string, done: () => void): void {
    this.#waiting = { bytes, done };
    this.#send();
  }

  override _final(done: () => void): void {
    this.#tell({ kind: 'end' });
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    const isOver = this.writableFinished && this.readableEnded;
    if (!isOver && !this.#isCut) this.#tell({ kind: 'cut' });
    done(error);
  }

  #send(): void {
    while (this.#waiting !== null && this.#room > 0) {
      const { bytes, done } = this.#waiting;
      const now = bytes.subarray(0, Math.min(this.#room, PASSED_BYTES_AT_ONCE));
      this.#room -= now.length;
      this.#tell({ kind: 'data', bytes: now });
      const isAll = now.length === bytes.length;
      this.#waiting = isAll ? null : { bytes: bytes.subarray(now.length), done };
      if (isAll) done();
    }
  }

  /** Not for every few bytes: the other end has room left. */
  #tellMore(): void {
    if (this.#untold < PASSED_BYTES_WAITING / 4) return;
    this.#tell({ kind: 'more', count: this.#untold });
    this.#untold = 0;
  }
}
