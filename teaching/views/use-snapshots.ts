/** Selects the peers' snapshots at the playhead. */
import { useRef } from 'react';
import type { PeerSnapshot } from '../../shared/trace/peer-snapshot.ts';
import { type TraceTimeline, snapshotAt } from '../../shared/trace/timeline.ts';

/** Returns the same array until one of the snapshots changes. */
export function usePeerSnapshots(
  { lanes }: TraceTimeline,
  at: number,
): readonly (PeerSnapshot | undefined)[] {
  const last = useRef<readonly (PeerSnapshot | undefined)[]>([]);
  const snapshots = lanes.map((lane) => snapshotAt(lane, at));
  const isSame =
    snapshots.length === last.current.length &&
    snapshots.every((snapshot, index) => snapshot === last.current[index]);
  if (!isSame) last.current = snapshots;
  return last.current;
}
