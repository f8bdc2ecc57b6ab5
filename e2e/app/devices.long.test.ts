/** One person with several devices, as a user meets it: she adds her phone, and then buys a new laptop. */
import { expect, test } from 'vitest';
import { linkOf, startPeer } from '../../main/peer/node/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { personsOf } from '../../shared/persons.ts';
import { axeViolations } from './axe.ts';
import { finalTexts } from './browser-peer.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { joinWifi, Phone, scanCode } from './phone.ts';

const words = t.devices;

function press({ page }: AppDriver, name: string): Promise<void> {
  return page.getByRole('dialog').getByRole('button', { name, exact: true }).click();
}

async function showDevices(app: AppDriver): Promise<void> {
  await app.page.getByRole('button', { name: t.settings.title, exact: true }).click();
  await press(app, words.open);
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
  await press(old, words.offer.done);
}

test('Ada adds her phone, buys a new laptop, retires the old one, and then the phone', async () => {
  const { peer: ben } = await startPeer(1, { name: 'Ben', groupName: 'Choir' });
  await ben.messages.sendMessage('Rehearsal at eight');
  const old = await launcher.open();
  await joinWifi(old, '192.0.2.7');
  await old.openStartForm(t.start.invite.door, t.invitation.label);
  await old.page.getByLabel(t.start.name).fill('Ada');
  await old.joinByLink(await linkOf(ben));
  await old.untilOpen();

  await showDevices(old);
  await press(old, words.rename);
  await old.page.getByLabel(words.name).fill('Old laptop');
  await press(old, words.save);
  await expect.poll(() => listed(old)).toEqual(['Old laptop']);
  await old.saveScreenshots('devices-alone');
  await press(old, words.addPhone);
  const url = await scanCode(old, words.offer.code);
  expect(url).toMatch(/^http:\/\/192\.0\.2\.7:\d+\/#lockstep:\/\/link\?/);
  await old.saveScreenshots('devices-code');
  const phone = await Phone.open(launcher, url);
  await confirm(old, phone.app, 'Phone');
  await expect.poll(() => phone.app.messages('final')).toEqual(['Rehearsal at eight']);
  await phone.say('From the tram');
  const said = ['Rehearsal at eight', 'From the tram'];
  await expect.poll(() => finalTexts(ben)).toEqual(said);
  await phone.app.page.reload();
  await expect.poll(() => phone.app.messages('final')).toEqual(said);
  await phone.app.saveScreenshots('devices-phone-linked');

  await press(old, words.linkComputer);
  const link = await old.page.getByLabel(words.offer.link).inputValue();
  await old.saveScreenshots('devices-link');
  const fresh = await launcher.open();
  const door = fresh.page.getByRole('button', { name: words.request.door });
  await door.waitFor();
  await fresh.saveScreenshots('devices-first-card');
  await door.click();
  // The Wi-Fi's address is pretended, and only the browser resolves it.
  await fresh.page.getByLabel(words.request.link).fill(link.replace('192.0.2.7', '127.0.0.1'));
  await fresh.saveScreenshots('devices-paste');
  await press(fresh, words.request.next);
  await confirm(old, fresh, 'New laptop');
  await expect.poll(() => fresh.messages('final')).toEqual(said);
  await expect.poll(() => listed(old)).toEqual(['Old laptop', 'Phone', 'New laptop']);
  await old.saveScreenshots('devices-three');
  expect(await axeViolations(old)).toEqual([]);

  await press(old, words.move.button);
  await old.saveScreenshots('devices-move');
  await press(old, words.move.confirm);
  await old.page.getByText(words.needsGroup).waitFor();
  await showDevices(fresh);
  await expect.poll(() => listed(fresh)).toEqual(['New laptop', 'Phone']);
  await press(fresh, words.retire.label('Phone'));
  await fresh.saveScreenshots('devices-retire');
  await press(fresh, words.retire.confirm);
  await expect.poll(() => listed(fresh)).toEqual(['New laptop']);
  await fresh.page.keyboard.press('Escape');
  await fresh.say('All moved');
  await expect.poll(() => finalTexts(ben)).toEqual([...said, 'All moved']);
  await fresh.saveScreenshots('devices-moved');
  expect(
    personsOf(ben.status().members)
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['Ada', 'Ben']);
  expect([...old.complaints, ...fresh.complaints]).toEqual([]);
}, 240_000);
