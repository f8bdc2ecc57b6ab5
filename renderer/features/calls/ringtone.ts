/** The sound of an incoming call. A page that the user has not touched yet stays silent. */

const NOTES_HZ = [660, 880, 660, 880];
const NOTE_SECONDS = 0.25;
const REPEAT_MS = 3_000;

/** Rings until the returned function is called. */
export function playRingtone(): () => void {
  if (!('AudioContext' in window)) return () => undefined;
  const context = new AudioContext();
  const ring = (): void => {
    for (const [index, frequency] of NOTES_HZ.entries()) {
      const at = context.currentTime + index * NOTE_SECONDS;
      const [tone, volume] = [new OscillatorNode(context, { frequency }), new GainNode(context)];
      volume.gain.setValueAtTime(0.2, at).exponentialRampToValueAtTime(0.001, at + NOTE_SECONDS);
      tone.connect(volume).connect(context.destination);
      tone.start(at);
      tone.stop(at + NOTE_SECONDS);
    }
  };
  ring();
  const timer = setInterval(() => context.state === 'running' && ring(), REPEAT_MS);
  return () => {
    clearInterval(timer);
    void context.close();
  };
}
