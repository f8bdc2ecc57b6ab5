/** Loads a file into an audio or video element, and frees it again. */
import { withLoadableUrl } from './loadable-url.ts';

/** For each element passed to {@link setSource}, the function that frees its URL. */
const sources = new WeakMap<HTMLMediaElement, () => void>();

/** Loads an attachment or a blob, until {@link releasePlayer}. */
export function setSource(player: HTMLMediaElement, address: string): void {
  const load = (url: string): void => {
    const wasStarted = !player.paused;
    player.src = url;
    if (wasStarted) player.play().catch(() => undefined);
  };
  sources.set(player, withLoadableUrl(address, load));
}

/** Releases a media element's resources: the browser allows only a few dozen players. */
export function releasePlayer(player: HTMLMediaElement): void {
  player.pause();
  player.removeAttribute('src');
  player.load();
  sources.get(player)?.();
}
