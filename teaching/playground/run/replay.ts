/** Replays a recording in time slices, so that the window stays responsive whatever the recording's size. */
import type { TraceEvent } from '../../../shared/trace/events.ts';
import { parseRecording } from '../../../shared/trace/recording.ts';
import { texts } from '../../i18n/index.ts';

/** Length of a time slice, in milliseconds. */
const PIECE_MS = 50;

/** Emits every valid event, and reports where the damaged remainder begins. */
export async function replay(
  recording: string,
  see: (facts: Iterable<TraceEvent>) => void,
): Promise<void> {
  const facts = readable(recording);
  let next = facts.next();
  /** A generator, so that the consumer's work, which dominates, counts towards the slice. */
  function* piece(): Generator<TraceEvent, undefined> {
    const end = performance.now() + PIECE_MS;
    for (; next.done !== true && performance.now() < end; next = facts.next()) yield next.value;
  }
  while (next.done !== true) {
    see(piece());
    await new Promise((resolve) => setTimeout(resolve));
  }
}

function* readable(recording: string): Generator<TraceEvent, undefined> {
  let at = 0;
  for (const fact of parseRecording(recording.trimEnd())) {
    yield fact ?? { at, kind: 'notes', text: texts.live.damaged };
    at = fact?.at ?? at;
  }
}
