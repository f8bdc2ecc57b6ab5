import { afterEach, expect, test, vi } from 'vitest';
import type { TraceEvent } from '../../../shared/trace/events.ts';
import { TraceTimeline, snapshotAt } from '../../../shared/trace/timeline.ts';
import { timelineFromRecording, serializeRecording } from '../../../shared/trace/recording.ts';
import { realCore } from '../../../shared/sim/core-under-test.ts';
import { drawOptions } from '../../../shared/sim/options.ts';
import { runSchedule } from '../../../shared/sim/simulator.ts';
import { texts } from '../../i18n/index.ts';
import { replay } from './replay.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

test('any simulator run can be recorded, parsed, drawn and narrated', () => {
  for (let seed = 1; seed <= 8; seed++) {
    const facts: TraceEvent[] = [];
    const onTrace = (fact: TraceEvent): void => void facts.push(fact);
    const verdict = runSchedule(realCore, drawOptions(seed, 400), { onTrace });
    expect(verdict.failure).toBeNull();
    const timeline = timelineFromRecording(serializeRecording(facts));
    if (timeline === null) throw new Error(`the recording of seed ${seed} can't be read`);
    const finals = timeline.lanes
      .map((lane) => snapshotAt(lane, timeline.until))
      .filter((snapshot) => snapshot?.doing === 'leads')
      .map((snapshot) => snapshot?.log.final);
    expect(finals).toHaveLength(1);
    const narrative = timeline.narrative.map((item) => texts.tell(item, String));
    expect(narrative.every((sentence) => sentence !== '')).toBe(true);
  }
});

test("a seed's page shows the run that the simulator checks, byte for byte", () => {
  const options = drawOptions(7, 400);
  const logs: string[][] = [[], []];
  const facts: TraceEvent[] = [];
  runSchedule(realCore, options, { log: (line) => void logs[0]?.push(line) });
  runSchedule(realCore, options, {
    log: (line) => void logs[1]?.push(line),
    onTrace: (fact) => void facts.push(fact),
  });
  expect(logs[0]?.length).toBeGreaterThan(400);
  expect(logs[1]?.join('\n')).toBe(logs[0]?.join('\n'));
  const [seen, replayed] = [new TraceTimeline(), timelineFromRecording(serializeRecording(facts))];
  for (const fact of facts) seen.apply(fact);
  expect(replayed?.frames).toEqual(seen.frames);
  expect(replayed?.lanes).toEqual(seen.lanes);
  expect(replayed?.narrative).toEqual(seen.narrative);
});

test('a damaged recording is refused', () => {
  const lines = serializeRecording([{ kind: 'arrived', at: 1, frame: 1 }]).split('\n');
  expect(timelineFromRecording(lines.join('\n'))).not.toBeNull();
  for (const line of ['{', '{"kind":"arrived","at":1}', '{"kind":"new","at":1}', 'null']) {
    expect(timelineFromRecording([lines[0], line].join('\n'))).toBeNull();
  }
  expect(timelineFromRecording('hello')).toBeNull();
});

/** The start event of a peer with this name. */
function begins(peer: number, name: string): TraceEvent {
  return { at: 0, peer, kind: 'begins', name, key: '', log: [], final: 0, waiting: [] };
}

test('a recording that cannot be drawn is refused', () => {
  const peers = (count: number) => Array.from({ length: count }, (_, i) => begins(i, `Peer ${i}`));
  const ids = (count: number) => Array.from({ length: count }, (_, i) => i);
  const isRead = (...facts: readonly TraceEvent[]) =>
    timelineFromRecording(serializeRecording(facts)) !== null;
  const splits = (count: number): TraceEvent => ({ at: 0, kind: 'splits', sides: [ids(count)] });
  expect([isRead(...peers(200)), isRead(...peers(300))]).toEqual([true, false]);
  expect([isRead(splits(200)), isRead(splits(300))]).toEqual([true, false]);
  expect([isRead(begins(1, 'Ada')), isRead(begins(1, 'W'.repeat(1e6)))]).toEqual([true, false]);
});

test('replay yields to the event loop in a long recording, and reports where it is damaged', async () => {
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 10));
  const facts = Array.from({ length: 20 }, (_, at): TraceEvent => ({
    kind: 'arrived',
    at,
    frame: at,
  }));
  const pieces: TraceEvent[][] = [];
  await replay(`${serializeRecording(facts)}\n{"kind"`, (piece) => void pieces.push([...piece]));
  expect(pieces.length).toBeGreaterThan(3);
  const damaged = { at: 19, kind: 'notes', text: texts.live.damaged };
  expect(pieces.flat()).toEqual([...facts, damaged]);
});
