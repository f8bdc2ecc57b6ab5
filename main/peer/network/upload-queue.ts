/**
 * Gives the uplink to one upload at a time, or to as many as it has been seen to carry in two seconds. Letters don't pass through it.
 *
 * An upload shows no progress: `fetch` reports none, and socket buffers hide it in Node. So only a second server can tell a slow uplink from
 * a slow server. Once the oldest upload is overdue, one to another server may overtake it. If that is slow too, the uplink is the cause:
 * the younger one is preempted, and waits again.
 */
import { Alarm, monotonicNow } from '../../util/clock.ts';

const WINDOW_MS = 2_000;
/** The upper bound limits the competition after a fast uplink has turned slow. */
const WINDOW_BYTES = { min: 64_000, max: 2_200_000 };
/** How long an upload runs beside an older one, and how long that runs alone on an unmeasured uplink. */
const TRIAL_MS = 15_000;

export interface Upload<Result> {
  readonly server: string;
  readonly bytes: number;
  /** Another server has or gets the same bytes, so first copies go before it. */
  readonly isSecondCopy: boolean;
  readonly signal: AbortSignal;
  /** Is called again after a preemption. */
  readonly send: (turn: UploadTurn) => Promise<Result>;
  readonly isSuccess: (result: Result) => boolean;
}

export interface UploadTurn {
  /** Aborts on a preemption. */
  readonly signal: AbortSignal;
  /** Reports whether the server seems to be down. Its upload then leaves the uplink to another. */
  readonly setSilent: (isSilent: boolean) => void;
}

interface Entry extends Pick<Upload<unknown>, 'bytes' | 'isSecondCopy' | 'server'> {
  readonly start: () => void;
  readonly preemption: AbortController;
  startedAt: number;
  isSilent: boolean;
  /** An upload to another server was slow beside this one. */
  hasWonTrial: boolean;
}

export class UploadQueue {
  readonly #roundTripMs: () => number;
  readonly #waiting = new Set<Entry>();
  /** The oldest first. */
  readonly #running = new Set<Entry>();
  readonly #alarm = new Alarm(() => this.#review());
  /** The highest throughput since the last preemption; 0 if there is none. */
  #bytesPerMs = 0;

  constructor(roundTripMs: () => number) {
    this.#roundTripMs = roundTripMs;
  }

  get isBusy(): boolean {
    return this.#running.size > 0;
  }

  /** Null if the upload's signal aborts before its turn. */
  async run<Result>(upload: Upload<Result>): Promise<Result | null> {
    const { bytes, isSecondCopy, server, signal } = upload;
    if (signal.aborted) return null;
    let start!: () => void;
    const turn = new Promise<void>((resolve) => (start = resolve));
    const preemption = new AbortController();
    const progress = { startedAt: 0, isSilent: false, hasWonTrial: false };
    const entry: Entry = { bytes, isSecondCopy, server, start, preemption, ...progress };
    const setSilent = (isSilent: boolean): void => {
      entry.isSilent = isSilent;
      this.#review();
    };
    signal.addEventListener('abort', start);
    this.#waiting.add(entry);
    this.#review();
    try {
      await turn;
      if (signal.aborted) return null;
      const result = await upload.send({ signal: preemption.signal, setSilent });
      if (upload.isSuccess(result)) {
        const bytesPerMs = bytes / Math.max(1, monotonicNow() - entry.startedAt);
        this.#bytesPerMs = Math.max(this.#bytesPerMs, bytesPerMs);
        return result;
      }
      if (!preemption.signal.aborted) return result;
    } finally {
      signal.removeEventListener('abort', start);
      this.#waiting.delete(entry);
      this.#running.delete(entry);
      // Deferred, so that the same blob's next part can queue before a second copy takes the uplink.
      if (this.#waiting.size + this.#running.size > 0) this.#alarm.within(0);
      else this.#alarm.clear();
    }
    return this.run(upload);
  }

  get #trialMs(): number {
    return TRIAL_MS + this.#roundTripMs();
  }

  #review(): void {
    this.#alarm.clear();
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      this.#waiting.delete(next);
      this.#running.add(next);
      next.startedAt = monotonicNow();
      next.start();
    }
    const [oldest, ...younger] = this.#running;
    if (oldest === undefined || oldest.isSilent) return;
    for (const entry of younger) {
      if (entry.isSilent || !this.#hasRunFor(entry, this.#trialMs)) continue;
      oldest.hasWonTrial ||= entry.server !== oldest.server;
      this.#bytesPerMs = 0;
      entry.preemption.abort();
    }
  }

  /** The waiting upload that may start now. */
  #next(): Entry | undefined {
    const running = [...this.#running];
    const waiting = [...this.#waiting].sort(
      (a, b) => Number(a.isSecondCopy) - Number(b.isSecondCopy),
    );
    const [[oldest], [first]] = [running, waiting];
    if (oldest === undefined || first === undefined) return first;
    const { max, min } = WINDOW_BYTES;
    const windowBytes = Math.min(max, Math.max(min, this.#bytesPerMs * WINDOW_MS));
    if (running.reduce((sum, { bytes }) => sum + bytes, first.bytes) <= windowBytes) return first;
    if (oldest.hasWonTrial || running.some(({ server }) => server !== oldest.server))
      return undefined;
    const dueMs =
      this.#bytesPerMs === 0
        ? this.#trialMs
        : WINDOW_MS + this.#roundTripMs() + (2 * oldest.bytes) / this.#bytesPerMs;
    return oldest.isSilent || this.#hasRunFor(oldest, dueMs)
      ? waiting.find(({ server }) => server !== oldest.server)
      : undefined;
  }

  /** If it has not, the queue is reviewed when it has. */
  #hasRunFor({ startedAt }: Entry, ms: number): boolean {
    if (monotonicNow() >= startedAt + ms) return true;
    this.#alarm.set(startedAt + ms);
    return false;
  }
}
