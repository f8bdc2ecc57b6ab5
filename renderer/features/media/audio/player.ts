/**
 * The shared audio player. It belongs to no row, so playback continues while the user scrolls or switches groups.
 * Starting any audio or video pauses the previous one.
 */
import { create } from 'zustand';
import { releasePlayer, setSource } from '../../../store/files/player-source.ts';

const SPEEDS = [1, 1.5, 2] as const;

/** State of the most recently played audio. */
interface PlayerState {
  /** URL; null before the first playback. */
  readonly address: string | null;
  /** Title for the now-playing bar. */
  readonly title: string;
  /** A visible row shows the playback position. */
  readonly isRowVisible: boolean;
  readonly isOn: boolean;
  /** Playback position, seconds. */
  readonly at: number;
  /** Playback rate, which also applies to later audio. */
  readonly speed: (typeof SPEEDS)[number];
}

const STOPPED = { address: null, title: '', isOn: false, at: 0 } as const;

export const usePlayer = create<PlayerState>(() => ({ ...STOPPED, isRowVisible: false, speed: 1 }));

/** Called with the URL of an audio file that has played to its end. */
const listeners = new Set<(ended: string) => void>();

/** Returns an unsubscribe function. */
export function onPlaybackEnded(listener: (ended: string) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** The element that is playing or was paused last. */
let current: HTMLMediaElement | null = null;

/** Makes `player` the active element and pauses the previous one; null only pauses. */
export function setActivePlayer(player: HTMLMediaElement | null): void {
  if (current !== player) current?.pause();
  current = player;
  // Android's web view has no media session.
  if (!('mediaSession' in navigator)) return;
  // The OS shows media metadata even on the lock screen, and would default to the window title with the group's name.
  navigator.mediaSession.metadata = new MediaMetadata({ title: 'Lockstep' });
}

let sound: HTMLAudioElement | null = null;

/** Resumes the audio at this URL, or plays it from the start. */
export function play(address: string, title: string): void {
  if (sound === null || usePlayer.getState().address !== address) {
    if (sound !== null) releasePlayer(sound);
    sound = createAudio(address);
    usePlayer.setState({ address, title, at: 0 });
  }
  // The row reports playback errors.
  sound.play().catch(() => undefined);
}

export function pause(): void {
  sound?.pause();
}

export function resumePlayback(): void {
  void sound?.play();
}

export function stopPlayback(): void {
  if (sound !== null) releasePlayer(sound);
  sound = null;
  usePlayer.setState(STOPPED);
}

/** Seeks to a position, in seconds. */
export function seek(at: number): void {
  if (sound !== null) sound.currentTime = at;
  usePlayer.setState({ at });
}

export function changeSpeed(): void {
  const { speed } = usePlayer.getState();
  const next = SPEEDS[SPEEDS.indexOf(speed) + 1] ?? SPEEDS[0];
  if (sound !== null) sound.playbackRate = next;
  usePlayer.setState({ speed: next });
}

function createAudio(address: string): HTMLAudioElement {
  const audio = new Audio();
  setSource(audio, address);
  audio.defaultPlaybackRate = usePlayer.getState().speed;
  const notify = (): void => {
    if (audio === sound) usePlayer.setState({ isOn: !audio.paused, at: audio.currentTime });
  };
  audio.addEventListener('play', () => setActivePlayer(audio));
  for (const event of ['play', 'pause', 'seeked', 'timeupdate'])
    audio.addEventListener(event, notify);
  audio.addEventListener('ended', () => {
    audio.currentTime = 0;
    const { address } = usePlayer.getState();
    // oxlint-disable-next-line unicorn/no-useless-spread -- a listener may change the set
    for (const listener of [...listeners]) listener(address ?? '');
  });
  return audio;
}
