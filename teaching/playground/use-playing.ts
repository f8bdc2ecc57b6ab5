/** Drives playback from animation frames. */
import { useEffect } from 'react';

/** `tick` receives the elapsed wall-clock milliseconds, and must be a stable reference. */
export function usePlaybackLoop(isPlaying: boolean, tick: (elapsedMs: number) => void): void {
  useEffect(() => {
    if (!isPlaying) return;
    let last = performance.now();
    let request = requestAnimationFrame(function next(now) {
      // Capped, so that a page that was hidden does not jump ahead.
      tick(Math.min(100, now - last));
      last = now;
      request = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(request);
  }, [isPlaying, tick]);
}
