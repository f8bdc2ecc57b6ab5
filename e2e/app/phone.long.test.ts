/** Phones in the Wi-Fi of an app or a headless peer, with no site and no internet. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { finalAt } from '../../main/peer/testing/peers.ts';
import { startBrowserPeer } from '../../main/platform/pages/testing/browser-peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { seatedIn } from '../../shared/view/seats.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from '../processes/cluster.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { handOf, inviteClass, joinWifi, type Phone, scanCode } from './phone.ts';
import { openPhone } from './phones-per-file.ts';

const CLASS = 30;
const WIFI = '192.0.2.7';

test('thirty browsers raise their hands and see the same line', async () => {
  const cluster = new Cluster();
  onTestFinished(() => cluster.close());
  const server = { host: '127.0.0.1', port: await freePort() };
  const origin = `http://class.test:${server.port}`;
  const host = await cluster.startPeer(1, ['--pages', String(server.port), '--pages-url', origin]);
  const leader = await cluster.startPeer(2, ['--lead-after-ms', '1']);
  await cluster.settled();
  const invite = await host.invite();

  const phone = await openPhone(`${origin}/#${invite}`);
  // The others are peers in this process, on the same transport.
  const others = Array.from({ length: CLASS - 1 }, (_, i) =>
    startBrowserPeer(100 + i, invite, server),
  );
  const [pupils] = await Promise.all([Promise.all(others), phone.join('Ann')]);
  const message = await leader.say({ cmd: 'list', look: 'queue', text: 'Who knows it?' });
  await Promise.all(pupils.map(({ peer }) => finalAt(peer, message)));
  const option = (await pupils[0]!.peer.lists.resultOf(message))!.list.options[0]!.number;
  await Promise.all([
    phone.tap(handOf(phone.app)),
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
  await phone.app.page
    .getByText(t.health.members(CLASS + 2, CLASS + 2))
    .first()
    .waitFor();
  await phone.app.saveScreenshots('phone-thirty');
  await phone.tap(phone.app.page.getByRole('button', { name: t.lists.showAll }));
  const listed = phone.app.page.getByRole('dialog').getByRole('listitem').locator('bdi');
  await expect.poll(() => listed.allInnerTexts()).toEqual(names);
  expect(await leader.status()).toMatchObject({ leader: 2, voters: [1, 2] });
});

describe('a phone at an app', () => {
  let ada: AppDriver;
  let phone: Phone;
  let ben: AppDriver;

  test('scans the code, writes, and has nothing unread after a reload', async () => {
    ada = await launcher.open();
    await inviteClass(ada, WIFI);
    const url = await scanCode(ada);
    expect(url).toMatch(/^http:\/\/192\.0\.2\.7:\d+\/#lockstep:\/\/join\?/);
    await ada.saveScreenshots('invite-here');
    await ada.page.getByRole('button', { name: t.phones.enlarge }).click();
    expect(await scanCode(ada, t.phones.largeCode)).toBe(url);
    await ada.saveScreenshots('invite-large');
    await ada.page.keyboard.press('Escape');

    phone = await openPhone(url, { stays: true });
    ben = phone.app;
    expect(await ben.page.evaluate(() => isSecureContext)).toBe(false);
    await phone.join('Ben', ada);
    await ada.page.getByText(t.invite.newcomers(['Ben'])).waitFor();
    await ada.page.keyboard.press('Escape');
    await phone.say('Hello from the last row');
    const said = ['Good morning', 'Hello from the last row'];
    for (const app of [ada, ben]) await expect.poll(() => app.messages('final')).toEqual(said);

    // The page saves its read mark when it is hidden, and fetches the log again after the reload.
    for (const isHidden of [true, false]) await phone.hide(isHidden);
    await ben.page.reload();
    await expect.poll(() => ben.messages('final')).toEqual(said);
    const divider = ben.page.getByRole('separator', { name: t.conversation.unreadDividerAloud });
    expect(await divider.count()).toBe(0);
  });

  test('raises a hand', async () => {
    await ada.composer.pressSequentially('/queue');
    await ada.page.keyboard.press('Enter');
    await ada.page.getByLabel(t.lists.form.question).fill('Who knows it?');
    await ada.page.keyboard.press('Enter');
    await phone.tap(handOf(ben));
    await handOf(ada).getByText('Ben').waitFor();
    await ben.saveScreenshots('phone-hand');
    expect([...ada.complaints, ...ben.complaints]).toEqual([]);
  });

  test('sends a photo from its camera', async () => {
    const buffer = await ben.page.screenshot({ type: 'jpeg', scale: 'css' });
    const photo = { name: 'photo.jpg', mimeType: 'image/jpeg', buffer };
    await ben.page.getByLabel(t.touch.sources.camera).setInputFiles(photo);
    await ben.page.getByRole('button', { name: t.files.takeOff(photo.name) }).waitFor();
    await ben.saveScreenshots('phone-draft');
    await phone.say('My screen');
    await ada.conversation.locator('.picture').waitFor();
    await ben.saveScreenshots('phone-conversation');
  });

  test('invites another phone, and People marks both', async () => {
    await phone.tap(ben.page.getByRole('button', { name: t.common.more, exact: true }));
    await phone.tap(ben.page.getByRole('menuitem', { name: t.invite.title }));
    const cleos = await openPhone(await scanCode(ben));
    await ben.saveScreenshots('phone-invites');
    await cleos.join('Cleo', ben);
    await ben.page.getByText(t.invite.newcomers(['Cleo'])).waitFor();
    await ben.page.evaluate(() => history.back());
    await ben.page.getByRole('dialog').waitFor({ state: 'hidden' });
    await expect.poll(() => ada.page.getByRole('img', { name: t.browser.mark }).count()).toBe(2);
  });

  test('learns after a suspension that the app has another address, and catches up at the old one', async () => {
    const log = join(ada.data, 'logs', 'lockstep.log');
    const silences = () => readFileSync(log, 'utf8').match(/"link-down".*silent/g)?.length ?? 0;
    const before = silences();
    await phone.suspend(true);
    try {
      await expect.poll(silences).toBeGreaterThan(before);
      await ada.say('Wake up');
      await joinWifi(ada, '192.0.2.8');
    } finally {
      await phone.suspend(false);
    }
    await ada.page.getByRole('button', { name: t.header.invite, exact: true }).click();
    await ada.page.getByRole('button', { name: t.invite.qrCode }).click();
    await ben.page.getByText(t.phones.gone).waitFor();
    expect(await scanCode(ada)).toMatch(/^http:\/\/192\.0\.2\.8:/);
    await joinWifi(ada, WIFI);
    await expect.poll(() => ben.messages('final')).toContain('Wake up');
  });

  test('outlasts a restart of the app, which offers a chat with it', async () => {
    const gone = ben.page.getByText(t.phones.gone);
    await gone.waitFor({ state: 'hidden' });
    await ada.closeWindow();
    await gone.waitFor();
    await phone.say('Are you back?');
    await ben.saveScreenshots('phone-host-gone');
    ada = await launcher.open({ data: ada.data });
    await joinWifi(ada, WIFI);
    await expect.poll(() => ada.messages('final')).toContain('Are you back?');
    await gone.waitFor({ state: 'hidden' });
    await ada.page.getByRole('button', { name: 'Ben', exact: true }).last().click();
    await ada.page.getByRole('button', { name: t.direct.write('Ben') }).waitFor();
    await ada.page.keyboard.press('Escape');
  });

  test('is told when an admin forbids browsers', async () => {
    launcher.console.provokes(/^connection-refused .*NOT_INVITED/);
    await ada.chooseInGroupMenu(t.groupInfo.title);
    const allowed = ada.page.getByRole('checkbox', { name: t.browser.allow });
    await allowed.click();
    await expect.poll(() => allowed.isChecked()).toBe(false);
    await ben.page.getByText(t.browser.forbidden).waitFor();
    await ben.saveScreenshots('phone-forbidden');
  });
});
