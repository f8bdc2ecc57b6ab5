/**
 * The elements that play the others' voices. Echo cancellation misses sound that is played in any other way. WebKit changes an element's
 * speaker only shortly after a tap, so all of them exist from the start, also those for later joiners.
 */
import { CALL_DEVICES_MAX } from '../../../shared/calls/limits.ts';
import { must } from '../../../shared/util/assert.ts';

/** A partner has two links while one replaces the other. */
const PLAYERS = 2 * (CALL_DEVICES_MAX - 1);

export class Players {
  readonly #all = Array.from({ length: PLAYERS }, () => new Audio());
  #speaker = '';

  /** Plays the track until the returned function is called. */
  play(track: MediaStreamTrack): () => void {
    const free = this.#all.find(({ srcObject }) => srcObject === null);
    const player = must(free, 'a call has a player for each link');
    player.srcObject = new MediaStream([track]);
    this.retry();
    return () => (player.srcObject = null);
  }

  /** `speaker` is a device id; empty for the default. */
  setSpeaker(speaker: string): void {
    if (speaker === this.#speaker) return;
    this.#speaker = speaker;
    this.retry();
  }

  /** Call in each tap: it repeats what the browser has refused for lack of one. */
  retry(): void {
    for (const player of this.#all) {
      if ('setSinkId' in player && player.sinkId !== this.#speaker)
        player.setSinkId(this.#speaker).catch(() => null);
      if (player.srcObject !== null && player.paused) player.play().catch(() => null);
    }
  }
}
