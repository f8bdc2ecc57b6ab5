/** The elections in a story: why each one began, who took part, how long it took, and which messages waited for it. */
import type { PeerId } from '../model.ts';
import type { Journey } from './journeys.ts';
import type { Happening } from './narrative.ts';

export interface Election {
  /** When its cause happened; of an election without one, when the first peer stood. */
  readonly from: number;
  /** When somebody led. */
  readonly at: number;
  /** Null where nobody saw one, as at the start of a group. */
  readonly cause: Happening | null;
  readonly stood: readonly PeerId[];
  /** Peers that a higher one told to wait. */
  readonly heldBack: readonly PeerId[];
  readonly winner: PeerId;
  /** Peers that promised to follow the winner, where that is known. */
  readonly promisedBy: readonly PeerId[];
  /** False for a leader without a quorum. */
  readonly established: boolean;
  /** Messages that were written before it ended, and final only after it, if at all. */
  readonly waited: readonly Journey[];
}

/** Parts of an election as they come. */
interface OpenElection {
  causes: Happening[];
  stoodAt: number | null;
  readonly stood: Set<PeerId>;
  readonly heldBack: Set<PeerId>;
}

/** Ascending. Everything is as far as it had come at this time. */
export function electionsIn(
  {
    story,
    journeys,
  }: { readonly story: readonly Happening[]; readonly journeys: readonly Journey[] },
  until: number,
): readonly Election[] {
  const elections: Election[] = [];
  let open = begin();
  for (const happening of story) {
    if (happening.at > until) break;
    take(open, happening);
    const last = elections.at(-1);
    const end = endOf(happening, last?.winner ?? null);
    if (end === null) continue;
    const isSame = last?.winner === end.winner && !last.established && open.causes.length === 0;
    // A peer that starts leads for now, until a quorum has promised to follow it: that is one election.
    if (isSame) open = joined(elections.pop() as Election, open);
    const cause = causeOf(open.causes);
    const { at } = happening;
    const from = Math.min(cause?.at ?? at, open.stoodAt ?? at);
    const waited = journeys.filter((journey) => hasWaited(journey, { from, at }));
    const [stood, heldBack] = [[...open.stood], [...open.heldBack]];
    elections.push({ from, at, cause, stood, heldBack, ...end, waited });
    open = begin();
  }
  return elections;
}

/** What happened since belongs to the election that had only found a leader for now. */
function joined({ cause, heldBack, from, stood }: Election, more: OpenElection): OpenElection {
  return {
    causes: cause === null ? [] : [cause],
    stoodAt: from,
    stood: new Set([...stood, ...more.stood]),
    heldBack: new Set([...heldBack, ...more.heldBack]),
  };
}

function begin(): OpenElection {
  return { causes: [], stoodAt: null, stood: new Set(), heldBack: new Set() };
}

function take(open: OpenElection, happening: Happening): void {
  switch (happening.kind) {
    case 'stood':
      open.stoodAt ??= happening.at;
      for (const { peer } of happening.bids) open.stood.add(peer);
      break;
    case 'outranked':
      for (const { peer } of happening.others) open.heldBack.add(peer);
      break;
    case 'ended':
    case 'froze':
    case 'thawed':
    case 'began':
    case 'joined':
    case 'split':
    case 'treated':
    case 'silence':
      // What comes after the first bid did not cause it.
      if (open.stoodAt === null) open.causes.push(happening);
      break;
    default:
      break;
  }
}

/** The last thing that was done to somebody, or else the first silence. */
function causeOf(causes: readonly Happening[]): Happening | null {
  return causes.findLast(({ kind }) => kind !== 'silence') ?? causes[0] ?? null;
}

type End = Pick<Election, 'winner' | 'promisedBy' | 'established'>;

/** Somebody leads who did not before. */
function endOf(happening: Happening, before: PeerId | null): End | null {
  switch (happening.kind) {
    case 'led': {
      const { isAgain, peer: winner, promisedBy } = happening;
      return isAgain ? null : { winner, promisedBy, established: true };
    }
    case 'led-for-now':
      if (happening.wasLeader) return null;
      return { winner: happening.peer, promisedBy: [], established: false };
    // Nobody sees how a leader came to it that tells nothing itself.
    case 'followed': {
      const { established, leader: winner } = happening;
      return winner === before ? null : { winner, promisedBy: [], established };
    }
    default:
      return null;
  }
}

function hasWaited({ steps }: Journey, { from, at }: { from: number; at: number }): boolean {
  const written = steps[0]?.at ?? Infinity;
  const final = steps.find(({ kind }) => kind === 'final')?.at ?? Infinity;
  return written < at && final > at && final > from;
}
