/** Extracts elections from a timeline: cause, participants, duration, and the messages that each delayed. */
import type { PeerId } from '../model.ts';
import { type ElectionCause, type Win, causeOf } from './election-cause.ts';
import type { Journey } from './journeys.ts';
import type { NarrativeItem } from './narrative.ts';
import { FaultHistory } from './outages.ts';
import type { TraceTimeline } from './timeline.ts';

export interface TracedElection extends Win {
  /** The peer whose trace gives the cause: the winner or, if that is untraced, a follower. */
  readonly seenBy: PeerId;
  /** Null if that follower knows of none. */
  readonly cause: ElectionCause | null;
  /** When the cause took effect; `at` without one. */
  readonly from: number;
  /** The winner, and the candidates that asked it. */
  readonly stood: readonly PeerId[];
  /** Candidates that a higher peer ordered to stand down. */
  readonly heldBack: readonly PeerId[];
  /** Peers that promised to follow the winner, where that is known. */
  readonly promisedBy: readonly PeerId[];
  /** Messages written before the election ended and not final by then. */
  readonly waited: readonly Journey[];
}

type ElectionResult = Win & Pick<TracedElection, 'promisedBy' | 'seenBy'>;

/** The last `count` elections as of the given time, oldest first. */
export function electionsIn(
  timeline: TraceTimeline,
  until: number,
  count = Infinity,
): readonly TracedElection[] {
  const results: ElectionResult[] = [];
  for (const item of timeline.narrative) {
    if (item.at > until) break;
    const result = resultOf(timeline, item, results.at(-1));
    if (result !== null) results.push(result);
  }
  const faults = new FaultHistory(timeline, until);
  const elections: TracedElection[] = [];
  for (const result of results.slice(-count)) {
    const { at, seenBy, winner } = result;
    // An untraced leader's election is visible only through a follower, which gave the same leader up.
    const seen = causeOf(timeline, faults, { ...result, winner: seenBy });
    const cause =
      seenBy === winner || ('peer' in seen.reason && seen.reason.peer !== winner) ? seen : null;
    const from = cause?.from ?? at;
    // A peer may lead provisionally until a quorum promises to follow it: with one cause, both are one election.
    const last = elections.at(-1);
    if (last?.winner === winner && !last.established && last.from === from) elections.pop();
    const waited = timeline.journeys.all.filter((journey) => hasWaited(journey, at));
    elections.push({ ...result, cause, from, ...candidatesIn(timeline, from, result), waited });
  }
  return elections;
}

function resultOf(
  timeline: TraceTimeline,
  item: NarrativeItem,
  last: ElectionResult | undefined,
): ElectionResult | null {
  if (!('peer' in item)) return null;
  const result = { at: item.at, winner: item.peer, seenBy: item.peer, promisedBy: [] };
  switch (item.kind) {
    case 'led':
      return item.isAgain ? null : { ...result, promisedBy: item.promisedBy, established: true };
    case 'led-for-now':
      return item.wasLeader ? null : { ...result, established: false };
    case 'followed': {
      const { established, leader: winner } = item;
      const isNews = timeline.lane(winner)?.isTraced !== true && winner !== last?.winner;
      return isNews ? { ...result, winner, established } : null;
    }
    default:
      return null;
  }
}

function candidatesIn(timeline: TraceTimeline, from: number, { at, winner }: Win) {
  const stood = new Set<PeerId>();
  const heldBack = new Set<PeerId>();
  const isWithin = (part: { readonly at: number }): boolean => part.at >= from && part.at <= at;
  for (const item of timeline.narrative) {
    if (item.at > at) break;
    if (item.kind === 'stood') {
      for (const { asked, peer } of item.bids.filter(isWithin))
        if (peer === winner || asked.includes(winner)) stood.add(peer);
    } else if (item.kind === 'outranked') {
      for (const event of item.events) {
        if (event.kind !== 'sent' || !stood.has(event.to)) continue;
        const end = timeline.frame(event.frame)?.end;
        if (end?.fate === 'arrived' && isWithin(end)) heldBack.add(event.to);
      }
    }
  }
  return { stood: [...stood], heldBack: [...heldBack] };
}

function hasWaited({ steps }: Journey, at: number): boolean {
  const written = steps[0]?.at ?? Infinity;
  const final = steps.find(({ kind }) => kind === 'final')?.at ?? Infinity;
  return written < at && final > at;
}
