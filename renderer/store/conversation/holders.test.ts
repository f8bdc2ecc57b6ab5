/** Tests of which members are reported to have stored a message. */
import { expect, test } from 'vitest';
import { keyOf, peer, snapshot, status } from '../../testing/samples.ts';
import { holdersOf, readersOf } from './holders.ts';

const [ann, ben, chiara] = [keyOf(1), keyOf(2), keyOf(3)];
const presence = { ...snapshot().presence, lastSeen: {} };

test('alone after a restart, only the last known state of other members is used', () => {
  const alone = status({ peers: [] });
  expect(holdersOf({ deliveries: [], presence, status: alone }, { author: ann, seq: 7 })).toEqual({
    storedBy: [ann],
    storedOnRelaysFor: [],
    lacking: [],
  });
  const lastSeen = {
    [ben]: { at: 1, storedTo: 9, confirmedTo: 9 },
    [chiara]: { at: 1, storedTo: 6 },
  };
  const known = { deliveries: [], presence: { ...presence, lastSeen }, status: alone };
  expect(holdersOf(known, { author: ann, seq: 7 })).toEqual({
    storedBy: [ben, ann],
    storedOnRelaysFor: [],
    lacking: [chiara],
  });
});

test('the author holds a pending message, and online members report what they have stored', () => {
  const now = {
    deliveries: [],
    presence,
    status: status({ peers: [peer(2, { commit: 6 }), peer(3)] }),
  };
  expect(holdersOf(now, { author: ben, seq: null })).toEqual({
    storedBy: [ben, ann],
    storedOnRelaysFor: [],
    lacking: [],
  });
  expect(holdersOf(now, { author: ben, seq: 7 }).storedBy).toEqual([ben, chiara, ann]);
  // The user's own message needs a receipt.
  expect(holdersOf(now, { author: ann, seq: 7 })).toEqual({
    storedBy: [ann],
    storedOnRelaysFor: [],
    lacking: [ben, chiara],
  });
});

test('a removed member is not listed as lacking a message', () => {
  const members = status().members.map((one) =>
    one.key === ben ? { ...one, excluded: true } : one,
  );
  const lastSeen = { [ben]: { at: 1, storedTo: 6 } };
  const state = {
    deliveries: [],
    presence: { ...presence, lastSeen },
    status: status({ members, peers: [] }),
  };
  expect(holdersOf(state, { author: ann, seq: 7 }).lacking).toEqual([]);
});

test('a message that was read while pending stays read when it becomes final in a topic', () => {
  const topic = 'a'.repeat(16);
  const read = {
    ...presence,
    lastSeen: { [ben]: { at: 1, storedTo: 9, confirmedTo: 9 } },
    readReceipts: { [ben]: 2 },
    readIn: { [ben]: { ['f'.repeat(16)]: 0, ['b'.repeat(16)]: 6 } },
    readOwnTo: { [ben]: 'm9' },
  };
  const state = { deliveries: [], presence: read, status: status({ topics: [{ id: topic }] }) };
  expect(readersOf(state, { author: ann, id: 'm7', seq: 7, topic })).toEqual([ben]);
  // Ben had this one as final, and has not opened its topic.
  expect(readersOf(state, { author: ann, id: 'm5', seq: 5, topic })).toEqual([]);
});
