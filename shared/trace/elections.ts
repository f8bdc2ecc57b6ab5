/** Extracts elections from the narrative: cause, participants, duration, and the messages that each delayed. */
import type { PeerId } from '../model.ts';
import type { Journey } from './journeys.ts';
import type { NarrativeItem } from './narrative.ts';

export interface TracedElection {
  /** Time of the cause or, without a cause, of the first candidacy. */
  readonly from: number;
  /** When a leader emerged. */
  readonly at: number;
  /** Null if no cause was observed, as at the start of a group. */
  readonly cause: NarrativeItem | null;
  readonly stood: readonly PeerId[];
  /** Candidates that a higher peer ordered to stand down. */
  readonly heldBack: readonly PeerId[];
  readonly winner: PeerId;
  /** Peers that promised to follow the winner, where that is known. */
  readonly promisedBy: readonly PeerId[];
  /** False for a leader without a quorum. */
  readonly established: boolean;
  /** Messages written before the election ended and not final by then. */
  readonly waited: readonly Journey[];
}

/** Accumulates the parts of an election in progress. */
interface OpenElection {
  readonly causes: NarrativeItem[];
  stoodAt: number | null;
  readonly stood: Set<PeerId>;
  readonly heldBack: Set<PeerId>;
}

/** The elections as of the given time, oldest first. */
export function electionsIn(
  trace: { readonly narrative: readonly NarrativeItem[]; readonly journeys: readonly Journey[] },
  until: number,
): readonly TracedElection[] {
  const elections: TracedElection[] = [];
  let open = emptyElection();
  for (const item of trace.narrative) {
    if (item.at > until) break;
    const last = elections.at(-1);
    // The leader has outlasted the candidacies so far, so they belong to no election.
    if (strikes(item, last?.winner) && !open.causes.some((cause) => strikes(cause, last?.winner)))
      open = emptyElection();
    addToElection(open, item);
    const end = resultOf(item, last?.winner ?? null);
    if (end === null) continue;
    const isSame = last?.winner === end.winner && !last.established && open.causes.length === 0;
    // A starting peer leads provisionally until a quorum promises to follow it: both count as one election.
    const earlier = isSame ? elections.pop() : undefined;
    const cause = earlier?.cause ?? causeOf(open.causes);
    const { at } = item;
    const from = earlier?.from ?? Math.min(cause?.at ?? at, open.stoodAt ?? at);
    const waited = trace.journeys.filter((journey) => hasWaited(journey, at));
    const stood = [...new Set([...(earlier?.stood ?? []), ...open.stood])];
    const heldBack = [...new Set([...(earlier?.heldBack ?? []), ...open.heldBack])];
    elections.push({ from, at, cause, stood, heldBack, ...end, waited });
    open = emptyElection();
  }
  return elections;
}

function strikes(item: NarrativeItem, peer: PeerId | undefined): boolean {
  return (item.kind === 'ended' || item.kind === 'froze') && item.peer === peer;
}

function emptyElection(): OpenElection {
  return { causes: [], stoodAt: null, stood: new Set(), heldBack: new Set() };
}

function addToElection(open: OpenElection, item: NarrativeItem): void {
  switch (item.kind) {
    case 'stood':
      open.stoodAt ??= item.at;
      for (const { peer } of item.bids) open.stood.add(peer);
      break;
    case 'outranked':
      for (const { peer } of item.others) open.heldBack.add(peer);
      break;
    case 'ended':
    case 'froze':
    case 'thawed':
    case 'began':
    case 'joined':
    case 'split':
    case 'treated':
    case 'silence':
      // Events after the first candidacy are not causes.
      if (open.stoodAt === null) open.causes.push(item);
      break;
    default:
      break;
  }
}

/** The last injected fault, or else the first suspected failure. */
function causeOf(causes: readonly NarrativeItem[]): NarrativeItem | null {
  return causes.findLast(({ kind }) => kind !== 'silence') ?? causes[0] ?? null;
}

type ElectionResult = Pick<TracedElection, 'winner' | 'promisedBy' | 'established'>;

/** Detects the end of an election: the leader has changed. */
function resultOf(item: NarrativeItem, before: PeerId | null): ElectionResult | null {
  switch (item.kind) {
    case 'led': {
      const { isAgain, peer: winner, promisedBy } = item;
      return isAgain ? null : { winner, promisedBy, established: true };
    }
    case 'led-for-now':
      if (item.wasLeader) return null;
      return { winner: item.peer, promisedBy: [], established: false };
    // An untraced leader's election is visible only through its followers.
    case 'followed': {
      const { established, leader: winner } = item;
      return winner === before ? null : { winner, promisedBy: [], established };
    }
    default:
      return null;
  }
}

function hasWaited({ steps }: Journey, at: number): boolean {
  const written = steps[0]?.at ?? Infinity;
  const final = steps.find(({ kind }) => kind === 'final')?.at ?? Infinity;
  return written < at && final > at;
}
