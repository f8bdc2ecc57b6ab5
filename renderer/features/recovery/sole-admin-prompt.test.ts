import { expect, test } from 'vitest';
import { club, keyOf } from '../../testing/samples.ts';
import { asksSoleAdmin } from './sole-admin-prompt.tsx';

const three = club().members.slice(0, 3);
const withFourth = (part: object) => ({ members: [...three, { ...club().members[5], ...part }] });
const withThird = (part: object) => ({ members: three.with(2, { ...three[2], ...part }) });

test.each([
  ['with three people', true, {}, {}],
  ['after one of them has left', false, withThird({ departed: true }), {}],
  ['with two people on three devices', false, withThird({ person: keyOf(2) }), {}],
  ['with a second admin', false, withFourth({ admin: true }), {}],
  ['with a second device', false, withFourth({ person: keyOf(1) }), {}],
  [
    'with a retired second device',
    true,
    withFourth({ person: keyOf(1), retired: true, excluded: true }),
    {},
  ],
  ['as an ordinary member', false, { key: keyOf(2) }, {}],
  ['with a recovery file', false, {}, { file: { opens: ['Club'] } }],
  ['with a recovery file for other groups', true, {}, { file: { opens: ['Choir'] } }],
  ['with a passkey', false, {}, { passkey: { state: 'on', misses: [] } }],
  [
    'with a passkey that stays on the device',
    true,
    {},
    { passkey: { state: 'bound', misses: [] } },
  ],
  ['after dismissing it', false, {}, { staysSoleAdmin: ['club'] }],
  ['after dismissing it in another group', true, {}, { staysSoleAdmin: ['choir'] }],
])('the user is asked %s, after a day: %s', (_, isAsked, status, recovery) => {
  const view = { file: null, staysSoleAdmin: [], ...recovery };
  const card = { ref: 'club', name: 'Club', joinedAt: 0 };
  const asksAt = (hours) =>
    asksSoleAdmin({ ...club(), members: three, ...status }, view, card, hours * 3_600_000);
  expect([asksAt(23), asksAt(24)]).toEqual([false, isAsked]);
});
