import { expect, test } from 'vitest';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { ownClubRelays, ownServersOf } from './own-server.ts';

const origin = 'https://chat.school.lan';
const relayAt = (at) => relayUrlOf({ origin: at, pass: 'a'.repeat(32) });

test('only the page’s own origin is exempt from the SSRF guard', () => {
  const own = [origin, relayAt(origin)];
  const others = [`${origin}:81`, `${origin}.lan`, 'https://chat-school.lan', 'ws://localhost:80'];
  expect([...own, ...others].filter((url) => ownServersOf(origin).test(url))).toEqual(own);
});

test('a page starts groups on no club server but its own', () => {
  const clubRelays = [relayAt('https://other.example'), relayAt(origin)];
  expect(ownClubRelays({ groups: () => [{}, { clubRelays }] }, origin)).toEqual([relayAt(origin)]);
});
