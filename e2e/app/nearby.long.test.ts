/**
 * Somebody invites friends who are with her: they see the group, ask, and a click lets them in. Then she invites others who are
 * elsewhere.
 */
import { expect, onTestFinished, test } from 'vitest';
import { farThingsOf } from '../processes/far-things.ts';
import { openPublicNetwork } from '../../main/links/testing/public-network.ts';
import { PATIENCE_MS } from './electron-app.ts';
import { desk } from './own-desk.ts';
import { expectSameConversation } from './three-people.ts';

const patient = { timeout: PATIENCE_MS };

test('friends come in from here and from elsewhere, and nobody is sent an invitation that does not work there', async () => {
  const network = await openPublicNetwork();
  onTestFinished(() => network.close());
  const bootstrap = network.bootstrap.flatMap((node) => ['--bootstrap', node]);
  const ada = await desk.open({
    args: [
      ...['--start-group', '--group-name', 'Lake weekend', '--name', 'Ada', '--port', '0'],
      ...bootstrap,
    ],
  });
  await ada.untilOpen();
  await ada.say('The lake is frozen.');
  await ada.page.getByRole('button', { name: 'Invite' }).first().click();
  await ada.photograph('invite-where');
  const link = ada.page.getByLabel('Invite link', { exact: true });
  expect(await link.count()).toBe(0);
  await ada.page.getByRole('button', { name: 'Here with me' }).click();
  const visible = ada.page.getByRole('checkbox', { name: /^Show this group/ });
  await expect.poll(() => visible.isChecked(), patient).toBe(true);
  await ada.photograph('nearby-invite');

  const cleo = await desk.open({ args: ['--name', 'Cleo', '--port', '0'] });
  const near = cleo.page.getByRole('region', { name: 'Groups near you' });
  await expect.poll(() => near.innerText(), patient).toContain('Lake weekend');
  expect(await near.innerText()).not.toContain('internet address');
  await near.getByText('Who sees what?').click();
  expect(await near.innerText()).toContain('see your internet address');
  await cleo.photograph('nearby-card');
  await near.getByRole('button', { name: 'Ask to join' }).click();
  const asker = ada.page.getByRole('alert').filter({ hasText: 'Cleo would like to join' });
  await asker.waitFor(patient);
  const [inner, outer] = [
    await asker.boundingBox(),
    await ada.page.getByRole('dialog').boundingBox(),
  ];
  expect(inner?.y).toBeGreaterThan(outer?.y ?? Infinity);
  const number = /\d{4}/.exec(await asker.innerText())?.[0] ?? 'no number';
  await expect.poll(() => cleo.page.locator('.nearby').innerText(), patient).toContain(number);
  await ada.photograph('nearby-asker');
  await cleo.photograph('nearby-asked');
  await asker.getByRole('button', { name: 'Let them in' }).click();
  await cleo.untilOpen();
  // The dialog has been open all the time.
  await ada.page.getByRole('dialog').getByText('Cleo has joined').waitFor(patient);
  await ada.photograph('nearby-joined');
  await ada.page.keyboard.press('Escape');
  await expectSameConversation([ada, cleo], ['The lake is frozen.']);

  await ada.page.getByRole('button', { name: 'Invite' }).first().click();
  await link.waitFor({ state: 'attached' });
  await ada.page.getByRole('button', { name: 'Somewhere else' }).click();
  await expect.poll(() => link.inputValue(), patient).toMatch(/\.dht\.alt:1/);
  await ada.photograph('invite-elsewhere');
  await ada.page.keyboard.press('Escape');

  if (process.platform !== 'linux') return;
  // Nobody nearby hears of an app that is told to be quiet.
  const { sockets } = farThingsOf(cleo.pid);
  await cleo.chooseInMenu('&File', 'Settings…');
  await cleo.page.getByRole('checkbox', { name: /^Find people in the same network/ }).uncheck();
  // Chromium has some of its own.
  await expect
    .poll(() => farThingsOf(cleo.pid), patient)
    .toEqual({ sockets: sockets - 1, addons: 0 });
});
