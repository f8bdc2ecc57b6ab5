/** Flow control for downloads, per peer: enough bytes in flight to keep the connection busy, but not enough to delay chat messages. */
import { CongestionWindow } from '../../../shared/files/congestion-window.ts';
import { PART_BYTES_MAX } from '../../../shared/files/frames.ts';
import type { PeerId } from '../../../shared/model.ts';
import { sleep } from '../../util/clock.ts';

/** Requests resume when this share of the window is free: batches cost less than many small requests. */
const RESUME_WINDOW_SHARE = 0.25;
/** Interval between PINGs during a transfer. */
const PING_MS = 20;

interface Flow {
  readonly window: CongestionWindow;
  bytesInFlight: number;
  isSamplingRtt: boolean;
  /** True while requests are being sent to refill the window. */
  isFilling: boolean;
}

export interface DownloadFlowControlDeps {
  /** Measures the round-trip time in milliseconds; null if the connection is gone. */
  readonly ping: (peer: PeerId) => Promise<number | null>;
  /** Called when the window may allow more requests. */
  readonly onRoom: () => void;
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
    const room = bytes - flow.bytesInFlight;
    const share = bytes * RESUME_WINDOW_SHARE;
    flow.isFilling = room >= (flow.isFilling ? Math.min(share, PART_BYTES_MAX) : share);
    // At most half the window per request, so that one half is in flight while the next is requested.
    return flow.isFilling ? Math.min(room, bytes >> 1) : 0;
  }

  /** Adjusts the bytes in flight: positive when requested, negative when received or abandoned. */
  adjustInFlight(from: PeerId, bytes: number): void {
    const flow = this.#flows.get(from) ?? {
      window: new CongestionWindow(),
      bytesInFlight: 0,
      isSamplingRtt: false,
      isFilling: false,
    };
    this.#flows.set(from, flow);
    flow.bytesInFlight += bytes;
    if (bytes > 0 && !flow.isSamplingRtt) void this.#sampleRtt(from, flow);
  }

  onDisconnected(peer: PeerId): void {
    this.#flows.delete(peer);
  }

  /** Samples the round-trip time with PINGs while bytes are in flight. */
  async #sampleRtt(from: PeerId, flow: Flow): Promise<void> {
    flow.isSamplingRtt = true;
    while (flow.bytesInFlight > 0 && this.#flows.get(from) === flow) {
      const ms = await this.#deps.ping(from);
      if (ms === null) break;
      flow.window.addSample(ms);
      this.#deps.onRoom();
      await sleep(PING_MS);
    }
    flow.isSamplingRtt = false;
  }
}
