/** Which peers could reach each other when, by the faults and repairs in a trace. */
import type { PeerId } from '../model.ts';
import { isQuorum } from '../protocol/quorum.ts';
import type { NarrativeItem } from './narrative.ts';
import { type TraceTimeline, partitionPoint, snapshotAt } from './timeline.ts';

type ItemOf<Kind extends NarrativeItem['kind']> = Extract<NarrativeItem, { kind: Kind }>;

/** The faults in force after one fault or repair, each as the item that began it. */
interface FaultState {
  readonly change: NarrativeItem;
  readonly stopped: ReadonlyMap<PeerId, NarrativeItem>;
  readonly split: ItemOf<'split'> | null;
  readonly links: readonly ItemOf<'treated'>[];
}

/** A period in which a peer did not run, or could reach no quorum. */
export interface Outage {
  readonly from: number;
  /** The faults that together began it, oldest first. */
  readonly faults: readonly NarrativeItem[];
  /** The voters that the peer could still reach; null if it did not run. */
  readonly reached: readonly PeerId[] | null;
  /** The repair that ended it, and the voters that this brought back. */
  end: { readonly repair: NarrativeItem; readonly regained: readonly PeerId[] } | null;
}

export class FaultHistory {
  readonly #timeline: TraceTimeline;
  readonly #states: FaultState[] = [];

  constructor(timeline: TraceTimeline, until: number) {
    this.#timeline = timeline;
    for (const item of timeline.narrative) {
      if (item.at > until) break;
      const state = stateAfter(this.#states.at(-1), item);
      if (state !== null) this.#states.push(state);
    }
  }

  /** The peer's latest outage, as it was known at this time. */
  lastOutage(peer: PeerId, at: number): Outage | undefined {
    let outage: Outage | undefined;
    let before: readonly PeerId[] = [];
    for (const state of this.#statesUntil(at)) {
      const { change } = state;
      const voters =
        change.kind === 'voters-changed' ? change.voters : this.#votersOf(peer, change.at);
      const others = voters.filter((id) => id !== peer);
      const reached = others.filter((id) => !obstaclesIn(state, peer, id).some(blocks));
      const stop = state.stopped.get(peer);
      const members = voters.map((id) => ({ id }));
      const isAble = !stop && isQuorum(members, ({ id }) => id === peer || reached.includes(id));
      if (outage?.end === null) {
        const regained = reached.filter((id) => !before.includes(id));
        if (isAble) outage.end = { repair: change, regained };
      } else if (stop !== undefined) {
        outage = { from: change.at, faults: [stop], reached: null, end: null };
      } else if (!isAble) {
        const faults = others.flatMap((id) => obstaclesIn(state, peer, id).find(blocks) ?? []);
        outage = { from: change.at, faults: inOrder(faults), reached, end: null };
      }
      before = reached;
    }
    return outage;
  }

  /** The faults between two peers at `until`, or else the last ones since `since`. */
  obstacles(a: PeerId, b: PeerId, since: number, until: number): readonly NarrativeItem[] {
    for (const state of this.#statesUntil(until).toReversed()) {
      const found = obstaclesIn(state, a, b);
      if (found.length > 0 || state.change.at < since) return found;
    }
    return [];
  }

  #statesUntil(at: number): readonly FaultState[] {
    const end = partitionPoint(this.#states, ({ change }) => change.at > at);
    return this.#states.slice(0, end);
  }

  /** The voters that the peer last knew of; all peers so far if it knew none. */
  #votersOf(peer: PeerId, at: number): readonly PeerId[] {
    const snapshots = this.#timeline.lane(peer)?.snapshots ?? [];
    for (let i = partitionPoint(snapshots, (snapshot) => snapshot.at > at) - 1; i >= 0; i--) {
      const voters = snapshots[i]?.status?.voters ?? [];
      if (voters.length > 0) return voters;
    }
    const present = this.#timeline.lanes.filter((lane) => snapshotAt(lane, at) !== undefined);
    return [...new Set([peer, ...present.map(({ id }) => id)])];
  }
}

/** Without repetitions, oldest first. */
export function inOrder(items: readonly NarrativeItem[]): readonly NarrativeItem[] {
  return [...new Set(items)].sort((a, b) => a.at - b.at);
}

/** Null if the item is neither a fault nor a repair. */
function stateAfter(before: FaultState | undefined, change: NarrativeItem): FaultState | null {
  const state: FaultState = { stopped: new Map(), split: null, links: [], ...before, change };
  switch (change.kind) {
    case 'ended':
    case 'froze':
      return { ...state, stopped: new Map(state.stopped).set(change.peer, change) };
    case 'began':
    case 'thawed':
      return {
        ...state,
        stopped: new Map([...state.stopped].filter(([id]) => id !== change.peer)),
      };
    // It changes what a quorum is.
    case 'voters-changed':
      return state;
    case 'split':
      return { ...state, split: change };
    case 'treated': {
      const isReplaced = ({ from, to }: ItemOf<'treated'>): boolean =>
        (from === change.from && to === change.to) || (change.isBoth && joins(change, from, to));
      const links = state.links.filter((link) => !isReplaced(link));
      return { ...state, links: change.how === 'whole' ? links : [...links, change] };
    }
    default:
      return null;
  }
}

function joins({ from, to }: ItemOf<'treated'>, a: PeerId, b: PeerId): boolean {
  return (from === a && to === b) || (from === b && to === a);
}

function obstaclesIn(state: FaultState, a: PeerId, b: PeerId): readonly NarrativeItem[] {
  const { links, split, stopped } = state;
  // A peer that joined after the split is on no side, and reaches both.
  const sides = split?.sides.filter((side) => side.includes(a) || side.includes(b)) ?? [];
  return inOrder([
    ...[a, b].flatMap((id) => stopped.get(id) ?? []),
    ...(split !== null && sides.length > 1 ? [split] : []),
    ...links.filter((link) => joins(link, a, b)),
  ]);
}

/** A slow or lossy link still delivers. */
function blocks(fault: NarrativeItem): boolean {
  return fault.kind !== 'treated' || fault.how === 'cut';
}
