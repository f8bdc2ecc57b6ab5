/** The transport between a browser on the site and a member's computer: Noise inside a WebRTC data channel. */
import { err, ok, type Result } from '../../../../shared/util/result.ts';
import type { Address } from '../../../util/addresses.ts';
import { monotonicNow } from '../../../util/clock.ts';
import type { NoiseRole } from '../noise/handshake.ts';
import type { Channel, DialFailure, Transport, TransportOwner } from '../transport.ts';
import { trimCandidates } from './candidates.ts';
import { OfferBackoff } from './offer-backoff.ts';
import type { PeerConnection, PeerConnections, WebRtcOptions } from './peer-connections.ts';
import type { IncomingOffer, Signalling } from './signalling.ts';

/** Timeout for opening the data channel: the answer must arrive, and ICE, DTLS and SCTP must complete. */
const OPEN_MS = 15_000;
/** The most connections whose offer has been answered but whose data channel is not open yet. */
const OPENING_MAX = 8;
/** A placeholder address for whichever member's computer answers the offer. */
const ANY_COMPUTER: Address = { host: 'webrtc.invalid', port: 1 };

const silent = (why: string): Result<never, DialFailure> => err({ kind: 'silent', why });

/** A browser uses only the WebRTC transport. A computer keeps its usual transport, and also answers WebRTC offers. */
export function withWebRtc(
  createBase: () => Transport,
  { connections, role }: WebRtcOptions,
  signalling: Signalling,
): Transport {
  const webRtc = new WebRtcTransport(connections, signalling);
  if (role === 'offerer') return webRtc;
  const transport = createBase();
  return {
    listen: async (at, owner) => {
      const listening = await transport.listen(at, owner);
      if (listening.ok) await webRtc.listen(at, owner);
      return listening;
    },
    dial: (to, ...rest) => transport.dial(to, ...rest),
    locate: (addresses) => transport.locate?.(addresses) ?? null,
    close: async () => void (await Promise.all([webRtc.close(), transport.close()])),
  };
}

export class WebRtcTransport implements Transport {
  readonly gateway = ANY_COMPUTER;
  readonly #connections: PeerConnections;
  readonly #signalling: Signalling;
  readonly #backoff = new OfferBackoff();
  readonly #closing = new AbortController();
  readonly #opening = new Set<PeerConnection>();
  /** A dial is under way, or its channel is open. */
  #isBusy = false;

  constructor(connections: PeerConnections, signalling: Signalling) {
    this.#connections = connections;
    this.#signalling = signalling;
  }

  /** Signalling needs no address, so this transport advertises none. The returned port is a placeholder for the peer's metadata. */
  readonly listen: Transport['listen'] = ({ host, port }, owner) => {
    this.#signalling.setAnswerer((offer) => this.#answer(offer, owner));
    return Promise.resolve(ok({ host, port: port === 0 ? 1 : port, address: '' }));
  };

  /** Fails at once, and sends nothing, unless an offer is due. */
  async dial(): Promise<Result<Channel, DialFailure>> {
    const { canOffer, demand } = this.#signalling;
    const begun = { now: monotonicNow(), demand, returns: this.#connections.resumeCount };
    if (this.#isBusy || !canOffer || !this.#backoff.isDue(begun)) return silent('no offer is due');
    this.#isBusy = true;
    const channel = await this.#offer();
    const openedAt = monotonicNow();
    const end = (): void => {
      this.#isBusy = false;
      this.#backoff.onAttemptEnded(begun, monotonicNow() - openedAt);
    };
    if (channel.ok) channel.value.stream.once('close', end);
    else end();
    return channel;
  }

  close(): Promise<void> {
    if (!this.#closing.signal.aborted) this.#signalling.setAnswerer(null);
    this.#closing.abort();
    for (const connection of this.#opening) connection.close();
    return Promise.resolve();
  }

  async #offer(): Promise<Result<Channel, DialFailure>> {
    const createdConnections: PeerConnection[] = [];
    const answer = await this.#signalling.exchange({
      createSdp: () => (createdConnections[0] = this.#connections.offer()).description,
      attempt: this.#backoff.failures,
      signal: this.#closing.signal,
    });
    const [connection] = createdConnections;
    if (connection === undefined || answer === null || this.#closing.signal.aborted) {
      connection?.close();
      return silent('no computer answers');
    }
    connection.accept(trimCandidates(answer));
    return this.#secure(connection, 'initiator', 'a computer');
  }

  async #answer({ sdp, source }: IncomingOffer, owner: TransportOwner): Promise<string | null> {
    if (this.#opening.size >= OPENING_MAX || this.#closing.signal.aborted) return null;
    const slot = owner.enter(source, () => connection.close());
    if (slot === null) return null;
    const connection = this.#connections.answer(trimCandidates(sdp));
    void this.#secure(connection, 'responder', 'a browser').then((channel) => {
      if (channel.ok) owner.accepted(channel.value, slot);
      else slot.release();
    });
    return connection.description;
  }

  async #secure(
    connection: PeerConnection,
    role: NoiseRole,
    address: string,
  ): Promise<Result<Channel, DialFailure>> {
    this.#opening.add(connection);
    const timer = setTimeout(() => connection.close(), OPEN_MS);
    const [pipe, { securePipe }] = await Promise.all([
      connection.pipe,
      import('../noise/secure-pipe.ts'),
    ]);
    clearTimeout(timer);
    const secured = pipe === null ? silent('no route') : await securePipe(pipe, role);
    this.#opening.delete(connection);
    if (!secured.ok) return secured;
    return ok({ ...secured.value, address, route: () => ({ kind: 'direct' }) });
  }
}
