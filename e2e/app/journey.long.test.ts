/**
 * User journeys from the start card to a conversation that survives restarts. Each window is a separate app with its
 * own data, connected over real sockets.
 */
import { expect, test } from 'vitest';
import type { Page } from '@playwright/test';
import { t } from '../../shared/i18n/texts.ts';
import { german } from '../../shared/i18n/de.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { expectSameConversation, openThree } from './three-people.ts';
import { settled } from './settled.ts';
import { ANY_NUMBER, like } from './text-patterns.ts';

test(
  'three members see the same numbered messages, quit one after the other, and reconnect',
  { timeout: 300_000 },
  async () => {
    const [ada, ben, cleo] = await openThree(launcher);
    const said = ['Good morning! Are we all reading the same list?'];
    await ada.say('Good morning! Are we **all** reading the same list?');
    await expectSameConversation([ada, ben, cleo], said);
    const atOnce = ['I write first', 'No, I do', 'And I give the numbers'] as const;
    await Promise.all([ada.say(atOnce[0]), ben.say(atOnce[1]), cleo.say(atOnce[2])]);
    said.push(...atOnce);
    await expectSameConversation([ada, ben, cleo], said);
    const plan = 'Then it is settled:\nnobody writes first,\nthe list does.';
    await ada.say(plan);
    said.push(plan);
    await expectSameConversation([ada, ben, cleo], said);
    await settled([ada, ben, cleo], { leader: 3 });
    for (const app of [ada, ben, cleo]) {
      await expect.poll(() => app.statusLine()).toContain(t.health.members(3, 3));
    }
    await ada.saveScreenshots('conversation');
    expect([ada, ben, cleo].flatMap((app) => app.complaints)).toEqual([]);

    // In the evening the leader closes the window first.
    await cleo.closeWindow();
    await settled([ada, ben], { leader: 2, voters: 3 });
    await ben.say('Sleep well.');
    said.push('Sleep well.');
    await expectSameConversation([ada, ben], said);
    await ada.saveScreenshots('leader-left');
    await ben.closeWindow();
    await ada.page.getByRole('banner').getByText(t.health.members(3, 1), { exact: true }).waitFor();
    await ada.say('I will bring the tickets.');
    await expect.poll(() => ada.messages('written-alone')).toEqual(['I will bring the tickets.']);
    await ada.saveScreenshots('evening');
    const question = t.closing.question(1, [t.groups.ofPeople(['Ben', 'Cleo'], 0)]);
    expect(await ada.cancelClose()).toBe(question);
    await ada.say('And the tent.');
    await ada.conversation.getByText('And the tent.').waitFor();
    await ada.closeWindow();

    // In the morning, the last member to quit is not the first to return.
    const [benAgain, cleoAgain] = await Promise.all([
      launcher.open({ data: ben.data }),
      launcher.open({ data: cleo.data }),
    ]);
    await Promise.all([benAgain.untilOpen(), cleoAgain.untilOpen()]);
    await benAgain.say('Who has the tickets?');
    said.push('Who has the tickets?');
    await expectSameConversation([benAgain, cleoAgain], said);
    await cleoAgain.say('Not me.');
    said.push('Not me.');
    await expectSameConversation([benAgain, cleoAgain], said);
    await cleoAgain.page.getByRole('banner').getByText(t.health.members(3, 2)).waitFor();
    await cleoAgain.saveScreenshots('morning');

    const adaAgain = await launcher.open({ data: ada.data });
    await adaAgain.untilOpen();
    said.push('I will bring the tickets.', 'And the tent.');
    await expectSameConversation([adaAgain, benAgain, cleoAgain], said);
    await benAgain.saveScreenshots('reunion');
    // Six returns and leaves show only in election rows, which are not listed here.
    const notes = (await benAgain.rows()).filter(({ kind }) => kind !== 'message');
    expect(notes.map(({ text }) => text)).toEqual([
      t.rows.founded('Ada'),
      t.rows.joined(['Ben']),
      t.rows.joined(['Cleo']),
    ]);
  },
);

function firstMenu(app: AppDriver): Promise<string | undefined> {
  return app.electron.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items[0]?.label);
}

test('the language, the group, the settings and the draft survive a restart', async () => {
  const app = await launcher.open({ args: ['--lang=de'] });
  await app.page.getByRole('button', { name: german.start.start.door }).waitFor();
  expect(await firstMenu(app)).toBe(german.menu.file);
  await app.saveScreenshots('first-card-german');
  await app.page.keyboard.press('Control+,');
  await app.choose(german.settings.language, 'English');
  await app.page.getByRole('heading', { name: t.settings.title }).waitFor();
  await expect.poll(() => firstMenu(app)).toBe(t.menu.file);
  await app.page.keyboard.press('Escape');

  await app.startGroup({ id: 1, name: 'Ada', port: 0 });
  await app.untilOpen();
  const composer = app.composer;
  // 70 KiB are too long for one message.
  const text = 'long '.repeat(14 * 1024);
  await app.say(text);
  await app.page
    .getByRole('alert')
    .filter({ hasText: like(t.errors.tooLong(ANY_NUMBER, ANY_NUMBER)) })
    .waitFor();
  expect(await composer.inputValue()).toBe(text);
  expect(await app.messages('final')).toEqual([]);
  await app.saveScreenshots('too-long');
  await app.say('see https://a.example/x');
  await expect.poll(() => app.messages('final')).toEqual(['see https://a.example/x']);

  // A native menu grabs all input until it closes, so check only its items.
  await app.electron.evaluate(({ Menu }, copyLink) => {
    Menu.prototype.popup = function popup(this: Electron.Menu): void {
      const labels = this.items.filter(({ type }) => type !== 'separator').map((i) => i.label);
      (globalThis as { shown?: readonly string[] }).shown = labels;
      this.items.find(({ label }) => label === copyLink)?.click();
    };
  }, t.menu.copyLink);
  const shown = () =>
    app.electron.evaluate(() => (globalThis as { shown?: readonly string[] }).shown);
  await composer.click({ button: 'right' });
  await expect
    .poll(shown)
    .toEqual([t.menu.roles.cut, t.menu.roles.copy, t.menu.roles.paste, t.menu.roles.selectAll]);
  await app.page.getByRole('link', { name: 'https://a.example/x' }).click({ button: 'right' });
  await expect.poll(shown).toEqual([t.menu.copyLink, t.menu.roles.copy, t.menu.roles.selectAll]);
  const copied = () => app.electron.evaluate(({ clipboard }) => clipboard.readText());
  await expect.poll(copied).toBe('https://a.example/x');

  await app.chooseTheme('dark');
  await composer.fill('half a thought');
  const width = (page: Page) => page.evaluate(() => window.innerWidth);
  const before = await width(app.page);
  await app.page.keyboard.press('Control+=');
  await expect.poll(() => width(app.page)).toBeLessThan(before);
  await app.closeWindow();

  const again = await launcher.open({ data: app.data, args: ['--lang=de'] });
  await again.untilOpen();
  await expect.poll(() => again.messages('final')).toEqual(['see https://a.example/x']);
  expect(await firstMenu(again)).toBe(t.menu.file);
  await expect.poll(() => width(again.page)).toBeLessThan(before);
  const field = again.composer;
  await expect.poll(() => field.inputValue()).toBe('half a thought');
  await again.page.keyboard.type(', but soon');
  expect(await field.inputValue()).toBe('half a thought, but soon');
  const dark = await again.page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  await again.chooseTheme('light');
  const light = await again.page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  expect(dark).not.toBe(light);
});
