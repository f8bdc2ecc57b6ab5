/** Slows playback in the circle view, so that frame labels can be read in flight. */
import { useEffect } from 'react';
import { READING_SPEED, DEFAULT_PLAYBACK_SPEED } from './run/playback-speed.ts';
import { session } from './page-session.ts';

/** Leaves a speed that the user has chosen unchanged. */
export function useReadingSpeed(isReading: boolean): void {
  useEffect(() => {
    const [before, now] = isReading
      ? [DEFAULT_PLAYBACK_SPEED, READING_SPEED]
      : [READING_SPEED, DEFAULT_PLAYBACK_SPEED];
    if (session.store.getState().speed === before) session.setSpeed(now);
  }, [isReading]);
}
