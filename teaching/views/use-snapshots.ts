/** Selects the peers' snapshots at the playhead. */
import { useRef } from 'react';
import type { Look } from '../../shared/trace/peer-snapshot.ts';
import { type Picture, lookAt } from '../../shared/trace/timeline.ts';

/** Returns the same array until one of the snapshots changes. */
export function useLooks({ lanes }: Picture, at: number): readonly (Look | undefined)[] {
  const last = useRef<readonly (Look | undefined)[]>([]);
  const looks = lanes.map((lane) => lookAt(lane, at));
  const isSame =
    looks.length === last.current.length &&
    looks.every((look, index) => look === last.current[index]);
  if (!isSame) last.current = looks;
  return last.current;
}
