/** What the app says about the servers on which messages wait. */
import { expect, test } from 'vitest';
import { explainMailbox, explainWhatServersSee } from './use-mailbox.ts';

const CLUB = `wss://club.example/lockstep-relay/${'0'.repeat(32)}`;

test.each([
  ['are not known to this device', 'opted-out', [], /on the group’s servers/],
  ['are not known yet', 'joining', [], /on the group’s servers/],
  ['are a club’s', 'on', [CLUB], /on club\.example\.$/],
  ['were typed by an admin', 'on', ['wss://a.example', 'wss://b.example'], /on a\.example, b\./],
  ['are a club’s and another', 'on', [CLUB, 'wss://b.example'], /on club\.example, b\./],
])('servers that %s are not called public', (_, state, urls, words) => {
  const status = { mailbox: { state, relays: urls.map((url) => ({ url, state: 'ok' })) } };
  expect(explainMailbox({ app: { capabilities: { relays: 'any' } }, status })).toMatch(words);
});

test.each([
  [[], false],
  [[CLUB], false],
  [[CLUB, 'wss://b.example'], false],
  [['wss://b.example'], true],
])('with the relays %j, the app may say that no server reads messages: %s', (urls, maySay) => {
  const status = { mailbox: { relays: urls.map((url) => ({ url, state: 'ok' })) } };
  expect(explainWhatServersSee({ app: {}, status }).includes('no messages')).toBe(maySay);
});
