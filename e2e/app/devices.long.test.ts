/** One person's devices in her window: a recovery file, a phone, an erased browser, and a new laptop. Each test continues from the previous one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { valueOf } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { axeViolations } from './axe.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { joinWifi, Phone, scanCode } from './phone.ts';
import { answerFileDialogs, button } from './window-steps.ts';

const words = t.devices;
const cluster = new Cluster();
const said = ['Rehearsal at eight'];
let ben: PeerProcess;
let old: AppDriver;
let phone: Phone;

afterAll(() => cluster.close());

function press({ page }: AppDriver, name: string): Promise<void> {
  return page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
}

function listed({ page }: AppDriver): Promise<string[]> {
  return page.getByRole('list', { name: words.title }).locator('bdi').allInnerTexts();
}

/** From the question on the new device to the confirmation on the old one. */
async function confirm(old: AppDriver, fresh: AppDriver, name: string): Promise<void> {
  await fresh.page.getByRole('heading', { name: words.request.question }).waitFor();
  await fresh.page.getByLabel(words.name).fill(name);
  await fresh.saveScreenshots(`devices-${name}-question`);
  await press(fresh, words.request.yes);
  await old.page.getByText(words.offer.compare(name)).waitFor();
  const numberOn = ({ page }: AppDriver) => page.getByRole('dialog').locator('output').innerText();
  expect(await numberOn(fresh)).toBe(await numberOn(old));
  await old.saveScreenshots(`devices-${name}-confirm`);
  await fresh.saveScreenshots(`devices-${name}-number`);
  await press(old, words.offer.yes);
  await old.page.getByText(words.offer.linked(name)).waitFor();
}

test('in the second week the only device offers a recovery file, which opens its group', async () => {
  ben = await cluster.startPeer(1, ['--name', 'Ben', '--group-name', 'Choir']);
  ben.send({ cmd: 'send', text: 'Rehearsal at eight' });
  old = await launcher.open();
  await joinWifi(old, '192.0.2.7');
  await old.openStartForm(t.start.invite.door, t.invitation.label);
  await old.page.getByLabel(t.start.name).fill('Ada');
  await old.joinByLink(await ben.invite());
  await old.untilOpen();
  const clock = await old.page.evaluateHandle(() => {
    const now = Date.now.bind(Date);
    Date.now = () => now() + 7 * 86_400_000;
    return { now };
  });
  await old.say('What could go wrong?');
  said.push('What could go wrong?');
  await old.page.getByText(t.recovery.offer).waitFor();
  await old.saveScreenshots('recovery-offer');
  await button(old, t.recovery.make).click();
  await old.page.getByText(t.recovery.wouldOpen(['Choir'])).waitFor();
  await old.saveScreenshots('recovery-make');
  await press(old, t.recovery.make);
  await old.page.getByRole('checkbox', { name: t.recovery.words.noted }).check();
  const noted = await old.page.getByRole('dialog').getByRole('listitem').allInnerTexts();
  const path = join(launcher.folder, 'stick.txt');
  await answerFileDialogs(old, path);
  await button(old, t.recovery.words.save).click();
  await old.page.getByText(t.recovery.words.saved).waitFor();
  expect(await axeViolations(old)).toEqual([]);
  await old.saveScreenshots('recovery-words');
  await press(old, t.recovery.words.done);
  await clock.evaluate(({ now }) => void (Date.now = now));

  const { recovery } = await TestApp.open('New laptop');
  const saved = { file: readFileSync(path), words: noted.join(' ') };
  expect(valueOf(await recovery.readRecoveryFile(saved))?.opens).toEqual(['Choir']);
});

test('Ada names her laptop, and adds her phone by a QR code', async () => {
  await old.openSettings('data');
  await press(old, words.open);
  await press(old, words.rename);
  await old.page.getByLabel(words.name).fill('Old laptop');
  await press(old, t.common.save);
  await expect.poll(() => listed(old)).toEqual(['Old laptop']);
  await old.saveScreenshots('devices-alone');
  await press(old, words.addPhone);
  const url = await scanCode(old, words.offer.code);
  expect(url).toMatch(/^http:\/\/192\.0\.2\.7:\d+\/#lockstep:\/\/link\?/);
  await old.saveScreenshots('devices-code');
  phone = await Phone.open(launcher, url);
  await confirm(old, phone.app, 'Phone');
  await press(old, words.offer.done);
  await expect.poll(() => phone.app.messages('final')).toEqual(said);
  await phone.say('From the tram');
  said.push('From the tram');
  await expect.poll(() => ben.texts()).toEqual(said);
  await phone.app.page.reload();
  await expect.poll(() => phone.app.messages('final')).toEqual(said);
  await phone.app.saveScreenshots('devices-phone-linked');
});

test('a phone whose storage was erased is linked again, and the computer offers to retire the one that it was', async () => {
  await phone.app.page.goto('about:blank');
  await phone.app.electron.evaluate(({ session }) => session.defaultSession.clearStorageData());
  await press(old, words.addPhone);
  await phone.app.page.goto(await scanCode(old, words.offer.code));
  await confirm(old, phone.app, 'Same phone');
  await old.page.getByText(words.offer.replaces('Phone')).waitFor();
  await old.saveScreenshots('devices-replaces');
  await press(old, words.retire.label('Phone'));
  await press(old, words.retire.confirm);
  await expect.poll(() => listed(old)).toEqual(['Old laptop', 'Same phone']);
  await expect.poll(() => phone.app.messages('final')).toEqual(said);
  await phone.say('After');
  said.push('After');
  await expect.poll(() => ben.texts()).toEqual(said);
});

test('Ada links a new laptop and moves to it', async () => {
  await press(old, words.linkComputer);
  const link = await old.page.getByLabel(words.offer.link).inputValue();
  await old.saveScreenshots('devices-link');
  const fresh = await TestApp.open('New laptop');
  // The Wi-Fi's address is pretended, and only the browser resolves it.
  const number = await fresh.askWith(link.replaceAll('192.0.2.7', '127.0.0.1'));
  await old.page.getByText(words.offer.compare('New laptop')).waitFor();
  const shown = await old.page.getByRole('dialog').locator('output').innerText();
  expect(shown.replaceAll(/\s/g, '')).toBe(number);
  await press(old, words.offer.yes);
  await press(old, words.offer.done);
  await expect.poll(() => fresh.texts('Choir')).toEqual(said);
  await expect.poll(() => listed(old)).toEqual(['Old laptop', 'Same phone', 'New laptop']);
  await old.saveScreenshots('devices-three');
  expect(await axeViolations(old)).toEqual([]);

  await press(old, words.move.button);
  await old.saveScreenshots('devices-move');
  await press(old, words.move.confirm);
  await old.page.getByText(words.needsGroup).waitFor();
  await expect.poll(() => fresh.deviceNames).toEqual(['New laptop', 'Same phone']);
  await fresh.say('Choir', 'All moved');
  await expect.poll(() => ben.texts()).toEqual([...said, 'All moved']);
  expect(fresh.people('Choir')).toEqual(['Ada', 'Ben']);
  expect(old.complaints).toEqual([]);
});
