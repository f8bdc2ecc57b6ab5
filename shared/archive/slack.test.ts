import { importOf, zipOf } from './testing/exports.ts';
import {
  archivesOf,
  LAB_DAYS,
  slackEntries,
  slackMessage,
  slackZip,
  tsAt,
} from './testing/slack-exports.ts';
import { expect, test } from 'vitest';

const kindsOf = async (zip) => (await archivesOf(zip)).map(({ kind, title }) => `${kind} ${title}`);

async function linesOfDay(...messages) {
  const [{ archives }] = await archivesOf(slackZip({ 'lab/2024-03-15.json': messages }));
  return archives.flatMap((one) => one.messages).map(({ author, text }) => `${author}: ${text}`);
}

test('a channel becomes an archive with names, in which replies follow their thread’s first message', async () => {
  const [lab] = await archivesOf(slackZip(LAB_DAYS));
  const plain = { hadAttachment: false };
  expect(lab.archives).toEqual([
    {
      title: '#lab',
      source: 'Slack',
      messages: [
        { ...plain, time: '2024-03-15 10:00', author: '', text: '@ben has joined the channel' },
        {
          ...plain,
          time: '2024-03-15 10:01',
          author: 'Ada Byron',
          text: '@ben is the centrifuge in #実験 free?',
        },
        {
          ...plain,
          time: '2024-03-16 10:00',
          author: 'ben',
          text: 'The centrifuge is repaired 🎉',
          isReply: true,
        },
        {
          time: '2024-03-15 10:02',
          author: 'Ada Byron',
          text: 'R&D: the plan (https://a.example)\nrun.csv',
          hadAttachment: true,
        },
        { ...plain, time: '2024-03-15 10:03', author: 'CI', text: 'Build 7 failed' },
      ],
    },
  ]);
});

test('only what the export lists as public is public', async () => {
  const day = [slackMessage(0, 'Hello')];
  const channels = [{ name: 'lab' }, { name: 'hiring' }, { name: 'board', is_private: true }];
  const files = { ...LAB_DAYS, 'channels.json': channels, 'board/2024-01-01.json': day };
  expect(await kindsOf(slackZip(files))).toEqual([
    'public #lab',
    'private #board',
    'private #hiring',
    'direct Ada Byron, ben',
    'direct Ada Byron, ben, U3',
    'unlisted #実験',
  ]);
});

test.each([0x808, 0])('a ZIP from a Mac is read, with the flags %i', async (flags) => {
  const names = ['Büro', 'チャンネルが', 'лаб', '회의'];
  const entries = slackEntries({
    'channels.json': names.map((name) => ({ name })),
    ...Object.fromEntries(names.map((name) => [`${name}/2024-03-15.json`, [slackMessage(0, 'a')]])),
  }).flatMap(({ content, name }) => [
    { name: `Lab export/${name}`.normalize('NFD'), content, flags },
    { name: `__MACOSX/Lab export/${name.replace(/[^/]+$/, '._$&')}`, content: 'x', flags },
  ]);
  expect(await kindsOf(zipOf(entries))).toEqual(names.toSorted().map((name) => `public #${name}`));
});

test('folders whose names are in a legacy encoding stay apart, and are not taken for public', async () => {
  const days = [0x84, 0x94].map((letter) => ({
    name: Buffer.concat([Buffer.of(0x62, letter), Buffer.from('/2024-03-15.json')]),
    content: JSON.stringify([slackMessage(0, 'a')]),
    flags: 0,
  }));
  const channels = await archivesOf(zipOf([...slackEntries({}), ...days]));
  expect(channels.map(({ kind }) => kind)).toEqual(['unlisted', 'unlisted']);
});

const SECRET = 'abc1'.repeat(6);

test.each([
  `xoxb-${'1'.repeat(12)}-${'2'.repeat(13)}-${SECRET}`,
  `xoxp-${'1'.repeat(10)}-${'2'.repeat(10)}-${'3'.repeat(10)}-abc123`,
  `xoxe.xoxp-1-${SECRET}`,
  `xoxa-2-${SECRET}`,
  `xapp-1-A012BC-${'1'.repeat(13)}-${SECRET}`,
  `xoxd-${SECRET}%2F${SECRET}%3D`,
])('the token %s is removed', async (token) => {
  expect(await linesOfDay(slackMessage(0, `Use ${token}.`))).toEqual(['Ada Byron: Use .']);
});

test.each(['xoxo-Mia', 'xoxo-2024-summerparty', 'https://a.example/xoxo-gossip-girl'])(
  '%s is no token',
  async (text) => expect(await linesOfDay(slackMessage(0, text))).toEqual([`Ada Byron: ${text}`]),
);

test('no URL of a file and no token comes along', async () => {
  const url = 'https://files.slack.com/files-pri/T1-F1/a.png?t=xoxe-1-2';
  const link = { type: 'link', url, text: 'this' };
  expect(
    await linesOfDay(
      slackMessage(0, `See <${url}|this>, <${url}> and \`${url}\``),
      slackMessage(1, '<@U1> uploaded a file: <https://lab.slack.com/files/U1/F1/a.png|A>', {
        file: { name: 'a.png', url_private: url },
      }),
      slackMessage(2, '', { blocks: [{ type: 'rich_text', elements: [{ elements: [link] }] }] }),
      slackMessage(3, 'Plot', { attachments: [{ image_url: url }], files: [{ title: url }] }),
      slackMessage(4, `<https://proxy.example/?u=a%3Ft%3Dxoxe-1-${SECRET}|Mirror>`),
    ),
  ).toEqual([
    'Ada Byron: See this,  and ``',
    'Ada Byron: @Ada Byron uploaded a file: A\na.png',
    'Ada Byron: this',
    'Ada Byron: Plot',
    'Ada Byron: Mirror',
  ]);
});

test('guests, unknown users and stray replies are readable; previews and deleted words stay out', async () => {
  expect(
    await linesOfDay(
      slackMessage(0, 'Hi', { user: 'W1', user_profile: { real_name: 'Guest' } }),
      slackMessage(1, 'Hi', {
        user: 'U9',
        attachments: [{ from_url: 'https://a.example', text: 'An advertisement' }],
      }),
      slackMessage(2, 'Late', { thread_ts: tsAt(-9_000) }),
      slackMessage(2, '', {
        attachments: [{ from_url: 'https://a.example', text: 'A feed' }],
        files: [{ name: 'Untitled', title: 'Agenda' }],
      }),
      slackMessage(3, 'A regret', { subtype: 'message_deleted' }),
      slackMessage(4, 'set the channel topic: Cells', { subtype: 'channel_topic' }),
    ),
  ).toEqual([
    'Guest: Hi',
    'U9: Hi',
    'Ada Byron: ↳ Late',
    'Ada Byron: A feed\nAgenda',
    ': @Ada Byron set the channel topic: Cells',
  ]);
});

test('a damaged day costs only its damaged messages, and is named', async () => {
  const good = JSON.stringify(slackMessage(0, 'Good'));
  const days = [
    `[{"text": oops},${good}]`,
    `[${good},{"te`,
    '<html>',
    '{}',
    '[{"text":"No date"}]',
    Uint8Array.of(0xc3, 0x28),
    `\ufeff[${good}]`,
  ];
  const files = Object.fromEntries(days.map((day, at) => [`lab/2024-03-0${at + 1}.json`, day]));
  const [{ archives, damaged }] = await archivesOf(slackZip(files));
  expect(archives[0].messages.map(({ text }) => text)).toEqual(['Good', 'Good', 'Good']);
  expect(damaged).toEqual([1, 2, 3, 4, 5, 6].map((day) => `2024-03-0${day}.json`));
});

test('a damaged list of channels, and two exports in one file, are refused', async () => {
  const damaged = slackZip({ ...LAB_DAYS, 'groups.json': '[{"name":' });
  expect((await importOf(damaged)).error).toEqual({ kind: 'bad-list', name: 'groups.json' });
  const two = ['a', 'b'].flatMap((folder) =>
    slackEntries(LAB_DAYS).map((one) => ({ ...one, name: `${folder}/${one.name}` })),
  );
  expect((await importOf(zipOf(two))).error).toEqual({ kind: 'several-workspaces' });
});

test('pasted tokens and hooks stay out, and a mention has the name that only the text gives', async () => {
  const elements = [{ type: 'usergroup', usergroup_id: 'S1' }];
  const blocks = [{ type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] }];
  const lines = await linesOfDay(
    slackMessage(0, `Use xoxb-123-${SECRET} or <https://hooks.slack.com/services/T1/B1/abc>`),
    slackMessage(1, '<!subteam^S1|@devs>', { blocks }),
  );
  expect(lines.join()).toMatch(/Use +or.*@devs/s);
  expect(lines.join()).not.toContain('abc');
});
