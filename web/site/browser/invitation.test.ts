import { expect, test } from 'vitest';
import { titleFor } from './invitation.ts';
import { prefersGerman, visitorPlatformOf } from './visitor.ts';

test("the title inserts the link's names literally", () => {
  const words = { title: 'Hi', by: '{by}!', group: '“{group}”', both: '{by} and “{group}”' };
  const titles = [
    ['', ''],
    ['Ada', ''],
    ['', 'Choir'],
    ['{group} $& <b>', 'Tea\n\u202eroom'],
  ].map(([inviterName = '', groupName = '']) => titleFor({ inviterName, groupName }, words));
  expect(titles).toEqual(['Hi', 'Ada!', '“Choir”', '{group} $& <b> and “Tea room”']);
});

test('a club server is not named as the inviter, but a person of its name is', () => {
  const words = { title: 'Hi', by: '{by}!', group: '{group}', both: '{by} and {group}' };
  const titles = [`wss://club.example/lockstep-relay/${'0'.repeat(32)}`, 'wss://relay.example'].map(
    (relay) => titleFor({ inviterName: 'Server', groupName: 'Choir', relays: [relay] }, words),
  );
  expect(titles).toEqual(['Choir', 'Server and Choir']);
});

test.each([
  ['Mozilla/5.0 (Windows NT 10.0; Win64; x64) Chrome/143.0.0.0', 0, 'windows'],
  ['Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Version/18.0 Safari/605.1.15', 0, 'mac'],
  ['Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Version/18.0 Safari/605.1.15', 5, 'phone'],
  ['Mozilla/5.0 (X11; Linux x86_64; rv:146.0) Gecko/20100101 Firefox/146.0', 0, 'debian'],
  ['Mozilla/5.0 (Linux; Android 10; K) Chrome/143.0.0.0 Mobile Safari/537.36', 5, 'phone'],
  ['Mozilla/5.0 (X11; CrOS x86_64 14541.0.0) Chrome/143.0.0.0', 0, null],
])('%s with %i touch points gets the download for %s', (userAgent, maxTouchPoints, system) => {
  expect(visitorPlatformOf({ userAgent, maxTouchPoints })).toBe(system);
});

test('German is chosen if the browser prefers it to English', () => {
  const preferring = [['de-AT', 'en'], ['fr', 'de'], ['en-GB', 'de'], ['fr']];
  expect(preferring.map((languages) => prefersGerman({ languages }))).toEqual([
    true,
    true,
    false,
    false,
  ]);
});
