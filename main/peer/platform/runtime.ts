/** Scheduling and fast byte primitives, imported as `#platform/runtime`. The language has no standard for them. */

export type Timer = ReturnType<typeof setTimeout>;

export interface Runtime {
  /** Runs `task` after the I/O of this turn of the event loop, as Node's `setImmediate` does. Many tasks keep their order, and don't hold up timers or I/O. */
  readonly setImmediate: (task: () => void) => void;
  /** Runs `task` when the current callback has returned, before any I/O. */
  readonly nextTick: (task: () => void) => void;
  /** Lets the process end while this timer is set. Returns the timer. */
  readonly unref: (timer: Timer) => Timer;
  /**
   * Memory that may be uninitialised, and a view of a shared pool: for hot paths that overwrite all of it. Its `slice` may
   * not copy, and its `buffer` must not be transferred.
   */
  readonly allocUnsafe: (length: number) => Uint8Array;
  /** CRC-32 as in zlib; `previous` continues an earlier result. */
  readonly crc32: (bytes: Uint8Array, previous?: number) => number;
  /** Lower-case hex. */
  readonly toHex: (bytes: Uint8Array) => string;
  /** The length of `text` in UTF-8, bytes. */
  readonly utf8Length: (text: string) => number;
  /** `text` in UTF-8, in memory like that of `allocUnsafe`. */
  readonly toUtf8: (text: string) => Uint8Array;
}

export declare const runtime: Runtime;
