/**
 * An export's hold on a group's files: the disk quota evicts none of them, and the missing ones are downloaded. It is a lease,
 * because `lockstep export` runs in another process, which may be killed.
 */
import { Alarm } from '../../util/clock.ts';

/** A hold that is not renewed within this time ends by itself. */
export const HOLD_MS = 300_000;

/** The state of the downloads that a hold has asked for. */
export interface FetchProgress {
  readonly localBytes: number;
  /** The downloads that have neither finished nor stopped. */
  readonly wanted: number;
  /** Whether a connected peer or a file server offers one of them. */
  readonly hasSource: boolean;
}

interface ExportHoldDeps {
  /** Starts a download. The returned function restores the user's earlier choice about the file, unless it has arrived. */
  readonly download: (digest: string) => () => void;
  readonly stateOf: (
    digest: string,
  ) => Readonly<{ localBytes: number; isWanted: boolean; sources: number }>;
  readonly onEnded: () => void;
}

export class ExportHold {
  readonly #deps: ExportHoldDeps;
  /** For each digest that was asked for, what withdraws the request. */
  readonly #withdrawals = new Map<string, () => void>();
  readonly #expiry = new Alarm(() => this.release());
  #isActive = false;

  constructor(deps: ExportHoldDeps) {
    this.#deps = deps;
  }

  get isActive(): boolean {
    return this.#isActive;
  }

  /** Begins or extends the hold, and downloads these files too. */
  renew(digests: readonly string[]): FetchProgress {
    this.#isActive = true;
    this.#expiry.clear();
    this.#expiry.within(HOLD_MS);
    for (const digest of digests) {
      const withdraw = this.#deps.download(digest);
      if (!this.#withdrawals.has(digest)) this.#withdrawals.set(digest, withdraw);
    }
    const states = [...this.#withdrawals.keys()].map(this.#deps.stateOf);
    const wanted = states.filter(({ isWanted }) => isWanted);
    return {
      localBytes: states.reduce((sum, { localBytes }) => sum + localBytes, 0),
      wanted: wanted.length,
      hasSource: wanted.some(({ sources }) => sources > 0),
    };
  }

  release(): void {
    if (!this.#isActive) return;
    this.close();
    this.#deps.onEnded();
  }

  /** Ends the hold without calling `onEnded`. */
  close(): void {
    this.#isActive = false;
    this.#expiry.clear();
    for (const withdraw of this.#withdrawals.values()) withdraw();
    this.#withdrawals.clear();
  }
}
