/** Full-text search and export in a real window, on a history of years whose other members are offline. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { beforeAll, expect, test } from 'vitest';
import { verifyFile } from '../../main/cli/commands/verify.ts';
import { typeAndContentOf, textOf } from '../../main/view/stored-row.ts';
import { t } from '../../shared/i18n/texts.ts';
import { lastOf, makeAppData } from '../long-history.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { ANY, like } from './text-patterns.ts';

/** Enough messages that the window first loads only the newest, as for any long history. */
const MESSAGES = 5_500;
/** Number of a message that is far from the end. */
const OLD = 2_000;

/** A window on that history. */
let app: AppDriver;
/** The old message's text. */
let text: string;

beforeAll(async () => {
  const data = join(launcher.folder, 'long');
  const store = await makeAppData(data, MESSAGES, await freePort());
  const [old] = await store.readEntries({ from: OLD, to: OLD, bytesMax: 1 });
  await store.close();
  text = textOf(old === undefined ? new Uint8Array(0) : typeAndContentOf(old.body));
  app = await launcher.open({ data });
  await app.untilOpen();
});

/** Numbers of the rows that are on screen. */
async function onScreen(): Promise<readonly number[]> {
  return app.conversation.evaluate((list) => {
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

/** Waits until the whole history is loaded, and scrolls back to the end. */
async function untilRead(): Promise<void> {
  const atStart = async (): Promise<readonly number[]> => {
    await app.conversation.press('Home');
    return onScreen();
  };
  await expect.poll(atStart).toContain(1);
  await app.conversation.press('End');
  await expect.poll(onScreen).toContain(lastOf(MESSAGES) - 1);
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
  const { keyboard } = app.page;
  await untilRead();
  await app.conversation.evaluate((list) => list.scrollBy(0, -300));
  await app.page.getByRole('button', { name: t.conversation.toLatest }).waitFor();
  const before = await untilStill();

  await keyboard.press('Control+f');
  await keyboard.type(`"${text}"`);
  await app.page.getByRole('option', { name: `#${OLD}` }).waitFor();
  await keyboard.press('Enter');
  await expect.poll(onScreen).toContain(OLD);
  const marked = () =>
    app.page.evaluate(() => [...(CSS.highlights.get('found') ?? [])].map(String).join(' '));
  await expect.poll(marked).toBe(text);
  await app.saveScreenshots('found');

  await keyboard.press('Control+f');
  await keyboard.type('#77');
  await app.page.getByRole('option', { name: '#77' }).waitFor();
  await keyboard.press('Enter');
  await expect.poll(onScreen).toContain(77);

  await keyboard.press('Escape');
  await expect.poll(onScreen).toEqual(before);
  expect(app.complaints).toEqual([]);
});

test('the whole history is exported to a verifiable file', async () => {
  await untilRead();
  const path = join(launcher.folder, 'years.json');
  // A test cannot operate the native save dialog.
  await app.electron.evaluate(({ dialog }, filePath) => {
    dialog.showSaveDialog = async () => ({ canceled: false, filePath });
  }, path);
  await app.chooseInMenu(t.menu.file, t.commands.export);
  const exporting = app.page.getByRole('dialog', { name: like(t.export.title(ANY)) });
  await exporting.getByRole('radio', { name: t.export.forms.json.name }).check();
  await app.saveScreenshots('export');
  await exporting.getByRole('button', { name: t.export.save }).click();
  await exporting.getByText(t.export.savedAs(path)).waitFor();
  const { code, output } = await verifyFile(path);
  expect([code, output]).toEqual([0, expect.stringContaining(`#1 to #${lastOf(MESSAGES)}:`)]);
  expect(app.complaints).toEqual([]);
});
