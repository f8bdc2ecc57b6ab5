/**
 * The run of a program that the judge drives, as turns: one event that a peer gets, and all that it does in answer. The
 * program's protocol is unknown, so what is routine is found by repetition alone.
 */
import type { PeerId, Seq } from '../model.ts';
import type { TracedFrame } from './diagram.ts';
import type { FrameContent, TraceEvent } from './events.ts';
import { type TimerChange, TimerTracker } from './timers.ts';

export type TurnCause =
  | { readonly kind: 'start' | 'restart' }
  | { readonly kind: 'write'; readonly text: string }
  | { readonly kind: 'timer'; readonly name: string }
  | { readonly kind: 'message'; readonly frame: TracedFrame };

export interface Turn {
  readonly at: number;
  readonly peer: PeerId;
  readonly cause: TurnCause;
  /** The event that sets it off, and those of the answer. */
  readonly events: TraceEvent[];
  /** The turn repeats an earlier one, and changes nothing. */
  isQuiet: boolean;
  /** The lines that the program has written to standard error. */
  readonly prints: string[];
  /** The keys and values that it has stored, as JSON. */
  kept: string | null;
  /** The leader that it names from now on; undefined if that has not changed. */
  named?: PeerId | null;
  readonly delivered: { readonly seq: Seq; readonly text: string }[];
  readonly sent: TracedFrame[];
  readonly timers: TimerChange[];
}

/** Whether only a judged program's trace has this event. */
export function isProgramEvent(event: TraceEvent): boolean {
  if (event.kind === 'sent') return event.content.kind === 'foreign';
  return 'timer' in event || ['names', 'delivers', 'keeps', 'prints', 'fails'].includes(event.kind);
}

/** A timer's delay may vary by this factor and still be a repetition, since many programs draw it at random. */
const DELAY_FACTOR_MAX = 3;

export class TurnTracker {
  /** Oldest first. */
  readonly all: Turn[] = [];
  readonly timers = new TimerTracker();
  readonly #onNotable: (turn: Turn) => void;
  /** For each peer, what it has last stored, and what it has last printed for each cause. */
  readonly #last = new Map<PeerId, Map<string, string>>();
  /** For each peer, the last change of each timer for each cause. */
  readonly #lastChanges = new Map<PeerId, Map<string, TimerChange>>();

  /** `onNotable` is called once for each turn that is not quiet, as soon as that is known. */
  constructor(onNotable: (turn: Turn) => void) {
    this.#onNotable = onNotable;
  }

  begin(event: TraceEvent, peer: PeerId, cause: TurnCause): void {
    const turn = {
      at: event.at,
      peer,
      cause,
      events: [event],
      isQuiet: true,
      prints: [],
      kept: null,
      delivered: [],
      sent: [],
      timers: [],
    };
    this.all.push(turn);
    this.timers.apply(event);
    if (cause.kind === 'restart') {
      this.#last.delete(peer);
      this.#lastChanges.delete(peer);
    }
    const isRoutine =
      cause.kind === 'message'
        ? cause.frame.isQuiet
        : cause.kind === 'timer' && !this.#isNews(peer, `timer ${cause.name}`, '');
    if (!isRoutine) this.#reveal(turn);
  }

  /** Adds an event to the open turn, if it is part of that turn's answer. */
  apply(event: TraceEvent, frame: TracedFrame | undefined): void {
    const change = this.timers.apply(event);
    const turn = this.all.at(-1);
    if (turn?.at !== event.at) return;
    if (event.kind === 'fails' && event.peers.includes(turn.peer)) this.#reveal(turn);
    const peer = event.kind === 'sent' ? event.from : 'peer' in event ? event.peer : null;
    if (peer !== turn.peer || !isProgramEvent(event)) return;
    turn.events.push(event);
    const isNews = change === null ? this.#add(turn, event, frame) : this.#addChange(turn, change);
    if (isNews) this.#reveal(turn);
  }

  /** Returns whether the event is news. */
  #add(turn: Turn, event: TraceEvent, frame: TracedFrame | undefined): boolean {
    switch (event.kind) {
      case 'sent':
        if (frame !== undefined) turn.sent.push(frame);
        return frame?.isQuiet === false;
      case 'names':
        turn.named = event.leader;
        return true;
      case 'delivers':
        turn.delivered.push({ seq: event.seq, text: event.text });
        return true;
      case 'keeps':
        turn.kept = event.json;
        return this.#isNews(turn.peer, 'keeps', event.json);
      case 'prints':
        turn.prints.push(...event.text.trimEnd().split(/\r?\n/));
        // A line that differs only in its numbers, such as the time, is a repetition.
        return this.#isNews(turn.peer, keyOf(turn.cause), event.text.replaceAll(/\d+/g, '0'));
      default:
        return false;
    }
  }

  /** Returns whether the change is news: a heartbeat that resets a timer is that only once. */
  #addChange(turn: Turn, change: TimerChange): boolean {
    turn.timers.push(change);
    const changes = this.#lastChanges.get(turn.peer) ?? new Map<string, TimerChange>();
    const key = `${keyOf(turn.cause)} ${change.name}`;
    const last = changes.get(key);
    this.#lastChanges.set(turn.peer, changes.set(key, change));
    if (last?.kind !== change.kind) return true;
    if (last.kind === 'cancelled' || change.kind === 'cancelled') return false;
    return (
      Math.max(last.delayMs, change.delayMs) >
      DELAY_FACTOR_MAX * Math.min(last.delayMs, change.delayMs)
    );
  }

  #isNews(peer: PeerId, key: string, value: string): boolean {
    const last = this.#last.get(peer) ?? new Map<string, string>();
    const isNews = last.get(key) !== value;
    this.#last.set(peer, last.set(key, value));
    return isNews;
  }

  #reveal(turn: Turn): void {
    if (!turn.isQuiet) return;
    turn.isQuiet = false;
    this.#onNotable(turn);
  }
}

function keyOf(cause: TurnCause): string {
  if (cause.kind === 'timer') return `prints at ${cause.name}`;
  if (cause.kind !== 'message') return cause.kind;
  const { content, from } = cause.frame;
  return `prints for ${from} ${content.kind === 'foreign' ? content.type : ''}`;
}

/** Messages that are further apart than this are not periodic, in milliseconds. */
const PERIOD_MS_MAX = 2_500;
/** Repetitions within this time of the first are a burst, as in one election, in milliseconds. */
const BURST_MS = 150;

interface Series {
  readonly since: number;
  readonly lastAt: number;
  readonly gapMs: number;
  readonly isPeriodic: boolean;
}

/**
 * Finds periodic traffic: the same body on the same link at regular intervals. One repetition is not enough, because a
 * second election sends the same messages as the first.
 */
export class PeriodDetector {
  /** By sender, then by receiver and body. */
  readonly #series = new Map<PeerId, Map<string, Series>>();
  /** The types that have been periodic on a link. With another body, they are periodic from the first repetition on. */
  readonly #periodicTypes = new Set<string>();

  /** A new process repeats nothing. */
  restart(peer: PeerId): void {
    this.#series.delete(peer);
  }

  /** Tracks a message, and returns whether it is periodic. */
  track(
    { at, from, to }: { readonly at: number; readonly from: PeerId; readonly to: PeerId },
    { body, type }: Extract<FrameContent, { kind: 'foreign' }>,
  ): boolean {
    const all = this.#series.get(from) ?? new Map<string, Series>();
    this.#series.set(from, all);
    const key = `${to} ${body}`;
    const last = all.get(key);
    if (last === undefined || at - last.lastAt > PERIOD_MS_MAX) {
      all.set(key, { since: at, lastAt: at, gapMs: 0, isPeriodic: false });
      return false;
    }
    const gapMs = at - last.lastAt;
    // The network has doubled the message.
    if (gapMs === 0) return last.isPeriodic;
    const typeKey = `${from} ${to} ${type}`;
    const isRegular = gapMs <= 2 * last.gapMs && last.gapMs <= 2 * gapMs;
    const isPeriodic =
      last.isPeriodic ||
      (at - last.since >= BURST_MS && (isRegular || this.#periodicTypes.has(typeKey)));
    if (isPeriodic) this.#periodicTypes.add(typeKey);
    all.set(key, { since: last.since, lastAt: at, gapMs, isPeriodic });
    return isPeriodic;
  }
}
