/**
 * The ledger of deposits: which relay stores which records for which devices. An event counts as stored only once a relay has served it.
 */
import type { MessageId, Seq } from '../model.ts';
import { DAY_MS, HOUR_MS, type Now } from '../util/durations.ts';
import { type Deposit, type MailState, RETENTION_MS } from './state.ts';

/** A deposit counts as expired a day before the relay may delete it, so that it is reposted in time. */
export const LIFETIME_MS = RETENTION_MS - DAY_MS;
/** After this long, a relay is asked again whether it still has an event. */
const RECHECK_INTERVAL_MS = HOUR_MS;
/** How many of the newest events are remembered, so that a copy of one on another relay is recognised. */
const EVENTS_MAX = 5_000;
/** The maximum number of deposits. The oldest are evicted first, which causes reposts. */
const DEPOSITS_MAX = 2_000;

export type LetterContents = Omit<Deposit, 'createdAt' | 'event' | 'relay'>;

interface Sighting {
  readonly id: string;
  createdAt: number;
  readonly relays: Set<string>;
  /** Null until the event's letter is read. */
  letter: { readonly contents: LetterContents; readonly events: readonly Sighting[] } | null;
}

export function isOnRelay({ createdAt, relay }: Deposit, wall: number): boolean {
  return relay !== null && wall < createdAt + LIFETIME_MS;
}

export class Deposits {
  readonly #state: MailState;
  readonly #events = new Map<string, Sighting>();
  /** When each event was last served or requested, by relay and event id. Monotonic. */
  readonly #checkedAt = new Map<string, Map<string, number>>();

  constructor(state: MailState) {
    this.#state = state;
  }

  trackServed(relay: string, id: string, createdAt: number, { monotonic }: Now): void {
    const sighting = this.#sighting(id);
    this.#trackChecked(relay, id, monotonic);
    if (sighting.relays.has(relay)) return;
    sighting.createdAt = createdAt;
    sighting.relays.add(relay);
    this.#deposit(sighting);
  }

  /** Remembers that the Nostr events `ids` carry one letter with these contents. */
  trackLetter(ids: readonly string[], contents: LetterContents): void {
    const events = ids.map((id) => this.#sighting(id));
    for (const event of events) event.letter = { contents, events };
    if (events[0] !== undefined) this.#deposit(events[0]);
  }

  /**
   * Tracks records that were posted for some devices, but that no relay is known to hold: for example, in envelopes that this
   * peer can't open.
   */
  assumePosted(contents: LetterContents): void {
    this.#add({ ...contents, relay: null, event: '', createdAt: 0 });
  }

  #sighting(id: string): Sighting {
    const sighting = this.#events.get(id) ?? { id, createdAt: 0, relays: new Set(), letter: null };
    this.#events.set(id, sighting);
    const [oldest] = this.#events.keys();
    if (this.#events.size > EVENTS_MAX && oldest !== undefined) this.#events.delete(oldest);
    return sighting;
  }

  /**
   * Adds a deposit for each complete copy of a letter. A letter of several events has as many copies as its least replicated event. The
   * deposits name the relays of its first event.
   */
  #deposit({ letter }: Sighting): void {
    const [first] = letter?.events ?? [];
    if (letter === null || first === undefined) return;
    const copies = Math.min(...letter.events.map(({ relays }) => relays.size));
    for (const relay of [...first.relays].slice(0, copies))
      this.#add({ ...letter.contents, relay, event: first.id, createdAt: first.createdAt });
  }

  #mayMerge(existing: Deposit, added: Deposit): boolean {
    const hasSameRoute =
      existing.relay === added.relay &&
      existing.from === added.from &&
      existing.isWelcome === added.isWelcome &&
      existing.to.join() === added.to.join();
    if (!hasSameRoute || added.relay === null) return hasSameRoute;
    if (Math.floor(existing.createdAt / DAY_MS) !== Math.floor(added.createdAt / DAY_MS))
      return false;
    if (added.isWelcome && existing.event !== added.event) return false;
    // A merged deposit is checked through its oldest event (`toCheck`). Switch to an older event only if the relay is known to have
    // served the current event since startup; otherwise the current event's loss would go unnoticed.
    const isServed = this.#events.get(existing.event)?.relays.has(added.relay) === true;
    if (added.createdAt < existing.createdAt && !isServed) return false;
    // The letters before a device's refill request must stay apart from the letters that answer it.
    const isBetween = (mark: number): boolean => existing.sentAt > mark !== added.sentAt > mark;
    return !Object.values(this.#state.members).some(({ missedUpTo }) => isBetween(missedUpTo));
  }

  #add(added: Deposit): void {
    const { deposits } = this.#state;
    const mergeTarget = deposits.findLast((existing) => this.#mayMerge(existing, added));
    if (mergeTarget === undefined) {
      if (deposits.push(added) > DEPOSITS_MAX) deposits.shift();
      return;
    }
    if (added.createdAt < mergeTarget.createdAt)
      Object.assign(mergeTarget, { event: added.event, createdAt: added.createdAt });
    mergeTarget.sentAt = Math.min(mergeTarget.sentAt, added.sentAt);
    mergeTarget.ids = [...new Set([...mergeTarget.ids, ...added.ids])];
    mergeTarget.seqRanges = unionOf([...mergeTarget.seqRanges, ...added.seqRanges]);
  }

  /** Forgets the records that no device can still be missing, and merges the expired deposits. */
  prune(isKept: (id: MessageId) => boolean, firstSeq: Seq, wall: number): void {
    const all = this.#state.deposits;
    for (const deposit of all) {
      deposit.ids = deposit.ids.filter(isKept);
      deposit.seqRanges = deposit.seqRanges.filter(([, last]) => last >= firstSeq);
    }
    const hasRecords = ({ ids, seqRanges }: Deposit): boolean => ids.length + seqRanges.length > 0;
    this.#state.deposits = all.filter(
      (deposit) => isOnRelay(deposit, wall) && (deposit.isWelcome || hasRecords(deposit)),
    );
    for (const deposit of all)
      if (!isOnRelay(deposit, wall) && hasRecords(deposit)) this.assumePosted(deposit);
  }

  /**
   * The id of the next event to look up on this relay, or null. Timestamps don't show which events a relay still stores, so two deposits
   * are sampled: the oldest deposit detects early expiry, and the deposit that was recorded first detects a wiped relay.
   */
  toCheck(relay: string, now: Now): string | null {
    const live = this.#state.deposits.filter(
      (deposit) => deposit.relay === relay && isOnRelay(deposit, now.wall),
    );
    const [oldest] = live.toSorted((a, b) => a.createdAt - b.createdAt);
    const isDue = (event: string): boolean =>
      now.monotonic - (this.#checkedAt.get(relay)?.get(event) ?? -Infinity) >= RECHECK_INTERVAL_MS;
    const event = [live[0]?.event, oldest?.event].find(
      (candidate) => candidate !== undefined && isDue(candidate),
    );
    if (event === undefined) return null;
    this.#trackChecked(relay, event, now.monotonic);
    return event;
  }

  #trackChecked(relay: string, event: string, monotonic: number): void {
    const times = this.#checkedAt.get(relay) ?? new Map<string, number>();
    if (times.size >= EVENTS_MAX) times.clear();
    this.#checkedAt.set(relay, times.set(event, monotonic));
  }

  trackLost(relay: string, event: string): void {
    this.#events.get(event)?.relays.delete(relay);
    for (const deposit of this.#state.deposits)
      if (deposit.relay === relay && deposit.event === event) deposit.relay = null;
  }
}

function unionOf(seqRanges: Deposit['seqRanges']): Deposit['seqRanges'] {
  const union: [Seq, Seq][] = [];
  for (const [first, last] of seqRanges.toSorted(([a], [b]) => a - b)) {
    const before = union.at(-1);
    if (before !== undefined && first <= before[1] + 1) before[1] = Math.max(before[1], last);
    else union.push([first, last]);
  }
  return union;
}
