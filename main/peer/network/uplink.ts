/** This device's uplink to the relays and file servers, which all its groups share: its round trips, and the transfers that use it. */
import { ServerTiming } from './server-timing.ts';
import { UploadQueue } from './upload-queue.ts';

/** The limit is per server, so that a stalled one blocks no other. */
const DOWNLOADS_PER_SERVER = 3;

interface Download {
  readonly server: string;
  readonly start: () => void;
}

export class Uplink {
  readonly uploads = new UploadQueue(() => this.roundTripMs);
  readonly #relays = new Map<string, ServerTiming>();
  readonly #fileServers = new Map<string, ServerTiming>();
  /** Running and waiting, in order of arrival. */
  readonly #downloads = new Set<Download>();

  /** The round trip to the fastest relay; 0 until one has answered. */
  get roundTripMs(): number {
    const measured = [...this.#relays.values()].flatMap(({ measuredMs }) => measuredMs ?? []);
    return measured.length === 0 ? 0 : Math.min(...measured);
  }

  /** How many downloads are running. */
  get downloadCount(): number {
    return [...this.#fileServers.keys()].flatMap((server) => this.#runningAt(server)).length;
  }

  relay(url: string): ServerTiming {
    return this.#timingIn(this.#relays, url);
  }

  fileServer(url: string): ServerTiming {
    return this.#timingIn(this.#fileServers, url);
  }

  /** Calls `run` when it is the download's turn, or at once when `signal` aborts. */
  async download<Result>(
    server: string,
    signal: AbortSignal,
    run: () => Promise<Result>,
  ): Promise<Result> {
    let start!: () => void;
    const turn = new Promise<void>((resolve) => (start = resolve));
    const download = { server, start };
    signal.addEventListener('abort', start);
    this.#downloads.add(download);
    if (signal.aborted || this.#runningAt(server).includes(download)) start();
    try {
      await turn;
      return await run();
    } finally {
      signal.removeEventListener('abort', start);
      this.#downloads.delete(download);
      for (const next of this.#runningAt(server)) next.start();
    }
  }

  #runningAt(server: string): readonly Download[] {
    return [...this.#downloads]
      .filter((download) => download.server === server)
      .slice(0, DOWNLOADS_PER_SERVER);
  }

  #timingIn(timings: Map<string, ServerTiming>, url: string): ServerTiming {
    const timing = timings.get(url) ?? new ServerTiming(() => this.roundTripMs);
    timings.set(url, timing);
    return timing;
  }
}
