/** One person with several devices, as a user meets it: a phone, a new laptop, an erased browser, a copied folder. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linkOf, startPeer } from '../../main/peer/testing/peers.ts';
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
  await app.openSettings('data');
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
}

/** Ada's app in a group of Ben's. */
async function choir() {
  const { peer: ben } = await startPeer(1, { name: 'Ben', groupName: 'Choir' });
  await ben.messages.sendText({ text: 'Rehearsal at eight' });
  const old = await launcher.open();
  await joinWifi(old, '192.0.2.7');
  await old.openStartForm(t.start.invite.door, t.invitation.label);
  await old.page.getByLabel(t.start.name).fill('Ada');
  await old.joinByLink(await linkOf(ben));
  await old.untilOpen();
  const people = () =>
    personsOf(ben.status().members)
      .map(({ name }) => name)
      .sort();
  return { ben, old, people };
}

test('Ada adds her phone, buys a new laptop, retires the old one, and then the phone', async () => {
  const { ben, old, people } = await choir();

  await showDevices(old);
  await press(old, words.rename);
  await old.page.getByLabel(words.name).fill('Old laptop');
  await press(old, t.common.save);
  await expect.poll(() => listed(old)).toEqual(['Old laptop']);
  await old.saveScreenshots('devices-alone');
  await press(old, words.addPhone);
  const url = await scanCode(old, words.offer.code);
  expect(url).toMatch(/^http:\/\/192\.0\.2\.7:\d+\/#lockstep:\/\/link\?/);
  await old.saveScreenshots('devices-code');
  const phone = await Phone.open(launcher, url);
  await confirm(old, phone.app, 'Phone');
  await press(old, words.offer.done);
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
  await press(old, words.offer.done);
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
  expect(people()).toEqual(['Ada', 'Ben']);
  expect([...old.complaints, ...fresh.complaints]).toEqual([]);
}, 240_000);

test('a phone whose storage was erased is linked again, and the computer offers to retire the one that it was', async () => {
  const { ben, old, people } = await choir();
  await showDevices(old);
  await press(old, words.addPhone);
  const phone = await Phone.open(launcher, await scanCode(old, words.offer.code));
  await confirm(old, phone.app, 'Phone');
  await press(old, words.offer.done);
  await expect.poll(() => phone.app.messages('final')).toEqual(['Rehearsal at eight']);
  await phone.say('Before');
  await expect.poll(() => finalTexts(ben)).toContain('Before');

  await phone.app.page.goto('about:blank');
  await phone.app.electron.evaluate(({ session }) => session.defaultSession.clearStorageData());
  await press(old, words.addPhone);
  await phone.app.page.goto(await scanCode(old, words.offer.code));
  await confirm(old, phone.app, 'Same phone');
  await old.page.getByText(words.offer.replaces('Phone')).waitFor();
  await old.saveScreenshots('devices-replaces');
  await press(old, words.retire.label('Phone'));
  await press(old, words.retire.confirm);
  await expect.poll(async () => (await listed(old)).slice(1)).toEqual(['Same phone']);
  await expect.poll(() => phone.app.messages('final')).toEqual(['Rehearsal at eight', 'Before']);
  await phone.say('After');
  await expect.poll(() => finalTexts(ben)).toContain('After');
  expect(people()).toEqual(['Ada', 'Ben']);
  expect(old.complaints).toEqual([]);
});

test('an old copy of the folder meets its original, and goes on as another device', async () => {
  const { ben, old, people } = await choir();
  await old.say('Before the copy');
  await expect.poll(() => finalTexts(ben)).toContain('Before the copy');
  await old.closeWindow();
  const data = join(launcher.folder, 'copy');
  cpSync(old.data, data, { recursive: true });
  const original = await launcher.open({ data: old.data });
  await original.untilOpen();
  await original.say('After the copy');
  await expect.poll(() => finalTexts(ben)).toContain('After the copy');

  const copy = await launcher.open({ data });
  const adopt = copy.page.getByRole('button', { name: t.recovery.copy.use });
  await adopt.waitFor();
  await copy.saveScreenshots('devices-copy');
  await adopt.click();
  await copy.untilOpen();
  await copy.say('From the copy');
  const said = ['Rehearsal at eight', 'Before the copy', 'After the copy', 'From the copy'];
  for (const app of [original, copy]) await expect.poll(() => app.messages('final')).toEqual(said);
  await showDevices(copy);
  await expect.poll(() => listed(copy)).toHaveLength(2);
  expect(people()).toEqual(['Ada', 'Ben']);
  expect([...original.complaints, ...copy.complaints]).toEqual([]);
});
