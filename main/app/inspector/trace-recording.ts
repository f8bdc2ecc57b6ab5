/**
 * Records a group's trace events while an inspector is open, and sends new ones to its window. Recording must not slow
 * the group down, so it pauses while events come faster than a person can follow.
 */
import type { PeerId } from '../../../shared/model.ts';
import type { TraceEvent, ReportedTraceEvent } from '../../../shared/trace/events.ts';
import { TraceCollector } from '../../../shared/trace/collector.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { monotonicNow } from '../../util/clock.ts';

export interface TraceSource {
  /** The peers that emit events. */
  readonly watched: readonly PeerId[];
  /** The reordering delay, milliseconds: events are held this long, so that those of several peers can be sorted. */
  readonly reorderDelayMs: () => number;
  readonly begin: (
    listener: (reported: readonly (ReportedTraceEvent | TraceEvent)[]) => void,
  ) => void;
  /** Pauses the events until the next `begin`; absent if the source cannot pause. */
  readonly pause?: () => void;
  readonly end: () => Promise<void>;
}

export interface LiveRecording {
  /** All events sent to the window so far. */
  readonly all: readonly TraceEvent[];
  readonly end: () => Promise<void>;
}

/** Interval at which new events are sent to the window. */
const FLUSH_MS = 100;

/** The recording pauses if more events than this, the trace of a few hundred messages, arrive within {@link FLUSH_MS}. */
const EVENTS_PER_FLUSH_MAX = 2_000;

/** Length of that pause. */
const PAUSE_MS = 2_000;

/** Maximum events in a recording. They take a few hundred megabytes, and an idle group needs hours to get there. */
const EVENTS_MAX = 400_000;

/** Starts recording, and passes new events to `send` until the recording is ended or full. */
export function recordTrace(
  source: TraceSource,
  send: (unsent: readonly TraceEvent[]) => void,
): LiveRecording {
  const all: TraceEvent[] = [];
  let unsent: TraceEvent[] = [];
  let eventsSinceFlush = 0;
  let pauseTimer: NodeJS.Timeout | undefined;
  let ending: Promise<void> | null = null;
  const collector = new TraceCollector(source.watched, (event) => unsent.push(event));
  const begin = (): void => {
    source.begin((events) => {
      for (const event of events)
        eventsSinceFlush += event.kind === 'logs' ? event.cells.length : 1;
      collector.collect(events);
      if (eventsSinceFlush > EVENTS_PER_FLUSH_MAX && source.pause !== undefined)
        pause(source.pause);
    });
  };
  const pause = (stop: () => void): void => {
    eventsSinceFlush = 0;
    stop();
    const at = monotonicNow();
    collector.collect([
      ...source.watched.map((peer) => ({ at, peer, kind: 'hushes' }) as const),
      { at, kind: 'notes', text: t.inspector.tooMuch },
    ]);
    pauseTimer = setTimeout(begin, PAUSE_MS);
  };
  const end = (): Promise<void> => {
    clearInterval(timer);
    clearTimeout(pauseTimer);
    ending ??= source.end();
    return ending;
  };
  const timer = setInterval(() => {
    eventsSinceFlush = 0;
    collector.flushUntil(monotonicNow() - source.reorderDelayMs());
    if (unsent.length === 0) return;
    if (all.length + unsent.length > EVENTS_MAX) {
      unsent.push({ at: unsent.at(-1)?.at ?? 0, kind: 'notes', text: t.inspector.full });
      void end();
    }
    for (const event of unsent) all.push(event);
    send(unsent);
    unsent = [];
  }, FLUSH_MS);
  begin();
  return { all, end };
}
