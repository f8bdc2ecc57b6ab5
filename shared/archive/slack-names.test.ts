import { zipOf } from './testing/exports.ts';
import { archivesOf, slackMessage, slackZip } from './testing/slack-exports.ts';
import { expect, test } from 'vitest';

async function linesOf(messages, files = {}, titles?: string[]) {
  const [lab] = await archivesOf(slackZip({ 'lab/2024-03-15.json': messages, ...files }), titles);
  return lab.archives[0].messages.map(({ author, text }) => `${author}: ${text}`);
}

const by = (user, more = {}) => slackMessage(0, 'Hi', { user, ...more });
const byBot = (bot_id, more = {}) => by(undefined, { subtype: 'bot_message', bot_id, ...more });
const user = (id, name, real_name, display_name = '') => ({
  id,
  name,
  real_name,
  profile: { real_name, display_name },
});

test('a listed user has the best name that is filled in, under each of their ids', async () => {
  const users = [
    user('U1', 'cleo', ''),
    user('U2', 'dq', ' ', 'Dora'),
    {
      id: 'U3',
      name: 'e',
      profile: { first_name: 'Eve', last_name: 'Ng' },
      enterprise_user: { id: 'W3' },
    },
    { id: 'U4', is_bot: true, profile: { real_name: 'Polls', bot_id: 'B4' } },
  ];
  const messages = [by('U1'), by('U2'), by('U3'), by('W3'), byBot('B4')];
  expect(await linesOf(messages, { 'users.json': users })).toEqual(
    ['cleo', 'Dora', 'Eve Ng', 'Eve Ng', 'Polls'].map((name) => `${name}: Hi`),
  );
});

test.each([
  ['a profile', 'U9', by('U9', { user_profile: { real_name: 'Kit' } })],
  ['a mention', 'U9', slackMessage(0, '<@U9|Kit> has joined')],
  ['an old upload', 'U9', by('U9', { username: '<@U9|Kit>' })],
  [
    'a forwarded message',
    'U9',
    by('U1', { attachments: [{ author_id: 'U9', author_name: 'Kit' }] }),
  ],
  [
    'a thread’s first message',
    'U9',
    by('U1', { root: by('U9', { user_profile: { name: 'Kit' } }) }),
  ],
  ['a bot’s profile', 'B9', byBot('B9', { bot_profile: { name: 'Kit' } })],
  ['a bot’s other post', 'B9', byBot('B9', { username: 'Kit' })],
  [
    'the notice of an integration',
    'B9',
    slackMessage(0, 'added <https://a.slack.com/services/B9|Kit>'),
  ],
])('%s in a later channel names an author and a mention', async (_, id, naming) => {
  const messages = [id === 'U9' ? by(id) : byBot(id), slackMessage(1, `<@${id}>`)];
  expect(await linesOf(messages, { '実験/2024-04-01.json': [naming] })).toEqual([
    'Kit: Hi',
    'Ada Byron: @Kit',
  ]);
});

test('a profile beats a handle, and the log of integrations is the last resort', async () => {
  const log = [
    { user_id: 'U8', user_name: 'gus', service_id: 'B8', service_type: 'Travis' },
    { user_id: 'U9', user_name: 'k' },
  ];
  const messages = [
    by('U8'),
    byBot('B8'),
    slackMessage(1, '<@U9|kit>'),
    slackMessage(2, 'Yes', { user: 'U9', user_profile: { real_name: 'Kit Roe' } }),
  ];
  expect(await linesOf(messages, { 'integration_logs.json': log })).toEqual([
    'gus: Hi',
    'Travis: Hi',
    'Ada Byron: @Kit Roe',
    'Kit Roe: Yes',
  ]);
});

test('a channel that is not ticked gives no name', async () => {
  const files = { 'hiring/2024-03-15.json': [byBot('B9', { username: 'Layoff planner' })] };
  expect(await linesOf([byBot('B9')], files, ['#lab'])).toEqual(['B9: Hi']);
});

test('namesakes stay apart, and no program passes for a person', async () => {
  const users = [
    user('U1', 'sam1', 'Sam', 'drums'),
    user('U2', 'sam2', 'Sam', 'bass'),
    user('U3', 'sam3', 'sam', 'bass'),
    user('U4', 'kim', 'Kim'),
  ];
  const guests = ['U5', 'U6'].map((id) => by(id, { user_profile: { real_name: 'Kim' } }));
  const messages = [...users.map(({ id }) => by(id)), ...guests, byBot('B1', { username: 'Kim' })];
  expect(await linesOf(messages, { 'users.json': users })).toEqual(
    ['Sam (drums)', 'Sam (sam2)', 'sam (sam3)', 'Kim', 'Kim (1)', 'Kim (2)', 'Kim (app)'].map(
      (name) => `${name}: Hi`,
    ),
  );
});

test('namesakes with the longest name stay apart', async () => {
  const users = ['U1', 'U2'].map((id) => user(id, id, 'a'.repeat(200)));
  expect(new Set(await linesOf([by('U1'), by('U2')], { 'users.json': users })).size).toBe(2);
});

test.each(['', 'Acme export/'])(
  'the workspaces of an organisation in “%s” share its users',
  async (root) => {
    const ada = user('W1', 'ada', 'Ada');
    const files = {
      'org_users.json': [ada],
      'channels.json': [{ id: 'C1', name: 'all' }],
      'all/2024-03-15.json': [by('U2')],
      'teams/Lab/users.json': [ada, user('U2', 'ben', 'Ben')],
      'teams/Lab/channels.json': [{ id: 'C2', name: 'general' }],
      'teams/Lab/general/2024-03-15.json': [by('W1')],
      'teams/Sales/groups.json': [{ id: 'C3', name: 'general' }],
      'teams/Sales/general/2024-03-15.json': [by('U2')],
      'teams/Board/plans/2024-03-15.json': [by('W1')],
    };
    const zip = zipOf(
      Object.entries(files).map(([name, value]) => ({
        name: root + name,
        content: JSON.stringify(value),
      })),
    );
    expect(
      (await archivesOf(zip)).map(({ archives, kind, title }) => [
        kind,
        title,
        ...archives[0].messages.map(({ author }) => author),
      ]),
    ).toEqual([
      ['public', '#all', 'Ben'],
      ['public', '#general · Lab', 'Ada'],
      ['private', '#general · Sales', 'Ben'],
      ['unlisted', '#plans', 'Ada'],
    ]);
  },
);
