/**
 * Delays catch-up until the host allows it, for example until the user has agreed to download a very long history. All other traffic
 * continues, so the newest messages still arrive. To the replica a withheld FETCH looks like a slow one, which it retries with backoff.
 */
import type { Ready } from '../../../shared/protocol/ready.ts';
import type { PeerOptions } from '../peer-options.ts';
import type { CoreRunner } from '../runtime/core-runner.ts';

type Send = Ready['sends'][number];

export interface CatchUpGateDeps {
  readonly runner: Pick<CoreRunner, 'replica'>;
  readonly send: (send: Send) => void;
  readonly delayCatchUp: PeerOptions['delayCatchUp'];
}

export class CatchUpGate {
  readonly #deps: CatchUpGateDeps;
  /**
   * The withheld FETCH frames of the latest `Ready` that had any; null while the gate is open. Earlier frames are dropped, because the
   * replica no longer waits for their replies.
   */
  #withheld: readonly Send[] | null = null;

  constructor(deps: CatchUpGateDeps) {
    this.#deps = deps;
  }

  /** Returns the frames of one `Ready` that may be sent now, and withholds the others. */
  pass(sends: readonly Send[]): readonly Send[] {
    if (this.#deps.delayCatchUp === undefined || !sends.some(isCatchUp)) return sends;
    if (this.#withheld === null && !this.#askHostToHold()) return sends;
    this.#withheld = sends.filter(isCatchUp);
    return sends.filter((send) => !isCatchUp(send));
  }

  /** Returns whether the host wants the catch-up held. If so, the gate opens when the host's promise resolves. */
  #askHostToHold(): boolean {
    const { delayCatchUp, runner } = this.#deps;
    const progress = runner.replica?.status().progress ?? null;
    const allowed = progress === null ? null : (delayCatchUp?.(progress) ?? null);
    void allowed?.then(() => this.#open());
    return allowed !== null;
  }

  #open(): void {
    for (const send of this.#withheld ?? []) this.#deps.send(send);
    this.#withheld = null;
  }
}

/** Whether the frame is a catch-up FETCH. A FETCH with an epoch belongs to an election, and is never withheld. */
function isCatchUp({ frame }: Send): boolean {
  return frame.kind === 'fetch' && frame.epoch === null;
}
