/** Slows playback in the circle view, so that frame labels can be read in flight. */
import { useEffect } from 'react';
import { READING_SPEED, USUAL_SPEED } from './run/playback-speed.ts';
import { useSession } from './use-view.ts';

/** Leaves a speed that the user has chosen unchanged. */
export function useReadingSpeed(isReading: boolean): void {
  const session = useSession();
  useEffect(() => {
    const [before, now] = isReading ? [USUAL_SPEED, READING_SPEED] : [READING_SPEED, USUAL_SPEED];
    if (session.store.getState().speed === before) session.setSpeed(now);
  }, [isReading, session]);
}
