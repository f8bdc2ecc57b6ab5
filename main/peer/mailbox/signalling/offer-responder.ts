/**
 * A computer's side of WebRTC signalling: validates the SDP offers on the relays, waits for its turn, and answers unless another computer
 * already has.
 */
import { allSince, type TimeRange } from '../../../../shared/util/time-ranges.ts';
import { KeyedTokenBuckets } from '../../../../shared/util/token-bucket.ts';
import { hexOf } from '../../../util/bytes.ts';
import { monotonicNow, wallNow } from '../../../util/clock.ts';
import type {
  OutgoingEvent,
  RelayEvent,
  RelayListener,
  Relays,
  RelaySubscription,
} from '../../network/nostr-relays.ts';
import type { OfferHandler } from '../../network/webrtc/signalling.ts';
import { openWithKey, type Sealer } from '../../sealing/envelope.ts';
import type { MailIdentity } from '../../sealing/mail-identity.ts';
import type { SignallingDirectory } from './signalling-directory.ts';
import { decodeOffer, type SdpOffer, offerKeyOf, openAnswer, sealAnswer } from './signals.ts';

/** An offer is stale if its time differs from this computer's clock by more than this. */
const OFFER_AGE_MS_MAX = 60_000;
/** The stagger between computers: the nth waits n times this long before it answers. */
const STAGGER_MS = 3_000;
/** After this long the browser has given up. */
const ANSWER_TIMEOUT_MS = 13_000;
/** A new subscription looks back this far, to catch an offer that was posted just before the subscription opened. */
const LOOK_BACK_MS = 5_000;
/**
 * Answers have priority over all mail, so no source of offers may use up a relay's rate limit. All holders of invites count as one
 * source.
 */
const GUEST_LIMITS = { capacity: 5, rate: 2 / 60 };
const MEMBER_LIMITS = { capacity: 4, rate: 1 / 60 };
const GUESTS = 'invited';

export interface SignallingDeps {
  readonly directory: SignallingDirectory;
  readonly keys: Pick<MailIdentity, 'signer'>;
  readonly relays: Relays;
  readonly sealer: Sealer;
}

/** A relay listener for new events only, which ignores the relays' progress and status. */
export function liveListener(event: RelayListener['event']): RelayListener {
  const unread = (): readonly TimeRange[] => [allSince(wallNow() - LOOK_BACK_MS)];
  const ignore = (): void => undefined;
  return { event, unread, served: ignore, synced: ignore, changed: ignore };
}

export class OfferResponder {
  readonly #deps: SignallingDeps;
  #answerer: OfferHandler | null = null;
  #subscription: RelaySubscription | null = null;
  #filter = '';
  /** The replay cache: until when each accepted offer could be replayed, by its reply key. */
  readonly #seen = new Map<string, number>();
  readonly #guestRate = new KeyedTokenBuckets<string>(GUEST_LIMITS);
  readonly #memberRates = new KeyedTokenBuckets<string>(MEMBER_LIMITS);
  /** The offers that nobody has answered yet, each with the function that drops it. */
  readonly #waiting = new Map<SdpOffer, () => void>();

  constructor(deps: SignallingDeps) {
    this.#deps = deps;
  }

  setAnswerer(answerer: OfferHandler | null): void {
    this.#answerer = answerer;
  }

  refresh(): void {
    const { directory, relays } = this.#deps;
    const memberTag = directory.memberTag();
    if (memberTag === null) return;
    const tags = [memberTag, ...directory.openInvites().map(({ tag }) => tag)];
    const filter = { relays: directory.relays(), authors: [], tags };
    if (JSON.stringify(filter) === this.#filter) return;
    this.#filter = JSON.stringify(filter);
    this.#subscription?.update(filter);
    this.#subscription ??= relays.subscribe(
      filter,
      liveListener((event) => this.#receive(event)),
    );
  }

  close(): void {
    this.#subscription?.close();
    for (const drop of this.#waiting.values()) drop();
  }

  #receive(event: RelayEvent): void {
    for (const [{ replyKey }, drop] of this.#waiting)
      if (openAnswer(replyKey, event.content) !== null) drop();
    const opened = this.#open(event);
    const offer = opened === null ? null : decodeOffer(opened.content);
    if (opened !== null && offer !== null && this.#tryAccept(offer, opened.source))
      this.#answerInTurn(offer, opened.source, event.tag);
  }

  /** Null unless the event is from a current member, or from the holder of an open invite. */
  #open(event: RelayEvent): { readonly content: Uint8Array; readonly source: string } | null {
    const { directory, sealer } = this.#deps;
    const invite = directory.openInvites().find(({ tag }) => tag === event.tag);
    if (invite !== undefined) {
      const content = openWithKey(offerKeyOf(invite), event.content);
      return content === null ? null : { content, source: GUESTS };
    }
    const devices = directory.members().filter(({ nostr }) => nostr === event.author);
    const opened = devices.length === 0 ? null : sealer.open(event.content);
    if (opened?.ok !== true || !devices.some(({ box }) => box === opened.value.box)) return null;
    return { content: opened.value.content, source: opened.value.box };
  }

  /** False for an offer that is stale, replayed, or over its source's rate. */
  #tryAccept({ replyKey, sentAt }: SdpOffer, source: string): boolean {
    const id = hexOf(replyKey);
    const now = wallNow();
    for (const [old, until] of this.#seen) if (until < now) this.#seen.delete(old);
    if (Math.abs(now - sentAt) > OFFER_AGE_MS_MAX || this.#seen.has(id)) return false;
    const rates = source === GUESTS ? this.#guestRate : this.#memberRates;
    if (!rates.tryTake(source, 1, monotonicNow())) return false;
    this.#seen.set(id, sentAt + OFFER_AGE_MS_MAX);
    return true;
  }

  #answerInTurn(offer: SdpOffer, source: string, tag: string | null): void {
    const { directory, keys, relays } = this.#deps;
    const dropped = new AbortController();
    const { signal } = dropped;
    const drop = (): void => {
      dropped.abort();
      for (const timer of timers) clearTimeout(timer);
      this.#waiting.delete(offer);
    };
    const build = async (): Promise<OutgoingEvent | null> => {
      const sdp = (await this.#answerer?.({ sdp: offer.sdp, source })) ?? null;
      if (sdp === null || signal.aborted) return null;
      return { signer: keys.signer, tag, content: sealAnswer(offer.replyKey, sdp) };
    };
    const post = (): void =>
      void relays.post({ relays: directory.relays(), priority: () => 'answer', signal, build });
    const { of, place } = directory.answerOrder();
    const staggerIndex = (place + of - (offer.attempt % of)) % of;
    const timers = [
      setTimeout(post, staggerIndex * STAGGER_MS),
      setTimeout(drop, ANSWER_TIMEOUT_MS),
    ];
    this.#waiting.set(offer, drop);
  }
}
