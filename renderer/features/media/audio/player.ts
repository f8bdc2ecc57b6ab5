/**
 * Plays sounds. It belongs to no row, so that a sound goes on while somebody scrolls or looks into another group. Whatever
 * begins to play, sound or video, ends what played before.
 */
import { create } from 'zustand';

const SPEEDS = [1, 1.5, 2] as const;

/** The sound that was played last. */
interface Playing {
  /** Null before the first one. */
  readonly address: string | null;
  /** What it is called where its row is not in sight. */
  readonly title: string;
  /** A row shows how far it is. */
  readonly isInSight: boolean;
  readonly isOn: boolean;
  /** Seconds from its beginning. */
  readonly at: number;
  /** Of this sound and all later ones. */
  readonly speed: (typeof SPEEDS)[number];
}

const NOTHING = { address: null, title: '', isOn: false, at: 0 } as const;

export const usePlayer = create<Playing>(() => ({ ...NOTHING, isInSight: false, speed: 1 }));

/** Hear when a sound was played to its end, by its address. */
const listeners = new Set<(ended: string) => void>();

/** Answers how to stop that. */
export function hearEnds(listener: (ended: string) => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** What plays now, or has been paused last. */
let current: HTMLMediaElement | null = null;

/** Pauses what played before: something else begins, or nothing shall be heard. */
export function takeTurn(player: HTMLMediaElement | null): void {
  if (current !== player) current?.pause();
  current = player;
  // The system shows what plays, also on a locked screen. It would take the name of the group from the window's title.
  navigator.mediaSession.metadata = new MediaMetadata({ title: 'Lockstep' });
}

let sound: HTMLAudioElement | null = null;

/** Plays a sound from where it was paused, or from its beginning. */
export function play(address: string, title: string): void {
  if (sound === null || usePlayer.getState().address !== address) {
    if (sound !== null) release(sound);
    sound = open(address);
    usePlayer.setState({ address, title, at: 0 });
  }
  // If it can't be played, its row says so.
  sound.play().catch(() => undefined);
}

export function pause(): void {
  sound?.pause();
}

export function goOn(): void {
  void sound?.play();
}

export function end(): void {
  if (sound !== null) release(sound);
  sound = null;
  usePlayer.setState(NOTHING);
}

/** Goes to a place in the sound, in seconds. */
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

function open(address: string): HTMLAudioElement {
  const opened = new Audio(address);
  opened.defaultPlaybackRate = usePlayer.getState().speed;
  const tell = (): void => {
    if (opened === sound) usePlayer.setState({ isOn: !opened.paused, at: opened.currentTime });
  };
  opened.addEventListener('play', () => takeTurn(opened));
  for (const event of ['play', 'pause', 'seeked', 'timeupdate'])
    opened.addEventListener(event, tell);
  opened.addEventListener('ended', () => {
    opened.currentTime = 0;
    const { address } = usePlayer.getState();
    for (const listener of [...listeners]) listener(address ?? '');
  });
  return opened;
}

/** Frees what the browser keeps for a player: it allows a few dozen of them. */
export function release(player: HTMLMediaElement): void {
  player.pause();
  player.removeAttribute('src');
  player.load();
}
