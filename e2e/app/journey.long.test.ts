/**
 * The journey from the start card to a conversation that survives restarts. Each window is a separate app with its own data,
 * connected over real sockets. Each test continues from the previous one.
 */
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { german } from '../../shared/i18n/de.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { settled } from './settled.ts';
import { ANY, ANY_NUMBER, like } from './text-patterns.ts';
import { expectSameConversation } from './window-steps.ts';

const IN_GERMAN = ['--lang=de'];
const said: string[] = [];
let ada: AppDriver;
let ben: AppDriver;
let cleo: AppDriver;
let widthBeforeZoom = 0;

const widthOf = ({ page }: AppDriver) => page.evaluate(() => window.innerWidth);

function firstMenu(app: AppDriver): Promise<string | undefined> {
  return app.electron.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items[0]?.label);
}

test('the app speaks the system’s language, until the user chooses another', async () => {
  [ada, ben, cleo] = await Promise.all([IN_GERMAN, [], []].map((args) => launcher.open({ args })));
  await ada.page.getByRole('button', { name: german.start.start.door }).waitFor();
  expect(await firstMenu(ada)).toBe(german.menu.file);
  await ada.saveScreenshots('first-card-german');
  await ada.page.keyboard.press('Control+,');
  await ada.choose(german.settings.language, 'English');
  await ada.page.getByRole('heading', { name: t.settings.title }).waitFor();
  await expect.poll(() => firstMenu(ada)).toBe(t.menu.file);
  await ada.page.keyboard.press('Escape');
});

test('three members start and join a group by the form, and see the same numbered messages', async () => {
  const port = await freePort();
  await ada.startGroup({ id: 1, name: 'Ada', port });
  await ada.untilOpen();
  await ben.joinGroup({ id: 2, name: 'Ben', port: await freePort() }, `127.0.0.1:${port}`);
  await ben.untilOpen();
  await cleo.joinGroup({ id: 3, name: 'Cleo', port: await freePort() }, `127.0.0.1:${port}`);
  await cleo.untilOpen();
  await settled([ada, ben, cleo], { leader: 3 });
  said.push('Good morning! Are we all reading the same list?');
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
});

test('a text that is too long stays in the composer', async () => {
  const text = 'long '.repeat(14 * 1024);
  await ada.say(text);
  await ada.page
    .getByRole('alert')
    .filter({ hasText: like(t.errors.tooLong(ANY_NUMBER, ANY_NUMBER)) })
    .waitFor();
  expect(await ada.composer.inputValue()).toBe(text);
  expect(await ada.messages('final')).toHaveLength(said.length);
  await ada.saveScreenshots('too-long');
});

test('“New group” leaves no group, and the list leads back to the draft', async () => {
  await ben.composer.fill('half a thought');
  await ben.chooseInMenu(t.menu.file, t.commands['new-group']);
  await ben.page.getByRole('heading', { name: t.start.start.title }).waitFor();
  await ada.say('see https://a.example/x');
  said.push('see https://a.example/x');
  const group = ben.group('Ada');
  await expect
    .poll(() => group.innerText())
    .toMatch(like(['Ada:', 'see', '1', t.groups.newAloud].join(ANY)));
  await ben.saveScreenshots('groups-known');
  await group.press('Enter');
  await expectSameConversation([ada, ben, cleo], said);
  await expect.poll(() => ben.composer.inputValue()).toBe('half a thought');
});

test('the composer and a link have native context menus', async () => {
  // A native menu grabs all input until it closes, so check only its items.
  await ada.electron.evaluate(({ Menu }, copyLink) => {
    Menu.prototype.popup = function popup(this: Electron.Menu): void {
      const labels = this.items.filter(({ type }) => type !== 'separator').map((i) => i.label);
      (globalThis as { shown?: readonly string[] }).shown = labels;
      this.items.find(({ label }) => label === copyLink)?.click();
    };
  }, t.menu.copyLink);
  const shown = () =>
    ada.electron.evaluate(() => (globalThis as { shown?: readonly string[] }).shown);
  await ada.composer.click({ button: 'right' });
  await expect
    .poll(shown)
    .toEqual([t.menu.roles.cut, t.menu.roles.copy, t.menu.roles.paste, t.menu.roles.selectAll]);
  await ada.page.getByRole('link', { name: 'https://a.example/x' }).click({ button: 'right' });
  await expect.poll(shown).toEqual([t.menu.copyLink, t.menu.roles.copy, t.menu.roles.selectAll]);
  const copied = () => ada.electron.evaluate(({ clipboard }) => clipboard.readText());
  await expect.poll(copied).toBe('https://a.example/x');
});

test('in the evening the leader quits first, and the last member is asked about her unsent message', async () => {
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

  await ada.chooseTheme('dark');
  await ada.composer.fill('half a thought');
  widthBeforeZoom = await widthOf(ada);
  await ada.page.keyboard.press('Control+=');
  await expect.poll(() => widthOf(ada)).toBeLessThan(widthBeforeZoom);
  await ada.closeWindow();
});

test('in the morning the others go on without her, and her messages follow when she is back', async () => {
  [ben, cleo] = await Promise.all([ben, cleo].map(({ data }) => launcher.open({ data })));
  await Promise.all([ben.untilOpen(), cleo.untilOpen()]);
  await ben.say('Who has the tickets?');
  said.push('Who has the tickets?');
  await expectSameConversation([ben, cleo], said);
  await cleo.say('Not me.');
  said.push('Not me.');
  await expectSameConversation([ben, cleo], said);
  await cleo.page.getByRole('banner').getByText(t.health.members(3, 2)).waitFor();
  await cleo.saveScreenshots('morning');

  ada = await launcher.open({ data: ada.data, args: IN_GERMAN });
  await ada.untilOpen();
  said.push('I will bring the tickets.', 'And the tent.');
  await expectSameConversation([ada, ben, cleo], said);
  await ben.saveScreenshots('reunion');
  // Six returns and leaves show only in election rows, which are not listed here.
  const notes = (await ben.rows()).filter(({ kind }) => kind !== 'message');
  expect(notes.map(({ text }) => text)).toEqual([
    t.rows.founded('Ada'),
    t.rows.joined(['Ben']),
    t.rows.joined(['Cleo']),
  ]);
});

test('the language, the text size, the draft and the theme have survived the restart', async () => {
  expect(await firstMenu(ada)).toBe(t.menu.file);
  await expect.poll(() => widthOf(ada)).toBeLessThan(widthBeforeZoom);
  await expect.poll(() => ada.composer.inputValue()).toBe('half a thought');
  await ada.page.keyboard.type(', but soon');
  expect(await ada.composer.inputValue()).toBe('half a thought, but soon');
  const background = () => ada.page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const dark = await background();
  await ada.chooseTheme('light');
  await expect.poll(background).not.toBe(dark);
});

test('a system shutdown asks nothing, although a message is unsent', async () => {
  await Promise.all([ben.kill(), cleo.kill()]);
  await ada.say('Gone again?');
  await expect.poll(() => ada.messages('written-alone')).toEqual(['Gone again?']);
  expect(await ada.terminate()).toBe(0);
});
