/**
 * Finding one's way in one window: the search, the export, the group list and saved messages. Its first group has a history of years, and
 * its other members are offline. Each test continues from the previous one.
 */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Locator } from '@playwright/test';
import { afterEach, beforeAll, expect, test } from 'vitest';
import { verifyFile } from '../../main/cli/commands/verify.ts';
import { typeAndContentOf, textOf } from '../../main/view/stored-row.ts';
import { t } from '../../shared/i18n/texts.ts';
import { MUTE_DURATIONS } from '../../shared/mute.ts';
import { freePort } from '../free-port.ts';
import { lastOf, makeAppData } from '../long-history.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';
import { answerFileDialogs } from './window-steps.ts';

/** Enough messages that the window first loads only the newest, as for any long history. */
const MESSAGES = 5_500;
/** Number of a message that is far from the end. */
const OLD = 2_000;
/** That group has no name, and is called after its members. */
const YEARS = 'Ben, Clara and 5 others';

let ada: AppDriver;
/** The old message's text. */
let text: string;

beforeAll(async () => {
  const data = join(launcher.folder, 'long');
  const store = await makeAppData(data, MESSAGES, await freePort());
  const [old] = await store.readEntries({ from: OLD, to: OLD, bytesMax: 1 });
  await store.close();
  text = textOf(old === undefined ? new Uint8Array(0) : typeAndContentOf(old.body));
  ada = await launcher.open({ data });
  await ada.untilOpen();
});

afterEach(() => expect(ada.complaints.splice(0)).toEqual([]));

const item = (name: string | RegExp) => ada.page.getByRole('menuitem', { name, exact: true });
const button = (name: string | RegExp) => ada.page.getByRole('button', { name, exact: true });
const order = () => ada.page.locator('.group .group-name').allInnerTexts();

async function chooseFor(target: Locator, ...names: readonly (string | RegExp)[]): Promise<void> {
  // On a link, the system's menu would open.
  await target.click({ button: 'right', position: { x: 8, y: 8 } });
  for (const name of names) await item(name).click();
}

/** Numbers of the rows that are on screen. */
async function onScreen(): Promise<readonly number[]> {
  return ada.conversation.evaluate((list) => {
    const frame = list.getBoundingClientRect();
    return [...list.querySelectorAll<HTMLElement>('[data-message][data-seq]')]
      .filter((row) => {
        const { bottom, top } = row.getBoundingClientRect();
        return top >= frame.top && bottom <= frame.bottom;
      })
      .map((row) => Number(row.dataset['seq']))
      .toSorted((a, b) => a - b);
  });
}

/** The visible rows once scrolling has stopped. */
async function untilStill(): Promise<readonly number[]> {
  let [before, now]: (readonly number[])[] = [[], []];
  const isStill = async (): Promise<boolean> => {
    [before, now] = [now, await onScreen()];
    return now?.length !== 0 && isDeepStrictEqual(before, now);
  };
  await expect.poll(isStill).toBe(true);
  return now ?? [];
}

test('search jumps to an old message, and back to the previous position', async () => {
  const { keyboard } = ada.page;
  // The whole history is loaded once its first row can be shown.
  const atStart = async (): Promise<readonly number[]> => {
    await ada.conversation.press('Home');
    return onScreen();
  };
  await expect.poll(atStart).toContain(1);
  await ada.conversation.press('End');
  await expect.poll(onScreen).toContain(lastOf(MESSAGES) - 1);
  await ada.conversation.evaluate((list) => list.scrollBy(0, -300));
  await ada.page.getByRole('button', { name: t.conversation.toLatest }).waitFor();
  const before = await untilStill();

  await keyboard.press('Control+f');
  await keyboard.insertText(`"${text}"`);
  await ada.page.getByRole('option', { name: `#${OLD}` }).waitFor();
  await keyboard.press('Enter');
  await expect.poll(onScreen).toContain(OLD);
  const marked = () =>
    ada.page.evaluate(() => [...(CSS.highlights.get('found') ?? [])].map(String).join(' '));
  await expect.poll(marked).toBe(text);
  await ada.saveScreenshots('found');

  await keyboard.press('Control+f');
  await keyboard.type('#77');
  await ada.page.getByRole('option', { name: '#77' }).first().waitFor();
  await keyboard.press('Enter');
  await expect.poll(onScreen).toContain(77);

  await keyboard.press('Escape');
  await expect.poll(onScreen).toEqual(before);
});

test('the whole history is exported to a verifiable file', async () => {
  const path = join(launcher.folder, 'years.json');
  await answerFileDialogs(ada, path);
  await ada.chooseInMenu(t.menu.file, t.commands.export);
  const exporting = ada.page.getByRole('dialog', { name: like(t.export.title(ANY)) });
  await exporting.getByRole('radio', { name: t.export.forms.json.name }).check();
  await ada.saveScreenshots('export');
  await exporting.getByRole('button', { name: t.export.save }).click();
  await exporting.getByText(t.export.savedAs(path)).waitFor();
  await ada.page.keyboard.press('Escape');
  const { code, output } = await verifyFile(path);
  expect([code, output]).toEqual([0, expect.stringContaining(`#1 to #${lastOf(MESSAGES)}:`)]);
});

test('Ada pins, marks, mutes and archives her groups, and a mute ends while her computer sleeps', async () => {
  for (const [name, text] of [
    ['Choir', 'The key to the hall is under the mat'],
    ['Garden', 'Seeds: https://seeds.example/catalogue and www.compost.example'],
    ['Lake', 'Who has the key to the boat?'],
  ] as const) {
    await ada.enterNewGroup(name);
    await ada.say(text);
    await expect.poll(() => ada.messages('final')).toEqual([text]);
  }
  await chooseFor(ada.group('Garden'), t.groupMarks.pin);
  await expect.poll(order).toEqual(['Garden', 'Lake', 'Choir', YEARS]);
  await chooseFor(ada.group('Garden'), t.groupMarks.markUnread);
  await expect.poll(() => ada.page.title()).toBe(t.groups.windowTitle(1));
  await chooseFor(ada.group('Choir'), t.groupMarks.archive);
  await expect.poll(order).toEqual(['Garden', 'Lake', YEARS]);
  await chooseFor(ada.group('Lake'), t.muting.mute, t.muting.durations.hour);
  const mutedSign = ada.group('Lake').getByLabel(like(t.muting.until(ANY)));
  await mutedSign.waitFor();
  await button(like(`${t.groupMarks.archived} ${ANY}`)).click();
  await chooseFor(ada.group('Lake'));
  await item(like(t.muting.until(ANY))).press('ArrowRight');
  await item(t.muting.unmute).waitFor();
  await ada.page.keyboard.press('Escape');
  await ada.page.keyboard.press('Escape');
  await ada.page.getByRole('menu').first().waitFor({ state: 'hidden' });
  expect(await axeViolations(ada)).toEqual([]);

  await ada.group('Garden').click();
  await expect.poll(() => ada.page.title()).toBe(t.groups.windowTitle(0));
  await ada.skewClock(MUTE_DURATIONS.hour);
  await ada.electron.evaluate(({ powerMonitor }) => powerMonitor.emit('resume'));
  await mutedSign.waitFor({ state: 'detached' });
  await ada.skewClock(-MUTE_DURATIONS.hour);
});

test('she finds a saved message from another group, far up, and returns to the end by keyboard', async () => {
  await chooseFor(ada.conversation.getByText('Seeds:'), t.bookmarks.add);
  await ada.group(YEARS).click();
  await ada.page.getByRole('heading', { name: YEARS }).waitFor();
  await ada.conversation.press('Home');
  const old = ada.conversation.locator('article').first();
  await expect.poll(onScreen).toContain(1);
  const seq = Number(await old.getAttribute('data-seq'));
  await chooseFor(old.locator('.text'), t.bookmarks.add);
  await ada.conversation.getByText(t.bookmarks.mark, { exact: true }).waitFor();
  await ada.conversation.press('End');
  await expect.poll(onScreen).toContain(lastOf(MESSAGES) - 1);

  await ada.group('Garden').click();
  await button(t.bookmarks.title).click();
  const saved = ada.page.getByRole('dialog').getByRole('listitem');
  const lines = [expect.stringContaining(YEARS), expect.stringMatching(/Garden.*Ada: Seeds/s)];
  await expect.poll(() => saved.allInnerTexts()).toEqual(lines);
  await saved.getByText(YEARS).click();
  await expect.poll(onScreen).toContain(seq);
  await button(t.conversation.toLatest).press('Enter');
  await expect.poll(onScreen).toContain(lastOf(MESSAGES) - 1);
  expect(await ada.conversation.evaluate((list) => list === document.activeElement)).toBe(true);
});

test('she searches all groups by keyboard, the archived one too, and looks at the links of one', async () => {
  const field = ada.page.getByRole('searchbox', { name: t.allGroups.search });
  const hits = ada.page.getByRole('list', { name: t.allGroups.messages }).getByRole('button');
  await ada.page.keyboard.press('ControlOrMeta+Shift+F');
  await expect.poll(() => field.evaluate((it) => it === document.activeElement)).toBe(true);
  await ada.page.keyboard.type('key');
  await expect.poll(() => hits.locator('.group-name').allInnerTexts()).toEqual(['Lake', 'Choir']);
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await ada.page.keyboard.press(key);
  await ada.conversation.getByText('under the mat').waitFor();
  expect(await axeViolations(ada)).toEqual([]);
  await field.press('Escape');

  await ada.group('Garden').click();
  await ada.conversation.getByText('Seeds:').waitFor();
  await ada.page.keyboard.press('ControlOrMeta+G');
  await ada.page.getByRole('tab', { name: t.linkGallery.title }).click();
  await expect
    .poll(() => ada.page.getByRole('dialog').getByRole('link').allInnerTexts())
    .toEqual(['https://seeds.example/catalogue', 'https://www.compost.example']);
  await ada.page.keyboard.press('Escape');
});

test('a poll has no seats', async () => {
  await ada.composer.pressSequentially('/poll');
  await ada.page.keyboard.press('Enter');
  await ada.page.getByLabel(t.lists.form.option(2)).waitFor();
  expect(await ada.page.getByLabel(t.lists.form.seatsOf(1)).count()).toBe(0);
  await button(t.common.cancel).click();
});
