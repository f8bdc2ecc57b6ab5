/** Replies, reactions, edits and mentions, with and without a quorum. */
import { expect, test } from 'vitest';
import type { Locator } from '@playwright/test';
import { t } from '../../shared/i18n/texts.ts';
import { type AppDriver, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { expectSameConversation } from './three-people.ts';
import { formGroupOfTwo } from './two-people.ts';
import { settled } from './settled.ts';
import { ANY, like } from './text-patterns.ts';

function message(app: AppDriver, text: string): Locator {
  return app.conversation
    .getByRole('article')
    .filter({ has: app.page.getByText(text) })
    .first();
}

/** Clicks one of this message's hover buttons. */
async function act(app: AppDriver, text: string, name: string): Promise<void> {
  await clickHoverButton(message(app, text), name);
}

/** A message's text and its reactions with their counts. */
async function shown(app: AppDriver, text: string): Promise<string> {
  const line = message(app, text);
  const parts = await line.locator('.quote, .text, .row-edited, .reaction').allInnerTexts();
  return parts
    .map((part) =>
      part
        .replaceAll('\ufe0f', '')
        .replaceAll(/\s+/g, ' ')
        .replace(like(` ${t.message.reactedAloud(ANY)}`), '')
        .trim(),
    )
    .join(' | ');
}

async function expectShown(apps: readonly AppDriver[], text: string, words: string): Promise<void> {
  for (const app of apps) await expect.poll(() => shown(app, text)).toBe(words);
}

test('members reply, react, edit and mention, also while the other member is offline', async () => {
  const [ada, ben] = await Promise.all([launcher.open(), launcher.open()]);
  await formGroupOfTwo(ada, ben);
  await ada.say('Who drives?');
  await expectSameConversation([ada, ben], ['Who drives?']);
  await act(ben, 'Who drives?', t.message.reply);
  await ben.page.keyboard.type('I do, @ad');
  await ben.page.keyboard.press('Enter');
  await ben.page.keyboard.type('and you?');
  await ben.saveScreenshots('writing-an-answer');
  await ben.page.keyboard.press('Enter');
  await act(ben, 'Who drives?', t.message.react);
  await ben.page.getByRole('button', { name: '👍' }).click();
  const answer = `${t.message.answersAloud} Ada Who drives? | I do, @Ada and you?`;
  await expectShown([ada, ben], 'I do,', answer);
  await expectShown([ada, ben], 'Who drives?', 'Who drives? | 👍 1');

  await ada.composer.press('ArrowUp');
  await ada.page.keyboard.type(' On Friday, I mean.');
  await ada.page.keyboard.press('Enter');
  await act(ben, 'Who drives?', t.message.react);
  await ben.page.getByRole('button', { name: t.emoji.all }).click();
  await ben.page.getByRole('searchbox', { name: t.emoji.search }).fill('sailboat');
  await ben.saveScreenshots('all-emoji');
  await ben.page.keyboard.press('Enter');
  const edited = `Who drives? On Friday, I mean. | ${t.message.edited} | 👍 1 | ⛵ 1`;
  await expectShown([ada, ben], 'On Friday', edited);
  await ada.saveScreenshots('messages');

  const said = ['Who drives? On Friday, I mean.', 'I do, @Ada and you?'];
  await settled([ada, ben], { leader: 2 });

  // All of it still works without a quorum.
  await ben.kill();
  await expect.poll(() => ada.statusLine()).toContain(t.health.alone('Ben'));
  await ada.say('Anybody?');
  await expect.poll(() => ada.messages('written-alone')).toEqual(['Anybody?']);
  expect(await ada.messages('final')).toEqual(said);
  await ada.saveScreenshots('alone');
  await ada.page.getByRole('button', { name: `👍 1 ${t.message.reactedAloud('Ben')}` }).click();
  await expectShown([ada], 'On Friday', edited.replace('👍 1', '👍 2'));
  const back = await launcher.open({ data: ben.data });
  await back.untilOpen();
  await expectSameConversation([ada, back], [...said, 'Anybody?']);
  await expectShown([ada, back], 'On Friday', edited.replace('👍 1', '👍 2'));
  await settled([ada, back], { leader: 2 });
  await expect.poll(() => ada.statusLine()).toContain(t.health.members(2, 2));

  await ada.page.getByRole('button', { name: t.message.edited }).click();
  const details = ada.page.getByRole('dialog', { name: t.messageDetails.title });
  await details.getByText('Who drives?', { exact: true }).waitFor();
  await expect
    .poll(() => details.innerText())
    .toMatch(new RegExp(`${t.messageDetails.storedBy}\\s+.*Ben.*${t.common.you}`));
  await ada.saveScreenshots('details');
  await ada.page.keyboard.press('Escape');

  await act(ada, 'On Friday', t.message.moreActions);
  await ada.page.getByRole('menuitem', { name: t.message.delete }).click();
  await ada.page.getByRole('button', { name: t.deletion.delete }).click();
  await expectShown([ada, back], 'I do,', answer.replace('Who drives?', t.rows.erased));
  expect([ada, back].flatMap((app) => app.complaints)).toEqual([]);
});
