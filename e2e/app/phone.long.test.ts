/** Browser members: a class of thirty at a headless peer, a suspended page, a host that moves, shares, and an old browser. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { finalAt } from '../../main/peer/testing/peers.ts';
import { startBrowserPeer } from '../../main/platform/pages/testing/browser-peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { LockstepBridge } from '../../shared/ipc/requests.ts';
import { seatedIn } from '../../shared/view/seats.ts';
import { OLD_BROWSER } from '../../web/peer/i18n/old-browser.ts';
import { freePort } from '../free-port.ts';
import { released } from '../processes/releases.ts';
import { finalTexts, groupAtPageServer } from './browser-peer.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { handOf, inviteClass, joinWifi, Phone, scanCode } from './phone.ts';

declare const lockstep: LockstepBridge;

const CLASS = 30;
/** The others are peers in this process, on the same transport. */
const REAL_PAGES = ['Ann', 'Bob'];

test('thirty browsers raise their hands and see the same line, under a leader of 5cbec3fa', async () => {
  const server = { host: '127.0.0.1', port: await freePort() };
  const origin = `http://class.test:${server.port}`;
  const host = await cluster.startPeer(1, ['--pages', String(server.port), '--pages-url', origin]);
  const leader = await cluster.startPeer(2, ['--lead-after-ms', '1'], released('5cbec3fa'));
  await cluster.settled();
  const invite = await host.invite();

  const phones = await Promise.all(
    REAL_PAGES.map(() => Phone.open(launcher, `${origin}/#${invite}`)),
  );
  const [pupils] = await Promise.all([
    Promise.all(
      Array.from({ length: CLASS - phones.length }, (_, i) =>
        startBrowserPeer(100 + i, invite, server),
      ),
    ),
    ...phones.map((phone, i) => phone.join(REAL_PAGES[i]!)),
  ]);
  const message = await leader.say({ cmd: 'list', look: 'queue', text: 'Who knows it?' });
  await Promise.all(pupils.map(({ peer }) => finalAt(peer, message)));
  const option = (await pupils[0]!.peer.lists.resultOf(message))!.list.options[0]!.number;
  await Promise.all([
    ...phones.map((phone) => phone.tap(handOf(phone.app))),
    ...pupils.map(({ peer }) => peer.lists.pick({ message, option, isOn: true })),
  ]);

  const lineAt = async (peer: typeof host) => {
    const result = await peer.ask({ cmd: 'result', message });
    return result.event === 'result' ? (result.options[0]?.seated ?? []) : [];
  };
  await expect.poll(async () => new Set(await lineAt(leader)).size).toBe(CLASS);
  const line = await lineAt(leader);
  await expect.poll(() => lineAt(host)).toEqual(line);
  for (const { peer } of pupils) {
    const seen = async () => seatedIn((await peer.lists.resultOf(message))!.list.options[0]!);
    await expect.poll(seen).toEqual(line);
  }
  const { members } = pupils[0]!.peer.status();
  const names = line.map((key) => members.find((member) => member.key === key)?.name);
  for (const phone of phones) {
    await phone.app.page
      .getByText(t.health.members(CLASS + 2, CLASS + 2))
      .first()
      .waitFor();
    await phone.app.saveScreenshots('phone-thirty');
    await phone.tap(phone.app.page.getByRole('button', { name: t.lists.showAll }));
    const listed = phone.app.page.getByRole('dialog').getByRole('listitem').locator('bdi');
    await expect.poll(() => listed.allInnerTexts()).toEqual(names);
  }
  expect(await leader.status()).toMatchObject({ leader: 2, voters: [1, 2] });
});

test('a suspended page catches up, and learns when its host has another address', async () => {
  const ada = await launcher.open();
  await inviteClass(ada, '192.0.2.7');
  await ada.page.getByRole('button', { name: t.phones.enlarge }).click();
  const phone = await Phone.open(launcher, await scanCode(ada, t.phones.largeCode));
  await ada.saveScreenshots('invite-large');
  await ada.page.keyboard.press('Escape');
  await ada.page.getByRole('dialog').getByRole('button', { name: t.common.close }).click();
  await phone.join('Ben');
  await expect.poll(() => phone.app.messages('final')).toEqual(['Good morning']);

  const log = join(ada.data, 'logs', 'lockstep.log');
  const drops = () => readFileSync(log, 'utf8').split('"link-down"').length;
  async function whileSuspended(act: () => Promise<void>): Promise<void> {
    const before = drops();
    await phone.suspend(true);
    try {
      await expect.poll(drops).toBeGreaterThan(before);
      await act();
    } finally {
      await phone.suspend(false);
    }
  }
  await whileSuspended(() => ada.say('Wake up'));
  await expect.poll(() => phone.app.messages('final')).toContain('Wake up');

  await whileSuspended(() => joinWifi(ada, '192.0.2.8'));
  await phone.app.page.getByText(t.phones.gone).waitFor();
  await ada.page.getByRole('button', { name: t.header.invite, exact: true }).click();
  await ada.page.getByRole('tab', { name: t.invite.ways.phones }).click();
  expect(await scanCode(ada)).toMatch(/^http:\/\/192\.0\.2\.8:/);
});

test('an old browser is told so, and a share waits in the draft or the import until it is sent', async () => {
  const { ada, origin, url } = await groupAtPageServer('localhost');
  const phone = await Phone.open(launcher, 'about:blank');
  const { composer, page } = phone.app;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await page.addInitScript(() => {
    if (location.search === '?old') Reflect.deleteProperty(Intl, 'Segmenter');
  });
  await page.goto(url.replace('#', '?old#'));
  await page.getByText(OLD_BROWSER.en.text).waitFor();
  await phone.app.saveScreenshots('phone-old-browser');
  expect(page.workers()).toEqual([]);

  await page.goto(url);
  await phone.join('Ben');
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => null));
  await composer.fill('Look');
  const hasDraft = () => page.evaluate(async () => (await lockstep.getApp({})).groups[0]?.hasDraft);
  await expect.poll(hasDraft).toBe(true);
  // Ben goes to the other app. The worker answers again once the draft is on disk.
  await phone.hide(true);
  await hasDraft();
  const group = page.getByRole('dialog').getByRole('button', { name: 'Lake weekend' });

  const exported = join(launcher.folder, 'WhatsApp Chat with Ada.txt');
  writeFileSync(exported, '15/03/2024, 14:01 - Ada: Bread?\n15/03/2024, 14:02 - Ben: Yes\n');
  await phone.share(origin, { text: 'The chat is attached' }, exported);
  await phone.tap(page.getByText(t.sharing.imports));
  await phone.app.saveScreenshots('phone-share-export');
  await phone.tap(group);
  await button(t.importing.share).waitFor();
  await phone.tap(page.getByRole('dialog').getByRole('button', { name: t.common.close }));

  await phone.share(origin, { url: 'https://lake.invalid/' }, 'build/icons/64x64.png');
  await group.waitFor();
  await phone.app.saveScreenshots('phone-share');
  await phone.tap(group);
  await expect.poll(() => composer.inputValue()).toBe('Look\nhttps://lake.invalid/');
  await page.locator('.file-card').waitFor();
  await phone.app.saveScreenshots('phone-shared');

  // This is the first message: had a share been sent, it would come before.
  await phone.tap(button(t.composer.send));
  await phone.app.conversation.getByRole('img', { name: /64x64/ }).waitFor();
  await expect.poll(() => finalTexts(ada)).toEqual(['Look\nhttps://lake.invalid/']);
});
