/**
 * Finds why a peer came to lead. The winner's own statuses and frames say which leader it gave up, when, and on which
 * input. The faults in the trace say what had happened to that leader, or what had kept the winner from leading.
 */
import type { PeerId } from '../model.ts';
import type { NarrativeItem } from './narrative.ts';
import { type FaultHistory, type Outage, inOrder } from './outages.ts';
import type { PeerSnapshot } from './peer-snapshot.ts';
import { type TracedFrame, type TraceTimeline, partitionPoint } from './timeline.ts';

export type ElectionReason =
  /** The winner's process has had no leader since it started. */
  | { readonly kind: 'started' }
  /** The winner has found no leader since it resumed from a pause. */
  | { readonly kind: 'woke' }
  /** The winner reaches no quorum. */
  | { readonly kind: 'alone' }
  /** The winner can reach a quorum, after a time in which it could not. */
  | { readonly kind: 'back' }
  /** The winner followed a lower leader. `hasWaited`: flap damping held it back. */
  | { readonly kind: 'takeover'; readonly leader: PeerId; readonly hasWaited: boolean }
  /** `peer` is the winner's leader or, with `isCandidate`, the candidate that was to replace that leader. */
  | ({ readonly peer: PeerId; readonly isCandidate: boolean } & (
      | { readonly kind: 'stopped' | 'unreachable' }
      | { readonly kind: 'no-quorum'; readonly reached: readonly PeerId[] }
      /** The trace shows no fault of that peer or of the way to it. */
      | { readonly kind: 'given-up' }
    ))
  /** The winner had led, and stepped down because a voter had promised a later epoch. */
  | { readonly kind: 'outbid' };

/** The input on which the winner gave its leader up. */
export type LeaderLoss = { readonly leader: PeerId } & (
  | { readonly kind: 'closed' }
  | { readonly kind: 'timer'; readonly silentMs: number }
  | { readonly kind: 'frame'; readonly from: PeerId }
);

export interface ElectionCause {
  /** When the cause took effect. */
  readonly from: number;
  /** The faults, or the repair, oldest first. */
  readonly events: readonly NarrativeItem[];
  readonly reason: ElectionReason;
  readonly loss: LeaderLoss | null;
}

/** A peer begins to lead. */
export interface Win {
  readonly at: number;
  readonly winner: PeerId;
  /** False for a leader without a quorum. */
  readonly established: boolean;
}

/** How far back frames are searched, in milliseconds; longer than any timeout. */
const SEARCHED_MS = 30_000;

export function causeOf(timeline: TraceTimeline, faults: FaultHistory, win: Win): ElectionCause {
  const own = faults.lastOutage(win.winner, win.at);
  const cause = findCause(timeline, faults, win, own);
  // An older fault takes effect only once the winner is back, or has stopped leading provisionally.
  const [thaw] = itemsOf(timeline, win.winner, ['thawed'], [cause.from, win.at]).slice(-1);
  const snapshots = snapshotsBefore(timeline, win.winner, win.at);
  const ledAlone = snapshots.findLastIndex(({ doing }) => doing === 'leads-for-now');
  const backAt = win.established
    ? own?.end?.repair.at
    : ledAlone < 0
      ? 0
      : snapshots[ledAlone + 1]?.at;
  return { ...cause, from: Math.max(cause.from, thaw?.at ?? 0, backAt ?? 0) };
}

function findCause(
  timeline: TraceTimeline,
  faults: FaultHistory,
  win: Win,
  own: Outage | undefined,
): ElectionCause {
  const { at, established, winner } = win;
  const { leader, since, until } = lastLeaderOf(timeline, win);
  const takeover = established ? takeoverOf(timeline, win, own) : null;
  if (takeover !== null) return takeover;
  const back = own?.end?.repair;
  if (established && back !== undefined && back.at >= until) return comeback(back);
  if (leader === null) {
    const starts = itemsOf(timeline, winner, ['began', 'joined'], [until, until]);
    return { from: until, events: starts, reason: { kind: 'started' }, loss: null };
  }

  const loss = leader === winner ? null : lossOf(timeline, winner, leader, until);
  const thaws = itemsOf(timeline, winner, ['thawed'], [until, at]).slice(-1);
  const promise = lastFrame(timeline, at, ({ content, from, sentAt, to }) => {
    // What the leader did while the winner was frozen is long past.
    const isOfLeader = from === leader && sentAt >= since && thaws.length === 0;
    const isRecent = from === winner ? sentAt >= until : isOfLeader;
    return content.kind === 'promise' && to !== winner && isRecent;
  });
  const awaited = [
    ...(promise === undefined ? [] : [{ peer: promise.to, isCandidate: true, at }]),
    ...(leader === winner ? [] : [{ peer: leader, isCandidate: false, at: until }]),
  ];
  for (const each of awaited) {
    const fate = fateOf(timeline, faults, win, { ...each, since });
    if (fate !== null) return { ...fate, loss };
  }
  if (established && back !== undefined && lingers(timeline, winner, own, until))
    return comeback(back);
  if (thaws.length > 0) return { from: until, events: thaws, reason: { kind: 'woke' }, loss: null };
  if (!established && own?.end === null && own.reached !== null && own.from >= since)
    return { from: own.from, events: own.faults, reason: { kind: 'alone' }, loss };
  const [first] = awaited;
  const reason: ElectionReason =
    first === undefined
      ? { kind: 'outbid' }
      : { kind: 'given-up', peer: first.peer, isCandidate: first.isCandidate };
  return { from: until, events: [], reason, loss };
}

function comeback(repair: NarrativeItem): ElectionCause {
  return { from: repair.at, events: [repair], reason: { kind: 'back' }, loss: null };
}

/** The snapshots of a peer before this time. */
function snapshotsBefore(timeline: TraceTimeline, peer: PeerId, at: number): PeerSnapshot[] {
  const snapshots = timeline.lane(peer)?.snapshots ?? [];
  const end = partitionPoint(snapshots, (snapshot) => snapshot.at >= at);
  return snapshots.slice(0, end);
}

/**
 * The leader that the winner had last, perhaps itself, and when. Before an established win only an established leader
 * counts. Null if its process has had none: `until` is then its start.
 */
function lastLeaderOf(timeline: TraceTimeline, { at, established, winner }: Win) {
  const snapshots = snapshotsBefore(timeline, winner, at);
  const leaderIn = ({ status }: PeerSnapshot): PeerId | null => {
    if (status === null) return null;
    return status.established || (!established && status.leader !== winner) ? status.leader : null;
  };
  const last = snapshots.findLastIndex((each) => each.doing === 'gone' || leaderIn(each) !== null);
  const snapshot = snapshots[last];
  const leader = snapshot === undefined ? null : leaderIn(snapshot);
  const first = snapshots.findLastIndex((each, i) => i < last && leaderIn(each) !== leader) + 1;
  return { leader, since: snapshots[first]?.at ?? at, until: snapshots[last + 1]?.at ?? at };
}

/** Null unless the winner campaigned while it followed a lower leader. */
function takeoverOf(timeline: TraceTimeline, win: Win, own?: Outage): ElectionCause | null {
  const { at, winner } = win;
  const snapshots = snapshotsBefore(timeline, winner, at);
  const asked = lastFrame(
    timeline,
    at,
    ({ content, from }) => from === winner && content.kind === 'election',
  );
  const status = snapshots.findLast((snapshot) => snapshot.at <= (asked?.sentAt ?? -1))?.status;
  const leader = status?.established === true ? status.leader : null;
  if (asked === undefined || leader === null || leader >= winner) return null;
  // Until then the winner had no reason to take over.
  const contentAt = snapshots.findLast(
    ({ status: then }) => then?.established === true && (then.leader ?? 0) >= winner,
  )?.at;
  if ((contentAt ?? -Infinity) > asked.sentAt) return null;
  const returns = [
    ...itemsOf(timeline, winner, ['joined'], [0, asked.sentAt]),
    ...(own?.end && own.end.repair.at <= asked.sentAt ? [own.end.repair] : []),
  ];
  const events = inOrder(returns)
    .filter((item) => item.at >= (contentAt ?? 0))
    .slice(-1);
  const waits = itemsOf(timeline, winner, ['held-back'], [events[0]?.at ?? contentAt ?? 0, at]);
  const from = events[0]?.at ?? waits[0]?.at ?? asked.sentAt;
  const reason = { kind: 'takeover', leader, hasWaited: waits.length > 0 } as const;
  return { from, events, reason, loss: null };
}

/** A leader or candidate that the winner counted on from `since` until `at`. */
interface Awaited {
  readonly peer: PeerId;
  readonly isCandidate: boolean;
  readonly since: number;
  readonly at: number;
}

/** What had happened to that peer, or to the way there; null if nothing had. */
function fateOf(
  timeline: TraceTimeline,
  faults: FaultHistory,
  { established, winner }: Win,
  { at, since, ...who }: Awaited,
): Omit<ElectionCause, 'loss'> | null {
  const { peer } = who;
  // A leader may notice its outage before the winner hears of it.
  const led = snapshotsBefore(timeline, peer, at);
  const deposedAt = who.isCandidate ? at : led[led.findLastIndex(isEstablishedLeader) + 1]?.at;
  const outage = faults.lastOutage(peer, at);
  const isOut = [at, deposedAt ?? at].some((when) => lingers(timeline, peer, outage, when));
  // A provisional leader has no quorum anyway.
  const hadQuorum =
    established ||
    who.isCandidate ||
    snapshotsBefore(timeline, winner, at).at(-1)?.status?.established === true;
  if (outage !== undefined && isOut && hadQuorum) {
    const { from, reached } = outage;
    const later = itemsOf(timeline, peer, ['ended', 'froze'], [from, at]);
    const reason: ElectionReason =
      reached === null ? { kind: 'stopped', ...who } : { kind: 'no-quorum', reached, ...who };
    return { from, events: inOrder([...outage.faults, ...later]), reason };
  }
  const between = (a: PeerId, b: PeerId) => obstaclesBetween(timeline, faults, [a, b], at);
  // A leader that the winner does not hear is followed through one of the peers that it does.
  const heard = snapshotsBefore(timeline, winner, at)
    .filter((snapshot) => snapshot.at >= since)
    .map(({ status }) => status?.connected ?? []);
  const isDirect = heard.findLast((peers) => peers.length > 0)?.includes(peer) === true;
  const detours =
    who.isCandidate || isDirect ? [] : [...new Set(heard.flat())].filter((id) => id !== peer);
  const onDetours = detours.map((via) => [...between(winner, via), ...between(via, peer)]);
  const events = inOrder([...between(winner, peer), ...onDetours.flat()]).filter(
    (event) => event.kind !== 'froze' || event.peer !== winner,
  );
  const last = events.at(-1);
  if (last === undefined) return null;
  const isStopped = (last.kind === 'ended' || last.kind === 'froze') && last.peer === peer;
  if (isStopped) return { from: last.at, events: [last], reason: { kind: 'stopped', ...who } };
  // Faults that are older than the detour did not end it, unless it never worked: a peer that is cut off too may
  // vouch for the leader until it notices.
  const isCutOff = onDetours.length > 0 && onDetours.every((obstacles) => obstacles.length > 0);
  const from = established || last.at >= since || isCutOff ? last.at : at;
  return { from, events, reason: { kind: 'unreachable', ...who } };
}

/** The faults and dropped frames that kept `a` from hearing `b` at this time. */
function obstaclesBetween(
  timeline: TraceTimeline,
  faults: FaultHistory,
  [a, b]: readonly [PeerId, PeerId],
  at: number,
): readonly NarrativeItem[] {
  const since = Math.min(lastHeard(timeline, a, b, at), lastHeard(timeline, b, a, at));
  const lost = timeline.narrative
    .filter((item) => item.kind === 'lost' && item.from === b && item.to === a)
    .filter((item) => item.at >= since && item.at <= at);
  return [...faults.obstacles(a, b, since, at), ...lost];
}

function isEstablishedLeader({ status }: PeerSnapshot): boolean {
  return status?.role === 'leader' && status.established;
}

/** Whether an outage still has its effect: it lasts, or a voter that the repair brought back has not heard the peer since. */
function lingers(timeline: TraceTimeline, peer: PeerId, outage: Outage | undefined, at: number) {
  if (outage === undefined || outage.from > at) return false;
  if (outage.end === null) return true;
  const { regained, repair } = outage.end;
  return regained.some(
    (voter) => lastHeard(timeline, voter, peer, at) < repair.at && at - repair.at < SEARCHED_MS,
  );
}

function lossOf(timeline: TraceTimeline, winner: PeerId, leader: PeerId, at: number): LeaderLoss {
  const isClosed = timeline.narrative.some(
    (item) =>
      item.kind === 'silence' &&
      item.silences.some(
        (loss) => loss.at === at && loss.peer === winner && loss.about === leader && loss.isEnded,
      ),
  );
  if (isClosed) return { kind: 'closed', leader };
  const arrivals = (from: PeerId | null) => (frame: TracedFrame) =>
    frame.to === winner &&
    (from === null ? frame.end?.at === at : frame.from === from) &&
    hasArrived(frame, at);
  const frame = lastFrame(timeline, at, arrivals(null));
  if (frame !== undefined) return { kind: 'frame', leader, from: frame.from };
  const heardAt = lastFrame(timeline, at, arrivals(leader))?.end?.at ?? at - SEARCHED_MS;
  return { kind: 'timer', leader, silentMs: at - heardAt };
}

function hasArrived({ end }: TracedFrame, at: number): boolean {
  return end?.fate === 'arrived' && end.at <= at;
}

/** When `sender` sent the last frame that `receiver` had got by this time. */
function lastHeard(timeline: TraceTimeline, receiver: PeerId, sender: PeerId, at: number): number {
  const matches = (frame: TracedFrame): boolean =>
    frame.from === sender && frame.to === receiver && hasArrived(frame, at);
  return lastFrame(timeline, at, matches)?.sentAt ?? at - SEARCHED_MS;
}

function lastFrame(
  { frames }: TraceTimeline,
  at: number,
  matches: (frame: TracedFrame) => boolean,
): TracedFrame | undefined {
  for (let i = partitionPoint(frames, ({ sentAt }) => sentAt > at) - 1; i >= 0; i--) {
    const frame = frames[i] as TracedFrame;
    if (frame.sentAt < at - SEARCHED_MS) break;
    if (matches(frame)) return frame;
  }
  return undefined;
}

/** A peer's narrative items of these kinds, from `since` to `until` inclusive. */
function itemsOf(
  { narrative }: TraceTimeline,
  peer: PeerId,
  kinds: readonly NarrativeItem['kind'][],
  [since, until]: readonly [number, number],
): readonly NarrativeItem[] {
  return narrative.filter(
    (item) =>
      kinds.includes(item.kind) &&
      'peer' in item &&
      item.peer === peer &&
      item.at >= since &&
      item.at <= until,
  );
}
