/**
 * The timeline built from a trace: a lane of snapshots per peer, the frames between lanes, and the narrative. Views can
 * render any instant from it. It is mutated in place and only grows, so a view may hold a reference.
 */
import type { PeerId } from '../model.ts';
import { Audit } from './audit.ts';
import type {
  Timestamped,
  TracedDelivery,
  DiagramData,
  TracedFrame,
  FrameOutcome,
  HealthSample,
  Lane,
  ActivitySpan,
  ConnectionFault,
} from './diagram.ts';
import type {
  ConnectionCondition,
  EventOfPeer,
  TracedEntry,
  TraceEvent,
  FrameContent,
  CheckResult,
  TracedFailure,
} from './events.ts';
import { JourneyTracker } from './journeys.ts';
import { type NarrativeItem, Narrator } from './narrative.ts';
import type { OrderViolation } from './order-checker.ts';
import { type PeerSnapshot, EMPTY_PEER_SNAPSHOT, snapshotChanges } from './peer-snapshot.ts';
import { type Turn, PeriodDetector, isProgramEvent } from './program.ts';
import type { WaitingTimer } from './timers.ts';

export type { TracedFrame, Lane } from './diagram.ts';

interface MutableFrame extends TracedFrame {
  isQuiet: boolean;
  end: FrameOutcome | null;
}

interface MutableLane extends Lane {
  isTraced: boolean;
  readonly snapshots: PeerSnapshot[];
  readonly spans: ActivitySpan[];
  readonly healthSamples: HealthSample[];
  readonly deliveries: TracedDelivery[];
}

/** Routine is shown too for this long before the judge's failure, in milliseconds. */
const UNFOLDED_MS = 1_000;
/** A flood must not block the page, so that time ends after this many turns. */
const UNFOLDED_TURNS_MAX = 200;

export class TraceTimeline implements DiagramData {
  readonly #narrator = new Narrator(this);
  readonly #lanes: MutableLane[] = [];
  /** Ascending by id. */
  readonly lanes: readonly Lane[] = this.#lanes;
  /** In the order in which they were sent. */
  readonly frames: readonly TracedFrame[] = [];
  readonly narrative: readonly NarrativeItem[] = this.#narrator.narrative;
  readonly journeys = new JourneyTracker(this);
  /** The invariant checkers' results, oldest first. Empty if no checker runs. */
  readonly checkResults: readonly Timestamped<CheckResult>[] = [];
  /** Injected connection faults, oldest first. */
  readonly connectionFaults: readonly ConnectionFault[] = [];
  /** Times of notable events, ascending. */
  readonly moments: readonly number[] = [];
  /** Times at which any frame was sent or delivered, heartbeats included. */
  readonly frameTimes: readonly number[] = [];
  /** Where single-stepping stops: the times at which a frame was delivered or lost, or the narrative advanced. */
  readonly stops: readonly number[] = [];
  /** Time of the newest event. */
  until = 0;
  /** The peers are a program that the judge runs, so nothing that is known about Lockstep holds for them. */
  isProgram = false;
  /** A program's turns, oldest first. */
  readonly turns: readonly Turn[] = this.#narrator.turns.all;
  /** The types of a program's messages, numbered in the order of their first use. */
  readonly messageTypes: ReadonlyMap<string, number> = new Map();
  /** The judge's reason to fail the run. */
  failure: TracedFailure | null = null;
  /** From this time on, no turn or frame is left out as routine; Infinity without a failure. */
  unfoldedFrom = Infinity;
  readonly #audit = new Audit();
  readonly #periods = new PeriodDetector();
  readonly #frames = new Map<number, MutableFrame>();
  /** The information already sent, keyed by sender and receiver; used to detect repetitions. */
  readonly #alreadySent = new Map<string, Map<string, number>>();

  /** Adds the next event of the trace. */
  readonly apply = (event: TraceEvent): void => {
    this.until = event.at;
    this.isProgram ||= isProgramEvent(event);
    if (event.kind === 'begins') this.#periods.restart(event.peer);
    if (event.kind === 'begins' || event.kind === 'seems') this.#addLane(event);
    const before = 'peer' in event ? this.lane(event.peer)?.snapshots.at(-1) : undefined;
    switch (event.kind) {
      case 'sent':
        this.#applySent(event);
        break;
      case 'arrived':
      case 'lost':
        this.#applyOutcome(event);
        break;
      case 'splits':
        for (const lane of this.#lanes) {
          const side = event.sides.findIndex((ids) => ids.includes(lane.id));
          addSnapshot(lane, event.at, { side: Math.max(0, side) });
        }
        break;
      case 'judged':
        (this.checkResults as Timestamped<CheckResult>[]).push(event);
        break;
      case 'treats':
        (this.connectionFaults as ConnectionFault[]).push(event);
        break;
      case 'notes':
        break;
      case 'fails':
        if (this.failure === null) this.#unfoldBefore(event.at);
        this.failure ??= event;
        break;
      default:
        this.#applyOfPeer(event, before ?? EMPTY_PEER_SNAPSHOT);
    }
    this.journeys.apply(event);
    const changesBefore = this.#narrator.changes;
    this.#narrate(event, before);
    const isNotableFrame = 'frame' in event && this.frame(event.frame)?.isQuiet === false;
    const isStop =
      this.#narrator.changes > changesBefore || (isNotableFrame && event.kind !== 'sent');
    if (isStop) appendDistinct(this.stops, event.at);
    if (isStop || isNotableFrame) appendDistinct(this.moments, event.at);
    if (isStop || 'frame' in event || event.kind === 'wakes')
      appendDistinct(this.frameTimes, event.at);
  };

  /** The first violation of the order that the events themselves show. */
  get violation(): OrderViolation | null {
    return this.#audit.violation;
  }

  /** When the run goes wrong, by the judge's word or by its events, and the peers that are involved. */
  get fault(): { readonly at: number; readonly peers: readonly PeerId[] } | null {
    const { failure, violation } = this;
    if (failure !== null || violation === null) return failure;
    const { at, peer } = violation.delivery;
    return { at, peers: 'earlier' in violation ? [peer, violation.earlier.peer] : [peer] };
  }

  /** A program's timers that wait at the end of the trace. */
  waitingTimers(peer: PeerId): readonly WaitingTimer[] {
    return this.#narrator.turns.timers.waitingAt(peer);
  }

  lane(id: PeerId): Lane | undefined {
    return this.#lanes.find((lane) => lane.id === id);
  }

  /** A peer's display name; its id if it has no lane. */
  readonly nameOf = (id: PeerId): string => this.lane(id)?.name ?? String(id);

  frame(number: number): TracedFrame | undefined {
    return this.#frames.get(number);
  }

  /** The frames sent from `since` to `until`, both inclusive, the oldest first. */
  framesSent(since: number, until = Infinity): readonly TracedFrame[] {
    const first = partitionPoint(this.frames, ({ sentAt }) => sentAt >= since);
    const end = partitionPoint(this.frames, ({ sentAt }) => sentAt > until);
    return this.frames.slice(first, end);
  }

  stopAfter(at: number): number | undefined {
    return this.stops[partitionPoint(this.stops, (stop) => stop > at)];
  }

  stopBefore(at: number): number | undefined {
    return this.stops[partitionPoint(this.stops, (stop) => stop >= at) - 1];
  }

  #applyOfPeer(event: EventOfPeer, before: PeerSnapshot): void {
    const lane = this.lane(event.peer) as MutableLane | undefined;
    if (lane === undefined) return;
    if (event.kind === 'hears') lane.healthSamples.push(event);
    addSnapshot(lane, event.at, snapshotChanges(event, before));
    const isWrong = this.#audit.apply(event, (lane.snapshots.at(-1) ?? before).log);
    if (event.kind !== 'delivers') return;
    lane.deliveries.push({ at: event.at, seq: event.seq, text: event.text, isWrong });
  }

  #narrate(event: TraceEvent, before: PeerSnapshot | undefined): void {
    if (!this.isProgram) return this.#narrator.apply(event, before);
    this.#narrator.applyOfProgram(event, before);
    // A periodic message is shown if its receiver does something new because of it.
    const turn = this.turns.at(-1);
    if (turn?.isQuiet === false && turn.cause.kind === 'message')
      (turn.cause.frame as MutableFrame).isQuiet = false;
  }

  #unfoldBefore(at: number): void {
    const tooEarly = this.turns.at(-UNFOLDED_TURNS_MAX - 1)?.at ?? -Infinity;
    this.unfoldedFrom = Math.max(at - UNFOLDED_MS, tooEarly + 1);
    for (const frame of this.#frames.values())
      if ((frame.end?.at ?? at) >= this.unfoldedFrom) frame.isQuiet = false;
  }

  #addLane({ kind, peer, name, key }: Extract<TraceEvent, { kind: 'begins' | 'seems' }>): void {
    const isTraced = kind === 'begins';
    const existing = this.lane(peer) as MutableLane | undefined;
    if (existing !== undefined) {
      // A peer may start or stop sharing its trace.
      existing.isTraced = isTraced;
      return;
    }
    this.#lanes.push({
      id: peer,
      key,
      name,
      isTraced,
      snapshots: [],
      spans: [],
      healthSamples: [],
      deliveries: [],
    });
    this.#lanes.sort((a, b) => a.id - b.id);
  }

  #applySent({ at, frame, from, to, content, due }: Extract<TraceEvent, { kind: 'sent' }>): void {
    const isQuiet = this.#isQuiet(at, from, to, content);
    const open = { number: frame, from, to, sentAt: at, due, content, isQuiet, end: null };
    if (content.kind === 'foreign' && !this.messageTypes.has(content.type))
      (this.messageTypes as Map<string, number>).set(content.type, this.messageTypes.size);
    if (isEpochOpener(content)) this.#markAnnouncementQuiet(at, from, to);
    this.#frames.set(frame, open);
    (this.frames as TracedFrame[]).push(open);
  }

  /** A new leader sends its announcement and its first entry together; the redundant announcement is marked quiet. */
  #markAnnouncementQuiet(at: number, from: PeerId, to: PeerId): void {
    for (let i = this.frames.length - 1; this.frames[i]?.sentAt === at; i--) {
      const frame = this.frames[i] as MutableFrame;
      const isSame = frame.from === from && frame.to === to;
      if (isSame && frame.content.kind === 'coordinator') frame.isQuiet = true;
    }
  }

  #applyOutcome(event: Extract<TraceEvent, { kind: 'arrived' | 'lost' }>): void {
    const frame = this.#frames.get(event.frame);
    if (frame === undefined) return;
    const byHand = event.kind === 'lost' && event.byHand;
    frame.end = { at: event.at, fate: event.kind, byHand };
    // After a loss, a retransmission counts as new information.
    if (event.kind === 'lost') this.#alreadySent.delete(`${frame.from} ${frame.to}`);
  }

  /** Whether a frame carries no new information for its receiver. */
  #isQuiet(at: number, from: PeerId, to: PeerId, content: FrameContent): boolean {
    if (content.kind === 'foreign')
      return this.#periods.track({ at, from, to }, content) && at < this.unfoldedFrom;
    const direction = `${from} ${to}`;
    const lastSent = this.#alreadySent.get(direction) ?? new Map<string, number>();
    this.#alreadySent.set(direction, lastSent);
    const isNews = (what: string, value: number): boolean => {
      const before = lastSent.get(what);
      lastSent.set(what, value);
      return value !== before;
    };
    const areNews = (cells: readonly TracedEntry[]): boolean =>
      cells.filter(({ seq, epoch }) => isNews(`entry ${seq}`, epoch[0])).length > 0;
    switch (content.kind) {
      case 'heartbeat':
      case 'addresses':
      // A `behind` frame also requests the missing entries.
      case 'behind':
        return true;
      case 'coordinator': {
        isNews('leads', at);
        // A freshly started peer has no followers, and a receiver with an established leader ignores it.
        const receiver = this.lane(to)?.snapshots.at(-1)?.status;
        return !content.established && receiver?.established === true;
      }
      case 'accept': {
        const isFinal = isNews('final', content.final);
        if (content.cells.length === 0) return !isFinal || !isNews('leads', at);
        return !areNews(content.cells);
      }
      case 'entries':
        return !areNews(content.cells);
      case 'ack':
        return !isNews('stored', content.seq);
      default:
        return false;
    }
  }
}

/** Whether a frame carries only a leader's first entry of its epoch. */
export function isEpochOpener(content: FrameContent): boolean {
  return (
    content.kind === 'accept' &&
    content.cells.length === 1 &&
    content.cells[0]?.content.kind === 'leader'
  );
}

function appendDistinct(times: readonly number[], at: number): void {
  if (times.at(-1) !== at) (times as number[]).push(at);
}

/** Records a changed snapshot, valid from `at` on. */
function addSnapshot(
  { snapshots, spans }: MutableLane,
  at: number,
  changes: Partial<PeerSnapshot>,
): void {
  if (Object.keys(changes).length === 0) return;
  const before = snapshots.at(-1);
  const snapshot: PeerSnapshot = { ...(before ?? EMPTY_PEER_SNAPSHOT), ...changes, at };
  if (before?.at === at) snapshots.pop();
  snapshots.push(snapshot);
  if (spans.at(-1)?.from === at) spans.pop();
  const { doing, side } = snapshot;
  const last = spans.at(-1);
  if (last?.doing !== doing || last.side !== side) spans.push({ from: at, doing, side });
}

/** A peer's snapshot at this time; undefined before its first. */
export function snapshotAt({ snapshots }: Lane, at: number): PeerSnapshot | undefined {
  return snapshots[partitionPoint(snapshots, (snapshot) => snapshot.at > at) - 1];
}

/** The turns from `since` to `until`, both inclusive. */
export function turnsBetween(
  { turns }: TraceTimeline,
  since: number,
  until: number,
): readonly Turn[] {
  const first = partitionPoint(turns, ({ at }) => at >= since);
  return turns.slice(
    first,
    partitionPoint(turns, ({ at }) => at > until),
  );
}

/** A program's deliveries up to this time. */
export function deliveriesAt({ deliveries }: Lane, at: number): readonly TracedDelivery[] {
  return deliveries.slice(
    0,
    partitionPoint(deliveries, (delivery) => delivery.at > at),
  );
}

/** The checkers' result as of this time; undefined if no checker runs. */
export function checkResultAt(
  { checkResults }: TraceTimeline,
  at: number,
): CheckResult | undefined {
  return checkResults[partitionPoint(checkResults, (checkResult) => checkResult.at > at) - 1];
}

/** The injected fault in one direction of a connection at this time. */
export function conditionAt(
  { connectionFaults }: TraceTimeline,
  from: PeerId,
  to: PeerId,
  at: number,
): ConnectionCondition {
  const last = connectionFaults.findLast(
    (fault) => fault.at <= at && fault.from === from && fault.to === to,
  );
  return last?.how ?? 'whole';
}

/** Binary search for the first item that satisfies the predicate, which must hold for all later items too. */
export function partitionPoint<T>(items: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (predicate(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The latest stop up to this time; 0 if there is none. */
export function lastStop({ stops }: Pick<TraceTimeline, 'stops'>, at: number): number {
  return stops[partitionPoint(stops, (stop) => stop > at) - 1] ?? 0;
}
