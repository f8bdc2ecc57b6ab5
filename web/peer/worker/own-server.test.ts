import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { servedGroupHashOf } from '../../../main/peer/network/pages/served-group.ts';
import { relayUrlOf } from '../../../shared/mailbox/club-server.ts';
import { isServedGroup, leadsToServer, ownClubRelays, ownServersOf } from './own-server.ts';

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

test.each([
  ['the server’s own group, on any relay', 1, ['wss://public.example'], true],
  ['a further group on this server', 2, [relayAt(origin)], true],
  ['another club', 2, [relayAt('https://other.example')], false],
  ['a group on public relays', 2, ['wss://public.example'], false],
  ['a group without the mailbox', 2, undefined, false],
])('whether a club’s page reaches %s', (_, group, relays, isReached) => {
  const [served, groupId] = [1, group].map((byte) => new Uint8Array(16).fill(byte));
  expect(leadsToServer({ groupId, relays }, servedGroupHashOf(served), origin)).toBe(isReached);
});

test('a page dials its club server neither for another group nor for a new one', () => {
  const groups = ['aa', 'bb'].map((ref) => ({ ref, origin: ref.repeat(16) }));
  const store = { groups: () => groups, folderOf: String };
  const hash = createHash('sha256')
    .update('lockstep served group\0')
    .update(groups[0].origin, 'hex')
    .digest('hex');
  const dials = (data) => isServedGroup(hash, store, { data, inviteLink: null });
  expect(['aa', 'bb', 'new'].filter(dials)).toEqual(['aa']);
});
