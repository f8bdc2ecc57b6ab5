/** How much may be asked of each peer at once: so much that its line is busy, and so little that texts do not wait behind it. */
import { PART_BYTES_MAX } from '../../../shared/files/frames.ts';
import { Window } from '../../../shared/files/flow-window.ts';
import type { PeerId } from '../../../shared/model.ts';

/** A peer is asked again when this share of its window is free: many small questions cost more than a few with many parts. */
const ASKED_SHARE = 0.25;
/** Time between PINGs while bytes come, milliseconds. */
const PING_MS = 20;

interface Flow {
  readonly window: Window;
  /** Bytes that were asked for and are not here. */
  open: number;
  isTimed: boolean;
  /** Questions go out until the window is full again. */
  isFilling: boolean;
}

export interface FlowsOptions {
  /** How long a PING takes, milliseconds; null if there is no link any more. */
  readonly ping: (peer: PeerId) => Promise<number | null>;
  /** There may be room for more questions. */
  readonly ask: () => void;
}

export class Flows {
  readonly #options: FlowsOptions;
  readonly #flows = new Map<PeerId, Flow>();

  constructor(options: FlowsOptions) {
    this.#options = options;
  }

  /** How many more bytes may be asked of a peer. */
  room(from: PeerId): number {
    const flow = this.#flows.get(from);
    if (flow === undefined) return new Window().bytes;
    const { bytes } = flow.window;
    const room = bytes - flow.open;
    const share = bytes * ASKED_SHARE;
    flow.isFilling = room >= (flow.isFilling ? Math.min(share, PART_BYTES_MAX) : share);
    // One half is on its way while the next is asked for.
    return flow.isFilling ? Math.min(room, bytes >> 1) : 0;
  }

  /** Bytes were asked for; less than none if some have come, or are not waited for any more. */
  noteAsked(from: PeerId, bytes: number): void {
    const flow = this.#flows.get(from) ?? {
      window: new Window(),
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

  /** As long as bytes come on a link, PINGs tell how full it is. */
  async #time(from: PeerId, flow: Flow): Promise<void> {
    flow.isTimed = true;
    while (flow.open > 0 && this.#flows.get(from) === flow) {
      const ms = await this.#options.ping(from);
      if (ms === null) break;
      flow.window.note(ms);
      this.#options.ask();
      await new Promise<void>((resolve) => void setTimeout(resolve, PING_MS));
    }
    flow.isTimed = false;
  }
}
