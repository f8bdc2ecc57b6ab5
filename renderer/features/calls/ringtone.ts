/** The sound of an incoming call. A page that the user has not touched yet stays silent. */
import { ringtoneContext } from './tap-grants.ts';

const NOTES_HZ = [660, 880, 660, 880];
const NOTE_SECONDS = 0.25;
const REPEAT_MS = 3_000;

/** Rings until the returned function is called. */
export function playRingtone(): () => void {
  const context = ringtoneContext();
  if (context === undefined) return () => undefined;
  // The context outlasts the ring, and would play its remaining notes at the next one.
  const output = new GainNode(context);
  output.connect(context.destination);
  context.resume().catch(() => null);
  const ring = (): void => {
    for (const [index, frequency] of NOTES_HZ.entries()) {
      const at = context.currentTime + index * NOTE_SECONDS;
      const [tone, volume] = [new OscillatorNode(context, { frequency }), new GainNode(context)];
      volume.gain.setValueAtTime(0.2, at).exponentialRampToValueAtTime(0.001, at + NOTE_SECONDS);
      tone.connect(volume).connect(output);
      tone.start(at);
      tone.stop(at + NOTE_SECONDS);
    }
  };
  ring();
  const timer = setInterval(() => context.state === 'running' && ring(), REPEAT_MS);
  return () => {
    clearInterval(timer);
    output.disconnect();
    context.suspend().catch(() => null);
  };
}
