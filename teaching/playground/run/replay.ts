/** Replays a recording in time slices, so that the window stays responsive whatever the recording's size. */
import type { TraceEvent } from '../../../shared/trace/events.ts';
import { parseRecording } from '../../../shared/trace/recording.ts';
import { texts } from '../../i18n/index.ts';

/** Length of a time slice, in milliseconds. */
const SLICE_MS = 50;

/** Emits every valid event, and reports where the damaged remainder begins. */
export async function replay(
  recording: string,
  onEvents: (events: Iterable<TraceEvent>) => void,
): Promise<void> {
  const events = eventsOf(recording);
  let next = events.next();
  /** A generator, so that the consumer's work, which dominates, counts towards the slice. */
  function* slice(): Generator<TraceEvent, undefined> {
    const end = performance.now() + SLICE_MS;
    for (; next.done !== true && performance.now() < end; next = events.next()) yield next.value;
  }
  while (next.done !== true) {
    onEvents(slice());
    await new Promise((resolve) => setTimeout(resolve));
  }
}

function* eventsOf(recording: string): Generator<TraceEvent, undefined> {
  let at = 0;
  for (const event of parseRecording(recording.trimEnd())) {
    yield event ?? { at, kind: 'notes', text: texts.live.damaged };
    at = event?.at ?? at;
  }
}
