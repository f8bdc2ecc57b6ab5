/** Inviting on the LAN (nearby apps discover the group and ask to join), then inviting people on other networks. */
import { expect, onTestFinished, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { udpUsageOf } from '../processes/udp-usage.ts';
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { launcher } from './launcher-per-test.ts';
import { expectSameConversation } from './three-people.ts';

test('friends join from the LAN and from other networks, each with an invitation that works there', async () => {
  const network = await openLocalDht();
  onTestFinished(() => network.close());
  const bootstrap = network.bootstrap.flatMap((node) => ['--bootstrap', node]);
  const ada = await launcher.open({
    args: [
      ...['--start-group', '--group-name', 'Lake weekend', '--name', 'Ada', '--port', '0'],
      ...bootstrap,
    ],
  });
  await ada.untilOpen();
  await ada.say('The lake is frozen.');
  await ada.page.getByRole('button', { name: t.header.invite }).first().click();
  await ada.saveScreenshots('invite-where');
  const link = ada.page.getByLabel(t.invite.link, { exact: true });
  expect(await link.count()).toBe(0);
  await ada.page.getByRole('button', { name: t.invite.places.here.name }).click();
  await ada.page.getByRole('tab', { name: t.invite.visibleNearby }).click();
  const visible = ada.page.getByRole('checkbox', { name: t.nearby.visible });
  await expect.poll(() => visible.isChecked()).toBe(true);
  await ada.saveScreenshots('nearby-invite');

  const cleo = await launcher.open({ args: ['--name', 'Cleo', '--port', '0', ...bootstrap] });
  const near = cleo.page.getByRole('region', { name: t.nearby.title });
  await expect.poll(() => near.innerText()).toContain('Lake weekend');
  expect(await near.innerText()).not.toContain(t.nearby.elsewhere);
  await near.getByText(t.invitation.whoSees).click();
  expect(await near.innerText()).toContain(t.nearby.elsewhere);
  await cleo.saveScreenshots('nearby-card');
  await near.getByRole('button', { name: t.nearby.ask }).click();
  const asker = ada.page
    .getByRole('region', { name: t.nearby.requests })
    .filter({ hasText: /Cleo.*Lake weekend/ });
  await asker.waitFor();
  const [inner, outer] = [
    await asker.boundingBox(),
    await ada.page.getByRole('dialog').boundingBox(),
  ];
  expect(inner?.y).toBeGreaterThan(outer?.y ?? Infinity);
  const number = /\d{4}/.exec(await asker.innerText())?.[0] ?? 'none shown';
  await expect.poll(() => cleo.page.locator('.nearby').innerText()).toContain(number);
  await ada.saveScreenshots('nearby-asker');
  await cleo.saveScreenshots('nearby-asked');
  await asker.getByRole('button', { name: t.nearby.letIn }).click();
  await cleo.untilOpen();
  // The dialog has been open all the time.
  await ada.page
    .getByRole('dialog')
    .getByText(t.invite.newcomers(['Cleo']))
    .waitFor();
  await ada.saveScreenshots('nearby-joined');
  await ada.page.keyboard.press('Escape');
  await expectSameConversation([ada, cleo], ['The lake is frozen.']);

  await ada.page.getByRole('button', { name: t.header.invite }).first().click();
  await link.waitFor({ state: 'attached' });
  await ada.page.getByRole('button', { name: t.invite.change, exact: true }).click();
  await ada.page.getByRole('button', { name: t.invite.places.elsewhere.name }).click();
  await expect.poll(() => link.inputValue()).toMatch(/\.dht\.alt:1/);
  await ada.saveScreenshots('invite-elsewhere');
  await ada.page.keyboard.press('Escape');

  if (process.platform !== 'linux') return;
  // Turning off nearby discovery closes the mDNS socket.
  const { sockets } = udpUsageOf(cleo.pid);
  await cleo.chooseInMenu(t.menu.file, t.commands.settings);
  await cleo.page.getByRole('tab', { name: t.settings.pages.advanced }).click();
  await cleo.page.getByRole('checkbox', { name: t.settings.nearby }).uncheck();
  // Chromium has some UDP sockets of its own.
  await expect.poll(() => udpUsageOf(cleo.pid)).toEqual({ sockets: sockets - 1, addons: 0 });
});
