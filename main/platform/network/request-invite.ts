/** Dials a member for an invite request, and asks again if the request is lost before it is answered. */
import type { TLSSocket } from 'node:tls';
import { err } from '../../../shared/util/result.ts';
import type { Address } from '../../util/addresses.ts';
import { waitAtMost } from '../../util/wait-at-most.ts';
import { INVITE_REQUEST_MS } from '../../peer/network/invite-requests.ts';
import { REDIAL_MAX_MS } from '../../peer/network/limits.ts';
import type { Channel } from '../../peer/network/transport.ts';
import type { Network } from '../../peer/platform/network.ts';
import { INVITE_REQUEST_PROTOCOL, sendInviteRequest } from './invite-request.ts';
import { TlsTransport } from './tls-transport.ts';

/** Dials for the first request. None begins later than {@link FIRST_DIALS_MS}. */
const FIRST_DIALS_MAX = 4;
const FIRST_DIALS_MS = 15_000;
const REDIAL_MS = 500;
/** How long refused redials may take in all. With one more pause and dial, it stays within the 30 s that programs are promised. */
const REFUSED_MS = 25_000;
/** Each request gives a man in the middle another chance at the number, and can be cut before the guest sees one. */
const REQUESTS_MAX = 5;

export const requestInvite: Network['requestInvite'] = async (
  place,
  name,
  { isVisibleGroup = false, shown, lost, signal },
) => {
  const dialler = new RequestDialler(place, signal);
  let hasBeenShown = false;
  try {
    for (let requests = 1; ; requests++) {
      const channel = await (hasBeenShown ? dialler.dialAgain(isVisibleGroup) : dialler.dial());
      if (channel?.stream.alpnProtocol !== INVITE_REQUEST_PROTOCOL) return err('unreachable');
      let isShown = false;
      const answer = await sendInviteRequest(channel, name, (number) => {
        isShown = hasBeenShown = true;
        shown(number);
      });
      const isLost = !answer.ok && answer.error === 'unreachable' && hasBeenShown;
      if (!isLost || signal.aborted || requests === REQUESTS_MAX) return answer;
      if (isShown) lost?.();
    }
  } finally {
    dialler.close();
  }
};

/** Holds one channel at a time. Its dials resolve with null once they give up, or the signal aborts. */
class RequestDialler {
  readonly #transport = new TlsTransport();
  readonly #place: Address;
  readonly #signal: AbortSignal;
  #endPause = (): void => undefined;
  #channel: Channel<TLSSocket> | null = null;

  constructor(place: Address, signal: AbortSignal) {
    this.#place = place;
    this.#signal = signal;
    signal.addEventListener('abort', this.close);
  }

  readonly close = (): void => {
    this.#signal.removeEventListener('abort', this.close);
    this.#channel?.stream.destroy();
    this.#endPause();
    void this.#transport.close();
  };

  async dial(): Promise<Channel<TLSSocket> | null> {
    const until = performance.now() + FIRST_DIALS_MS;
    for (let dials = 0; dials < FIRST_DIALS_MAX && performance.now() < until; dials++) {
      const outcome = await this.#dialOnce();
      if (outcome === 'closed') break;
      if (outcome !== 'silent') return outcome;
      await this.#pause(REDIAL_MS);
    }
    return null;
  }

  /**
   * Silence may be a bad network or a sleeping computer, and is waited out for as long as a request lasts. A refusal shows that the
   * member's app has ended, so it gets only the time of a restart. A visible group never returns to a port that it has closed.
   */
  async dialAgain(isVisibleGroup: boolean): Promise<Channel<TLSSocket> | null> {
    this.#channel?.stream.destroy();
    const until = performance.now() + INVITE_REQUEST_MS;
    let refusedMs = 0;
    for (let pauseMs = REDIAL_MS; performance.now() < until; pauseMs = REDIAL_MAX_MS) {
      const since = performance.now();
      await this.#pause(pauseMs);
      const outcome = await this.#dialOnce();
      if (typeof outcome !== 'string') return outcome;
      if (this.#signal.aborted) break;
      if (outcome === 'silent') continue;
      refusedMs += performance.now() - since;
      if (isVisibleGroup || refusedMs >= REFUSED_MS) break;
    }
    return null;
  }

  async #pause(ms: number): Promise<void> {
    if (this.#signal.aborted) return;
    await waitAtMost(new Promise<void>((resolve) => (this.#endPause = resolve)), ms);
  }

  async #dialOnce(): Promise<Channel<TLSSocket> | 'closed' | 'silent'> {
    if (this.#signal.aborted) return 'closed';
    const protocols = [INVITE_REQUEST_PROTOCOL];
    const dialled = await this.#transport.dialOffering(this.#place, protocols, 0, () => true);
    if (dialled.ok) return (this.#channel = dialled.value);
    const { kind } = dialled.error;
    return kind === 'refused' || kind === 'foreign' ? 'closed' : 'silent';
  }
}
