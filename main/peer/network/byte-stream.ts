/**
 * What the peer needs of a connection: ordered, reliable bytes in both directions, with backpressure. It is a subset of Node's
 * `Duplex`, so that a socket needs no wrapper; a WebSocket or a data channel can implement it too.
 */

/** An error of the operating system or of TLS. `code` is its errno name, such as `ECONNRESET`. */
export interface SystemError extends Error {
  readonly code?: string | undefined;
}

/** Events are never emitted from inside a call of one of these methods. */
export interface ByteStream {
  /** Bytes received that no `data` event has delivered yet. */
  readonly readableLength: number;
  /** Bytes written that have not been handed to the operating system yet. */
  readonly writableLength: number;
  /** False after `end` or `destroy`. */
  readonly writable: boolean;
  /** True as soon as `destroy` is called, or the stream has failed. */
  readonly destroyed: boolean;
  /** True once the stream's resources are released, which `close` reports. */
  readonly closed: boolean;

  /** Chunks can have any size, and the listener may keep them. Nothing is delivered before the first listener is added. */
  on(event: 'data', listener: (chunk: Uint8Array) => void): unknown;
  /** `close` follows. */
  on(event: 'error', listener: (error: SystemError) => void): unknown;
  /** `end`: the other side has called `end`, and all its bytes are delivered. `close` is the last event. */
  on(event: 'end' | 'close', listener: () => void): unknown;
  once(event: 'close', listener: () => void): unknown;

  /** Stops `data` events until `resume`. The sender is blocked as soon as the buffers in between are full. */
  pause(): unknown;
  resume(): unknown;

  /**
   * Queues `bytes`, which may be empty and which the caller must not modify afterwards. `taken` is called once these and all earlier
   * bytes have been handed to the operating system, or with an error.
   */
  write(bytes: Uint8Array, taken?: (error?: Error | null) => void): unknown;
  /** A hint that the writes up to `uncork` may be batched. */
  cork(): void;
  uncork(): void;
  /** Sends what is queued, then ends this direction. */
  end(): unknown;
  /** Closes at once and drops what is queued. Emits `error` if one is given. */
  destroy(error?: Error): unknown;
}
