/** Heartbeat rates: slower between followers of a large group, and matched to a faster peer. */
import { ScriptedCluster } from '../../sim/scripted.ts';
import { defaultConfig, type ProtocolConfig } from '../config.ts';
import type { Heartbeat } from '../frames.ts';
import { PLAIN_TESTIMONY } from '../testing/entries.ts';
import type { Entry } from '../types.ts';
import { expect, test } from 'vitest';

const { heartbeatMs, largeGroup, quietFactor } = defaultConfig;

/** No group is idle yet. */
const busy: Partial<ProtocolConfig> = { quietAfterMs: 60_000 };

/** A group of `size` led by the highest id; peer 1 has its own heartbeat interval. */
function group(size: number, ownMs = heartbeatMs, change = busy): ScriptedCluster {
  const stage = new ScriptedCluster();
  stage.transcript.level = 'none';
  const config = { ...stage.config, ...change };
  stage.config = config;
  stage.found(size);
  for (let id = 1; id < size; id++) {
    stage.config = { ...config, heartbeatMs: id === 1 ? ownMs : heartbeatMs };
    stage.startPeer(id);
  }
  stage.run(10_000);
  expect(stage.replica(size).inspect().voterSets.at(-1)?.voters).toHaveLength(size);
  expect(stage.replica(size).inspect().leading).not.toBeNull();
  return stage;
}

/** The mean time between heartbeats from one peer to another, milliseconds. */
function interval(stage: ScriptedCluster, from: number, to: number): number {
  stage.transcript.level = 'all';
  stage.transcript.takeLines();
  stage.run(10_000);
  const heartbeats = stage.transcript
    .takeLines()
    .filter((l) => l.startsWith(`${from}>${to} heartbeat`));
  return Math.round(10_000 / heartbeats.length);
}

const quietMs = heartbeatMs * quietFactor;

test.each<[string, number, readonly [from: number, to: number], number]>([
  ['of a small group, to one below', largeGroup - 1, [3, 2], heartbeatMs],
  ['of a large group, to one below', largeGroup, [3, 2], quietMs],
  ['of a large group, to one above', largeGroup, [2, 3], quietMs],
  ['of a large group, to the leader', largeGroup, [2, largeGroup], heartbeatMs],
])('a follower %s', (_what, size, [from, to], expected) => {
  expect(interval(group(size), from, to)).toBe(expected);
});

test('followers of a larger group send each other fewer heartbeats', () => {
  expect(interval(group(5, heartbeatMs, { ...busy, largeGroup: 2 }), 3, 2)).toBeGreaterThanOrEqual(
    2 * quietMs,
  );
});

test('no member is asked to relay to a peer that has just exited', () => {
  const stage = group(3);
  expect(stage.replica(1).mayHear(3, 2)).toBe(true);
  stage.addRule('hold', { kind: 'heartbeat', from: 3, to: 1 });
  stage.crash(stage.host(2), { power: false, survivors: 0 });
  stage.run(10);
  expect(stage.replica(1).mayHear(3, 2)).toBe(false);
});

test('the status reports a slow network while it lasts', () => {
  const stage = group(3);
  const after = (delayMs) => {
    stage.network.extraDelayMs = delayMs;
    stage.run(6_000);
    return stage.replica(1).status().isNetworkSlow;
  };
  expect([100, 300, 0].map(after)).toEqual([undefined, true, undefined]);
});

test('the leader of a large group keeps the full heartbeat rate', () => {
  expect(interval(group(largeGroup), largeGroup, 2)).toBe(heartbeatMs);
});

test.each([
  ['a faster rhythm is answered in it', 3, 100, 100],
  ['a faster rhythm is answered in it by the leader of a large group', largeGroup, 100, 100],
  ['a slower rhythm is not followed', 3, 1_000, heartbeatMs],
])('%s', (_what, size, ownMs, expected) => {
  expect(interval(group(size, ownMs), size, 1)).toBe(expected);
});

test('an idle group sends slow heartbeats, whatever the interval of this peer', () => {
  const stage = group(3, 100, {});
  stage.run(5_000);
  expect(interval(stage, 3, 2)).toBe(quietMs);
  expect(interval(stage, 2, 3)).toBe(quietMs);
  expect(interval(stage, 3, 1)).toBe(quietMs);
  expect(interval(stage, 1, 3)).toBe(100 * quietFactor);
});

test('when an idle group wakes, a wrong round-trip time does not delay failure detection', () => {
  const stage = group(3, heartbeatMs, {});
  stage.run(20_000);
  const { entryAt, last } = stage.replica(1).inspect();
  const message: Heartbeat = {
    kind: 'heartbeat',
    leader: 3,
    established: true,
    epoch: last.epoch,
    run: null,
    last,
    commitIndex: last.seq,
    commitHash: (entryAt(last.seq) as Entry).hash,
    hears: [2, 3],
    knowsYou: true,
    synchronising: null,
    leaving: false,
    stamp: 0,
    intervalMs: quietMs,
    // Pretend to echo a very old heartbeat.
    echo: { stamp: -1e9, heldMs: 0 },
    testimony: PLAIN_TESTIMONY,
  };
  stage.input(stage.host(2), { kind: 'frame', from: 1, frame: message });
  stage.crash(stage.host(1), { power: true, survivors: 0 });
  stage.send(2, 'm1', 0);
  stage.run(5_000);
  const first = stage
    .replica(2)
    .status()
    .peers.find(({ id }) => id === 1);
  expect(first?.suspected).toBe(true);
});
