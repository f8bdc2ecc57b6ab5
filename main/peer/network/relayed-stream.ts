/**
 * One end of a stream whose bytes a member passes on. A sender has at most {@link PASSED_BYTES_WAITING} on the way, and
 * sends more when the other end has read them: so a slow reader costs the member in between no memory.
 */
import { PASSED_BYTES_AT_ONCE, PASSED_BYTES_WAITING } from './limits.ts';
import type { OpenTunnel, Tunnel } from './tunnel.ts';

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

interface RelayedStreamOwner {
  /** Sends a part to the other end. */
  readonly send: (part: Part) => void;
  readonly closed: () => void;
}

/** Carries the ciphertext of one tunnel. */
export class RelayedStream {
  readonly tunnel: Tunnel;
  /** Called once, when the other end has answered the call. */
  onAnswered: (() => void) | null = null;
  readonly #sendPart: (part: Part) => void;
  /** How many bytes may leave before the other end has read more. */
  #credit = PASSED_BYTES_WAITING;
  #pendingWrite: { readonly bytes: Uint8Array; readonly done: () => void } | null = null;
  /** Bytes that have come, and of which the other end has not been told yet that they were read. */
  #unacknowledged = 0;
  #isCut = false;

  constructor(openTunnel: OpenTunnel, { send, closed }: RelayedStreamOwner) {
    this.#sendPart = send;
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

  /** The other end has told this. */
  receive(part: Part): void {
    switch (part.kind) {
      case 'call': {
        const answered = this.onAnswered;
        this.onAnswered = null;
        answered?.();
        return;
      }
      case 'data':
        this.#unacknowledged += part.bytes.length;
        if (this.#unacknowledged > PASSED_BYTES_WAITING)
          this.destroy(new Error('more than was asked for'));
        else if (this.tunnel.push(part.bytes)) this.#grantCredit();
        return;
      case 'more':
        this.#credit += part.count;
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
      const now = bytes.subarray(0, Math.min(this.#credit, PASSED_BYTES_AT_ONCE));
      this.#credit -= now.length;
      this.#sendPart({ kind: 'data', bytes: now });
      const isAll = now.length === bytes.length;
      this.#pendingWrite = isAll ? null : { bytes: bytes.subarray(now.length), done };
      if (isAll) done();
    }
  }

  /** Not for every few bytes: the other end has room left. */
  #grantCredit(): void {
    if (this.#unacknowledged < PASSED_BYTES_WAITING / 4) return;
    this.#sendPart({ kind: 'more', count: this.#unacknowledged });
    this.#unacknowledged = 0;
  }
}
