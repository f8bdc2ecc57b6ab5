/** `Signalling` through the group's relays. A browser subscribes only while it waits for an answer. */
import { KEY_BYTES } from '../../../../shared/protocol/wire/key.ts';
import { wallNow } from '../../../util/clock.ts';
import { secureRandomBytes } from '../../keys/identity.ts';
import type { OutgoingEvent } from '../../network/nostr-relays.ts';
import type { WebRtcOptions } from '../../network/webrtc/peer-connections.ts';
import type { OfferHandler, OutgoingOffer, Signalling } from '../../network/webrtc/signalling.ts';
import { sealWithKey } from '../../sealing/envelope.ts';
import { liveListener, OfferResponder, type SignallingDeps } from './offer-responder.ts';
import { encodeOffer, offerKeyOf, openAnswer } from './signals.ts';

/** How long an offer waits for the rate limit, and then for its answer. */
const POST_TIMEOUT_MS = 30_000;
const ANSWER_TIMEOUT_MS = 15_000;
/** An offer is sealed for at most this many computers. */
const RECIPIENTS_MAX = 200;

export class MailSignalling implements Signalling {
  readonly #deps: SignallingDeps;
  readonly #responder: OfferResponder | null;
  readonly #closing = new AbortController();
  #demand = 0;

  constructor(deps: SignallingDeps, role: WebRtcOptions['role']) {
    this.#deps = deps;
    this.#responder = role === 'answerer' ? new OfferResponder(deps) : null;
  }

  get canOffer(): boolean {
    const { computers, ownInvite, relays } = this.#deps.directory;
    return relays().length > 0 && (computers().length > 0 || ownInvite() !== null);
  }

  get demand(): number {
    return this.#demand;
  }

  /** Raises `demand`. Call it when a letter is posted or received, since a computer may then be online, or a file may be waiting. */
  trackActivity(): void {
    this.#demand++;
  }

  setAnswerer(answerer: OfferHandler | null): void {
    this.#responder?.setAnswerer(answerer);
  }

  /** The group's relays or invites may have changed. */
  refresh(): void {
    this.#responder?.refresh();
  }

  close(): void {
    this.#closing.abort();
    this.#responder?.close();
  }

  exchange({ attempt, createSdp, signal }: OutgoingOffer): Promise<string | null> {
    const { directory, keys, relays } = this.#deps;
    const { seal, tag } = this.#addressee();
    const replyKey = secureRandomBytes(KEY_BYTES);
    const signals = [signal, this.#closing.signal];
    const finished = new AbortController();
    if (tag === null || signals.some(({ aborted }) => aborted)) return Promise.resolve(null);
    return new Promise((resolve) => {
      const finish = (answer: string | null): void => {
        if (finished.signal.aborted) return;
        finished.abort();
        clearTimeout(timer);
        subscription.close();
        for (const source of signals) source.removeEventListener('abort', giveUp);
        resolve(answer);
      };
      const giveUp = (): void => finish(null);
      let timer = setTimeout(giveUp, POST_TIMEOUT_MS);
      for (const source of signals) source.addEventListener('abort', giveUp);
      const subscription = relays.subscribe(
        { relays: directory.relays(), authors: [], tags: [tag] },
        liveListener(({ content }) => {
          const answer = openAnswer(replyKey, content);
          if (answer !== null) finish(answer);
        }),
      );
      const build = async (): Promise<OutgoingEvent | null> => {
        const sdp = finished.signal.aborted ? null : await createSdp();
        if (sdp === null || finished.signal.aborted) return null;
        clearTimeout(timer);
        timer = setTimeout(giveUp, ANSWER_TIMEOUT_MS);
        const content = seal(encodeOffer({ replyKey, sentAt: wallNow(), attempt, sdp }));
        return { signer: keys.signer, tag, content };
      };
      void relays
        .post({
          relays: directory.relays(),
          priority: () => 'offer',
          signal: finished.signal,
          build,
        })
        .then((posted) => posted ?? giveUp());
    });
  }

  #addressee(): { readonly tag: string | null; readonly seal: (offer: Uint8Array) => Uint8Array } {
    const { directory, sealer } = this.#deps;
    const invite = directory.ownInvite();
    if (invite !== null)
      return { tag: invite.tag, seal: (offer) => sealWithKey(offerKeyOf(invite), offer) };
    const boxes = directory.computers().map(({ box }) => box);
    return {
      tag: directory.memberTag(),
      seal: (offer) => sealer.seal(offer, boxes.slice(0, RECIPIENTS_MAX)),
    };
  }
}
