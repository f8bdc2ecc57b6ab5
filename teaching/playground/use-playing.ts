/** Time goes on with the screen while something is playing. */
import { useEffect } from 'react';

/** `tick` takes the real time that has passed, milliseconds. It stays the same function. */
export function usePlaying(isPlaying: boolean, tick: (elapsedMs: number) => void): void {
  useEffect(() => {
    if (!isPlaying) return;
    let last = performance.now();
    let request = requestAnimationFrame(function next(now) {
      // A page that was hidden does not rush to make up for it.
      tick(Math.min(100, now - last));
      last = now;
      request = requestAnimationFrame(next);
    });
    return () => cancelAnimationFrame(request);
  }, [isPlaying, tick]);
}
