import { expect, test } from 'vitest';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { pairingSiteOf } from './pairing-media.ts';

const club = (origin) => relayUrlOf({ origin, pass: 'a'.repeat(32) });
const [A, B] = ['https://a.example', 'https://b.example'];

test.each([
  [[club(A), club(A)], null, A],
  [[club(A), club(A)], 'built', 'built'],
  [[club(A), club(B)], null, null],
  [[club(A), 'wss://public.example'], null, null],
  [[club(A), null], null, null],
  [[club('http://a.example')], null, null],
])('with groups on %j and the site %s, a phone is linked at %s', (relays, built, expected) => {
  const list = () =>
    relays.map((url) => ({ lastStatus: url && { mailbox: { state: 'on', relays: [{ url }] } } }));
  expect(pairingSiteOf({ manager: { list }, site: (own) => own ?? built })).toBe(expected);
});
