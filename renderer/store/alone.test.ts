/** A lone member reads the reason that the status shows, and a remedy that is theirs to apply. */
import { expect, test } from 'vitest';
import { statusWithAdmin } from '../testing/people-samples.ts';
import { aloneReasonOf, describeAlone } from './alone.ts';

const alone = (part, admin = 2) => ({
  ...statusWithAdmin(admin),
  peers: [],
  whereabouts: 'unknown',
  ...part,
});
const relays = (state, url = 'wss://a.example') => [{ url, state }];
const mail = (part = {}) => ({ state: 'on', relays: relays('ok'), unreachable: [], ...part });
const CLUB = `wss://chat.example/lockstep-relay/${'0'.repeat(32)}`;

test.each([
  ['no-network', { whereabouts: 'no-network', mailbox: mail() }],
  ['other-network', { whereabouts: 'other-network' }],
  ['local', {}],
  ['stays-out', { reach: { isAnywhere: true }, whereabouts: 'other-network' }],
  ['stays-out', { mailbox: mail({ state: 'opted-out' }) }],
  ['no-relay', { mailbox: mail({ relays: relays('unreachable') }) }],
  ['no-relay', { natTraversal: 'blocked' }],
  ['returning', { mailbox: mail({ state: 'joining' }) }],
  ['by-mail', { mailbox: mail(), whereabouts: 'other-network' }],
  ['away', { mailbox: mail({ relays: relays('unreachable', CLUB) }) }],
  ['away', { natTraversal: 'on', whereabouts: 'other-network' }],
  ['no-ipv4', { natTraversal: 'blocked', lacksIpv4: true }],
  ['no-ipv4-by-mail', { natTraversal: 'blocked', lacksIpv4: true, mailbox: mail() }],
  ['away', { whereabouts: undefined }],
])('%s %#', (reason, part) => {
  expect(aloneReasonOf(alone(part))).toBe(reason);
});

test('in another network a member is sent to the admin, and the admin to the setting', () => {
  const moved = { whereabouts: 'other-network' };
  expect(describeAlone(alone(moved))).toContain('ask Ben Okafor for a link');
  expect(describeAlone(alone(moved, 1))).toContain('make it work from anywhere');
});
