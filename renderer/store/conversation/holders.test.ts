/** Tests of which members are reported to have stored or read a message. */
import { expect, test } from 'vitest';
import { keyOf, peer, snapshot, status } from '../../testing/samples.ts';
import { holdersOf, isLocalOnly, isReadByAll } from './holders.ts';

const [ann, ben, chiara] = [keyOf(1), keyOf(2), keyOf(3)];
const { presence } = snapshot();

test('alone after a restart, only the last known state of other members is used', () => {
  const alone = status({ peers: [] });
  expect(holdersOf({ presence, status: alone }, { author: ann, seq: 7 })).toEqual({
    stored: [ann],
    lacking: [],
  });
  const lastSeen = { [ben]: { at: 1, storedTo: 9 }, [chiara]: { at: 1, storedTo: 6 } };
  const known = { presence: { ...presence, lastSeen }, status: alone };
  expect(holdersOf(known, { author: ann, seq: 7 })).toEqual({
    stored: [ben, ann],
    lacking: [chiara],
  });
});

test('the author holds a pending message, and online members report what they have stored', () => {
  const now = { presence, status: status({ peers: [peer(2, { commit: 6 }), peer(3)] }) };
  expect(holdersOf(now, { author: ben, seq: null })).toEqual({ stored: [ben, ann], lacking: [] });
  expect(holdersOf(now, { author: ann, seq: 7 })).toEqual({
    stored: [chiara, ann],
    lacking: [ben],
  });
});

test('a message is local only until a member connects or is known to have it', () => {
  const message = { author: ann, seq: 7 };
  const heard = (storedTo: number) => ({
    presence: { ...presence, lastSeen: { [ben]: { at: 1, storedTo } } },
    status: status({ peers: [] }),
  });
  expect(isLocalOnly(heard(6), message)).toBe(true);
  expect(isLocalOnly(heard(7), message)).toBe(false);
  expect(isLocalOnly({ ...heard(6), status: status({ peers: [peer(2)] }) }, message)).toBe(false);
});

test('a message is read by all once every other member’s read receipt covers it', () => {
  const reading = (readTo: Readonly<Record<string, number>>) => ({
    presence: { ...presence, readTo },
    status: status(),
  });
  expect(isReadByAll(reading({ [ben]: 7 }), 7)).toBe(false);
  expect(isReadByAll(reading({ [ben]: 9, [chiara]: 7 }), 7)).toBe(true);
  expect(isReadByAll(reading({ [ben]: 9, [chiara]: 7 }), 8)).toBe(false);
});
