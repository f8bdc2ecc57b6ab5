/** Which trace events reach an inspector window. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { TraceEvent, ReportedTraceEvent } from '../../../shared/trace/events.ts';
import { recordTrace } from './trace-recording.ts';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test('recording pauses during a flood of events, and resumes', async () => {
  const story: string[] = [];
  let listener = (_told: readonly (ReportedTraceEvent | TraceEvent)[]): void => undefined;
  const recording = recordTrace(
    {
      watched: [1],
      reorderDelayMs: () => 0,
      begin: (next) => {
        listener = next;
        story.push('looks');
      },
      pause: () => story.push('rests'),
      end: () => Promise.resolve(),
    },
    (fresh) => story.push(...fresh.map(({ kind }) => kind)),
  );
  const stores = { at: 0, peer: 1, kind: 'stores', upTo: 1 } as const;
  listener([stores]);
  vi.advanceTimersByTime(100);
  expect(story.splice(0)).toEqual(['looks', 'stores']);
  listener(Array.from({ length: 3_000 }, () => stores));
  expect(story.splice(0)).toEqual(['rests']);
  vi.advanceTimersByTime(100);
  expect(story.splice(0).at(-1)).toBe('notes');
  vi.advanceTimersByTime(2_000);
  expect(story).toEqual(['looks']);
  await recording.end();
});
