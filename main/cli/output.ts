/**
 * Non-blocking standard output with backpressure. Lines are batched and written once per event loop turn, one chunk at
 * a time. A slow reader makes the output `congested`; heavy producers then await `drained` instead of filling memory. A
 * line too long to buffer is streamed in parts, and other lines queue behind it.
 */
import type { Writable } from 'node:stream';

/** Buffered bytes above which the output is congested. */
const CONGESTED_BYTES = 4 * 1024 * 1024;

/** Backpressure: no more commands are read while the buffered bytes or the queued long lines exceed these limits. */
const OVERFULL_BYTES = 64 * 1024 * 1024;
const OVERFULL_LONG_LINES = 1_000;

/** Size of one write. A reader that consumes this much counts as alive, however slow it is. */
const CHUNK_BYTES = 64 * 1024;

export class BufferedStdout {
  readonly #stream: Writable;
  /** Lines not yet flushed, and their total size. */
  readonly #lines: Buffer[] = [];
  #lineBytes = 0;
  /** Later lines that are not encoded yet, less than one chunk. Encoding them together is cheaper. */
  #text = '';
  #isFlushScheduled = false;
  #isClosed = false;
  /** Chunks not yet written, and their total size. The first chunk is in flight. */
  #chunks: Buffer[] = [];
  #waitingBytes = 0;
  /** Number of unfinished long lines; the first may be in progress. */
  #longLines = 0;
  #lastLongLine: Promise<void> = Promise.resolve();
  #inLongLine = false;
  /** Number of callers awaiting `drained`. */
  #drainers = 0;
  /** Called whenever the reader consumes a chunk or closes. */
  #watchers = new Set<() => void>();

  /** `onGone` is called with the error once the stream can no longer be written. */
  constructor(stream: Writable, onGone: (error: NodeJS.ErrnoException) => void) {
    this.#stream = stream;
    stream.on('error', (error) => {
      if (this.#isClosed) return;
      this.#isClosed = true;
      this.#chunks = [];
      this.#waitingBytes = 0;
      this.#notifyWatchers();
      onGone(error);
    });
  }

  /** Appends one line; `text` has no newline. */
  line(text: string): void {
    this.#text += `${text}\n`;
    if (this.#text.length >= CHUNK_BYTES) this.#encodeText();
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    queueMicrotask(() => this.#flush());
  }

  #encodeText(): void {
    const bytes = Buffer.from(this.#text);
    this.#text = '';
    this.#lines.push(bytes);
    this.#lineBytes += bytes.length;
  }

  /**
   * Streams one line in parts, newline included. The next part is pulled once the reader has consumed most of the
   * earlier ones. Long lines are written one at a time, and other lines queue behind the current one.
   */
  longLine(parts: () => AsyncIterable<string>): void {
    this.#longLines += 1;
    this.#lastLongLine = this.#lastLongLine.then(() => this.#writeLongLine(parts()));
  }

  async #writeLongLine(parts: AsyncIterable<string>): Promise<void> {
    await this.#yieldToDrainers();
    this.#inLongLine = true;
    let text = '';
    for await (const part of parts) {
      text += part;
      if (Buffer.byteLength(text) < CHUNK_BYTES) continue;
      this.#push(Buffer.from(text));
      text = '';
      while (this.#waitingBytes > CHUNK_BYTES) await this.#awaitProgress(null);
    }
    this.#push(Buffer.from(text));
    this.#inLongLine = false;
    this.#longLines -= 1;
    this.#flush();
    this.#notifyWatchers();
  }

  /** Lets callers of `drained` run between two long lines, so that they do not starve. */
  async #yieldToDrainers(): Promise<void> {
    this.#flush();
    while (this.#drainers > 0) {
      if (this.#waitingBytes > 0) await this.#awaitProgress(null);
      this.#notifyWatchers();
      await new Promise<void>((resolve) => setImmediate(resolve));
    }
  }

  /** The reader is behind: producers should await `drained`. */
  get isCongested(): boolean {
    return this.#waitingBytes + this.#lineBytes > CONGESTED_BYTES;
  }

  /** The reader is so far behind that input should be paused. */
  get isOverfull(): boolean {
    const bytes = this.#waitingBytes + this.#lineBytes;
    return bytes > OVERFULL_BYTES || this.#longLines > OVERFULL_LONG_LINES;
  }

  /** Resolves once the reader has consumed everything except long lines not yet started, or has closed. */
  async drained(): Promise<void> {
    this.#drainers += 1;
    this.#flush();
    while (this.#waitingBytes > 0 || this.#inLongLine) await this.#awaitProgress(null);
    this.#drainers -= 1;
  }

  /** Resolves once the output is no longer overfull, or the reader has closed. */
  async untilNotOverfull(): Promise<void> {
    while (this.isOverfull && !this.#isClosed) await this.#awaitProgress(null);
  }

  /** Resolves once all long lines are written, or the reader has been idle for `idleMs`. */
  async longLinesWritten(idleMs: number): Promise<void> {
    while (this.#longLines > 0 && (await this.#awaitProgress(idleMs))) {
      // The reader is alive.
    }
  }

  /**
   * Resolves once the reader has consumed everything, has closed, or has been idle for `idleMs`. Call it before
   * exiting, which would otherwise truncate a line.
   */
  async flushed(idleMs: number): Promise<void> {
    this.#flush();
    while ((this.#waitingBytes > 0 || this.#longLines > 0) && (await this.#awaitProgress(idleMs))) {
      // The reader is alive.
    }
  }

  /** Resolves when the reader consumes a chunk or closes; with false if neither happens within `ms`. */
  async #awaitProgress(ms: number | null): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = ms === null ? undefined : setTimeout(() => done(false), ms);
      const done = (hasProgressed: boolean): void => {
        clearTimeout(timer);
        this.#watchers.delete(watcher);
        resolve(hasProgressed);
      };
      const watcher = (): void => done(true);
      this.#watchers.add(watcher);
    });
  }

  #notifyWatchers(): void {
    for (const watcher of this.#watchers) watcher();
  }

  #flush(): void {
    this.#isFlushScheduled = false;
    if (this.#inLongLine) return;
    this.#encodeText();
    this.#lineBytes = 0;
    for (const bytes of this.#lines.splice(0)) this.#push(bytes);
  }

  #push(bytes: Buffer): void {
    if (this.#isClosed || bytes.length === 0) return;
    const idle = this.#chunks.length === 0;
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
      this.#chunks.push(bytes.subarray(at, at + CHUNK_BYTES));
    }
    this.#waitingBytes += bytes.length;
    if (idle) this.#writeNext();
  }

  /**
   * Writes one chunk at a time: a stream coalesces queued writes and completes them together, which would hide
   * progress.
   */
  #writeNext(): void {
    const [chunk] = this.#chunks;
    if (chunk === undefined) return;
    this.#stream.write(chunk, (error) => {
      if (error || this.#isClosed) return;
      this.#chunks.shift();
      this.#waitingBytes -= chunk.length;
      this.#writeNext();
      this.#notifyWatchers();
    });
  }
}
