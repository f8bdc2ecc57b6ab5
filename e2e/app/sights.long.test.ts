/**
 * Real peers at work in front of a person's eyes: the diagram, the story and the verdict tell the same true story.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { afterEach, expect, test } from 'vitest';
import { fromRecording } from '../../shared/seeing/recording.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { findings } from './axe.ts';
import { type App, PATIENCE_MS, pressAt } from './electron-app.ts';
import { desk } from './own-desk.ts';

/** Three processes start, elect and write, on a machine that may be busy. */
const patient = { timeout: 2 * PATIENCE_MS };

/** The members without a window. */
let cluster: Cluster | null = null;

afterEach(async () => {
  await cluster?.close();
  cluster = null;
});

/** A window in the group of Cleo, who has none; she leads. */
async function follow(cleo: PeerProcess, id: number, name: string): Promise<App> {
  const listen = ['--host', '127.0.0.1', '--port', '0'];
  const app = await desk.open({
    args: ['--id', String(id), '--name', name, ...listen, '--invite', await cleo.invite()],
  });
  await app.untilOpen();
  return app;
}

/** The window that this button opens. */
async function opened(app: Pick<App, 'electron' | 'page'>, button: string): Promise<Page> {
  const window = app.electron.waitForEvent('window');
  await app.page.getByRole('button', { name: button }).click();
  const page = await window;
  page.setDefaultTimeout(patient.timeout);
  return page;
}

/** The head of somebody's lane, by name; others may say whom they follow. */
function headIn(page: Page) {
  return (name: string) =>
    page.locator('.lane-head').filter({ has: page.locator('strong', { hasText: name }) });
}

/** For those who want to see it. */
async function photograph(page: Page, name: string): Promise<void> {
  const folder = process.env['LOCKSTEP_SCREENSHOTS'];
  if (folder !== undefined) await page.screenshot({ path: `${folder}/${name}.png` });
}

test(
  'a lab: the leader is killed, another leads, and nothing is lost, nor in any story',
  { timeout: 300_000 },
  async () => {
    const app = await desk.open();
    const page = await opened(app, 'For the curious');
    const story = page.getByRole('region', { name: 'What happened' });
    const verdict = page.locator('.verdict');
    const head = headIn(page);
    await head('Cleo').getByText('leads', { exact: true }).waitFor();

    // It opens with a message, so there is something to follow.
    await story.getByText('Ada writes “lunch at twelve?”.').waitFor();
    await page.getByRole('button', { name: 'Say something as Ada' }).click();
    await page.keyboard.type('before the crash');
    await page.keyboard.press('Enter');
    await expect.poll(() => verdict.innerText(), patient).toContain('2 final');
    await page.getByRole('button', { name: 'The leader dies' }).click();
    await head('Ben').getByText('leads', { exact: true }).waitFor();
    await expect.poll(() => head('Cleo').innerText()).toContain('is gone');
    await page.getByRole('button', { name: 'Say something as Ben' }).click();
    await page.getByRole('textbox', { name: 'Say something as Ben' }).fill('after');
    await page.keyboard.press('Enter');
    await expect.poll(() => verdict.innerText(), patient).toContain('3 final');
    expect(await verdict.innerText()).toContain('One order, nothing lost, nothing twice');
    const told = await story.innerText();
    const sentences = [
      'Ada writes “before the crash”.',
      'Cleo crashes.',
      'Ben leads.',
      'Ben writes “after”.',
    ];
    const places = sentences.map((sentence) => told.lastIndexOf(sentence));
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places).not.toContain(-1);
    await photograph(page, 'lab');

    // The election, the way of a message and the arrows tell the same.
    await page.getByRole('tab', { name: 'Elections' }).click();
    const election = page.getByRole('listitem').filter({ hasText: 'Ben leads' }).first();
    await election.getByText('Cleo crashes.').waitFor();
    expect(await election.getByRole('definition').last().innerText()).toBe('Ada');
    await photograph(page, 'election');
    await page.getByRole('tab', { name: 'Messages' }).click();
    await page.getByRole('combobox', { name: 'Message', exact: true }).selectOption({ index: 1 });
    const way = page.getByRole('tabpanel');
    for (const step of ['Ada writes it', 'Cleo gives it its number', 'Final: Cleo knows']) {
      await way.getByText(step).waitFor();
    }
    await page.getByRole('checkbox', { name: 'Text' }).check();
    const asked = page.getByRole('row', { name: 'Ben Ada may I lead? arrived' });
    await asked.first().waitFor();
    await page.getByRole('checkbox', { name: 'Text' }).uncheck();
    await page.getByRole('tab', { name: 'Story' }).click();

    // What was seen opens in another window, and tells the same there.
    const file = join(desk.folder, 'recording.jsonl');
    await app.electron.evaluate(({ dialog }, filePath) => {
      dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath });
    }, file);
    await page.getByRole('button', { name: 'Save what happened' }).click();
    const saved = () => (existsSync(file) ? fromRecording(readFileSync(file, 'utf8')) : null);
    await expect.poll(() => saved()?.lanes.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cleo']);
    const leaders = saved()?.story.flatMap((each) => (each.kind === 'led' ? [each.peer] : []));
    expect(leaders?.slice(-2)).toEqual([3, 2]);
    await app.electron.evaluate(({ dialog }, filePath) => {
      dialog.showOpenDialog = () => Promise.resolve({ canceled: false, filePaths: [filePath] });
    }, file);
    const replay = await opened({ electron: app.electron, page }, 'Open a recording');
    const replayed = replay.getByRole('region', { name: 'What happened' });
    await replayed.waitFor();
    await replay.keyboard.press('End');
    await replayed.getByText('Ben writes “after”.').waitFor();
    // The lab goes on meanwhile.
    expect((await story.innerText()).startsWith(await replayed.innerText())).toBe(true);
    expect(await replay.locator('.verdict').innerText()).toContain('3 final');
    await replay.close();

    // The network splits, and both sides talk. Then they meet again.
    await page.getByRole('button', { name: 'Start Cleo again' }).click();
    await head('Cleo').getByText('leads', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Split, and meet again' }).click();
    await expect.poll(() => verdict.innerText(), patient).toContain('5 final');
    expect(await verdict.innerText()).toContain('One order, nothing lost, nothing twice');
    await photograph(page, 'reunion');
    expect(await findings({ page })).toEqual([]);

    // Its stories end well, each after the other.
    const stories = [
      ['All write at once', 8],
      ['Somebody comes late', 11],
      ['The last one standing', 12],
    ] as const;
    for (const [name, messages] of stories) {
      await page.getByRole('button', { name }).click();
      await expect.poll(() => verdict.innerText(), patient).toContain(`${messages} final`);
      expect(await verdict.innerText()).toContain('One order, nothing lost, nothing twice');
    }
    // The last story's message may be final before Dina is back.
    await head('Dina').getByText('leads', { exact: true }).waitFor();
    await page.getByRole('tab', { name: 'Elections' }).click();
    const comebacks = page.getByRole('definition').filter({ hasText: 'Dina starts again' });
    const before = await comebacks.count();
    await page.getByRole('button', { name: 'The leader comes and goes' }).click();
    for (const times of [1, 2, 3]) await comebacks.nth(before + times - 1).waitFor();
    await head('Dina').getByText('leads', { exact: true }).waitFor();

    // Dina does not hear Ada any more, but Ada hears Dina: nobody may fall out over that.
    await page.getByRole('tab', { name: 'Links' }).click();
    await page
      .getByRole('combobox', { name: 'What happens on the way Ada → Dina' })
      .selectOption('is cut');
    const oneWay = page.getByRole('row', { name: /^Ada → Dina/ });
    await oneWay.getByText(/silent|not linked/).waitFor();
    await photograph(page, 'one-way');
    await page.getByRole('button', { name: 'All write at once' }).click();
    await expect.poll(() => verdict.innerText(), patient).toContain('16 final');
    expect(await verdict.innerText()).toContain('One order, nothing lost, nothing twice');

    const folder = join(app.data, 'lab');
    expect(existsSync(folder)).toBe(true);
    await app.electron.evaluate(({ BrowserWindow }) => {
      BrowserWindow.getAllWindows()
        .find((window) => window.getTitle() === 'Lockstep lab')
        ?.close();
    });
    await expect.poll(() => existsSync(folder), patient).toBe(false);
  },
);

test(
  'an inspector: one peer of a group shows what it sends, gets and decides',
  { timeout: 180_000 },
  async () => {
    cluster = new Cluster();
    const cleo = await cluster.startPeer(3, ['--name', 'Cleo']);
    const [ada, ben] = [await follow(cleo, 1, 'Ada'), await follow(cleo, 2, 'Ben')];
    for (const app of [ada, ben]) {
      await expect.poll(() => app.leader(), patient).toBe(3);
      await expect.poll(() => app.voters(), patient).toContain('3 of 3 connected');
    }
    await ada.page.getByRole('tab', { name: 'Under the hood' }).click();
    const page = await opened(ada, 'Watch the protocol');
    const logs = page.getByRole('region', { name: 'Logs' });
    await logs.getByRole('rowheader', { name: 'Ada' }).waitFor();
    expect(await logs.getByRole('rowheader').count()).toBe(1);
    const story = page.getByRole('region', { name: 'What happened' });
    await ben.say('who brings bread?');
    await story.getByText('Cleo leads, and gives the next number').waitFor();
    await story.getByText('“who brings bread?”: final.').waitFor();
    await page.getByRole('checkbox', { name: 'Text' }).check();
    await page.getByRole('cell', { name: '“who brings bread?”' }).first().waitFor();
    await photograph(page, 'inspector');
    // A message in the conversation leads to its way.
    await pressAt(ada.page.getByRole('article').last(), 'More actions');
    await ada.page.getByRole('menuitem', { name: 'Details' }).click();
    await ada.page.getByRole('button', { name: 'Watch how it got its number' }).click();
    await page.getByText('Cleo gives it its number').waitFor();
    expect(await findings({ page })).toEqual([]);

    // Ben lets members see what his computer does, and sees that Ada looks.
    await ben.page.getByRole('button', { name: 'Settings' }).click();
    await ben.page.getByRole('checkbox', { name: 'Your computer’s part in the protocol' }).check();
    await ben.page.keyboard.press('Escape');
    await ben.page.getByRole('button', { name: 'Ada sees how your computer takes part' }).waitFor();
    await logs.getByRole('rowheader', { name: 'Ben' }).waitFor();
    await page.getByRole('tab', { name: 'Story' }).click();
    await ben.say('look at this');
    await story.getByText('Ben writes “look at this”.').waitFor();
    await photograph(page, 'shared');
    await ben.photograph('seen');
  },
);
