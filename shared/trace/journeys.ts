/**
 * Tracks each message's journey with timestamps: written, persisted by its author, numbered, replicated, final. Steps
 * that the trace does not show are omitted.
 */
import type { MessageId, PeerId, Seq } from '../model.ts';
import type { DiagramData } from './diagram.ts';
import type { TracedEntry, TraceEvent } from './events.ts';
import { type PeerSnapshot, snapshotEntriesBetween } from './peer-snapshot.ts';

export interface JourneyStep {
  readonly at: number;
  /** `saved`: the author has persisted the message and reports it as durable. */
  readonly kind: 'written' | 'saved' | 'numbered' | 'stored' | 'final';
  readonly peer: PeerId;
}

export interface Journey {
  readonly id: MessageId;
  readonly text: string;
  /** Null until the message is numbered. */
  readonly seq: Seq | null;
  readonly steps: readonly JourneyStep[];
}

interface OpenJourney extends Journey {
  seq: Seq | null;
  readonly steps: JourneyStep[];
}

export class JourneyTracker {
  /** The newest last. */
  readonly all: readonly Journey[] = [];
  readonly #diagram: DiagramData;
  readonly #open = new Map<MessageId, OpenJourney>();
  readonly #known = new Set<MessageId>();

  constructor(diagram: DiagramData) {
    this.#diagram = diagram;
  }

  /** Call after the timeline has applied the event. */
  apply(event: TraceEvent): void {
    switch (event.kind) {
      case 'writes':
        this.#begin(event.id, event.text);
        this.#step(event.id, { at: event.at, kind: 'written', peer: event.peer });
        break;
      case 'logs':
        for (const cell of event.cells) this.#applyEntry(cell, event.at);
        break;
      case 'stores':
        this.#applyStored(event.peer, event.at);
        break;
      case 'arrived':
        this.#applyArrived(event.frame, event.at);
        break;
      case 'finds-final':
        this.#applyFinal(event.peer, event.seq, event.at);
        break;
      default:
        break;
    }
  }

  #begin(id: MessageId, text: string): void {
    if (this.#known.has(id)) return;
    this.#known.add(id);
    const journey: OpenJourney = { id, text, seq: null, steps: [] };
    this.#open.set(id, journey);
    (this.all as Journey[]).push(journey);
  }

  #step(id: MessageId, step: JourneyStep): void {
    const steps = this.#open.get(id)?.steps;
    const isKnown = steps?.some(({ kind, peer }) => kind === step.kind && peer === step.peer);
    if (isKnown === false) steps?.push(step);
  }

  #applyEntry({ seq, epoch, content }: TracedEntry, at: number): void {
    if (content.kind !== 'message') return;
    const { id, text } = content.message;
    this.#begin(id, text);
    const journey = this.#open.get(id);
    if (journey === undefined || journey.seq === seq) return;
    journey.seq = seq;
    journey.steps.push({ at, kind: 'numbered', peer: epoch[1] });
  }

  #applyStored(peer: PeerId, at: number): void {
    const snapshot = this.#diagram.lane(peer)?.snapshots.at(-1);
    if (snapshot === undefined) return;
    for (const { id, seq, steps } of this.#open.values()) {
      const isAuthor = steps[0]?.kind === 'written' && steps[0].peer === peer;
      const isLogged = seq !== null && seq <= snapshot.log.stored && isLoggedAt(snapshot, seq, id);
      if (!isLogged && !(isAuthor && isPendingAndStored(snapshot, id))) continue;
      if (isAuthor && !steps.some(({ kind }) => kind === 'saved')) {
        this.#step(id, { at, kind: 'saved', peer });
      } else if (isLogged && !isAuthor) this.#step(id, { at, kind: 'stored', peer });
    }
  }

  /** A partitioned peer's log may hold a different entry at the same number. */
  #applyFinal(peer: PeerId, upTo: Seq, at: number): void {
    const snapshot = this.#diagram.lane(peer)?.snapshots.at(-1);
    for (const { id, seq } of this.#open.values()) {
      if (snapshot === undefined || seq === null || seq > upTo || !isLoggedAt(snapshot, seq, id))
        continue;
      this.#step(id, { at, kind: 'final', peer });
      this.#open.delete(id);
    }
  }

  /** An untraced peer's progress is inferred from its acknowledgements to the leader. */
  #applyArrived(number: number, at: number): void {
    const frame = this.#diagram.frame(number);
    if (frame?.content.kind !== 'ack' || this.#diagram.lane(frame.from)?.isTraced !== false) return;
    for (const { id, seq } of this.#open.values()) {
      if (seq === null || seq > frame.content.seq) continue;
      this.#step(id, { at, kind: 'stored', peer: frame.from });
    }
  }
}

function isLoggedAt({ log }: PeerSnapshot, seq: Seq, id: MessageId): boolean {
  const [cell] = snapshotEntriesBetween(log, seq - 1, seq);
  return cell?.content.kind === 'message' && cell.content.message.id === id;
}

/** Whether the message is pending and persisted. */
function isPendingAndStored({ waiting }: PeerSnapshot, id: MessageId): boolean {
  return waiting.some((message) => message.id === id && message.write === null);
}
