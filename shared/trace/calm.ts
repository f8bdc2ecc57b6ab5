/** Whether a group has come to rest. */
import type { PeerId } from '../model.ts';
import { isQuorum } from '../protocol/quorum.ts';
import type { PeerSnapshot } from './peer-snapshot.ts';
import { type TraceTimeline, conditionAt, partitionPoint, snapshotAt } from './timeline.ts';

/** Milliseconds without notable events after which a group is at rest; longer than any timeout of a healthy group. */
export const CALM_MS = 2_600;

/** Milliseconds since the last notable event. */
export function quietMsAt({ moments }: TraceTimeline, at: number): number {
  return at - (moments[partitionPoint(moments, (moment) => moment > at) - 1] ?? 0);
}

/** Only heartbeats travel, every peer has noticed every fault, and none waits to start an election. */
export function isCalmAt(timeline: TraceTimeline, at: number): boolean {
  if (quietMsAt(timeline, at) <= CALM_MS) return false;
  const peers = new Map(timeline.lanes.map((lane) => [lane.id, snapshotAt(lane, at)]));
  return timeline.lanes.every(({ healthSamples, id }) => {
    const peer = peers.get(id);
    if (!isRunning(peer) || peer.status === null) return true;
    const { breaks, connected, established, leader, suspects, voters } = peer.status;
    // A voter that hears a lower leader will campaign, unless its own links have failed (E26).
    const works = ({ id: other }: { readonly id: PeerId }): boolean =>
      other === id || connected.includes(other) || peers.get(other)?.doing === 'gone';
    const isAbove =
      leader !== null &&
      leader < id &&
      connected.includes(leader) &&
      voters.includes(id) &&
      isQuorum(
        voters.map((voter) => ({ id: voter })),
        works,
      );
    if (peer.doing === 'seeks' || breaks !== undefined || (established && isAbove)) return false;
    const known = healthSamples[partitionPoint(healthSamples, (sample) => sample.at > at) - 1];
    const trusted = (known?.others ?? []).filter(
      ({ of }) => !suspects.includes(of) || (of === leader && !established),
    );
    return trusted.every(({ of }) => {
      const other = peers.get(of);
      const isCut = conditionAt(timeline, of, id, at) === 'cut';
      return isRunning(other) && other.side === peer.side && !isCut;
    });
  });
}

function isRunning(peer: PeerSnapshot | undefined): peer is PeerSnapshot {
  return peer !== undefined && peer.doing !== 'gone' && peer.doing !== 'frozen';
}
