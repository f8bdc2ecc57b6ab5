import { expect, test } from 'vitest';
import type { ProtocolFrame } from '../protocol/frames.ts';
import { must } from '../util/assert.ts';
import { realCore } from './core-under-test.ts';
import { SimNetwork } from './network.ts';
import { type CapacityOptions, drawOptions } from './options.ts';
import { Simulation } from './simulation.ts';

/** Four connected hosts, with ids 0 to 3, without latency. Times count from the end of the handshakes. */
function world(capacity: CapacityOptions) {
  const options = { ...drawOptions(1, 0), delayMs: [0, 0] as const, wire: false, capacity };
  const sim = new Simulation(realCore, options, {});
  const arrivals: { kind: string; to: number; at: number }[] = [];
  let start = 0;
  const network = new SimNetwork(sim.queue, options, {
    now: () => sim.now,
    receive: ({ to }, items) =>
      arrivals.push(...items.map(({ kind }) => ({ kind, to: to.id, at: sim.now - start }))),
    hello: (host) => ({ ...host.self, promised: host.promised, nonce: 0 }),
    admit: () => true,
  });
  network.misbehaves = false;
  const shaper = must(network.shaper, 'there is a capacity');
  const run = (): void => {
    while (sim.queue.size > 0) sim.runNextEvent();
  };
  const hosts = [0, 1, 2, 3].map((id) => sim.addHost(id));
  for (const host of hosts) {
    host.state = 'up';
    network.addHost(host);
    for (const pair of network.pairsOf(host)) network.connect(pair.ab, [0, 0]);
  }
  shaper.isLimited = false;
  run();
  shaper.isLimited = true;
  start = sim.now;
  return {
    sim,
    network,
    hosts,
    traffic: shaper.traffic,
    send: (from: number, to: number, frame: ProtocolFrame) => network.send(hosts[from], to, frame),
    timesOf: (kind: string, to: number): number[] => {
      run();
      return arrivals.filter((item) => item.kind === kind && item.to === to).map(({ at }) => at);
    },
  };
}

const SMALL: ProtocolFrame = { kind: 'answer', round: 1 };
/** 100 segments, which take 100 ms at 12 Mbit/s. */
const LARGE: ProtocolFrame = {
  kind: 'submit',
  messages: Array.from({ length: 3 }, () => ({
    id: '018bcfe5-6800-7000-8000-000000000001',
    author: '0'.repeat(64),
    after: null,
    sentAt: 0,
    body: new Uint8Array(46_550),
  })),
};

test.for<[string, CapacityOptions, number[]]>([
  ['a medium', { mediumMbits: 12 }, [300, 300, 300]],
  ['uplinks', { each: { upMbits: 12 } }, [200, 200, 100]],
  ['one downlink', { byId: { 2: { downMbits: 12 } } }, [0, 100, 0]],
  ['one slow peer', { byId: { 3: { frameMs: 50, byteMs: 0.001 } } }, [0, 0, 200]],
])('connections share %s', ([, capacity, expected]) => {
  const { send, timesOf } = world(capacity);
  send(0, 1, LARGE);
  send(0, 2, LARGE);
  send(1, 3, LARGE);
  expect([1, 2, 3].flatMap((to) => timesOf('submit', to))).toEqual(
    expected.map((ms) => expect.closeTo(ms, -1)),
  );
});

test('the frames of one turn share a segment', () => {
  const { send, timesOf, traffic } = world({ mediumMbits: 1 });
  const before = traffic.segments;
  for (let i = 0; i < 10; i++) send(0, 1, SMALL);
  expect(timesOf('answer', 1)).toHaveLength(10);
  expect(traffic.segments - before).toBe(1);
  expect(traffic.byKind.get('answer')?.frames).toBe(10);
});

test('a frame waits for all of its own connection, and for one queue of the others', () => {
  const { sim, send, timesOf } = world({ mediumMbits: 12 });
  for (let i = 0; i < 10; i++) send(0, 1, LARGE);
  while (sim.nextAt === sim.now) sim.runNextEvent();
  send(0, 1, SMALL);
  send(2, 3, SMALL);
  expect(timesOf('answer', 1)[0]).toBeCloseTo(1_000, -1);
  expect(timesOf('answer', 3)[0]).toBeCloseTo(400, -1);
});

test('a partial frame is reported every 20 ms', () => {
  const { send, timesOf } = world({ mediumMbits: 12 });
  send(0, 1, LARGE);
  expect(timesOf('partial', 1).map(Math.round)).toEqual([20, 40, 60, 80]);
});

test('an overflowing queue stalls a connection, which loses nothing', () => {
  const { send, timesOf, traffic } = world({ mediumMbits: 12, queueMs: 2 });
  send(0, 1, LARGE);
  expect(timesOf('submit', 1)[0]).toBeGreaterThan(200 * traffic.stalls);
  expect(traffic.stalls).toBeGreaterThan(0);
});

test('a connection that stays silent for 6 s closes', () => {
  const { send, timesOf } = world({ mediumMbits: 0.001 });
  send(0, 1, LARGE);
  expect(timesOf('disconnected', 1)).toHaveLength(1);
  expect(timesOf('submit', 1)).toEqual([]);
});

test('a broken connection loses its backlog, which then delays no other', () => {
  const { network, hosts, send, timesOf } = world({ mediumMbits: 12 });
  send(0, 1, LARGE);
  send(2, 3, LARGE);
  network.breakConnection(must(network.pairOf(hosts[0], hosts[1]), 'they are a pair'));
  expect(timesOf('submit', 1)).toEqual([]);
  expect(timesOf('submit', 3)[0]).toBeCloseTo(100, 0);
});
