import { describe, expect, test } from 'vitest';
import { CALL_DEVICES_MAX, PRESENCE_MS } from '../calls/limits.ts';
import { CallWorld } from '../calls/testing/call-world.ts';

describe('a call under lost and late notes, crashes, broken paths and removals', () => {
  const KEYS = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

  test.for(Array.from({ length: 40 }, (_, seed) => seed))('seed %i', (seed) => {
    const world = new CallWorld(KEYS, { seed });
    const { random } = world;
    const removed = new Set();
    const members = () => world.devices.filter(({ key, machine }) => machine && !removed.has(key));
    const checkSafety = () => {
      for (const { machine } of members()) {
        const partners = machine.partnersAt(world.now);
        const isSafe = partners.length < (machine.isJoined ? CALL_DEVICES_MAX : 1);
        if (!isSafe || partners.some(({ device }) => removed.has(device))) expect.unreachable();
      }
    };
    Object.assign(world, { loss: 0.2, delayMsMax: random.pick([200, 3_000, 20_000]) });
    for (let step = 0; step < 30; step++) {
      const { key, machine } = random.pick(world.devices);
      const roll = random.unit();
      if (machine === null) world.start(key);
      else if (roll < 0.6) world.join(key);
      else if (roll < 0.75) machine.leave(world.now);
      else if (roll < 0.85) world.crash(key);
      else if (roll < 0.97) world.hasPath = (a, b) => a !== key && b !== key;
      else {
        world.remove(key);
        removed.add(key);
      }
      world.run(random.pick([0, 100, 2_000, 8_000]), checkSafety);
    }

    Object.assign(world, { loss: 0, delayMsMax: 200, hasPath: () => true });
    world.run(PRESENCE_MS + 60_000, checkSafety);
    const joined = members()
      .filter(({ machine }) => machine.isJoined)
      .map(({ key }) => key);
    expect(joined.length).toBeLessThanOrEqual(CALL_DEVICES_MAX);
    for (const { key, machine, unerased } of members()) {
      const others = joined.filter((other) => other !== key);
      expect(machine.present.toSorted()).toEqual(others);
      const states = machine.isJoined ? others.map((other) => [other, 'connected']) : [];
      expect(world.statesAt(key)).toEqual(Object.fromEntries(states));
      expect([...unerased]).toEqual([]);
    }
  });
});
