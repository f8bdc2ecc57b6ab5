import { expect, test } from 'vitest';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { pairingSiteOf } from './pairing-media.ts';

const club = (origin) => relayUrlOf({ origin, pass: 'a'.repeat(32) });
const [A, B] = ['https://a.example', 'https://b.example'];

test.each([
  [[club(A), club(A)], A],
  [[club(A), club(B)], 'built'],
  [[club(A), 'wss://public.example'], 'built'],
  [[club('http://a.example')], 'built'],
])('with groups on %j, a phone is linked at %s', (relays, expected) => {
  const list = () =>
    relays.map((url) => ({ lastStatus: { mailbox: { state: 'on', relays: [{ url }] } } }));
  expect(pairingSiteOf({ manager: { list }, site: (own) => own ?? 'built' })).toBe(expected);
});
