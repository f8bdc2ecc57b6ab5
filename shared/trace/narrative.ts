/**
 * Condenses trace events into a narrative: one item for each occurrence worth a sentence. Items are data; the views
 * supply the wording.
 *
 * An item is true at its time. It carries the events that it tells of, and its time is their span. Only the last item
 * takes further events, so spans never overlap, and the items stand in the order of their events.
 */
import type { PeerId, Seq } from '../model.ts';
import type { DiagramData } from './diagram.ts';
import type {
  EventOfPeer,
  TracedEntry,
  TracedFailure,
  TraceEvent,
  FrameContent,
  ConnectionCondition,
  TracedMessage,
  TracedStatus,
} from './events.ts';
import {
  type PeerSnapshot,
  isUnheard,
  snapshotEntriesBetween,
  snapshotEntries,
} from './peer-snapshot.ts';
import { type Turn, type TurnCause, TurnTracker } from './program.ts';

export interface NumberedMessage {
  readonly seq: Seq;
  readonly text: string;
}

/** One peer has lost contact with another. */
export interface ContactLoss {
  readonly at: number;
  readonly peer: PeerId;
  readonly about: PeerId;
  /** The connection was closed by the other side, so its process has ended. */
  readonly isEnded: boolean;
}

/** A candidate and the peers that it asks. */
export interface NarratedCandidacy {
  readonly at: number;
  readonly peer: PeerId;
  readonly asked: readonly PeerId[];
}

export type NarrativeContent =
  | { readonly kind: 'wrote'; readonly peer: PeerId; readonly text: string }
  | {
      readonly kind: 'numbered';
      readonly peer: PeerId;
      readonly messages: readonly NumberedMessage[];
    }
  | {
      readonly kind: 'final';
      readonly peer: PeerId;
      /** The peers that the leader knows to have persisted it; empty if the leader is untraced. */
      readonly holders: readonly PeerId[];
      readonly voters: number;
      readonly messages: readonly NumberedMessage[];
    }
  /** A leader without a quorum gives a message a provisional position. */
  | {
      readonly kind: 'placed';
      readonly peer: PeerId;
      readonly place: number;
      readonly text: string;
      /** The message's number in this leader's log, which is not final; null if it has none. */
      readonly seq: Seq | null;
    }
  | {
      readonly kind: 'ended';
      readonly peer: PeerId;
      readonly how: 'crashed' | 'left' | 'refused';
      /** Messages that the user had just written and that were not persisted yet. */
      readonly unsaved: readonly string[];
    }
  | { readonly kind: 'joined' | 'began' | 'froze' | 'thawed'; readonly peer: PeerId }
  /** A new voter set is final. */
  | { readonly kind: 'voters-changed'; readonly peer: PeerId; readonly voters: readonly PeerId[] }
  | {
      readonly kind: 'split';
      readonly sides: readonly (readonly PeerId[])[];
      /** The sides until now; fewer than two if the network was whole. */
      readonly before: readonly (readonly PeerId[])[];
    }
  /** A fault is injected into one direction of a connection or into both, or removed. */
  | {
      readonly kind: 'treated';
      readonly from: PeerId;
      readonly to: PeerId;
      readonly how: ConnectionCondition;
      readonly isBoth: boolean;
    }
  | { readonly kind: 'noted'; readonly text: string }
  /** A judged program has answered an event. */
  | { readonly kind: 'handled'; readonly peer: PeerId; readonly turn: Turn }
  | { readonly kind: 'failed'; readonly failure: TracedFailure }
  | { readonly kind: 'silence'; readonly silences: readonly ContactLoss[] }
  /** A peer starts an election. */
  | { readonly kind: 'stood'; readonly bids: readonly NarratedCandidacy[] }
  /** A higher peer answers that it is a candidate itself. */
  | {
      readonly kind: 'outranked';
      readonly by: PeerId;
      /** The receiver of each event's frame. */
      readonly others: readonly PeerId[];
    }
  | {
      readonly kind: 'refused';
      readonly peer: PeerId;
      /** The sender of each event's frame. */
      readonly by: readonly PeerId[];
      readonly leader: PeerId;
    }
  /** A quorum supports the candidate, which now asks for promises. */
  | { readonly kind: 'prepared'; readonly peer: PeerId; readonly supporters: readonly PeerId[] }
  | {
      readonly kind: 'led';
      readonly peer: PeerId;
      /** The leader resumes its old epoch because it has regained a quorum. */
      readonly isAgain: boolean;
      /** Empty where its own promise is enough. */
      readonly promisedBy: readonly PeerId[];
      readonly voters: number;
    }
  | {
      readonly kind: 'led-for-now';
      readonly peer: PeerId;
      readonly hears: number;
      readonly voters: number;
      readonly wasLeader: boolean;
    }
  /** A resumed peer finds that the others no longer hear it. */
  | { readonly kind: 'unheard'; readonly peer: PeerId }
  /** A peer follows, through another peer, a leader that it does not hear. The leader still has a quorum. */
  | { readonly kind: 'detoured'; readonly peer: PeerId; readonly leader: PeerId }
  /** Flap damping keeps a peer from taking over from a lower leader. */
  | {
      readonly kind: 'held-back';
      readonly peer: PeerId;
      readonly leader: PeerId;
      readonly breaks: number;
    }
  /** A peer learns who leads. Narrated only if that leader is untraced, or the peer was on its own. */
  | {
      readonly kind: 'followed';
      readonly peer: PeerId;
      readonly leader: PeerId;
      readonly established: boolean;
    }
  /** Entries that were never final are truncated from a log. */
  | {
      readonly kind: 'withdrew';
      readonly peer: PeerId;
      readonly messages: readonly NumberedMessage[];
    }
  | {
      readonly kind: 'caught-up';
      readonly peer: PeerId;
      readonly from: PeerId;
      readonly messages: readonly NumberedMessage[];
    }
  | {
      readonly kind: 'lost';
      readonly from: PeerId;
      readonly to: PeerId;
      readonly content: FrameContent;
    };

export type NarrativeItem = NarrativeContent & {
  /** The time of its first event. */
  readonly at: number;
  /** The events that it tells of, oldest first. A frame is told when it is sent, unless the item says that it arrives. */
  readonly events: readonly TraceEvent[];
};

type StatusEvent = Extract<TraceEvent, { kind: 'stands' }>;
type SentEvent = Extract<TraceEvent, { kind: 'sent' }>;

/** The replies that a candidate has received so far. */
interface Campaign {
  readonly supporters: Set<PeerId>;
  readonly promises: Set<PeerId>;
}

/** Similar events within this window are attributed to one cause, in milliseconds. */
const SAME_CAUSE_MS = 1_500;

/** Builds the narrative incrementally from trace events. */
export class Narrator {
  readonly narrative: NarrativeItem[] = [];
  /** Incremented whenever an item is added or changed. */
  changes = 0;
  readonly turns = new TurnTracker((turn) => {
    const { at, events, peer } = turn;
    this.narrative.push({ at, events, kind: 'handled', peer, turn });
    this.changes += 1;
  });
  readonly #diagram: DiagramData;
  /** The items before this index have been retold as a program's. */
  #retold = 0;
  readonly #campaigns = new Map<PeerId, Campaign>();
  /** The last epoch in which each peer was an established leader. */
  readonly #ledEpochs = new Map<PeerId, number>();
  /** The highest number that each peer has acknowledged to a leader. */
  readonly #stored = new Map<string, Seq>();
  readonly #ended = new Set<string>();
  /**
   * An untraced leader's numbered entries and commit index. Several peers observe them; this deduplicates the
   * narration.
   */
  readonly #numbered = new Set<string>();
  #final: Seq = 0;
  #sides: readonly (readonly PeerId[])[] = [];

  constructor(diagram: DiagramData) {
    this.#diagram = diagram;
  }

  /** `before` is the snapshot of the event's peer before the event. */
  apply(event: TraceEvent, before: PeerSnapshot | undefined): void {
    switch (event.kind) {
      case 'notes':
        this.#add(event, { kind: 'noted', text: event.text });
        break;
      case 'splits':
        this.#add(event, { kind: 'split', sides: event.sides, before: this.#sides });
        this.#sides = event.sides;
        break;
      case 'judged':
        break;
      case 'fails':
        this.#add(event, { kind: 'failed', failure: event });
        break;
      case 'treats':
        this.#narrateTreatment(event);
        break;
      case 'sent':
        this.#narrateSent(event);
        break;
      case 'arrived':
        this.#narrateArrived(event);
        break;
      case 'lost': {
        const frame = this.#diagram.frame(event.frame);
        if (!event.byHand || frame === undefined) break;
        const { from, to, content } = frame;
        this.#add(event, { kind: 'lost', from, to, content });
        break;
      }
      default:
        this.#narrateOfPeer(event, before);
    }
  }

  /** Like `apply`, for the trace of a judged program. */
  applyOfProgram(event: TraceEvent, before: PeerSnapshot | undefined): void {
    const frame = 'frame' in event ? this.#diagram.frame(event.frame) : undefined;
    this.#retellAsTurns();
    if (event.kind === 'wakes')
      this.turns.begin(event, event.peer, { kind: 'timer', name: event.timer });
    else if (event.kind === 'arrived' && frame !== undefined)
      this.turns.begin(event, frame.to, { kind: 'message', frame });
    else this.turns.apply(event, frame);
    this.apply(event, before);
    this.#retellAsTurns();
  }

  /** A program's starts and writes look like Lockstep's, and may come before the first event that tells the two apart. */
  #retellAsTurns(): void {
    for (const item of this.narrative.splice(this.#retold)) {
      const cause = turnCauseOf(item);
      const [event] = item.events;
      if (cause !== null && event !== undefined && 'peer' in item)
        this.turns.begin(event, item.peer, cause);
      else this.narrative.push(item);
    }
    this.#retold = this.narrative.length;
  }

  /** Merges the two directions of a connection, if they change together. */
  #narrateTreatment(event: Extract<TraceEvent, { kind: 'treats' }>): void {
    const { at, from, how, to } = event;
    const last = this.narrative.at(-1);
    const isReverse = last?.kind === 'treated' && last.from === to && last.to === from;
    if (isReverse && last.at === at && last.how === how) {
      this.#extendLast(event, { ...last, isBoth: true });
    } else this.#add(event, { kind: 'treated', from, to, how, isBoth: false });
  }

  #narrateOfPeer(event: EventOfPeer, before: PeerSnapshot | undefined): void {
    const { peer } = event;
    switch (event.kind) {
      case 'begins':
        if (before?.doing === 'gone') this.#add(event, { kind: 'began', peer });
        // A peer that was already running has only begun to share its trace.
        else if (before === undefined && event.log.length === 0)
          this.#add(event, { kind: 'joined', peer });
        break;
      case 'ends':
        this.#add(event, {
          kind: 'ended',
          peer,
          how: event.how,
          unsaved: this.#unsaved(peer, before),
        });
        break;
      case 'freezes':
        this.#add(event, { kind: 'froze', peer });
        break;
      case 'thaws':
        this.#add(event, { kind: 'thawed', peer });
        break;
      case 'writes':
        this.#add(event, { kind: 'wrote', peer, text: event.text });
        break;
      case 'link-up':
        this.#ended.delete(`${peer} ${event.with}`);
        break;
      case 'link-down':
        if (event.refused) this.#ended.add(`${peer} ${event.with}`);
        break;
      case 'logs':
        this.#narrateLog(event, before);
        break;
      case 'finds-final':
        this.#narrateFinal(event, before);
        break;
      case 'places': {
        if (before?.doing !== 'leads-for-now') break;
        const text = this.#heldBy(peer).find(({ id }) => id === event.id)?.text ?? '';
        const entry = snapshotEntriesBetween(before.log, before.log.final, Infinity).find(
          ({ content }) => content.kind === 'message' && content.message.id === event.id,
        );
        this.#add(event, {
          kind: 'placed',
          peer,
          place: event.place,
          text,
          seq: entry?.seq ?? null,
        });
        break;
      }
      case 'stands':
        this.#narrateStatus(event, before);
        break;
      default:
        break;
    }
  }

  /** All of a peer's messages, numbered or pending. */
  #heldBy(peer: PeerId): readonly TracedMessage[] {
    const snapshot = this.#diagram.lane(peer)?.snapshots.at(-1);
    return snapshot === undefined ? [] : allMessagesIn(snapshot);
  }

  #unsaved(peer: PeerId, before: PeerSnapshot | undefined): readonly string[] {
    if (before === undefined) return [];
    const key = this.#diagram.lane(peer)?.key;
    const saved = new Set(this.#heldBy(peer).map(({ id }) => id));
    return allMessagesIn(before)
      .filter(({ id, author }) => author === key && !saved.has(id))
      .map(({ text }) => text);
  }

  #add(event: TraceEvent, content: NarrativeContent): void {
    this.narrative.push({ ...content, at: event.at, events: [event] });
    this.changes += 1;
  }

  /** The item that a similar event may join: the last one, if it is recent. */
  #openItem({ at }: TraceEvent): NarrativeItem | undefined {
    const last = this.narrative.at(-1);
    return last !== undefined && at - last.at < SAME_CAUSE_MS ? last : undefined;
  }

  /** Replaces the last item with one that also tells of this event. */
  #extendLast(event: TraceEvent, item: NarrativeItem): void {
    this.narrative[this.narrative.length - 1] = { ...item, events: [...item.events, event] };
    this.changes += 1;
  }

  #narrateLog(
    event: Extract<TraceEvent, { kind: 'logs' }>,
    before: PeerSnapshot | undefined,
  ): void {
    const { peer, after, cells } = event;
    if (after !== null && before !== undefined) {
      const gone = numberedMessagesIn(snapshotEntriesBetween(before.log, after, Infinity));
      if (gone.length > 0) this.#add(event, { kind: 'withdrew', peer, messages: gone });
    }
    const messages = numberedMessagesIn(cells.filter(({ epoch }) => epoch[1] === peer));
    if (before?.doing !== 'leads' || messages.length === 0) return;
    this.#add(event, { kind: 'numbered', peer, messages });
  }

  #narrateFinal(
    event: Extract<TraceEvent, { kind: 'finds-final' }>,
    before: PeerSnapshot | undefined,
  ): void {
    const { peer, seq } = event;
    if (before === undefined || (before.doing !== 'leads' && !this.#followsUntracedLeader(before)))
      return;
    const { log, status } = before;
    const isLeader = before.doing === 'leads';
    const after = isLeader ? log.final : Math.max(log.final, this.#final);
    const cells = snapshotEntriesBetween(log, after, seq);
    this.#final = Math.max(this.#final, seq);
    for (const { content } of cells) {
      if (content.kind !== 'voters') continue;
      this.#add(event, { kind: 'voters-changed', peer, voters: content.voters });
    }
    const messages = numberedMessagesIn(cells);
    if (messages.length === 0) return;
    const voters = isLeader ? (status?.voters ?? []) : [];
    const holders = voters.filter(
      (id) => (id === peer ? log.stored : (this.#stored.get(`${id} ${peer}`) ?? 0)) >= seq,
    );
    this.#add(event, { kind: 'final', peer, holders, voters: voters.length, messages });
  }

  #isTraced(peer: PeerId): boolean {
    return this.#diagram.lane(peer)?.isTraced === true;
  }

  /** Whether the peer follows an untraced leader, whose actions are narrated from its followers' events. */
  #followsUntracedLeader({ status }: PeerSnapshot): boolean {
    return status !== null && status.leader !== null && !this.#isTraced(status.leader);
  }

  #narrateStatus(event: StatusEvent, before: PeerSnapshot | undefined): void {
    const { peer, standing: status } = event;
    const previousStatus = before?.status ?? null;
    const earlierSuspects = previousStatus?.suspects ?? [];
    for (const about of status.suspects) {
      if (!earlierSuspects.includes(about)) this.#narrateSilence(event, about);
    }
    if (status.role === 'follower') this.#narrateFollowing(event, previousStatus);
    const isAgain = this.#ledEpochs.get(peer) === status.epoch[0];
    if (status.role === 'leader' && status.established) this.#ledEpochs.set(peer, status.epoch[0]);
    // The peer was not traced before its first status, so this is no change.
    if (status.role !== 'leader' || before === undefined || previousStatus === null) return;
    const { connected, voters } = status;
    const now = this.#diagram.lane(peer)?.snapshots.at(-1) ?? before;
    if (now.doing === 'leads' && before.doing !== 'leads') {
      const promisedBy = [...(this.#campaigns.get(peer)?.promises ?? [])];
      this.#add(event, { kind: 'led', peer, isAgain, promisedBy, voters: voters.length });
      this.#campaigns.delete(peer);
    } else if (now.doing === 'leads-for-now' && before.doing !== 'leads-for-now') {
      const hears = voters.filter((id) => id === peer || connected.includes(id)).length;
      const wasLeader = before.doing === 'leads';
      this.#add(event, { kind: 'led-for-now', peer, hears, voters: voters.length, wasLeader });
    } else if (isUnheard(now) && !isUnheard(before)) this.#add(event, { kind: 'unheard', peer });
  }

  #narrateFollowing(event: StatusEvent, before: TracedStatus | null): void {
    const { at, peer, standing: status } = event;
    const { breaks, established, leader } = status;
    if (leader === null) return;
    const isNews = leader !== before?.leader || established !== before.established;
    const leaders = this.#diagram.lane(leader)?.snapshots.at(-1);
    const isDetour = ({ suspects }: TracedStatus): boolean => suspects.includes(leader);
    const isNewDetour = isDetour(status) && (isNews || !isDetour(before));
    if (established && isNewDetour && leaders?.doing === 'leads') {
      this.#add(event, { kind: 'detoured', peer, leader });
    } else if (isNews && (!this.#isTraced(leader) || before?.role === 'leader')) {
      this.#add(event, { kind: 'followed', peer, leader, established });
    }
    if (breaks === undefined || breaks === before?.breaks) return;
    // A resumed peer follows, is unheard, and follows again, all with one wait.
    const told = this.narrative.findLast((item) => item.kind === 'held-back' && item.peer === peer);
    if (told?.kind === 'held-back' && told.breaks === breaks && at - told.at < SAME_CAUSE_MS)
      return;
    this.#add(event, { kind: 'held-back', peer, leader, breaks });
  }

  /** Merges consecutive losses of contact, as long as all of them last. */
  #narrateSilence(event: StatusEvent, about: PeerId): void {
    const { at, peer } = event;
    const silence = { at, peer, about, isEnded: this.#ended.has(`${peer} ${about}`) };
    const last = this.#openItem(event);
    const lasts = (loss: ContactLoss): boolean =>
      (loss.peer !== peer || loss.about !== about) &&
      this.#diagram.lane(loss.peer)?.snapshots.at(-1)?.status?.suspects.includes(loss.about) ===
        true;
    if (last?.kind === 'silence' && last.silences.every(lasts)) {
      this.#extendLast(event, { ...last, silences: [...last.silences, silence] });
    } else this.#add(event, { kind: 'silence', silences: [silence] });
  }

  #narrateSent(event: SentEvent): void {
    const { content } = event;
    if (content.kind === 'election') this.#narrateCandidacy(event);
    else if (content.kind === 'answer') this.#narrateOutranked(event);
    else if (content.kind === 'refuse') this.#narrateRefusal(event, content.leader);
    else if (content.kind === 'prepare') this.#narratePrepared(event);
  }

  #narratePrepared(event: SentEvent): void {
    const { at, from } = event;
    const last = this.#openItem(event);
    if (last?.kind === 'prepared' && last.peer === from && last.at === at)
      return this.#extendLast(event, last);
    // A leader prepares a higher epoch without a pre-vote.
    if (!this.#campaigns.has(from)) this.#beginCampaign(from);
    const supporters = [...(this.#campaigns.get(from)?.supporters ?? [])];
    this.#add(event, { kind: 'prepared', peer: from, supporters });
  }

  #beginCampaign(peer: PeerId): void {
    this.#campaigns.set(peer, { supporters: new Set(), promises: new Set() });
  }

  #narrateCandidacy(event: SentEvent): void {
    const { at, from: peer, to } = event;
    const last = this.#openItem(event);
    const bids = last?.kind === 'stood' ? last.bids : [];
    const bid = bids.at(-1);
    if (last?.kind === 'stood' && bid?.peer === peer && bid.at === at) {
      const longer = { ...bid, asked: [...bid.asked, to] };
      this.#extendLast(event, { ...last, bids: [...bids.slice(0, -1), longer] });
      return;
    }
    this.#beginCampaign(peer);
    const next = { at, peer, asked: [to] };
    if (last?.kind === 'stood' && this.#isLargeGroup) {
      this.#extendLast(event, { ...last, bids: [...bids, next] });
    } else this.#add(event, { kind: 'stood', bids: [next] });
  }

  #narrateOutranked(event: SentEvent): void {
    const { from: by, to } = event;
    const last = this.#openItem(event);
    if (last?.kind === 'outranked' && last.by === by) {
      this.#extendLast(event, { ...last, others: [...last.others, to] });
    } else this.#add(event, { kind: 'outranked', by, others: [to] });
  }

  /** In a large group, peers that do the same share one item. */
  get #isLargeGroup(): boolean {
    return this.#diagram.lanes.length > 3;
  }

  /** Merges consecutive refusals with the same reason. */
  #narrateRefusal(event: SentEvent, leader: PeerId): void {
    const { from, to: peer } = event;
    const last = this.#openItem(event);
    if (
      last?.kind === 'refused' &&
      last.peer === peer &&
      last.leader === leader &&
      !last.by.includes(from)
    ) {
      this.#extendLast(event, { ...last, by: [...last.by, from] });
    } else this.#add(event, { kind: 'refused', peer, by: [from], leader });
  }

  #narrateArrived(event: Extract<TraceEvent, { kind: 'arrived' }>): void {
    const frame = this.#diagram.frame(event.frame);
    if (frame === undefined) return;
    const { from, to, content, isQuiet } = frame;
    switch (content.kind) {
      case 'accept': {
        if (isQuiet || this.#isTraced(from)) break;
        const newEntries = content.cells.filter((cell) => !this.#numbered.has(keyOf(cell)));
        for (const cell of newEntries) this.#numbered.add(keyOf(cell));
        const messages = numberedMessagesIn(newEntries);
        if (messages.length === 0) break;
        this.#add(event, { kind: 'numbered', peer: from, messages });
        break;
      }
      case 'support':
        this.#campaigns.get(to)?.supporters.add(from);
        break;
      case 'promise':
        this.#campaigns.get(to)?.promises.add(from);
        break;
      case 'ack':
        this.#stored.set(`${from} ${to}`, content.seq);
        break;
      case 'entries': {
        const messages = numberedMessagesIn(content.cells);
        if (messages.length > 0) {
          this.#add(event, { kind: 'caught-up', peer: to, from, messages });
        }
        break;
      }
      default:
        break;
    }
  }
}

function turnCauseOf(item: NarrativeItem): TurnCause | null {
  if (item.kind === 'wrote') return { kind: 'write', text: item.text };
  if (item.kind === 'began') return { kind: 'restart' };
  return item.kind === 'joined' ? { kind: 'start' } : null;
}

/** The first candidate, the peers that it asked, and the candidates that followed shortly after. */
export function candidatesOf(bids: readonly NarratedCandidacy[]): {
  readonly first: PeerId;
  readonly asked: readonly PeerId[];
  readonly others: readonly PeerId[];
} {
  const first = bids[0]?.peer ?? 0;
  const asked = bids.filter(({ peer }) => peer === first).flatMap((bid) => bid.asked);
  const others = bids.map(({ peer }) => peer).filter((peer) => peer !== first);
  return { first, asked: [...new Set(asked)], others: [...new Set(others)] };
}

/** An item that spans a period, cut off at the given time. */
export function narrativeItemAt(item: NarrativeItem, at: number): NarrativeItem {
  const hasHappened = (part: { readonly at: number }): boolean => part.at <= at;
  const events = item.events.filter(hasHappened);
  switch (item.kind) {
    case 'silence':
      return { ...item, events, silences: item.silences.filter(hasHappened) };
    case 'stood':
      return { ...item, events, bids: item.bids.filter(hasHappened) };
    case 'outranked':
      return { ...item, events, others: item.others.slice(0, events.length) };
    case 'refused':
      return { ...item, events, by: item.by.slice(0, events.length) };
    default:
      return item;
  }
}

/** The time of an item's last event. */
export function endOf({ at, events }: NarrativeItem): number {
  return events.at(-1)?.at ?? at;
}

function allMessagesIn({ waiting, log }: PeerSnapshot): readonly TracedMessage[] {
  const numbered = snapshotEntries(log).flatMap(({ content }) =>
    content.kind === 'message' ? [content.message] : [],
  );
  return [...waiting, ...numbered];
}

function keyOf({ epoch, seq }: TracedEntry): string {
  return `${epoch.join('.')} ${seq}`;
}

/** The chat messages among these entries. */
export function numberedMessagesIn(cells: readonly TracedEntry[]): NumberedMessage[] {
  return cells.flatMap(({ seq, content }) =>
    content.kind === 'message' ? [{ seq, text: content.message.text }] : [],
  );
}
