/** A recording's duration in seconds; null while unknown, `never` if it cannot be played. */
export type Duration = number | 'never' | null;

/** A position beyond the end of any recording, in seconds. */
const PAST_THE_END = 1e9;

/**
 * Reports the duration of the loaded media. Browser recordings have no duration in their header, and Chromium reports
 * Infinity for them until it has reached the end.
 */
export function measureDuration(
  player: HTMLMediaElement,
  onDuration: (seconds: number) => void,
): void {
  if (Number.isFinite(player.duration)) {
    onDuration(player.duration);
    return;
  }
  const onChange = (): void => {
    if (!Number.isFinite(player.duration)) return;
    player.removeEventListener('durationchange', onChange);
    onDuration(player.duration);
  };
  player.addEventListener('durationchange', onChange);
  // Seeking past the end makes the browser compute the duration. Don't seek during playback, which gets there anyway.
  if (player.paused) player.currentTime = PAST_THE_END;
}
