/**
 * One end of a relayed stream, with credit-based flow control: a sender has at most {@link RELAY_WINDOW_BYTES} in
 * flight, so a slow reader costs the relay no memory.
 */
import { RELAY_SEGMENT_BYTES, RELAY_WINDOW_BYTES } from './limits.ts';
import type { OpenTunnel, Tunnel } from './tunnel.ts';

/** What the two ends send each other. */
export type RelaySegment =
  /** Opens the stream; the other end answers with the same. */
  | { readonly kind: 'call' }
  | { readonly kind: 'data'; readonly bytes: Uint8Array }
  /** Credit: this many bytes have been read since the last grant. */
  | { readonly kind: 'more'; readonly count: number }
  /** Half-close: this end sends nothing more. */
  | { readonly kind: 'end' }
  /** Reset: the stream is destroyed. */
  | { readonly kind: 'cut' };

interface RelayedStreamOwner {
  /** Sends a segment to the other end. */
  readonly send: (segment: RelaySegment) => void;
  readonly closed: () => void;
}

/** Carries the ciphertext of one tunnel. */
export class RelayedStream {
  readonly tunnel: Tunnel;
  /** Called once, when the other end has answered the call. */
  onAnswered: (() => void) | null = null;
  readonly #sendSegment: (segment: RelaySegment) => void;
  /** Bytes that may be sent before the other end grants more. */
  #credit = RELAY_WINDOW_BYTES;
  #pendingWrite: { readonly bytes: Uint8Array; readonly done: () => void } | null = null;
  /** Bytes received for which no credit has been granted yet. */
  #unacknowledged = 0;
  #isCut = false;

  constructor(openTunnel: OpenTunnel, { send, closed }: RelayedStreamOwner) {
    this.#sendSegment = send;
    this.tunnel = openTunnel({
      write: (bytes, done) => {
        this.#pendingWrite = { bytes, done };
        this.#flush();
      },
      end: () => send({ kind: 'end' }),
      drained: () => this.#grantCredit(),
      destroyed: (isComplete) => {
        if (!isComplete && !this.#isCut) send({ kind: 'cut' });
      },
      closed,
    });
  }

  destroy(error?: Error): void {
    this.tunnel.destroy(error);
  }

  receive(segment: RelaySegment): void {
    switch (segment.kind) {
      case 'call': {
        const answered = this.onAnswered;
        this.onAnswered = null;
        answered?.();
        return;
      }
      case 'data':
        this.#unacknowledged += segment.bytes.length;
        if (this.#unacknowledged > RELAY_WINDOW_BYTES)
          this.destroy(new Error('the sender exceeded the flow-control window'));
        else if (this.tunnel.push(segment.bytes)) this.#grantCredit();
        return;
      case 'more':
        this.#credit += segment.count;
        this.#flush();
        return;
      case 'end':
        this.tunnel.push(null);
        return;
      case 'cut':
        this.#isCut = true;
        this.destroy();
    }
  }

  #flush(): void {
    while (this.#pendingWrite !== null && this.#credit > 0) {
      const { bytes, done } = this.#pendingWrite;
      const chunk = bytes.subarray(0, Math.min(this.#credit, RELAY_SEGMENT_BYTES));
      this.#credit -= chunk.length;
      this.#sendSegment({ kind: 'data', bytes: chunk });
      const isAll = chunk.length === bytes.length;
      this.#pendingWrite = isAll ? null : { bytes: bytes.subarray(chunk.length), done };
      if (isAll) done();
    }
  }

  /** Grants are batched: below a quarter of the window the sender still has credit. */
  #grantCredit(): void {
    if (this.#unacknowledged < RELAY_WINDOW_BYTES / 4) return;
    this.#sendSegment({ kind: 'more', count: this.#unacknowledged });
    this.#unacknowledged = 0;
  }
}
