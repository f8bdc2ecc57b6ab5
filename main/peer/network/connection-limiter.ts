/**
 * How many strangers may stand in the door, for each place they come from and together. A stranger is a
 * connection whose other end has not proven who it is. Where too many come at once the oldest goes, since an
 * honest peer needs a fraction of a second; where too many come one after the other, the next is sent away
 * before it costs anything. The more somebody has called lately, the sooner he is sent away: so people who come for the
 * first time get in while somebody calls from a thousand addresses. Links that are up are no strangers, and feel nothing of
 * all this.
 */
import { TokenBucket } from '../../../shared/token-bucket.ts';
import { isIPv6 } from './ip.ts';
import {
  KEPT_FOR_KNOWN,
  KNOWN_AFTER_MS,
  KNOWN_PLACES_MAX,
  LATELY_MS,
  PLACES_MAX,
  STRANGER_BYTES_A_CALL,
  STRANGER_CALLS_MAX,
  STRANGERS_A_SECOND,
  STRANGERS_A_SECOND_FROM_ONE,
  STRANGERS_AT_ONCE,
  STRANGERS_AT_ONCE_FROM_ONE,
  YIELDED_MAX,
} from './limits.ts';

/** A stranger in the door. */
export interface Guest {
  /**
   * The stranger has proven who it is, or is gone. May be called for both. `bytes`: all that a gone stranger has sent, if the
   * carrier knows.
   */
  readonly leave: (bytes?: number) => void;
}

interface Stranger {
  readonly place: Place;
  readonly close: () => void;
}

/** A place that strangers come from. */
class Place {
  /** Strangers from this place in the door. */
  here = 0;
  readonly bucket: TokenBucket;
  #calls = 0;
  #at: number;

  constructor(now: number) {
    this.bucket = TokenBucket.perSecond(STRANGERS_A_SECOND_FROM_ONE, now);
    this.#at = now;
  }

  /** Calls of the last seconds, let in or not. The longer ago, the less a call counts. */
  lately(now: number): number {
    this.#calls *= Math.exp((this.#at - now) / LATELY_MS);
    this.#at = now;
    return this.#calls;
  }

  called(count: number): void {
    this.#calls += count;
  }
}

/** The strangers of one listener. */
export class ConnectionLimiter {
  readonly #now: () => number;
  /** Oldest first. */
  readonly #strangers = new Set<Stranger>();
  /** By name. Those that have called last come last. */
  readonly #places = new Map<string, Place>();
  /** Addresses of people who have proven who they are. Those that were here last come last. */
  readonly #known = new Set<string>();
  readonly #bucket: TokenBucket;

  /** `now`: a monotonic clock, milliseconds. */
  constructor(now: () => number) {
    this.#now = now;
    this.#bucket = TokenBucket.perSecond(STRANGERS_A_SECOND, now());
  }

  /** Somebody comes from `address`; null if there have been too many. `close` makes it go. */
  enter(address: string, close: () => void): Guest | null {
    const now = this.#now();
    const isKnown = this.#known.has(address);
    const place = this.#placeOf(isKnown ? address : placeName(address), now);
    const kept = isKnown ? 0 : KEPT_FOR_KNOWN + Math.min(YIELDED_MAX, place.lately(now));
    place.called(1);
    // The pace of one place first: it must not use up what is there for all.
    if (!place.bucket.tryTake(1, now) || !this.#bucket.tryTake(1, now, kept)) return null;
    if (place.here >= STRANGERS_AT_ONCE_FROM_ONE) this.#sendAway(place);
    else if (this.#strangers.size >= STRANGERS_AT_ONCE) this.#sendAway(this.#busiest());
    const stranger = { place, close };
    this.#strangers.add(stranger);
    place.here++;
    let leftAt: number | null = null;
    return {
      leave: (bytes = 0) => {
        this.#leave(stranger);
        leftAt ??= this.#now();
        // Strangers who prove nothing are cut at once. So somebody whose channel was open for longer has proven something.
        if (this.#now() - leftAt >= KNOWN_AFTER_MS) this.#remember(address);
        else this.#charge(place, bytes);
      },
    };
  }

  #leave(stranger: Stranger): void {
    if (this.#strangers.delete(stranger)) stranger.place.here--;
  }

  /** Counts the bytes of a stranger as further calls of its place. */
  #charge(place: Place, bytes: number): void {
    const calls = Math.min(STRANGER_CALLS_MAX, Math.floor(bytes / STRANGER_BYTES_A_CALL));
    place.called(calls);
    this.#bucket.drain(calls);
  }

  #remember(address: string): void {
    this.#known.delete(address);
    this.#known.add(address);
    const [first = ''] = this.#known;
    if (this.#known.size > KNOWN_PLACES_MAX) this.#known.delete(first);
  }

  #sendAway(place: Place): void {
    for (const stranger of this.#strangers) {
      if (stranger.place !== place) continue;
      this.#leave(stranger);
      stranger.close();
      return;
    }
  }

  /** The place that most strangers are from; of several the one whose stranger has been here for the longest. */
  #busiest(): Place {
    const places = [...this.#strangers].map(({ place }) => place);
    return places.reduce((a, b) => (b.here > a.here ? b : a));
  }

  #placeOf(name: string, now: number): Place {
    const place = this.#places.get(name) ?? new Place(now);
    this.#places.delete(name);
    this.#places.set(name, place);
    const [first = ''] = this.#places.keys();
    if (this.#places.size > PLACES_MAX) this.#places.delete(first);
    return place;
  }
}

/** One household has one IPv4 address, or all IPv6 addresses with the same first half. */
function placeName(address: string): string {
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(address)?.[1];
  if (mapped !== undefined) return mapped;
  if (!isIPv6(address)) return address;
  const [before, after] = address.split('::').map((part) => part.split(':').filter(Boolean));
  const [first = [], last = []] = [before, after];
  const zeros = Array<string>(Math.max(0, 8 - first.length - last.length)).fill('0');
  return [...first, ...zeros, ...last].slice(0, 4).join(':');
}
