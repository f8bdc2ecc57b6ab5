/**
 * Merges the events of real nodes into one trace. Each node sees only its own end of a frame, so the collector pairs
 * sends with receives. A frame to or from an untraced peer is both sent and delivered at the time the traced peer saw
 * it.
 */
import type { PeerId } from '../model.ts';
import type {
  TracedMember,
  TraceEvent,
  FrameContent,
  TracedStatus,
  ReportedTraceEvent,
  TraceListener,
} from './events.ts';

type InferredActivity = Extract<TraceEvent, { kind: 'seems' }>['doing'];

/** Clock skew tolerated between two computers after offset correction, in milliseconds. */
const CLOCK_SKEW_MS = 50;

interface Frame {
  readonly number: number;
  readonly text: string;
}

export class TraceCollector {
  readonly #listener: TraceListener;
  /** The traced peers: those that report their own events. */
  readonly #traced: Set<PeerId>;
  #buffered: (ReportedTraceEvent | TraceEvent)[] = [];
  /** The rest of the batch that is being flushed, the next event last. */
  #due: (ReportedTraceEvent | TraceEvent)[] = [];
  #at = 0;
  #frames = 0;
  /** Frames in flight between traced peers, keyed by sender and receiver. */
  readonly #inFlight = new Map<string, Frame[]>();
  readonly #members = new Map<PeerId, TracedMember>();
  readonly #inferred = new Map<PeerId, string>();

  constructor(traced: readonly PeerId[], listener: TraceListener) {
    this.#traced = new Set(traced);
    this.#listener = listener;
  }

  /** Buffers node events and environment events, in any order. */
  collect(reported: readonly (ReportedTraceEvent | TraceEvent)[]): void {
    for (const event of reported) this.#buffered.push(event);
  }

  /**
   * Emits the buffered events up to `until` in time order. Late events are clamped so that time never runs backwards.
   */
  flushUntil(until: number): void {
    const due = this.#buffered.filter(({ at }) => at <= until);
    if (due.length === 0) return;
    this.#buffered = this.#buffered.filter(({ at }) => at > until);
    // A stable sort: simultaneous events keep their order.
    this.#due = due.toSorted((a, b) => a.at - b.at).toReversed();
    for (let event = this.#due.pop(); event !== undefined; event = this.#due.pop()) {
      this.#at = Math.max(this.#at, event.at);
      this.#emit({ ...event, at: this.#at });
    }
  }

  #emit(reported: ReportedTraceEvent | TraceEvent): void {
    switch (reported.kind) {
      case 'sends':
        this.#send(reported.peer, reported.to, reported.content);
        return;
      case 'gets':
        this.#receive(reported.from, reported.peer, reported.content);
        return;
      case 'knows':
        for (const member of reported.members) this.#members.set(member.id, member);
        return;
      case 'hushes':
        this.#traced.delete(reported.peer);
        this.#inferred.delete(reported.peer);
        for (const id of this.#traced) this.#loseInFlight(`${id} ${reported.peer}`);
        return;
      case 'begins':
        this.#traced.add(reported.peer);
        break;
      case 'stands':
        this.#inferUntraced(reported.standing);
        break;
      case 'link-down':
        this.#loseInFlight(`${reported.peer} ${reported.with}`);
        break;
      case 'ends':
        for (const id of this.#traced) this.#loseInFlight(`${id} ${reported.peer}`);
        break;
      default:
        break;
    }
    this.#listener(reported);
  }

  #send(from: PeerId, to: PeerId, content: FrameContent): void {
    const number = this.#emitSent(from, to, content);
    if (this.#traced.has(to)) {
      this.#framesOn(`${from} ${to}`).push({ number, text: JSON.stringify(content) });
    } else this.#listener({ kind: 'arrived', at: this.#at, frame: number });
  }

  /** Connections are FIFO, so earlier frames that are still in flight are reported as lost. */
  #receive(from: PeerId, to: PeerId, content: FrameContent): void {
    const inFlight = this.#framesOn(`${from} ${to}`);
    const isSeen = inFlight.length > 0 || this.#traced.has(from);
    const text = isSeen ? JSON.stringify(content) : '';
    const find = (): number => inFlight.findIndex((frame) => frame.text === text);
    if (find() === -1 && this.#traced.has(from)) this.#sendEarly(from, to, text);
    const index = find();
    // No matching send: the sender was not traced at the time.
    const number = inFlight[index]?.number ?? this.#emitSent(from, to, content);
    for (const overtaken of inFlight.splice(0, index + 1)) {
      if (overtaken.number !== number) this.#emitLost(overtaken.number);
    }
    this.#listener({ kind: 'arrived', at: this.#at, frame: number });
  }

  /** Clock skew can date a receive before its send. In that case the send is pulled forward to now. */
  #sendEarly(from: PeerId, to: PeerId, text: string): void {
    for (const reported of [this.#due, this.#buffered]) {
      const index = reported.findLastIndex(
        (event) =>
          event.kind === 'sends' &&
          event.peer === from &&
          event.to === to &&
          event.at < this.#at + CLOCK_SKEW_MS &&
          JSON.stringify(event.content) === text,
      );
      const [sends] = index === -1 ? [] : reported.splice(index, 1);
      if (sends?.kind !== 'sends') continue;
      this.#send(from, to, sends.content);
      return;
    }
  }

  #framesOn(direction: string): Frame[] {
    const frames = this.#inFlight.get(direction) ?? [];
    this.#inFlight.set(direction, frames);
    return frames;
  }

  #emitSent(from: PeerId, to: PeerId, content: FrameContent): number {
    this.#frames += 1;
    const frame = this.#frames;
    this.#listener({ kind: 'sent', at: this.#at, frame, from, to, content, due: null });
    return frame;
  }

  #emitLost(frame: number): void {
    this.#listener({ kind: 'lost', at: this.#at, frame, byHand: false });
  }

  #loseInFlight(direction: string): void {
    for (const { number } of this.#inFlight.get(direction) ?? []) this.#emitLost(number);
    this.#inFlight.delete(direction);
  }

  /** Infers the activity of untraced peers from a traced peer's status. */
  #inferUntraced(status: TracedStatus): void {
    for (const { id, key, name } of this.#members.values()) {
      if (this.#traced.has(id)) continue;
      const doing = inferActivity(id, status);
      const isShown = doing !== 'gone' || status.voters.includes(id) || this.#inferred.has(id);
      if (!isShown || this.#inferred.get(id) === doing) continue;
      this.#inferred.set(id, doing);
      this.#listener({ kind: 'seems', at: this.#at, peer: id, key, name, doing });
    }
  }
}

function inferActivity(id: PeerId, status: TracedStatus): InferredActivity {
  const { leader, established, connected, suspects } = status;
  if (!connected.includes(id) || suspects.includes(id)) return 'gone';
  if (leader === id) return established ? 'leads' : 'leads-for-now';
  return leader === null ? 'seeks' : 'follows';
}
