/** Flow control for downloads, per peer: enough bytes in flight to keep the connection busy, but not enough to delay chat messages. */
import { PART_BYTES_MAX } from '../../../shared/files/frames.ts';
import { CongestionWindow } from '../../../shared/files/flow-window.ts';
import type { PeerId } from '../../../shared/model.ts';
import { sleep } from '../../util/clock.ts';

/** Requests resume when this share of the window is free: batches cost less than many small requests. */
const ASKED_SHARE = 0.25;
/** Interval between PINGs during a transfer. */
const PING_MS = 20;

interface Flow {
  readonly window: CongestionWindow;
  /** Bytes in flight. */
  open: number;
  isTimed: boolean;
  /** True while requests are being sent to refill the window. */
  isFilling: boolean;
}

export interface DownloadFlowControlDeps {
  /** Measures the round-trip time in milliseconds; null if the connection is gone. */
  readonly ping: (peer: PeerId) => Promise<number | null>;
  /** Called when the window may allow more requests. */
  readonly ask: () => void;
}

export class DownloadFlowControl {
  readonly #deps: DownloadFlowControlDeps;
  readonly #flows = new Map<PeerId, Flow>();

  constructor(deps: DownloadFlowControlDeps) {
    this.#deps = deps;
  }

  /** How many more bytes may be requested from a peer. */
  room(from: PeerId): number {
    const flow = this.#flows.get(from);
    if (flow === undefined) return new CongestionWindow().bytes;
    const { bytes } = flow.window;
    const room = bytes - flow.open;
    const share = bytes * ASKED_SHARE;
    flow.isFilling = room >= (flow.isFilling ? Math.min(share, PART_BYTES_MAX) : share);
    // At most half the window per request, so that one half is in flight while the next is requested.
    return flow.isFilling ? Math.min(room, bytes >> 1) : 0;
  }

  /** Adjusts the bytes in flight: positive when requested, negative when received or abandoned. */
  adjustInFlight(from: PeerId, bytes: number): void {
    const flow = this.#flows.get(from) ?? {
      window: new CongestionWindow(),
      open: 0,
      isTimed: false,
      isFilling: false,
    };
    this.#flows.set(from, flow);
    flow.open += bytes;
    if (bytes > 0 && !flow.isTimed) void this.#time(from, flow);
  }

  lose(peer: PeerId): void {
    this.#flows.delete(peer);
  }

  /** Samples the round-trip time with PINGs while bytes are in flight. */
  async #time(from: PeerId, flow: Flow): Promise<void> {
    flow.isTimed = true;
    while (flow.open > 0 && this.#flows.get(from) === flow) {
      const ms = await this.#deps.ping(from);
      if (ms === null) break;
      flow.window.addSample(ms);
      this.#deps.ask();
      await sleep(PING_MS);
    }
    flow.isTimed = false;
  }
}
