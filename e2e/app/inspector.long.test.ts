/** The lab and the inspector on real peers: diagram, story panel and verdict must agree with what happened. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { beforeAll, expect, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import { FOUNDER_ID } from '../../main/peer/data-folder/ids.ts';
import { linkOf } from '../../main/peer/testing/peers.ts';
import { timelineFromRecording } from '../../shared/trace/recording.ts';
import { t } from '../../shared/i18n/texts.ts';
import { teachingEnglish as protocol } from '../../teaching/i18n/en.ts';
import { axeViolations } from './axe.ts';
import { type AppDriver, WINDOW_TIMEOUT_MS, clickHoverButton } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { settled } from './settled.ts';
import { becameFinal, began, crashed, MAY_I_LEAD, numbered, wrote } from './story-texts.ts';
import { answerFileDialogs, enterGroup } from './window-steps.ts';

let app: AppDriver;

beforeAll(async () => {
  app = await launcher.open();
});

/** The window that this button opens. */
async function opened(from: Page, button: string): Promise<Page> {
  const window = app.electron.waitForEvent('window');
  await from.getByRole('button', { name: button }).click();
  const page = await window;
  page.setDefaultTimeout(WINDOW_TIMEOUT_MS);
  return page;
}

/** A peer's lane header. Matches by name, since other headers may mention the peer as their leader. */
function headIn(page: Page) {
  return (name: string) =>
    page.locator('.lane-head').filter({ has: page.locator('strong', { hasText: name }) });
}

/** Saves a screenshot for manual review. */
async function photograph(page: Page, name: string): Promise<void> {
  const folder = process.env['LOCKSTEP_SCREENSHOTS'];
  if (folder !== undefined) await page.screenshot({ path: `${folder}/${name}.png` });
}

test(
  'lab: no message is lost in a leader failover or in any built-in scenario',
  { timeout: 300_000 },
  async () => {
    const page = await opened(app.page, t.inspector.tryIt);
    const story = page.getByRole('region', { name: protocol.story });
    const verdict = page.locator('.verdict');
    const head = headIn(page);
    await head('Cleo').getByText(protocol.doing('leads', null), { exact: true }).waitFor();

    // The lab starts with a message, so there is one to trace.
    await story.getByText(wrote('Ada', t.inspector.said.lunch)).waitFor();
    await page.getByRole('button', { name: protocol.say('Ada') }).click();
    await page.getByRole('textbox', { name: protocol.say('Ada') }).fill('before the crash');
    await page.keyboard.press('Enter');
    await expect.poll(() => verdict.innerText()).toContain(protocol.verdict.counts(2, 0));
    await page.getByRole('button', { name: protocol.lab.scenarios['leader-dies'] }).click();
    await head('Ben').getByText(protocol.doing('leads', null), { exact: true }).waitFor();
    await expect.poll(() => head('Cleo').innerText()).toContain(protocol.doing('gone', null));
    await page.getByRole('button', { name: protocol.say('Ben') }).click();
    await page.getByRole('textbox', { name: protocol.say('Ben') }).fill('after');
    await page.keyboard.press('Enter');
    await expect.poll(() => verdict.innerText()).toContain(protocol.verdict.counts(3, 0));
    expect(await verdict.innerText()).toContain(protocol.verdict.well);
    const told = await story.innerText();
    const sentences = [
      wrote('Ada', 'before the crash'),
      crashed('Cleo'),
      `${protocol.elections.result('Ben', true)}.`,
      wrote('Ben', 'after'),
    ];
    const places = sentences.map((sentence) => told.lastIndexOf(sentence));
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places).not.toContain(-1);
    await photograph(page, 'lab');

    // The election view, the message trace and the arrows agree.
    await page.getByRole('tab', { name: protocol.tabs.elections }).click();
    const election = page
      .getByRole('listitem')
      .filter({ hasText: protocol.elections.result('Ben', true) })
      .filter({ hasText: crashed('Cleo') })
      .last();
    await election.waitFor();
    expect(await election.getByRole('definition').last().innerText()).toBe('Ada');
    await photograph(page, 'election');
    await page.getByRole('tab', { name: protocol.tabs.ways }).click();
    await page
      .getByRole('combobox', { name: protocol.ways.choose, exact: true })
      .selectOption({ index: 1 });
    const way = page.getByRole('tabpanel');
    const { steps } = protocol.ways;
    for (const step of [steps.written('Ada'), steps.numbered('Cleo'), steps.final('Cleo')]) {
      await way.getByText(step).waitFor();
    }
    await page.getByRole('checkbox', { name: protocol.asText }).check();
    const asked = page.getByRole('row', {
      name: `Ben Ada ${MAY_I_LEAD} ${protocol.fates.arrived}`,
    });
    await asked.first().waitFor();
    await page.getByRole('checkbox', { name: protocol.asText }).uncheck();
    await page.getByRole('tab', { name: protocol.tabs.story }).click();

    // The recording opens in another window and shows the same events.
    const file = join(launcher.folder, 'recording.jsonl');
    await answerFileDialogs(app, file);
    await page.getByRole('button', { name: protocol.live.save }).click();
    const saved = () =>
      existsSync(file) ? timelineFromRecording(readFileSync(file, 'utf8')) : null;
    await expect.poll(() => saved()?.lanes.map(({ name }) => name)).toEqual(['Ada', 'Ben', 'Cleo']);
    const leaders = saved()?.narrative.flatMap((each) => (each.kind === 'led' ? [each.peer] : []));
    expect(leaders?.slice(-2)).toEqual([3, 2]);
    const replay = await opened(page, protocol.live.open);
    const replayed = replay.getByRole('region', { name: protocol.story });
    await replayed.waitFor();
    await replay.keyboard.press('End');
    await replayed.getByText(wrote('Ben', 'after')).waitFor();
    // The lab starts at its first message and keeps running, whereas the recording also has the set-up, and so other times.
    const [live, recorded] = await Promise.all(
      [story, replayed].map(async (list) =>
        (await list.innerText()).replaceAll(/^[\d.]+\ss$/gm, '').trim(),
      ),
    );
    const [inLive, inRecorded] = [live, recorded].map((text) =>
      text.indexOf(t.inspector.said.lunch),
    );
    expect(inLive).toBeLessThan(inRecorded / 2);
    expect(live.slice(inLive).startsWith(recorded.slice(inRecorded))).toBe(true);
    expect(await replay.locator('.verdict').innerText()).toContain(protocol.verdict.counts(3, 0));
    await replay.close();

    // Partition the network, send on both sides, then heal it.
    await page.getByRole('button', { name: protocol.start('Cleo') }).click();
    await head('Cleo').getByText(protocol.doing('leads', null), { exact: true }).waitFor();
    await page.getByRole('button', { name: protocol.lab.scenarios.reunion }).click();
    await expect.poll(() => verdict.innerText()).toContain(protocol.verdict.counts(5, 0));
    expect(await verdict.innerText()).toContain(protocol.verdict.well);
    await photograph(page, 'reunion');
    expect(await axeViolations({ page })).toEqual([]);

    // The built-in scenarios pass, one after the other.
    const stories = [
      [protocol.lab.scenarios['all-write'], 8],
      [protocol.lab.scenarios['late-joiner'], 11],
      [protocol.lab.scenarios['last-standing'], 12],
    ] as const;
    for (const [name, messages] of stories) {
      await page.getByRole('button', { name }).click();
      await expect.poll(() => verdict.innerText()).toContain(protocol.verdict.counts(messages, 0));
      expect(await verdict.innerText()).toContain(protocol.verdict.well);
    }
    // The last scenario's message may be final before Dina is back.
    await head('Dina').getByText(protocol.doing('leads', null), { exact: true }).waitFor();
    await page.getByRole('tab', { name: protocol.tabs.elections }).click();
    const comebacks = page.getByRole('definition').filter({ hasText: began('Dina') });
    const before = await comebacks.count();
    await page.getByRole('button', { name: protocol.lab.scenarios.flapping }).click();
    for (const times of [1, 2, 3]) await comebacks.nth(before + times - 1).waitFor();
    await head('Dina').getByText(protocol.doing('leads', null), { exact: true }).waitFor();

    // One-way cut: Dina no longer hears Ada, but Ada hears Dina. The group must stay together.
    await page.getByRole('tab', { name: protocol.tabs.links }).click();
    await page
      .getByRole('combobox', { name: protocol.links.treat(protocol.arrow('Ada', 'Dina')) })
      .selectOption(protocol.links.states.cut);
    const oneWay = page.getByRole('row', { name: new RegExp(`^${protocol.arrow('Ada', 'Dina')}`) });
    await oneWay
      .getByText(new RegExp(`${protocol.links.silent}|${protocol.links.apart}`))
      .waitFor();
    await photograph(page, 'one-way');
    await page.getByRole('button', { name: protocol.lab.scenarios['all-write'] }).click();
    await expect.poll(() => verdict.innerText()).toContain(protocol.verdict.counts(16, 0));
    expect(await verdict.innerText()).toContain(protocol.verdict.well);

    const folder = join(app.data, 'lab');
    expect(existsSync(folder)).toBe(true);
    await app.electron.evaluate(({ BrowserWindow }, title) => {
      BrowserWindow.getAllWindows()
        .find((window) => window.getTitle() === title)
        ?.close();
    }, t.inspector.lab);
    await expect.poll(() => existsSync(folder)).toBe(false);
  },
);

test('inspector: a peer shows what it sends, receives and decides', async () => {
  const [cleo, ben] = await Promise.all([TestApp.open('Cleo'), TestApp.open('Ben')]);
  await meet('Choir', cleo, ben);
  await enterGroup(app, 'Choir', await linkOf(peerIn(cleo, 'Choir')));
  await settled([app], { leader: FOUNDER_ID, connected: 3 });
  await app.page.getByRole('tab', { name: t.protocolPanel.title }).click();
  const page = await opened(app.page, t.protocolPanel.watch);
  const logs = page.getByRole('region', { name: protocol.logs });
  await logs.getByRole('rowheader', { name: 'Ada' }).waitFor();
  expect(await logs.getByRole('rowheader').count()).toBe(1);
  const story = page.getByRole('region', { name: protocol.story });
  await ben.say('Choir', 'who brings cake?');
  await story.getByText(numbered('Cleo', 'who brings cake?')).waitFor();
  await story.getByText(becameFinal('who brings cake?')).waitFor();
  await page.getByRole('checkbox', { name: protocol.asText }).check();
  await page.getByRole('cell', { name: '“who brings cake?”' }).first().waitFor();
  await photograph(page, 'inspector');
  // A message in the conversation links to its trace.
  await clickHoverButton(app.page.getByRole('article').last(), t.message.moreActions);
  await app.page.getByRole('menuitem', { name: t.common.details }).click();
  await app.page.getByRole('button', { name: t.messageDetails.watch }).click();
  await page.getByText(protocol.ways.steps.numbered('Cleo')).waitFor();
  expect(await axeViolations({ page })).toEqual([]);

  // Ben shares his trace with members.
  const { traceSharing } = ben.group('Choir');
  ben.store.saveSettings({ ...ben.store.settings(), shareProtocol: true });
  traceSharing.applySettings();
  await logs.getByRole('rowheader', { name: 'Ben' }).waitFor();
  await page.getByRole('tab', { name: protocol.tabs.story }).click();
  await ben.say('Choir', 'look at this');
  await story.getByText(wrote('Ben', 'look at this')).waitFor();
  await photograph(page, 'shared');

  // So does Ada, who sees that Ben is watching.
  traceSharing.setTraceListener(() => undefined);
  await app.page.getByRole('dialog').press('Escape');
  await app.openSettings('advanced');
  await app.page.getByRole('checkbox', { name: t.settings.shareProtocol }).check();
  await app.page.keyboard.press('Escape');
  await app.page.getByRole('button', { name: t.header.traceSubscribers('Ben', 1) }).waitFor();
  await expect.poll(() => traceSharing.isShared).toBe(true);
  await app.saveScreenshots('seen');

  // Closing the inspectors ends the sharing.
  traceSharing.setTraceListener(null);
  await page.close();
  await expect
    .poll(() => [traceSharing.traceSubscribers, traceSharing.isShared])
    .toEqual([[], false]);
});
