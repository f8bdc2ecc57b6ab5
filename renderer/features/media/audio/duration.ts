/** Later than any recording ends, in seconds. */
const PAST_THE_END = 1e9;

/**
 * Tells how long the sound or video is that a player has loaded. Browsers write recordings without a length in the header: Chromium
 * calls those infinite until it has been at their end.
 */
export function measureDuration(player: HTMLMediaElement, tell: (seconds: number) => void): void {
  if (Number.isFinite(player.duration)) {
    tell(player.duration);
    return;
  }
  const onChange = (): void => {
    if (!Number.isFinite(player.duration)) return;
    player.removeEventListener('durationchange', onChange);
    tell(player.duration);
  };
  player.addEventListener('durationchange', onChange);
  // One that plays gets there by itself.
  if (player.paused) player.currentTime = PAST_THE_END;
}
