/** Counts the routine of a judged program that the diagram leaves out of a period. */
import { type TraceTimeline, turnsBetween } from './timeline.ts';

export interface Routine {
  /** The messages that are sent, by type. */
  readonly messages: ReadonlyMap<string, number>;
  /** The timers that fire, by name. */
  readonly fired: ReadonlyMap<string, number>;
  /** How often a timer is set, replaced or cancelled. */
  readonly timerChanges: number;
  readonly debuggingLines: number;
}

/** From `from` on, and before `to`. */
export function routineBetween(timeline: TraceTimeline, from: number, to: number): Routine {
  const turns = turnsBetween(timeline, from, to).filter(({ at, isQuiet }) => isQuiet && at < to);
  const frames = timeline
    .framesSent(from, to)
    .filter(({ isQuiet, sentAt }) => isQuiet && sentAt < to);
  return {
    messages: countsOf(
      frames.map(({ content }) => (content.kind === 'foreign' ? content.type : '')),
    ),
    fired: countsOf(turns.flatMap(({ cause }) => (cause.kind === 'timer' ? [cause.name] : []))),
    timerChanges: turns.reduce((sum, { timers }) => sum + timers.length, 0),
    debuggingLines: turns.reduce((sum, { prints }) => sum + prints.length, 0),
  };
}

function countsOf(names: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}
