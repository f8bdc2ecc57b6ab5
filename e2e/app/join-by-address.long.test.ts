/** The first use on three computers. Each program has its own home and subnet, and the router forwards no multicast. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FOUNDER_ID } from '../../main/peer/data-folder/ids.ts';
import { has } from '../../main/platform/testing/needs.ts';
import { t } from '../../shared/i18n/texts.ts';
import { NamespaceNetwork } from '../processes/network.ts';
import { PeerProcess } from '../processes/peer-process.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-test.ts';
import { settled } from './settled.ts';
import { button, expectSameConversation } from './window-steps.ts';

test.runIf(has('root on Linux'))(
  'an app and a headless peer join by an address alone, chat, and outlive their leader',
  async () => {
    const network = await NamespaceNetwork.open([1, 2, 3]);
    onTestFinished(() => network.close());
    const open = (computer: number): Promise<AppDriver> => {
      const home = join(launcher.folder, `home-${computer}`);
      return launcher.open({
        wrap: network.wrapOf(computer),
        data: join(home, 'app'),
        env: { LOCKSTEP_HOME: home },
      });
    };
    const [ada, ben] = [await open(1), await open(2)];
    await ada.saveScreenshots('address-start');
    await button(ada, t.start.start.door).click();
    await ada.page.getByLabel(t.start.groupName).fill('Lake weekend');
    await ada.page.getByLabel(t.start.name).fill('Ada');
    await button(ada, t.start.start.button).click();
    await ada.untilOpen();
    const requests = ada.page.getByRole('region', { name: t.nearby.requests });
    const ask = async (guest: AppDriver): Promise<void> => {
      await button(guest, t.start.address.button).click();
      await requests
        .getByText(await guest.page.locator('.nearby-number').innerText())
        .first()
        .waitFor();
    };
    await button(ben, t.start.address.door).click();
    await ben.page.getByLabel(t.start.memberAddress, { exact: true }).fill(network.hostOf(1));
    await ben.page.getByLabel(t.start.name).fill('Ben');
    await ben.saveScreenshots('address-form');
    expect(
      await ben.page.getByRole('main').evaluate((it) => it.scrollHeight - it.clientHeight),
    ).toBe(0);

    await ada.composer.focus();
    await ask(ben);
    expect(await ada.composer.evaluate((it) => it === document.activeElement)).toBe(true);
    await ada.saveScreenshots('address-request');
    await ben.saveScreenshots('address-asked');
    await button(ada, t.nearby.decline).click();
    await ben.page.getByText(t.nearby.failed.declined).waitFor();
    await ben.saveScreenshots('address-declined');
    await ada.composer.hover();
    await ask(ben);
    await button(ben, t.joining.cancel).click();
    await requests.waitFor({ state: 'detached' });

    await ask(ben);
    const who = ['--id', '3', '--name', 'Cleo', '--host', network.hostOf(3)];
    const cleo = new PeerProcess({
      args: ['--json', ...who, '--ask', '--seed', `${network.hostOf(1)}:6001`],
      home: launcher.folder,
      wrap: network.wrapOf(3),
    });
    launcher.onClose(async () => void (await cleo.kill()));
    await requests.getByText('Cleo').first().waitFor();
    await button(ada, t.nearby.letAllIn).click();
    await settled([ada, ben], { leader: FOUNDER_ID, connected: 3 });
    await ben.say('Who brings the tent?');
    await expectSameConversation([ada, ben], ['Who brings the tent?']);

    await ada.kill();
    cleo.send({ cmd: 'send', text: 'I do' });
    await expect.poll(() => ben.messages('final')).toEqual(['Who brings the tent?', 'I do']);
    expect(await ben.leader()).not.toBe(FOUNDER_ID);
  },
);
