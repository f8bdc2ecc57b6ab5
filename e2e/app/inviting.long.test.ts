/** Inviting and managing members, between Ada's window and a guest's. Each test continues from the previous one. */
import { afterAll, expect, test } from 'vitest';
import { openLocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { has } from '../../main/platform/testing/needs.ts';
import { t } from '../../shared/i18n/texts.ts';
import { freePort } from '../free-port.ts';
import { Cluster } from '../processes/cluster.ts';
import type { PeerProcess } from '../processes/peer-process.ts';
import { udpUsageOf } from '../processes/udp-usage.ts';
import type { AppDriver } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { settled } from './settled.ts';
import { button, expectSameConversation, shownLink } from './window-steps.ts';
import { storedSettings } from '../../main/groups/settings/testing/stored.ts';

const [cluster, dht, port] = [new Cluster(), await openLocalDht(), await freePort()];
const common = ['--port', '0', ...dht.bootstrap.flatMap((node) => ['--bootstrap', node])];
let ada: AppDriver;
let eve: AppDriver;
let ben: PeerProcess;

afterAll(() => Promise.all([cluster.close(), dht.close()]));

const openInvites = () => ada.page.getByRole('button', { name: t.header.invite }).first().click();

test('a copied invitation is found at the first start, and a single-use one admits one peer', async () => {
  const founding = ['--start-group', '--group-name', 'Lake weekend', '--name', 'Ada'];
  ada = await launcher.open({ args: [...founding, ...common] });
  await ada.untilOpen();
  await button(ada, t.common.newGroup).click();
  await ada.startGroup({ id: 9, name: 'Ada', port }, 'Choir');
  await ada.untilOpen();
  await ada.say('Who comes along?');
  await openInvites();
  await ada.page.getByText(t.invite.more).click();
  const replaced = await shownLink(ada);
  await ada.choose(t.invite.people, t.invite.uses(1));
  await expect.poll(() => shownLink(ada)).not.toBe(replaced);
  await ada.page.getByText(t.invite.all(1)).waitFor();
  const joinBy = ['--invite', await shownLink(ada)];
  await ada.page.getByRole('button', { name: t.invite.copy }).click();
  await ada.page.getByText(t.invite.copied).waitFor();

  ben = await cluster.startPeer(2, ['--name', 'Ben'], { joinBy });
  eve = await launcher.open({ args: ['--name', 'Eve', ...common] });
  await eve.page.getByText(t.invitation.copied).waitFor();
  await eve.saveScreenshots('invited');
  await button(eve, t.invitation.join('Choir').join('')).click();
  await eve.page.getByText(t.form.inviteUsed).waitFor();
  await eve.page.getByRole('button', { name: t.recovery.comeBack }).waitFor();
  await eve.saveScreenshots('invite-used');
});

test('a revoked invite admits no peer, and a join code does', async () => {
  await ada.page.getByRole('button', { name: t.invite.renew }).click();
  const another = await shownLink(ada);
  await ada.page.getByText(t.invite.all(1)).click();
  await ada.saveScreenshots('invite');
  await ada.page.getByRole('button', { name: t.invite.takeBack }).click();
  await ada.page.getByRole('button', { name: t.invite.renew }).waitFor();
  await eve.joinByLink(another);
  await eve.page.getByText(t.mailbox.joining.ended.body('')).waitFor();
  await eve.page.getByText(t.common.details).click();
  await button(eve, t.joining.cancel).click();
  await button(eve, t.invitation.another).click();

  const read = ada.page.getByRole('dialog').getByRole('definition');
  await read.nth(1).waitFor();
  const [address = '', code = ''] = await read.allInnerTexts();
  await ada.saveScreenshots('code');
  await ada.page.keyboard.press('Escape');
  const typed = code.toLowerCase().replaceAll('-', ' ');
  await eve.joinGroup({ id: 3, name: 'Eve', port: await freePort() }, address, typed);
  await eve.untilOpen();
  await expect.poll(() => eve.messages('final')).toEqual(['Who comes along?']);
});

test('members compare their safety number', async () => {
  await ada.page.getByText(t.rows.joined(['Eve'])).waitFor();
  await settled([ada, eve], { leader: 9, connected: 3 });
  await ben.statusWhere('Ben knows Eve', ({ members }) => members.some(({ id }) => id === 3));
  ben.send({ cmd: 'group-code' });
  const { digits, place } = await ben.event('group-code');
  await ada.chooseInGroupMenu(t.people.compare);
  const shown = await ada.page.getByRole('list', { name: t.safetyNumber.digits }).innerText();
  expect(shown.split(/\s+/)).toEqual(digits);
  await ada.choose(t.safetyNumber.withWhom, 'Ben');
  await ada.page.getByText(t.safetyNumber.check('Ben', place)).waitFor();
  await ada.saveScreenshots('compare');
  await ada.page.getByRole('button', { name: t.safetyNumber.isSame }).click();
  await ada.page.getByText(t.safetyNumber.done('Ben')).waitFor();
  await ada.page.keyboard.press('Escape');
  expect(await ada.page.getByLabel(t.people.compared, { exact: true }).count()).toBe(1);
});

test('an admin removes a member, hides a message, and appoints another admin', async () => {
  await button(ada, 'Eve').click();
  await ada.saveScreenshots('person');
  await ada.page.getByRole('button', { name: t.person.remove }).click();
  await button(ada, t.person.removing.remove).click();
  await eve.page.getByText(t.health.removed.headline('Ada')).waitFor();
  await ada.page.getByText(t.rows.removed('Ada', 'Eve')).waitFor();
  await ada.say('Only the two of us now.');
  await expect.poll(() => ben.texts()).toContain('Only the two of us now.');
  ben.send({ cmd: 'send', text: 'Good riddance!' });
  const rude = ada.page.getByRole('article').filter({ hasText: 'Good riddance!' });
  await rude.click({ button: 'right' });
  await ada.page.getByRole('menuitem', { name: t.message.hide }).click();
  await ada.saveScreenshots('hide');
  await ada.page.getByRole('button', { name: t.hiding.hide }).click();
  await ada.page.getByText(t.rows.hidden('Ada')).waitFor();
  await ada.saveScreenshots('hidden');
  expect(await rude.count()).toBe(0);
  await ada.page.getByRole('button', { name: t.hiding.showAgain }).click();
  await rude.waitFor();

  expect(await eve.messages('final')).toEqual(['Who comes along?']);
  expect(await eve.composer.count()).toBe(0);
  await eve.saveScreenshots('removed');
  await eve.page.getByRole('button', { name: t.health.removed.forget }).click();
  await eve.page.getByRole('button', { name: t.leaving.removed.leave }).click();
  await eve.page.getByText(t.start.first.title).waitFor();

  await button(ada, 'Ben').click();
  await ada.page.getByRole('button', { name: t.person.appoint }).click();
  await ben.statusWhere('Ben is an admin', ({ members }) =>
    members.some(({ id, admin }) => id === 2 && admin === true),
  );
  await ada.page.keyboard.press('Escape');
});

test('friends join from the LAN and from other networks, each with an invitation that works there', async () => {
  await ada.group('Lake weekend').click();
  await ada.page.getByRole('heading', { name: 'Lake weekend', exact: true }).waitFor();
  await ada.say('The lake is frozen.');
  await openInvites();
  await ada.page.getByText(t.reach.standing.local).waitFor();
  await ada.saveScreenshots('invite-here');
  await ada.page.getByText(t.invite.more).click();
  const visible = ada.page.getByRole('checkbox', { name: t.nearby.visible });
  await visible.click();
  await expect.poll(() => visible.isChecked()).toBe(true);
  await ada.saveScreenshots('nearby-invite');

  const near = eve.page.getByRole('region', { name: t.nearby.title });
  await expect.poll(() => near.innerText()).toContain('Lake weekend');
  expect(await near.innerText()).not.toContain(t.nearby.elsewhere);
  await near.getByText(t.invitation.whoSees).click();
  expect(await near.innerText()).toContain(t.nearby.elsewhere);
  await eve.saveScreenshots('nearby-card');
  await near.getByRole('button', { name: t.nearby.ask }).click();
  const asker = ada.page
    .getByRole('region', { name: t.nearby.requests })
    .filter({ hasText: /Eve.*Lake weekend/ });
  await asker.waitFor();
  const [inner, outer] = [
    await asker.boundingBox(),
    await ada.page.getByRole('dialog').boundingBox(),
  ];
  expect(inner?.y).toBeGreaterThan(outer?.y ?? Infinity);
  const number = /\d{4}/.exec(await asker.innerText())?.[0] ?? 'none shown';
  await expect.poll(() => eve.page.locator('.nearby').innerText()).toContain(number);
  await ada.saveScreenshots('nearby-asker');
  await eve.saveScreenshots('nearby-asked');
  await asker.getByRole('button', { name: t.nearby.letIn }).click();
  await eve.untilOpen();
  // The dialog has been open all the time.
  await ada.page
    .getByRole('dialog')
    .getByText(t.invite.newcomers(['Eve']))
    .waitFor();
  await ada.saveScreenshots('nearby-joined');
  await ada.page.keyboard.press('Escape');
  await expectSameConversation([ada, eve], ['The lake is frozen.']);

  await openInvites();
  await button(ada, t.reach.yes).click();
  await expect.poll(() => shownLink(ada)).toMatch(/\.dht\.alt:1/);
  await eve.conversation.getByText(t.reach.row.anywhere('Ada')).waitFor();
  await ada.saveScreenshots('invite-elsewhere');
  await ada.page.keyboard.press('Escape');
});

test('a group is reachable only from this computer until the user opens it', async () => {
  await ada.group('Choir').click();
  await ada.conversation.getByText('Who comes along?').waitFor();
  await openInvites();
  const dialog = ada.page.getByRole('dialog', { name: t.invite.title });
  await dialog.getByText(t.invite.local).waitFor();
  await ada.saveScreenshots('invite-local');
  await dialog.getByRole('button', { name: t.invite.letIn }).click();
  await expect
    .poll(() => storedSettings(ada.data).groups)
    .toContainEqual(expect.objectContaining({ host: '0.0.0.0', port }));
  await dialog.getByText(t.reach.standing.local).waitFor();
  await ada.saveScreenshots('invite-open');
  await ada.page.keyboard.press('Escape');
  await ada.conversation.getByText('Who comes along?').click();
  await ada.page.keyboard.type('after');
  await ada.page.keyboard.press('Enter');
  await expect.poll(() => ben.texts()).toContain('after');
});

test.runIf(has('Linux'))('turning off nearby discovery closes the mDNS socket', async () => {
  const { sockets } = udpUsageOf(eve.pid);
  await eve.chooseInMenu(t.menu.file, t.commands.settings);
  await eve.page.getByRole('tab', { name: t.settings.pages.advanced }).click();
  await eve.page.getByRole('checkbox', { name: t.settings.nearby }).uncheck();
  // Chromium has some UDP sockets of its own.
  await expect.poll(() => udpUsageOf(eve.pid)).toEqual({ sockets: sockets - 1, addons: 0 });
});
