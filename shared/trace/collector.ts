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

type Seeming = Extract<TraceEvent, { kind: 'seems' }>['doing'];

/** Clock skew tolerated between two computers after offset correction, in milliseconds. */
const CLOCKS_APART_MS = 50;

interface Frame {
  readonly number: number;
  readonly text: string;
}

export class TraceCollector {
  readonly #witness: TraceListener;
  /** The traced peers: those that report their own events. */
  readonly #watched: Set<PeerId>;
  #told: (ReportedTraceEvent | TraceEvent)[] = [];
  /** The rest of the batch that is being flushed, the next event last. */
  #due: (ReportedTraceEvent | TraceEvent)[] = [];
  #at = 0;
  #frames = 0;
  /** Frames in flight between traced peers, keyed by sender and receiver. */
  readonly #underWay = new Map<string, Frame[]>();
  readonly #members = new Map<PeerId, TracedMember>();
  readonly #seeming = new Map<PeerId, string>();

  constructor(watched: readonly PeerId[], witness: TraceListener) {
    this.#watched = new Set(watched);
    this.#witness = witness;
  }

  /** Buffers node events and environment events, in any order. */
  collect(told: readonly (ReportedTraceEvent | TraceEvent)[]): void {
    for (const each of told) this.#told.push(each);
  }

  /**
   * Emits the buffered events up to `until` in time order. Late events are clamped so that time never runs backwards.
   */
  flushUntil(until: number): void {
    const due = this.#told.filter(({ at }) => at <= until);
    if (due.length === 0) return;
    this.#told = this.#told.filter(({ at }) => at > until);
    // A stable sort: simultaneous events keep their order.
    this.#due = due.toSorted((a, b) => a.at - b.at).toReversed();
    for (let each = this.#due.pop(); each !== undefined; each = this.#due.pop()) {
      this.#at = Math.max(this.#at, each.at);
      this.#tell({ ...each, at: this.#at });
    }
  }

  #tell(told: ReportedTraceEvent | TraceEvent): void {
    switch (told.kind) {
      case 'sends':
        this.#send(told.peer, told.to, told.content);
        return;
      case 'gets':
        this.#get(told.from, told.peer, told.content);
        return;
      case 'knows':
        for (const member of told.members) this.#members.set(member.id, member);
        return;
      case 'hushes':
        this.#watched.delete(told.peer);
        this.#seeming.delete(told.peer);
        for (const id of this.#watched) this.#lose(`${id} ${told.peer}`);
        return;
      case 'begins':
        this.#watched.add(told.peer);
        break;
      case 'stands':
        this.#tellOthers(told.standing);
        break;
      case 'link-down':
        this.#lose(`${told.peer} ${told.with}`);
        break;
      case 'ends':
        for (const id of this.#watched) this.#lose(`${id} ${told.peer}`);
        break;
      default:
        break;
    }
    this.#witness(told);
  }

  #send(from: PeerId, to: PeerId, content: FrameContent): void {
    const number = this.#tellSent(from, to, content);
    if (this.#watched.has(to)) {
      this.#framesOn(`${from} ${to}`).push({ number, text: JSON.stringify(content) });
    } else this.#witness({ kind: 'arrived', at: this.#at, frame: number });
  }

  /** Connections are FIFO, so earlier frames that are still in flight are reported as lost. */
  #get(from: PeerId, to: PeerId, content: FrameContent): void {
    const open = this.#framesOn(`${from} ${to}`);
    const isSeen = open.length > 0 || this.#watched.has(from);
    const text = isSeen ? JSON.stringify(content) : '';
    const find = (): number => open.findIndex((frame) => frame.text === text);
    if (find() === -1 && this.#watched.has(from)) this.#sendEarly(from, to, text);
    const index = find();
    // No matching send: the sender was not traced at the time.
    const number = open[index]?.number ?? this.#tellSent(from, to, content);
    for (const passed of open.splice(0, index + 1)) {
      if (passed.number !== number) this.#tellLost(passed.number);
    }
    this.#witness({ kind: 'arrived', at: this.#at, frame: number });
  }

  /** Clock skew can date a receive before its send. In that case the send is pulled forward to now. */
  #sendEarly(from: PeerId, to: PeerId, text: string): void {
    for (const told of [this.#due, this.#told]) {
      const index = told.findLastIndex(
        (each) =>
          each.kind === 'sends' &&
          each.peer === from &&
          each.to === to &&
          each.at < this.#at + CLOCKS_APART_MS &&
          JSON.stringify(each.content) === text,
      );
      const [sends] = index === -1 ? [] : told.splice(index, 1);
      if (sends?.kind !== 'sends') continue;
      this.#send(from, to, sends.content);
      return;
    }
  }

  #framesOn(way: string): Frame[] {
    const frames = this.#underWay.get(way) ?? [];
    this.#underWay.set(way, frames);
    return frames;
  }

  #tellSent(from: PeerId, to: PeerId, content: FrameContent): number {
    this.#frames += 1;
    const frame = this.#frames;
    this.#witness({ kind: 'sent', at: this.#at, frame, from, to, content, due: null });
    return frame;
  }

  #tellLost(frame: number): void {
    this.#witness({ kind: 'lost', at: this.#at, frame, byHand: false });
  }

  #lose(way: string): void {
    for (const { number } of this.#underWay.get(way) ?? []) this.#tellLost(number);
    this.#underWay.delete(way);
  }

  /** Infers the activity of untraced peers from a traced peer's status. */
  #tellOthers(standing: TracedStatus): void {
    for (const { id, key, name } of this.#members.values()) {
      if (this.#watched.has(id)) continue;
      const doing = seemingOf(id, standing);
      const isShown = doing !== 'gone' || standing.voters.includes(id) || this.#seeming.has(id);
      if (!isShown || this.#seeming.get(id) === doing) continue;
      this.#seeming.set(id, doing);
      this.#witness({ kind: 'seems', at: this.#at, peer: id, key, name, doing });
    }
  }
}

function seemingOf(id: PeerId, standing: TracedStatus): Seeming {
  const { leader, established, connected, suspects } = standing;
  if (!connected.includes(id) || suspects.includes(id)) return 'gone';
  if (leader === id) return established ? 'leads' : 'leads-for-now';
  return leader === null ? 'seeks' : 'follows';
}
