/** Where words fly between the peers, they have to be read before they arrive. */
import { useEffect } from 'react';
import { READING_SPEED, USUAL_SPEED } from './run/playback-speed.ts';
import { useSession } from './use-view.ts';

/** Another speed that somebody has chosen stays. */
export function useReadingSpeed(isReading: boolean): void {
  const session = useSession();
  useEffect(() => {
    const [before, now] = isReading ? [USUAL_SPEED, READING_SPEED] : [READING_SPEED, USUAL_SPEED];
    if (session.store.getState().speed === before) session.setSpeed(now);
  }, [isReading, session]);
}
