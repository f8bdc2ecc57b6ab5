/** A crowded room slows down, and never collapses. */
import { expect, test } from 'vitest';
import { must } from '../../shared/util/assert.ts';
import {
  type RoomOptions,
  type RoomPhase,
  drawRoom,
  runRoom,
} from '../../shared/sim/rooms/room.ts';
import { sampleOf } from '../setup/sample.ts';

const ROOM: RoomOptions = {
  seed: 1,
  peers: 8,
  capacity: { mediumMbits: 10 },
  texts: 0,
  bytes: 100,
};

/** One phase of a room that has passed its checkers. */
function phaseOf(name: RoomPhase['name'], options: Partial<RoomOptions>): RoomPhase {
  const { phases, problems } = runRoom({ ...ROOM, ...options });
  expect(problems).toEqual([]);
  return must(
    phases.find((phase) => phase.name === name),
    'the room has that phase',
  );
}

test.for<[string, Partial<RoomOptions>]>([
  [
    'eight long texts at 1 Mbit/s',
    { peers: 5, capacity: { mediumMbits: 1 }, texts: 8, bytes: 50_000 },
  ],
  [
    "long texts through the leader's narrow uplink",
    { peers: 12, capacity: { each: { upMbits: 1 } }, texts: 3, bytes: 50_000, isBrief: true },
  ],
  ['2,000 texts among 20 peers at 10 Mbit/s', { peers: 20, texts: 2_000 }],
])('%s become final under one leader', ([, options]) => {
  expect(phaseOf('burst', options).leaderChanges).toBe(0);
});

test.for<[string, Partial<RoomOptions>]>([
  ["a newcomer's catch-up", { history: 10_000 }],
  ['a member on a bad link', { badLinkMbits: 0.1, texts: 100, bytes: 1_000 }],
])('%s does not disturb the chat', ([, options]) => {
  const { slowestMs, leaderChanges } = phaseOf('chat', options);
  expect(slowestMs).toBeLessThan(1_000);
  expect(leaderChanges).toBe(0);
});

test.for(sampleOf([1, 2, 3, 4], 1))('the room of seed %i passes', (seed) => {
  expect(runRoom(drawRoom(seed)).problems).toEqual([]);
});

test.for(sampleOf([16, 32, 64], 1))(
  "a failover's frames grow at most with the square of the group, from %i peers",
  (size) => {
    const [small, large] = [size, 2 * size].map(
      (peers) =>
        phaseOf('failover', { peers, capacity: { mediumMbits: 50 }, isFormed: true, isBrief: true })
          .traffic.frames,
    );
    expect(large / small).toBeLessThanOrEqual(4.5);
  },
);
