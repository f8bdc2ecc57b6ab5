import { describe, expect, test } from 'vitest';
import { PRESENCE_MS, RING_MS } from './limits.ts';
import { CallWorld } from './testing/call-world.ts';

const kindsIn = (world, kind) => world.notes.filter(({ note }) => note.kind === kind);

function talking(keys, outside = [], options = {}) {
  const world = new CallWorld([...keys, ...outside], options);
  for (const key of keys) {
    world.join(key);
    world.run(1_000);
  }
  return world;
}

describe('in a group', () => {
  test('the joiner offers once to each, and every description is erased', () => {
    const world = talking(['a', 'b', 'c'], ['d']);
    expect(world.statesAt('a')).toEqual({ b: 'connected', c: 'connected' });
    expect(kindsIn(world, 'offer').map(({ from }) => from)).toEqual(['b', 'c', 'c']);
    expect(world.devices.flatMap(({ unerased }) => [...unerased])).toEqual([]);
    expect(world.machine('d').present).toEqual(['a', 'b', 'c']);
    expect(world.statesAt('d')).toEqual({});
  });

  test('two who begin at once meet in one call, which gets its line when they leave at once', () => {
    const world = new CallWorld(['a', 'b']);
    world.machine('b').join(world.now - 5, false);
    world.join('a');
    world.run(60_000);
    expect(world.statesAt('a')).toEqual({ b: 'connected' });
    for (const key of ['a', 'b']) world.machine(key).leave(world.now);
    world.run(1_000);
    const [first] = world.summaries;
    expect(world.summaries).toEqual([first, first]);
    expect(first).toMatchObject({ outcome: 'held', seconds: 60 });
  });

  test('of two crossing offers the lower key’s wins, and the old link stays until then', () => {
    const world = talking(['b', 'a']);
    world.hasPath = () => false;
    world.run(1_000);
    expect(
      kindsIn(world, 'offer')
        .slice(1)
        .map(({ from }) => from),
    ).toEqual(['b', 'a']);
    expect(
      kindsIn(world, 'answer')
        .slice(1)
        .map(({ from }) => from),
    ).toEqual(['b']);
    expect(world.machine('a').partnersAt(world.now)).toMatchObject([
      { state: 'reconnecting', links: { length: 2 } },
    ]);
    world.hasPath = () => true;
    world.run(500);
    expect(world.machine('a').partnersAt(world.now)).toMatchObject([
      { state: 'connected', links: { length: 1 } },
    ]);
  });

  test('a call outlasts the end of all notes, and a short break of its link', () => {
    const world = talking(['a', 'b']);
    world.loss = 1;
    world.run(2 * PRESENCE_MS);
    world.hasPath = () => false;
    world.run(5_000);
    world.hasPath = () => true;
    world.run(PRESENCE_MS);
    expect(world.statesAt('a')).toEqual({ b: 'connected' });
  });

  test('ten minutes of talking take five renewals of each device', () => {
    const world = talking(['a', 'b']);
    const before = world.notes.length;
    world.run(600_000);
    expect(world.notes.length - before).toBe(10);
  });

  test('a crashed device is unlisted everywhere in half a minute, and one that was alone when its presence expires', () => {
    const world = talking(['a', 'b'], ['c']);
    world.crash('b');
    world.run(31_000);
    expect([world.statesAt('a'), world.machine('c').present]).toEqual([{}, ['a']]);
    world.crash('a');
    world.run(PRESENCE_MS);
    expect(world.machine('c').isIdle).toBe(true);
  });

  test('a device that was dropped while it was offline comes back', () => {
    const world = talking(['a', 'b'], ['c']);
    world.hasPath = () => false;
    world.delayMsMax = 150_000;
    world.run(40_000);
    expect(kindsIn(world, 'lost')).not.toEqual([]);
    world.hasPath = () => true;
    world.delayMsMax = 0;
    world.run(150_000);
    expect(world.statesAt('a')).toEqual({ b: 'connected' });
    expect(world.machine('c').present).toEqual(['a', 'b']);
  });

  test('without a path both say so within 10 s, and try rarely from then on', () => {
    const world = new CallWorld(['a', 'b']);
    world.hasPath = () => false;
    world.join('a', 'b');
    world.run(8_000);
    expect([world.statesAt('a'), world.statesAt('b')]).toEqual([
      { b: 'no-path' },
      { a: 'no-path' },
    ]);
    world.run(300_000);
    expect(kindsIn(world, 'offer').length).toBeLessThanOrEqual(6);
    world.hasPath = () => true;
    world.run(130_000);
    expect(world.statesAt('a')).toEqual({ b: 'connected' });
  });

  test.for([4_000, 7_000, 9_000, 14_000])(
    'notes that take %i ms are not blamed on the routers',
    (delayMs) => {
      const world = new CallWorld(['a', 'b']);
      world.join('a');
      world.run(1_000);
      Object.assign(world, { delayMsMin: delayMs, delayMsMax: delayMs });
      world.join('b');
      const states = new Set();
      world.run(120_000, () => states.add(world.statesAt('a').b).add(world.statesAt('b').a));
      expect([states.has('no-path'), world.statesAt('a')]).toEqual([false, { b: 'connected' }]);
    },
  );

  test('both sides are told that one has refused a description, until a link is up', () => {
    const world = new CallWorld(['a', 'b']);
    world.hasPath = () => false;
    world.join('a', 'b');
    world.run(1_000);
    const [{ id }] = world.machine('a').partnersAt(world.now)[0].links;
    world.machine('a').handleLinkState(id, 'error', world.now);
    world.run(15_000);
    expect([world.statesAt('a'), world.statesAt('b')]).toEqual([{ b: 'error' }, { a: 'error' }]);
    expect(kindsIn(world, 'fault')).toHaveLength(1);
    world.hasPath = () => true;
    world.run(1_000);
    expect(world.statesAt('b')).toEqual({ a: 'connected' });
  });

  test('of two who take the last place at once, one is told that the call is full', () => {
    const world = talking(['c', 'd', 'e', 'f', 'g'], ['a', 'b', 'h']);
    world.join('a', 'b');
    world.run(1_000);
    world.join('h');
    world.run(1_000);
    expect(
      world.devices.filter(({ endings }) => endings[0] === 'full').map(({ key }) => key),
    ).toEqual(['b', 'h']);
    expect(Object.values(world.statesAt('a'))).toEqual(Array(5).fill('connected'));
  });

  test('a call’s line ends it for a device that has missed the last goodbye', () => {
    const world = new CallWorld(['a', 'b', 'c']);
    world.machine('b').join(world.now - 5, false);
    world.join('a');
    world.run(1_000);
    world.crash('a');
    world.machine('c').handleLine(world.machine('b').call, world.now);
    expect(world.machine('c').present).toEqual([]);
  });

  test('devices that have outlasted their call’s line go on in a new call, with their link', () => {
    const world = talking(['a', 'b'], ['c']);
    const { call } = world.machine('c');
    for (const key of ['a', 'b', 'c']) {
      world.machine(key).handleLine(call, world.now);
      world.run(1_000, () => expect(world.statesAt('a')).toEqual({ b: 'connected' }));
    }
    expect(world.machine('c').present).toEqual(['a', 'b']);
    for (const key of ['a', 'b']) world.machine(key).leave(world.now);
    world.run(1_000);
    expect(world.summaries[0]).toMatchObject({ outcome: 'held', seconds: 3 });
    expect(world.summaries[0].call).toBeGreaterThan(call);
  });

  test('a removed device is hung up on at once', () => {
    const world = talking(['a', 'b', 'c']);
    world.remove('c');
    expect(world.statesAt('a')).toEqual({ b: 'connected' });
    world.run(60_000, () => expect(world.statesAt('a')).toEqual({ b: 'connected' }));
  });

  test('the call of a device that is alone ends after ten minutes', () => {
    const world = talking(['a'], ['b']);
    world.run(600_000);
    expect([world.device('a').endings, world.machine('b').present]).toEqual([['alone'], []]);
  });
});

describe('in a chat of two', () => {
  const calling = () => talking(['a'], ['a2', 'b', 'b2'], { isDirect: true });
  const ringing = (world) =>
    world.devices.filter(({ machine }) => machine?.callerAt(world.now)).map(({ key }) => key);

  test('the other person’s devices ring for a minute, and a late answer finds the call over', () => {
    const world = calling();
    world.run(RING_MS - 2_000);
    expect(ringing(world)).toEqual(['b', 'b2']);
    world.run(2_000);
    world.machine('b').join(world.now, true);
    world.run(100);
    expect(ringing(world)).toEqual([]);
    expect([world.device('a').endings, world.device('b').endings]).toEqual([
      ['unanswered'],
      ['over'],
    ]);
    expect(world.summaries).toEqual([{ call: expect.any(Number), outcome: 'missed', seconds: 0 }]);
  });

  test('an answer stops all rings for good, and leaving ends the call for both', () => {
    const world = calling();
    world.machine('b').join(world.now, true);
    world.run(5_000);
    world.machine('b').leave(world.now);
    world.run(5_000, () => expect(ringing(world)).toEqual([]));
    expect(world.device('a').endings).toEqual([null]);
    expect(new Set(world.summaries.map(({ call }) => call)).size).toBe(1);
    expect(world.summaries[0]).toMatchObject({ outcome: 'held', seconds: 5 });
  });

  test('the ring waits for a person who takes two minutes for each of two questions', () => {
    const world = calling();
    world.run(RING_MS - 5_000);
    world.machine('b').setAnswering(true, world.now);
    world.run(4 * 60_000);
    world.machine('b').join(world.now, true);
    world.run(1_000);
    expect([world.statesAt('a'), world.summaries]).toEqual([{ b: 'connected' }, []]);
  });

  test.for([
    ['backs out', (world) => world.machine('b').setAnswering(false, world.now), 1_000],
    ['closes the page', (world) => world.crash('b'), PRESENCE_MS],
    ['never replies', () => {}, 600_000],
  ])('a late ring ends if the person who is answering %s', ([, end, ms]) => {
    const world = calling();
    world.machine('b').setAnswering(true, world.now);
    world.run(2 * RING_MS);
    expect(world.device('a').endings).toEqual([]);
    end(world);
    world.run(ms);
    expect([world.device('a').endings, ringing(world)]).toEqual([['unanswered'], []]);
  });

  test.for(['a', 'b', 'ab'])(
    'a browser that takes 45 s to describe a link connects: %s',
    (slow) => {
      const world = calling();
      world.describeMs = (key) => (slow.includes(key) ? 45_000 : 0);
      world.join('b');
      world.run(100_000);
      expect([world.statesAt('a'), world.device('b').endings]).toEqual([{ b: 'connected' }, []]);
      expect(kindsIn(world, 'offer')).toHaveLength(1);
    },
  );

  test('a call ends if a browser never describes a link', () => {
    const world = calling();
    world.describeMs = (key) => (key === 'b' ? Infinity : 0);
    world.join('b');
    world.run(300_000);
    expect(['a', 'b'].map((key) => world.machine(key).isJoined)).toEqual([false, false]);
  });

  test('declining stops all rings and tells the caller, who can ring again', () => {
    const world = calling();
    world.machine('b2').decline(world.now);
    world.run(500);
    expect([ringing(world), world.device('a').endings]).toEqual([[], ['declined']]);
    world.join('a');
    world.run(500);
    expect(ringing(world)).toEqual(['b', 'b2']);
  });

  test('calling back a caller that has crashed rings it', () => {
    const world = calling();
    world.crash('a');
    world.run(RING_MS);
    world.start('a');
    world.join('b');
    world.run(500);
    expect(world.machine('b').isCalling).toBe(true);
    expect(world.machine('a').callerAt(world.now)).toBe('b');
  });

  test('a note that comes after its minute does not ring, nor does a blocked person’s', () => {
    const world = new CallWorld(['a', 'b'], { isDirect: true });
    const here = { kind: 'here', call: 1, session: 1, renewal: 0 };
    world.machine('b').handleNote('a', here, world.now - RING_MS, world.now);
    world.remove('b');
    world.machine('a').handleNote('b', here, world.now, world.now);
    expect(ringing(world)).toEqual([]);
  });

  test.for([
    ['lost', (world) => (world.run(1_000), world.crash('b'))],
    ['no-path', (world) => (world.hasPath = () => false)],
  ])('the call ends as %s', ([ending, harm]) => {
    const world = calling();
    world.join('b');
    harm(world);
    world.run(120_000);
    expect(world.device('a').endings).toEqual([ending]);
  });
});
