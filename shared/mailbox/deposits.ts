/**
 * The ledger of deposits: which relay stores which records for which devices. An event counts as stored only once a relay has served it.
 */
import type { MessageId, Seq } from '../model.ts';
import { DAY_MS, type Now } from '../util/durations.ts';
import { RelayChecks } from './relay-checks.ts';
import { type Deposit, type MailState, RETENTION_MS } from './state.ts';

/** A deposit counts as expired a day before the relay may delete it, so that it is reposted in time. */
export const LIFETIME_MS = RETENTION_MS - DAY_MS;
/** A deposit lists this many of its newest events, beside its oldest. */
const DEPOSIT_EVENTS_MAX = 64;
/** How many of the newest events are remembered, so that a copy of one on another relay is recognised. */
const EVENTS_MAX = 5_000;
/** The maximum number of deposits. The oldest are evicted first, which causes reposts. */
const DEPOSITS_MAX = 2_000;

export type LetterContents = Omit<Deposit, 'createdAt' | 'event' | 'events' | 'relay'>;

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

/** The events of a deposit that lie on `relay`. */
function eventsOn(relay: string, deposit: Deposit): NonNullable<Deposit['events']> {
  const { createdAt, event: id, events = [] } = deposit;
  return [{ id, createdAt, relay: undefined }, ...events].filter(
    (event) => (event.relay ?? deposit.relay) === relay,
  );
}

export class Deposits {
  readonly #state: MailState;
  readonly #events = new Map<string, Sighting>();
  readonly #checks = new Map<string, RelayChecks>();

  constructor(state: MailState) {
    this.#state = state;
  }

  trackServed(relay: string, id: string, createdAt: number, { monotonic }: Now): void {
    const sighting = this.#sighting(id);
    this.#checksOf(relay).trackServed(id, monotonic);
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
    this.#add({ ...contents, relay: null, event: '', createdAt: 0, events: undefined });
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
    for (const [copy, relay] of [...first.relays].slice(0, copies).entries()) {
      const events = letter.events.map(({ createdAt, id, relays }) => ({
        id,
        createdAt,
        ...(!relays.has(relay) && { relay: [...relays][copy] }),
      }));
      this.#add({ ...letter.contents, relay, event: first.id, createdAt: first.createdAt, events });
    }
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
    if (added.events !== undefined) {
      const { createdAt, event: id, events = [{ id, createdAt }] } = mergeTarget;
      const byId = new Map([...events, ...added.events].map((event) => [event.id, event]));
      mergeTarget.events = [...byId.values()]
        .sort((a, b) => a.createdAt - b.createdAt)
        .slice(-DEPOSIT_EVENTS_MAX);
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

  /** The ids of the events to look up on this relay now. */
  toCheck(relay: string, now: Now): readonly string[] {
    const checks = this.#checksOf(relay);
    if (!checks.isDue(now)) return [];
    const awaited = this.#state.deposits
      .filter((deposit) => isOnRelay(deposit, now.wall))
      .flatMap((deposit) =>
        eventsOn(relay, deposit).map((event) => ({ ...event, sender: deposit.from })),
      );
    return checks.begin(awaited, now);
  }

  #checksOf(relay: string): RelayChecks {
    const checks = this.#checks.get(relay) ?? new RelayChecks();
    this.#checks.set(relay, checks);
    return checks;
  }

  resetChecks(relay: string): void {
    this.#checks.delete(relay);
  }

  trackLost(relay: string, event: string): void {
    this.#events.get(event)?.relays.delete(relay);
    this.#checksOf(relay).trackLoss();
    for (const deposit of this.#state.deposits)
      if (eventsOn(relay, deposit).some(({ id }) => id === event)) deposit.relay = null;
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
