/**
 * One run of a plan, on simulated time and without I/O. Its driver calls `next` for an event, hands that to the peer's
 * program, and calls `answer` with the program's line, until `next` returns null. The same plan and the same answers
 * give the same run.
 */
import type { PeerId } from '../model.ts';
import type { TraceEvent, TraceListener } from '../trace/events.ts';
import { OrderChecker } from '../trace/order-checker.ts';
import { must } from '../util/assert.ts';
import { MinHeap } from '../util/min-heap.ts';
import {
  type ExplainedFailure,
  type Failure,
  leaderFailure,
  lossFailure,
  type Misbehaviour,
  misbehaviour,
  orderFailure,
} from './failure.ts';
import { FaultSchedule, type Happening } from './fault-schedule.ts';
import { FloodGuard } from './flood-guard.ts';
import { type Answer, type JsonObject, type JudgeEvent, parseAnswer } from './lines.ts';
import { type Flight, Network, randomOf } from './network.ts';
import type { Deed, Plan, Step } from './plan.ts';
import { clipped } from './wording.ts';

const DELIVERY_MS = 10_000;
/** A deadline comes after the events of its millisecond. */
const LAST_ORDER = Number.MAX_SAFE_INTEGER;

/** An event for a peer's program. With a `start` event the peer gets a new process. */
export interface Question {
  readonly peer: PeerId;
  readonly event: JudgeEvent;
}

export interface Outcome {
  readonly failure: Failure | null;
  /** The faults and writes, as they have happened. */
  readonly story: readonly Happening[];
  /** The steps of the plan that have had an effect. */
  readonly steps: readonly Step[];
  readonly simulatedMs: number;
}

export interface RunOptions {
  readonly onTrace?: TraceListener;
  /** The run goes on after a broken rule, for a lesson that shows what becomes of it. */
  readonly outlastsFailure?: boolean;
}

interface Process {
  leader: PeerId | null;
  namedAt: number;
  /** Each timer's token. A timer that was replaced or cancelled finds another one, or none. */
  readonly timers: Map<string, object>;
  /** Set by its crash: the share of its messages under way that are lost. */
  lossPercent: number;
}

interface Task {
  readonly at: number;
  readonly order: number;
  readonly perform: () => Question | void;
}

/** Omits the time from each member of the union. */
type Untimed<Event> = Event extends unknown ? Omit<Event, 'at'> : never;

export class Run {
  readonly #plan: Plan;
  readonly #options: RunOptions;
  readonly #tasks = new MinHeap<Task>(
    (a, b) => a.at < b.at || (a.at === b.at && a.order < b.order),
  );
  readonly #network: Network;
  readonly #schedule: FaultSchedule;
  readonly #checker = new OrderChecker();
  readonly #floodGuard = new FloodGuard();
  readonly #processes = new Map<PeerId, Process>();
  readonly #disks = new Map<PeerId, JsonObject>();
  readonly #writes: { readonly at: number; readonly peer: PeerId; readonly text: string }[] = [];
  #now = 0;
  #orders = 0;
  #frames = 0;
  #question: Question | null = null;
  #failure: Failure | null = null;
  #faults = 0;
  /** The time of the latest fault, while the rule about the leader applies. */
  #calmSince: number | null = null;
  #isOver = false;

  constructor(plan: Plan, options: RunOptions = {}) {
    this.#plan = plan;
    this.#options = options;
    this.#network = new Network(plan);
    // A peer that never starts needs a lane too, for the messages that are sent to it.
    for (const { at, peer } of plan.starts ?? []) {
      const name = `Peer ${peer}`;
      if (at === null) this.#trace({ kind: 'seems', peer, name, key: name, doing: 'gone' });
    }
    this.#schedule = new FaultSchedule(plan, {
      network: this.#network,
      now: () => this.#now,
      at: (at, perform) => this.#at(at, perform),
      trace: (event) => this.#options.onTrace?.(event),
      isRunning: (peer) => this.#processes.has(peer),
      start: (peer) => this.#at(this.#now, () => this.#start(peer)),
      crash: (peer, lossPercent) => this.#crash(peer, lossPercent),
      write: (peer, text) => this.#at(this.#now, () => this.#write(peer, text), -1),
      onFault: () => this.#awaitCalm(),
      onDone: (lastStepAt) => this.#at(lastStepAt + DELIVERY_MS, () => this.#end(), LAST_ORDER),
    });
  }

  get outcome(): Outcome {
    const { steps, story } = this.#schedule;
    return { failure: this.#failure, story, steps, simulatedMs: this.#now };
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** Advances the time to the next event; null once the run is over. */
  next(): Question | null {
    while (!this.#isOver) {
      const task = must(this.#tasks.pop(), 'the end of a run is a task');
      this.#now = task.at;
      const question = task.perform();
      if (question === undefined) continue;
      this.#question = question;
      const flood = this.#floodGuard.track(question.event, this.#frames);
      if (flood === null) return question;
      this.abort('flood', flood);
    }
    return null;
  }

  /** Tracks what the program has written to standard error while it handled the event. */
  print(text: string): void {
    const { peer } = must(this.#question, 'an event is open');
    if (text !== '') this.#trace({ kind: 'prints', peer, text: clipped(text) });
  }

  answer(line: string): void {
    const answer = parseAnswer(line, this.#plan.peers);
    if (answer.ok) this.#apply(must(this.#question, 'an event is open'), answer.value);
    else this.abort('malformed', answer.error);
  }

  /** Ends the run, because the program has given no usable answer to the event. */
  abort(kind: Misbehaviour, deed: string): void {
    this.#fail(misbehaviour(kind, must(this.#question, 'an event is open'), deed));
    this.#isOver = true;
  }

  /** Tasks of one millisecond run in the order in which they were added, unless `order` says otherwise. */
  #at(at: number, perform: Task['perform'], order = this.#orders++): void {
    this.#tasks.push({ at: Math.max(at, this.#now), order, perform });
  }

  #trace(event: Untimed<TraceEvent>): void {
    this.#options.onTrace?.({ ...event, at: this.#now });
  }

  #fail({ facts, ...failure }: ExplainedFailure): void {
    if (this.#failure !== null) return;
    this.#failure = failure;
    this.#isOver = this.#options.outlastsFailure !== true;
    const { peers, rule, text } = failure;
    this.#trace({ kind: 'fails', rule, peers: [...peers], text: clipped(text), facts });
  }

  #start(peer: PeerId): Question {
    const { peers, seed } = this.#plan;
    this.#processes.set(peer, {
      leader: null,
      namedAt: this.#now,
      timers: new Map(),
      lossPercent: 0,
    });
    this.#checker.start(peer);
    const name = `Peer ${peer}`;
    this.#trace({ kind: 'begins', peer, name, key: name, log: [], final: 0, waiting: [] });
    const disk = this.#disks.get(peer) ?? {};
    const ownSeed = randomOf(seed, peer, this.#now).below(2 ** 31);
    return {
      peer,
      event: { event: 'start', now: this.#now, id: peer, peers, disk, seed: ownSeed },
    };
  }

  #crash(peer: PeerId, lossPercent: number): void {
    const process = must(this.#processes.get(peer), 'only a running peer crashes');
    process.lossPercent = lossPercent;
    process.timers.clear();
    this.#processes.delete(peer);
    this.#trace({ kind: 'ends', peer, how: 'crashed' });
  }

  #write(peer: PeerId, text: string): Question {
    this.#checker.write(text, text);
    this.#writes.push({ at: this.#now, peer, text });
    this.#trace({ kind: 'writes', peer, id: text, text });
    return { peer, event: { event: 'write', now: this.#now, text } };
  }

  #apply({ event, peer }: Question, { deliver, leader, send, store, timers }: Answer): void {
    const process = must(this.#processes.get(peer), 'only a running peer answers');
    const isReply = event.event === 'message';
    const deeds: Deed[] = [];
    if (store && Object.keys(store).length > 0) {
      this.#disks.set(peer, { ...this.#disks.get(peer), ...store });
      if (this.#options.onTrace)
        this.#trace({ kind: 'keeps', peer, json: clipped(JSON.stringify(store)) });
      if (isReply) deeds.push('stores');
    }
    if (leader !== undefined && leader !== process.leader) {
      process.leader = leader;
      process.namedAt = this.#now;
      this.#trace({ kind: 'names', peer, leader });
      if (leader !== null) deeds.push('names');
      this.#checkLeaders();
    }
    for (const { seq, text } of deliver ?? []) {
      if (this.#isOver) return;
      this.#trace({ kind: 'delivers', peer, seq, text: clipped(text) });
      const violation = this.#checker.deliver({ at: this.#now, peer, seq, id: text, text });
      if (violation !== null) this.#fail(orderFailure(violation));
    }
    // Some languages iterate over a map in another order each time. Sorted, that changes no run.
    for (const { to, body } of send?.toSorted((a, b) => a.to - b.to) ?? []) {
      for (const flight of this.#network.send(this.#now, peer, to))
        this.#fly(process, { from: peer, to, body }, flight);
    }
    for (const name of Object.keys(timers ?? {}).sort())
      this.#setTimer(peer, process, name, timers?.[name] ?? null);
    if (deliver?.length) deeds.push('delivers');
    if (isReply && send?.length) deeds.push('replies');
    this.#schedule.onAnswer(peer, deeds);
  }

  #fly(
    sender: Process,
    { body, from, to }: { readonly from: PeerId; readonly to: PeerId; readonly body: JsonObject },
    { delayMs, isLost, luck }: Flight,
  ): void {
    const frame = ++this.#frames;
    const due = this.#now + delayMs;
    if (this.#options.onTrace) {
      const { type = '' } = body;
      const label = typeof type === 'string' ? type : JSON.stringify(type);
      const content = {
        kind: 'foreign',
        type: clipped(label),
        body: clipped(JSON.stringify(body)),
      } as const;
      this.#trace({ kind: 'sent', frame, from, to, content, due });
    }
    this.#at(due, () => {
      const arrives =
        !isLost &&
        luck >= sender.lossPercent &&
        this.#processes.has(to) &&
        !this.#network.isSplit(from, to);
      this.#trace(arrives ? { kind: 'arrived', frame } : { kind: 'lost', frame, byHand: false });
      return arrives ? { peer: to, event: { event: 'message', now: due, from, body } } : undefined;
    });
  }

  #setTimer(peer: PeerId, { timers }: Process, name: string, delayMs: number | null): void {
    const wasWaiting = timers.delete(name);
    if (delayMs === null) {
      if (wasWaiting && this.#options.onTrace)
        this.#trace({ kind: 'cancels-timer', peer, timer: clipped(name) });
      return;
    }
    // A delay of 1e999 is Infinity, which a recording can't hold.
    const due = Math.min(this.#now + Math.ceil(delayMs), Number.MAX_SAFE_INTEGER);
    if (this.#options.onTrace) this.#trace({ kind: 'sets-timer', peer, timer: clipped(name), due });
    const token = {};
    timers.set(name, token);
    this.#at(due, () => {
      if (timers.get(name) !== token) return undefined;
      timers.delete(name);
      this.#trace({ kind: 'wakes', peer, timer: clipped(name) });
      return { peer, event: { event: 'timer', now: this.#now, name } };
    });
  }

  /** A program can't know that a fault is the last one, so rule 1 applies after each that no other follows in time. */
  #awaitCalm(): void {
    const [fault, faultAt] = [++this.#faults, this.#now];
    const electionMs = this.#plan.stage === 'partition' ? 7_000 : 5_000;
    const expectLeader = (): void => {
      if (fault !== this.#faults || !this.#network.isWhole) return;
      this.#calmSince = faultAt;
      this.#checkLeaders();
    };
    this.#calmSince = null;
    this.#at(faultAt + electionMs, expectLeader, LAST_ORDER - 1);
  }

  get #running(): readonly PeerId[] {
    return this.#plan.peers.filter((peer) => this.#processes.has(peer));
  }

  #checkLeaders(): void {
    const calmSince = this.#calmSince;
    if (calmSince === null) return;
    const running = this.#running;
    const highest = Math.max(...running);
    for (const peer of running) {
      const process = must(this.#processes.get(peer), 'the peer runs');
      if (process.leader !== highest)
        this.#fail(leaderFailure({ at: this.#now, calmSince }, peer, process, highest));
    }
  }

  #end(): void {
    for (const write of this.#writes) {
      const lacking = this.#running.filter((peer) => !this.#checker.hasDelivered(peer, write.text));
      if (lacking.length > 0) this.#fail(lossFailure(this.#now, write, lacking));
    }
    this.#isOver = true;
  }
}
