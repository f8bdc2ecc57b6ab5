import { archivesOf, LAB_DAYS, slackMessage, slackZip } from './testing/slack-exports.ts';
import { expect, test } from 'vitest';

async function imported(text, more = {}, titles = ['#lab']) {
  const channels = [
    { id: 'C1', name: 'lab' },
    { id: 'C2', name: '実験' },
    { id: 'C3', name: 'quiet' },
  ];
  const files = { 'channels.json': channels, 'lab/2024-03-15.json': [slackMessage(0, text, more)] };
  const [lab] = await archivesOf(slackZip({ ...LAB_DAYS, ...files }), titles);
  return lab.archives[0].messages[0];
}

test.each([
  ['<#G1|> <#G1|hiring> `<#G1>`', '#… #… `#…`'],
  ['<#C9|not-listed>', '#…'],
  ['<#C2>', '#…'],
  ['Posted in #Hiring.', 'Posted in #….'],
  ['See <https://a.slack.com/archives/hiring/p1>', 'See'],
  [
    '<#C1> <#C3> #hiring-fair https://a.example/#hiring',
    '#lab #quiet #hiring-fair https://a.example/#hiring',
  ],
])('with one channel ticked, %s becomes %s', async (text, shown) => {
  expect((await imported(text)).text).toBe(shown);
});

test('rich text names a channel only if it is ticked', async () => {
  const elements = [{ type: 'channel', channel_id: 'G1' }];
  const blocks = [{ type: 'rich_text', elements: [{ type: 'rich_text_section', elements }] }];
  expect((await imported('<#G1|hiring>', { blocks })).text).toBe('#…');
  expect((await imported('', { blocks }, ['#lab', '#hiring'])).text).toBe('#hiring');
});

const copyFrom = (channel, more = {}) => ({
  attachments: [
    {
      is_share: true,
      is_msg_unfurl: true,
      from_url: `https://a.slack.com/archives/${channel}/p1`,
      text: 'The offer',
      footer: 'Posted in #deals',
      files: [{ name: 'offer.pdf' }],
      attachments: [{ title: 'Signed' }],
      ...more,
    },
  ],
});

test.each([
  ['a ticked channel', copyFrom('C1'), 'Look\nThe offer\nPosted in #deals\nSigned\noffer.pdf'],
  ['a channel that is not listed', copyFrom('C9'), 'Look\nThe offer\nSigned\noffer.pdf'],
  ['a link to such a channel', copyFrom('C9', { is_share: false }), 'Look'],
  ['a private channel', copyFrom('G1'), 'Look'],
  ['a private channel, by name', copyFrom('hiring'), 'Look'],
  ['a direct message', copyFrom('', { channel_id: 'D1' }), 'Look'],
  ['a public channel that is not ticked', copyFrom('C2'), 'Look'],
])('a message that is forwarded from %s', async (_, more, text) => {
  expect(await imported('Look', more)).toMatchObject({ text, hadAttachment: true });
});
