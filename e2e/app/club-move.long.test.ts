/** Three phones outlive their club server. With LOCKSTEP_PROXIES=1 the packed program runs behind Caddy, and then behind nginx. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { t } from '../../shared/i18n/texts.ts';
import { isCurrentMember } from '../../shared/model.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { freePort } from '../free-port.ts';
import { installServer } from '../processes/installed-server.ts';
import { cliPath, PeerProcess } from '../processes/peer-process.ts';
import { backUpPage, restorePage, submitBackup } from './backup-steps.ts';
import { shownTexts } from './browser-peer.ts';
import { launcher } from './launcher-per-test.ts';
import { startProxy } from './loopback-proxies.ts';
import { Phone } from './phone.ts';

const CLUB = 'Rowing club';
const hasProxies = process.env['LOCKSTEP_PROXIES'] === '1';

const press = (phone, name) =>
  phone.tap(phone.app.page.getByRole('button', { name, exact: true }).last());
const reads = (phone, text) => expect.poll(() => shownTexts(phone)).toContain(text);
const ask = ({ app }, request, args = {}) =>
  app.page.evaluate(
    async ([name, rest]) =>
      lockstep[name]({ group: (await lockstep.getApp({})).selected, ...rest }),
    [request, args],
  );
const listAt = async (phone) =>
  (await ask(phone, 'getSnapshot')).conversation.rows.find(({ text }) => text === 'Boat');

async function select({ app }, title) {
  const { groups } = await app.page.evaluate(() => lockstep.getApp({}));
  const group = groups.find(({ name }) => name === title).ref;
  await app.page.evaluate((args) => lockstep.selectGroup(args), { group });
  await app.page.getByRole('heading', { name: title, exact: true }).waitFor();
}

/** The two proxies stand for two sites, also when neither runs. */
async function newAddress(proxy) {
  const port = await freePort();
  return {
    port,
    ...(hasProxies
      ? await startProxy(launcher, proxy, port)
      : { origin: `http://${proxy === 'caddy' ? '127.0.0.1' : 'localhost'}:${port}` }),
  };
}

async function freshServer(program, { origin, port }) {
  const home = mkdtempSync(join(launcher.folder, 'server-'));
  const args = ['--json', '--data', join(home, 'data'), '--serve', origin, '--pages', String(port)];
  const server = new PeerProcess({ args, home, program });
  launcher.onClose(async () => void (await server.kill()));
  const invite = async () => (await server.ask({ cmd: 'invite' })).url;
  return Object.assign(server, {
    link: (await server.event('admin-invite')).link,
    inviteUrl: invite,
  });
}

async function move(ada, server) {
  await ada.app.page.getByText(t.club.move.orNew).waitFor();
  await ada.app.saveScreenshots('club-move-offer');
  await press(ada, t.club.move.button(CLUB));
  await ada.app.page.getByText(t.club.move.noWayBack).waitFor();
  await ada.app.saveScreenshots('club-move-question');
  await press(ada, t.club.move.confirm);
  const notice = ada.app.page.getByText(t.club.move.running);
  await notice.waitFor();
  await ada.app.saveScreenshots('club-moving');
  await notice.waitFor({ state: 'detached', timeout: 60_000 });
  await server.statusWhere(
    'it alone votes',
    ({ id, lists, members }) => members.length > 1 && lists.join() === String(id),
  );
  // The used link does not come back with an earlier history entry.
  await ada.app.page.goBack();
  expect(await ada.app.page.evaluate(() => location.hash)).toBe('');
  await ada.tap(ada.app.page.getByRole('navigation').getByText(CLUB, { exact: true }));
}

async function foundClub(server, [ada, ben, cleo]) {
  await ada.app.page.goto(server.link);
  await ada.join('Ada');
  await ada.app.page.getByText(t.club.name.question).waitFor();
  await ada.app.saveScreenshots('club-name');
  await press(ada, t.club.name.button);
  await ada.app.page.getByRole('dialog').getByRole('textbox').fill(CLUB);
  await press(ada, t.common.save);
  for (const [name, phone] of Object.entries({ Ben: ben, Cleo: cleo })) {
    await phone.app.page.goto(await server.inviteUrl());
    await phone.join(name);
  }
  await ada.app.page.getByText(t.health.members(3, 3)).waitFor();
  const options = [{ label: 'Bow', seats: 1 }];
  const list = await ask(ada, 'sendList', {
    text: 'Boat',
    style: 'list',
    isSingle: false,
    options,
  });
  for (const phone of [cleo, ben]) {
    await expect.poll(() => listAt(phone)).toBeDefined();
    await ask(phone, 'pick', { message: list.value, option: 1, isOn: true });
    const { key } = (await ask(phone, 'getSnapshot')).status;
    await expect.poll(async () => JSON.stringify(await listAt(ada))).toContain(key);
  }
  // The phones are connected only to the server, whose copy is no delivery.
  await expect
    .poll(() => ada.app.page.locator('.tick').last().getAttribute('data-tick'), { timeout: 90_000 })
    .toMatch(/delivered|read/);
  await press(ben, t.common.more);
  await ben.tap(ben.app.page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }));
  await ben.app.page.getByText(t.club.readsAlong).waitFor();
  await ben.app.saveScreenshots('club-people');
  await press(ben, 'Ada');
  await press(ben, t.direct.write('Ada'));
  await ben.app.page.getByRole('heading', { name: t.direct.empty.title('Ada') }).waitFor();
  await ben.say('Just between us');
  await press(ada, t.direct.show);
  await press(ada, t.direct.accept);
  await reads(ada, 'Just between us');
  await ada.say('Not a word');
  await reads(ben, 'Not a word');
  await ada.app.conversation.locator('[data-seq]').getByText('Not a word').waitFor();
  for (const phone of [ada, ben]) await select(phone, CLUB);
}

/** The seats, and each current member's rights. All but the server have to keep their keys. */
async function standingAt(phone) {
  const { members } = (await ask(phone, 'getSnapshot')).status;
  const rights = members
    .filter(isCurrentMember)
    .map(({ admin, key, name }) => `${name === 'Server' ? name : key} ${admin}`);
  return { rights: rights.toSorted(), list: (await listAt(phone)).list };
}

async function expectWhole(phones, server, standing, text) {
  const [ada, ben, cleo] = phones;
  // A page reopens its group when it follows.
  const { id } = server.events.findLast(({ event }) => event === 'ready');
  for (const phone of phones)
    await expect
      .poll(async () => (await ask(phone, 'getSnapshot')).status, { timeout: 60_000 })
      .toMatchObject({ leader: id, established: true, progress: null });
  await cleo.say(text);
  await server.until(text, () => server.texts().includes(text));
  for (const phone of phones) {
    for (const said of ['Training at six', text]) await reads(phone, said);
    expect(await standingAt(phone)).toEqual(standing);
  }
  await cleo.app.saveScreenshots('club-moved');
  await Promise.all([select(ada, 'Ben'), select(ben, 'Ada')]);
  await ada.say(`${text}, Ben`);
  await reads(ben, 'Just between us');
  await ben.app.conversation.locator('[data-seq]').getByText(`${text}, Ben`).waitFor();
  for (const phone of [ada, ben]) await select(phone, CLUB);
}

test('a club moves to another address by backups', async () => {
  launcher.console.provokes(/^connection-refused .*GONE_ON/);
  const program = hasProxies ? await installServer(launcher.folder) : cliPath;
  const open = () => Phone.open(launcher, 'about:blank', ['--ignore-certificate-errors']);
  const phones = [await open(), await open(), await open()];
  const [ada, ben, cleo] = phones;
  const backUp = (phone) =>
    backUpPage(phone, join(launcher.folder, `backup-${phones.indexOf(phone)}`));
  const old = await newAddress('caddy');
  const first = await freshServer(program, old);
  await foundClub(first, phones);
  const standing = await standingAt(ada);
  expect(standing.list).toBeDefined();
  const older = await backUp(cleo);
  await ada.say('Training at six');
  await reads(ben, 'Training at six');
  const backups = [await backUp(ada), await backUp(ben), older];
  await first.kill();
  old.stop?.();

  await cleo.app.page.evaluate((aheadMs) => {
    const { now } = Date;
    Date.now = () => now() + aheadMs;
  }, 2 * DAY_MS);
  await cleo.app.page.getByRole('button', { name: t.club.lost.button }).waitFor();
  await cleo.app.saveScreenshots('club-server-lost');

  const address = await newAddress('nginx');
  const second = await freshServer(program, address);
  await cleo.app.page.goto(`${old.origin}/${new URL(second.link).hash}`);
  await cleo.app.page.getByLabel(t.start.name).press('Enter');
  await cleo.app.page.getByText(t.club.otherServer).waitFor();
  await cleo.app.saveScreenshots('club-other-server');
  await ada.app.page.goto(second.link);
  await press(ada, t.backup.restore.title);
  await submitBackup(ada, backups[0]);
  await press(ada, t.backup.restore.restart);
  await move(ada, second);
  for (const at of [1, 2]) {
    await phones[at].app.page.goto(await second.inviteUrl());
    await restorePage(phones[at], backups[at], t.club.move.restore);
  }
  await expectWhole(phones, second, standing, 'New address');

  // Otherwise the year's story `moved-club` covers a move under the same name.
  if (!hasProxies) return;
  await second.kill();
  const third = await freshServer(program, address);
  await ada.app.page.goto(third.link);
  await move(ada, third);
  await expectWhole(phones, third, standing, 'Same address');
}, 480_000);
