/** How the peers of a picture look at the moment that is on screen. */
import { useRef } from 'react';
import type { Look } from '../../shared/trace/peer-snapshot.ts';
import { type Picture, lookAt } from '../../shared/trace/timeline.ts';

/** How all peers look at this time: the same list until one of them changes. */
export function useLooks({ lanes }: Picture, at: number): readonly (Look | undefined)[] {
  const last = useRef<readonly (Look | undefined)[]>([]);
  const looks = lanes.map((lane) => lookAt(lane, at));
  const isSame =
    looks.length === last.current.length &&
    looks.every((look, index) => look === last.current[index]);
  if (!isSame) last.current = looks;
  return last.current;
}
