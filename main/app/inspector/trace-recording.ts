/**
 * Records a group's trace events while an inspector is open, and sends new ones to its window. Recording must not slow
 * the group down, so it pauses while events come faster than a person can follow.
 */
import type { PeerId } from '../../../shared/model.ts';
import type { TraceEvent, ReportedTraceEvent } from '../../../shared/trace/events.ts';
import { TraceCollector } from '../../../shared/trace/collector.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { monotonicNow } from '../../peer/clock.ts';

/** A source of trace events. */
export interface TraceSource {
  /** The peers that emit events. */
  readonly watched: readonly PeerId[];
  /** The reordering delay, milliseconds: events are held this long, so that those of several peers can be sorted. */
  readonly lateMs: () => number;
  readonly begin: (witness: (told: readonly (ReportedTraceEvent | TraceEvent)[]) => void) => void;
  /** Pauses the events until the next `begin`; absent if the source cannot pause. */
  readonly rest?: () => void;
  readonly end: () => Promise<void>;
}

export interface LiveRecording {
  /** All events sent to the window so far. */
  readonly all: readonly TraceEvent[];
  readonly end: () => Promise<void>;
}

/** Interval at which new events are sent to the window, milliseconds. */
const TELL_MS = 100;

/** More events than this within {@link TELL_MS} pause the recording. That is a few hundred messages. */
const TOLD_AT_ONCE_MAX = 2_000;

/** Length of that pause, milliseconds. */
const REST_MS = 2_000;

/** Maximum events in a recording. They take a few hundred megabytes, and an idle group needs hours to get there. */
const FACTS_MAX = 400_000;

/** Starts recording, and passes new events to `tell` until the recording is ended or full. */
export function recordTrace(
  scene: TraceSource,
  tell: (fresh: readonly TraceEvent[]) => void,
): LiveRecording {
  const all: TraceEvent[] = [];
  let fresh: TraceEvent[] = [];
  let told = 0;
  let resting: NodeJS.Timeout | undefined;
  let ending: Promise<void> | null = null;
  const gatherer = new TraceCollector(scene.watched, (fact) => fresh.push(fact));
  const begin = (): void => {
    scene.begin((some) => {
      for (const each of some) told += each.kind === 'logs' ? each.cells.length : 1;
      gatherer.collect(some);
      if (told > TOLD_AT_ONCE_MAX && scene.rest !== undefined) rest(scene.rest);
    });
  };
  const rest = (stop: () => void): void => {
    told = 0;
    stop();
    const at = monotonicNow();
    gatherer.collect([
      ...scene.watched.map((peer) => ({ at, peer, kind: 'hushes' }) as const),
      { at, kind: 'notes', text: t.sight.tooMuch },
    ]);
    resting = setTimeout(begin, REST_MS);
  };
  const end = (): Promise<void> => {
    clearInterval(timer);
    clearTimeout(resting);
    ending ??= scene.end();
    return ending;
  };
  const timer = setInterval(() => {
    told = 0;
    gatherer.flushUntil(monotonicNow() - scene.lateMs());
    if (fresh.length === 0) return;
    if (all.length + fresh.length > FACTS_MAX) {
      fresh.push({ at: fresh.at(-1)?.at ?? 0, kind: 'notes', text: t.sight.full });
      void end();
    }
    for (const fact of fresh) all.push(fact);
    tell(fresh);
    fresh = [];
  }, TELL_MS);
  begin();
  return { all, end };
}
