/**
 * A browser at a member's page server loses nothing that it has accepted: to a reload, a kill, a second tab, a lost database, closed
 * files or a full quota. Each kind of storage has one phone, and each test continues from the previous one.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unzipped } from '../../main/export/testing/unzipped.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { OLD_BROWSER } from '../../web/peer/i18n/old-browser.ts';
import { GRACE_MS } from '../../web/peer/worker/page-suspender.ts';
import { finalTexts, groupAtPageServer, shownTexts } from './browser-peer.ts';
import { damageText } from './browser-storage.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-file.ts';
import type { Phone } from './phone.ts';
import { closePhone, lasting, openPhone, openTab } from './phones-per-file.ts';
import { closeHandles, dropDatabase, failAtRecord, fillQuota } from './storage-faults.ts';

declare const lockstep: LockstepBridge;

const otherTab = english.obstacles['other-tab'];

let group: Awaited<ReturnType<typeof groupAtPageServer>>;
let phone: Phone;
/** The group's texts so far. */
let said: string[];

/** Opens a new group's invitation on a new phone. */
async function invite(host: string, query = ''): Promise<void> {
  if (phone !== undefined) await closePhone(phone);
  const { data, onEnd } = lasting();
  group = await groupAtPageServer(host, { data }, onEnd);
  phone = await openPhone('about:blank', { stays: true });
  said = [];
  await phone.app.page.addInitScript(() => {
    if (location.search === '?old') Reflect.deleteProperty(Intl, 'Segmenter');
  });
  await phone.app.page.goto(group.url.replace('#', `${query}#`));
}

async function sayAndSee(text: string): Promise<void> {
  await phone.say(text);
  said.push(text);
  await expect.poll(() => shownTexts(phone)).toContain(text);
}

const hasDraft = () =>
  phone.app.page.evaluate(async () => (await lockstep.getApp({})).groups[0]?.hasDraft);

const worker = () => phone.app.page.workers()[0]!;

describe('on plain http', () => {
  test('the page says that it keeps little, and offers no notifications', async () => {
    await invite('plain.test');
    const { page } = phone.app;
    await page.getByText(english.keepsLittle).waitFor();
    await phone.join('Ben');
    expect(await page.getByText(english.notifications.offer).count()).toBe(0);
    await sayAndSee('final');
    await expect.poll(() => phone.app.messages('final')).toEqual(said);
  });

  test('a hidden page sends what it has, disconnects, and catches up when it is shown', async () => {
    const ada = await group.restart();
    const connected = () => ada.status().peers.filter((peer) => peer.connected);
    await expect.poll(connected).toHaveLength(1);
    const endGrace = await worker().evaluateHandle(watchTimers, GRACE_MS);
    await sayAndSee('Back soon');
    await phone.hide(true);
    await expect.poll(() => finalTexts(ada)).toEqual(said);
    await expect.poll(() => endGrace.evaluate((fire) => fire()).then(connected)).toEqual([]);
    await ada.messages.sendText({ text: 'Take your time' });
    said.push('Take your time');
    await phone.hide(false);
    await sayAndSee('Here I am');
    await expect.poll(() => finalTexts(ada)).toEqual(said);
    await expect.poll(() => phone.app.messages('final')).toEqual(said);
    expect(phone.app.complaints).toEqual([]);
  });

  losesNothing('indexed-db');
});

/** Runs in the worker. The result fires the pending timers that were set to `ms` since. */
function watchTimers(ms: number): () => void {
  const [set, clear, pending] = [setTimeout, clearTimeout, new Map<unknown, () => void>()];
  Object.assign(globalThis, {
    setTimeout(run: () => void, delay: number) {
      const id = set(() => (pending.delete(id), run()), delay);
      if (delay === ms) pending.set(id, run);
      return id;
    },
    clearTimeout: (id: number) => (pending.delete(id), clear(id)),
  });
  return () => {
    for (const [id, run] of new Map(pending)) {
      clearTimeout(id as number);
      run();
    }
  };
}

describe('with OPFS', () => {
  test('an old browser is told so, and a newer one joins without a warning about its storage', async () => {
    await invite('localhost', '?old');
    const { page } = phone.app;
    await page.getByText(OLD_BROWSER.en.text).waitFor();
    await phone.app.saveScreenshots('phone-old-browser');
    expect(page.workers()).toEqual([]);
    await page.goto(group.url);
    await page.getByLabel(t.start.name).waitFor();
    expect(await page.getByText(english.keepsLittle).isVisible()).toBe(false);
    await phone.join('Ben');
  });

  test('a share waits in the draft or the import until it is sent', async () => {
    const [ada, { origin }, { composer, page }] = [await group.restart(), group, phone.app];
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.evaluate(() => navigator.serviceWorker.ready.then(() => null));
    await composer.fill('Look');
    await expect.poll(hasDraft).toBe(true);
    // Ben goes to the other app. The worker answers again once the draft is on disk.
    await phone.hide(true);
    await hasDraft();
    const choice = page.getByRole('dialog').getByRole('button', { name: 'Lake weekend' });

    const exported = join(launcher.folder, 'WhatsApp Chat with Ada.txt');
    writeFileSync(exported, '15/03/2024, 14:01 - Ada: Bread?\n15/03/2024, 14:02 - Ben: Yes\n');
    await phone.share(origin, { text: 'The chat is attached' }, exported);
    await phone.tap(page.getByText(t.sharing.imports));
    await phone.app.saveScreenshots('phone-share-export');
    await phone.tap(choice);
    await button(t.importing.share).waitFor();
    await phone.tap(page.getByRole('dialog').getByRole('button', { name: t.common.close }));

    await phone.share(origin, { url: 'https://lake.invalid/' }, 'build/icons/64x64.png');
    await choice.waitFor();
    await phone.app.saveScreenshots('phone-share');
    await phone.tap(choice);
    await expect.poll(() => composer.inputValue()).toBe('Look\nhttps://lake.invalid/');
    await page.locator('.file-card').waitFor();
    await phone.app.saveScreenshots('phone-shared');

    // This is the first message: had a share been sent, it would come before.
    await phone.tap(button(t.composer.send));
    await phone.app.conversation.getByRole('img', { name: /64x64/ }).waitFor();
    said.push('Look\nhttps://lake.invalid/');
    await expect.poll(() => finalTexts(ada)).toEqual(said);
  });

  test('a page whose files were closed restarts, on its return or at a write, and keeps what was typed', async () => {
    const [ada, { composer, page }] = [await group.restart(), phone.app];
    launcher.console.provokes(
      /InvalidStateError/,
      /state-file-/,
      /"code":"DISK"/,
      /SQLITE_IOERR|disk I\/O/,
    );
    await page.getByText(t.health.members(2, 2)).first().waitFor();
    const question = 'Who brings **crêpes**?';
    for (const [draft, notice] of [
      ['draft 0', () => phone.hide(false)],
      ['draft 1', () => ada.messages.sendText({ text: question })],
    ] as const) {
      await composer.fill(draft);
      const restarted = page.waitForEvent('load');
      await worker().evaluate(closeHandles);
      await notice();
      await restarted;
      await expect.poll(() => composer.inputValue()).toBe(draft);
      await phone.say(draft);
      await expect.poll(() => phone.app.messages('final')).toContain(draft);
    }
    said.push('draft 0', question, 'draft 1');
    expect(await finalTexts(ada)).toEqual(said);
  });

  test('a damaged history heals from a member, and keeps an unsent text and the draft', async () => {
    const { composer, page } = phone.app;
    launcher.console.provokes(/healing/);
    let ada = await group.restart();
    await ada.messages.sendText({ text: 'Mind the gap' });
    said.push('Mind the gap');
    await expect.poll(() => phone.app.messages('final')).toContain('Mind the gap');
    await ada.close();
    await sayAndSee('written on the train');
    await expect.poll(hasDraft).toBe(false);
    await composer.fill('a draft');
    await expect.poll(hasDraft).toBe(true);
    await phone.hide(true);
    await hasDraft();
    await damageText(page, group.origin, 'Mind the gap');

    await page.goto(group.origin);
    await page.getByText(t.fork.healing.fetching).waitFor();
    await expect.poll(() => shownTexts(phone)).toContain('written on the train');
    await phone.app.saveScreenshots('browser-healing');
    ada = await group.restart();
    await page.getByText(t.fork.healing.done).waitFor();
    await page.getByText(t.health.members(2, 2)).first().waitFor();
    await expect.poll(() => finalTexts(ada)).toEqual(said);
    expect(await composer.inputValue()).toBe('a draft');
    await page.reload();
    await sayAndSee('healed');
    await expect.poll(() => finalTexts(ada)).toEqual(said);
    await expect
      .poll(() => phone.app.messages('final'))
      .toEqual(expect.arrayContaining(['Mind the gap', 'written on the train', 'healed']));
  });

  losesNothing('opfs');

  test('a chat goes to the share sheet or is downloaded, also after its peer has stopped', async () => {
    const { data, electron, page } = phone.app;
    await sayAndSee('I do');
    await electron.evaluate(
      ({ session }, [profile, folder]) => {
        session
          .fromPath(profile)
          .on('will-download', (_, item) => item.setSavePath(`${folder}/${item.getFilename()}`));
      },
      [data, launcher.folder] as const,
    );
    const tap = (role: 'button' | 'menuitem' | 'radio', name: string) =>
      phone.tap(page.getByRole(role, { name }).last());
    const expectDownload = async (name: string, content: RegExp): Promise<void> => {
      const path = join(launcher.folder, name);
      await tap('button', t.export.save);
      await expect
        .poll(() => (existsSync(path) ? readFileSync(path, 'utf8') : ''))
        .toMatch(content);
      rmSync(path);
    };
    const asPage = /<strong>crêpes<\/strong>.*I do.*<\/html>/s;
    const asText = /Ada: Who brings .*crêpes.*Ben \(not final\): I do/s;

    await phone.tap(page.getByRole('button', { name: t.common.more, exact: true }));
    await tap('menuitem', t.group.manage);
    await tap('menuitem', t.group.export);
    await expect.poll(() => page.getByRole('radio').count()).toBe(3);
    await phone.app.saveScreenshots('browser-export');
    await tap('button', t.export.save);
    await tap('button', english.saving.check.yes);
    await page.getByText(t.export.savedAs('Lake weekend.zip')).waitFor();
    await expect
      .poll(async () => {
        const zip = await unzipped(readFileSync(join(launcher.folder, 'Lake weekend.zip')));
        return [String(zip['index.html']), Object.keys(zip).length > 1];
      })
      .toEqual([expect.stringMatching(asPage), true]);
    await tap('radio', t.export.forms.page.name);
    await expectDownload('Lake weekend.html', asPage);

    // A share sheet that opens once, and then refuses, as it does when the tap is too long ago.
    const shared = await page.evaluateHandle(() => {
      const texts: string[] = [];
      const share = async ({ files }): Promise<void> => {
        if (texts.length > 0) throw new DOMException('No activation', 'NotAllowedError');
        texts.push(await files[0].text());
      };
      Object.assign(navigator, { share, canShare: () => true });
      return texts;
    });
    await tap('radio', t.export.forms.text.name);
    await tap('button', t.export.save);
    await expect.poll(() => shared.jsonValue()).toEqual([expect.stringMatching(asText)]);
    await expectDownload('Lake weekend.txt', asText);
    await tap('button', t.common.close);

    launcher.console.provokes(/QuotaExceededError/, /"code":"DISK"/, /state-file-/);
    await worker().evaluate(failAtRecord);
    await phone.say('last straw');
    await page.getByText(t.endings.DISK.body).waitFor();
    await tap('button', t.groups.title);
    await phone.app.group('Lake weekend').click({ button: 'right' });
    await tap('menuitem', t.group.export);
    await tap('radio', t.export.forms.page.name);
    await expectDownload('Lake weekend.html', asPage);
    await tap('button', t.common.close);
    await phone.tap(phone.app.group('Lake weekend'));
    await tap('button', t.cards.openAgain);
    await phone.app.untilOpen();
  });
});

/** These tests begin while Ada is away, and everything is final. */
function losesNothing(kind: 'indexed-db' | 'opfs'): void {
  test('unsent messages and a photo survive a reload, a second tab and a kill', async () => {
    const { data: profile, page } = phone.app;
    await worker().evaluate(dropDatabase, 'between');
    await sayAndSee('before the reload');
    await worker().evaluate(dropDatabase, 'during');
    await pastePicture(phone.app, { type: 'image/png' });
    await phone.say('');
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
    await page.reload();
    await expect.poll(() => shownTexts(phone)).toContain('before the reload');

    const second = await openTab(phone, group.origin);
    await second.getByRole('button', { name: otherTab.action }).click();
    await second.getByText('before the reload').last().waitFor();
    await page.getByRole('heading', { name: otherTab.title }).waitFor();
    await phone.app.saveScreenshots('browser-other-tab');
    await second.close();
    await page.getByRole('button', { name: otherTab.action }).click();

    await sayAndSee('before the kill');
    // SQLite's pool drops a file that the kill has caught while it was being created or deleted.
    launcher.console.provokes(/Disassociating file with bad digest/);
    await phone.app.kill();
    const ada = await group.restart();
    phone = await openPhone(group.origin, { profile, stays: true });
    await expect.poll(() => finalTexts(ada)).toEqual(said);
    await expect
      .poll(() => shownTexts(phone))
      .toEqual(said.map((text) => text.replaceAll('*', '')));
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
    const names = ada.status().members.map(({ name }) => name);
    expect(names.toSorted()).toEqual(['Ada', 'Ben']);

    // Nobody else can serve the photo now, so it is this browser's own copy.
    await ada.close();
    await phone.app.page.reload();
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800']);
  });

  test('a lost database stops the page, a full quota refuses a message, and neither loses one', async () => {
    const { page } = phone.app;
    await sayAndSee('accepted');
    await worker().evaluate(dropDatabase, 'for good');
    await phone.app.composer.fill('a draft');
    await phone.tap(page.getByRole('button', { name: english.obstacles.crashed.action }));
    await expect.poll(() => shownTexts(phone)).toContain('accepted');

    launcher.console.provokes(
      /QuotaExceededError/,
      /"code":"DISK"/,
      /SQLITE_IOERR/,
      /file with bad digest/,
      /state-file-(not-saved|given-up)/,
    );
    await worker().evaluate(fillQuota);
    if (kind === 'indexed-db') {
      await phone.app.composer.fill('another draft');
      await page.getByText(t.errors.notSaved).waitFor();
      await phone.app.saveScreenshots('browser-not-saved');
    }
    await phone.say('refused');
    await page.getByText(t.endings.DISK.body).waitFor();
    await phone.app.saveScreenshots('browser-full');

    const ada = await group.restart();
    await page.reload();
    // The refused text comes back with the open group, and must not arrive in the middle of the typing.
    await page.getByText(t.health.members(2, 2)).first().waitFor();
    await sayAndSee('afterwards');
    await expect.poll(() => finalTexts(ada)).toEqual(said);
  });
}
