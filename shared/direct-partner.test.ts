import { expect, test } from 'vitest';
import { directObstacle } from './direct-partner.ts';
import { LIMITATION } from './features.ts';
import { BROWSER_CAPABILITIES } from './ipc/capabilities.ts';

const [PAGE, SERVER] = [1 << LIMITATION.noRelays, 1 << LIMITATION.oneGroup];

test.each([
  ['from a club server’s page', { relays: 'club' }, 0, null],
  ['from a page without relays', { relays: 'none' }, 0, 'no-relays'],
  ['to a page without relays', { listens: true }, PAGE, 'no-relays'],
  ['to a page that this computer serves', { listens: true, servesPage: true }, PAGE, null],
  ['to the server', {}, SERVER, 'server'],
])('a chat %s, with the mailbox on', (_, host, bits, obstacle) => {
  const members = [{ key: 'a' }, { key: 'b', features: bits }];
  const status = { key: 'a', members, mailbox: { state: 'on' } };
  expect(directObstacle(status, 'b', { ...BROWSER_CAPABILITIES, ...host })).toBe(obstacle);
});
