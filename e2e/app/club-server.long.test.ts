/**
 * Phones and the app use a club server, and move to another, on the simulated internet, which has no way out. The file runs itself once more inside the
 * members' network namespace.
 */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { t } from '../../shared/i18n/texts.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { freePort } from '../free-port.ts';
import { SimulatedInternet } from '../processes/internet.ts';
import { backUpPage, restorePage, submitBackup } from './backup-steps.ts';
import { shownTexts } from './browser-peer.ts';
import { openClub } from './club-behind-caddy.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { openMailboxSettings, SENT_TICK } from './mailbox-steps.ts';
import { openPhone } from './visiting-phone.ts';
import { letIn } from './window-steps.ts';

const [SERVER, MEMBERS] = [1, 2];
const HOST = `45.0.${SERVER}.2`;
const ORIGIN = `https://${HOST}`;
const INVITATION = `${ORIGIN}/join/#lockstep://join?`;
const CLUB = 'Rowing club';
const JOURNEY_MS = 480_000;
const serverWrap = process.env['LOCKSTEP_TEST_INTERNET'];

test.runIf(has('root on Linux'))(
  'one command behind Caddy is all that a club needs, and backups move it to another address',
  { timeout: JOURNEY_MS + (serverWrap === undefined ? 60_000 : 0) },
  serverWrap === undefined ? runInNamespace : journey,
);

async function runInNamespace() {
  const internet = await SimulatedInternet.open(
    new Map([SERVER, MEMBERS].map((id) => [id, 'open'])),
  );
  onTestFinished(() => internet.close());
  const [command, ...wrap] = internet.wrapOf(MEMBERS);
  const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--project=app', 'club-server.long'];
  const cwd = fileURLToPath(new URL('../..', import.meta.url));
  const env = {
    ...process.env,
    NO_COLOR: '1',
    LOCKSTEP_TEST_INTERNET: JSON.stringify(internet.wrapOf(SERVER)),
  };
  const output = await new Promise((resolve) => {
    execFile(command, [...wrap, process.execPath, ...vitest], { cwd, env }, (_, out, errors) =>
      resolve(out + errors),
    );
  });
  expect(output).toMatch(/Tests +1 passed/);
}

const button = ({ page }, name) => page.getByRole('button', { name, exact: true }).last();
const reads = (app, text) => expect.poll(() => shownTexts({ app })).toContain(text);
const hasFinal = (app, text) => app.conversation.locator('[data-seq]').getByText(text).waitFor();
const seesPicture = (app) => expect.poll(() => pictureSizes(app)).toEqual(['1200 × 800']);

async function join(phone, url, name, host?) {
  await phone.visit(url);
  await phone.join(name, host?.app);
  await phone.app.conversation.locator('[data-seq]').first().waitFor();
}

async function select({ page }, title) {
  const { groups } = await page.evaluate(() => lockstep.getApp({}));
  const group = groups.find(({ name }) => name === title).ref;
  await page.evaluate((args) => lockstep.selectGroup(args), { group });
  await page.getByRole('heading', { name: title, exact: true }).waitFor();
}

async function journey() {
  const push = await MockPushService.start(`45.0.${MEMBERS}.2`);
  const club = await openClub(launcher, ORIGIN, JSON.parse(serverWrap));
  let server = await club.start();
  const args = [
    `--host-resolver-rules=MAP * 127.0.0.1, EXCLUDE ${HOST}`,
    '--ignore-certificate-errors',
  ];
  const newPhone = () => openPhone(launcher, { args, push });
  const [ada, cleo] = [await newPhone(), await newPhone()];
  // These stand in for the app's default servers.
  const [relay, files] = [await startTestRelay(), await startTestFileServer()];
  for (const { close } of [relay, files]) onTestFinished(close);
  const dan = await launcher.open({
    args: ['--name', 'Dan', '--port', '0', '--mailbox', relay.url, '--file-server', files.url],
    env: { NODE_EXTRA_CA_CERTS: club.certificate },
  });
  const people = { ada, cleo, dan };

  await joinClub(people, (await server.event('admin-invite')).link);
  const admins = club.run('members').match(/admin\t.*/g);
  expect(admins.toSorted()).toEqual(['admin\tAda', 'admin\tServer']);
  await server.statusWhere(
    'the phones are connected',
    ({ peers }) => peers.filter(({ connected }) => connected).length === 2,
  );
  await chatInTwos(people);
  await talkInClub(people);
  await startFurtherGroup(people);

  // Only the server has Ada's picture and its text when it is killed.
  await cleo.close();
  await pastePicture(ada.app, { type: 'image/png' });
  await ada.say('The cake, @Cleo');
  await ada.page.getByRole('article').filter({ hasText: 'The cake' }).locator(SENT_TICK).waitFor();
  await expect.poll(() => cleo.rings().join()).toContain('The cake');
  await ada.close();
  expect(JSON.parse(club.run('status', '--json')).disk.fileBytes).toBeGreaterThan(0);
  await server.kill();
  const disk = club.disk();
  const texts = [
    'Training at six',
    'Surprise party',
    'The cake',
    'I bring candles',
    'Just between us',
  ];
  expect(texts.filter((text) => disk.includes(text))).toEqual(['Training at six']);
  server = await club.start();
  await cleo.visit(ORIGIN);
  await cleo.hasMessage('The cake, @Cleo');
  await seesPicture(cleo.app);
  await cleo.app.saveScreenshots('club-further-group');
  await dan.say('Back again');
  await hasFinal(dan, 'Back again');

  await linkPhone(dan, await newPhone());
  await chooseClubInApp(dan);
  expect([relay.counters.connections, files.requests, dan.complaints]).toEqual([0, [], []]);
  await dan.kill();
  await moveClub(people, server, club);
}

/** The server invites Ada, who names the club. Her phone invites Cleo and Dan. */
async function joinClub({ ada, cleo, dan }, adminLink) {
  await ada.visit(ORIGIN);
  await ada.page.getByLabel(t.invitation.label).waitFor();
  expect(await button(ada, t.start.start.door).count()).toBe(0);
  await join(ada, adminLink, 'Ada');
  await ada.declineRecoveryFile();
  await ada.page.getByText(t.club.name.question).waitFor();
  await ada.app.saveScreenshots('club-first-admin');
  await ada.press(t.club.name.button);
  await ada.page.getByRole('dialog').getByRole('textbox').fill(CLUB);
  await ada.press(t.common.save);
  await ada.page.getByRole('heading', { name: CLUB, exact: true }).waitFor();
  await ada.choose(t.common.more, t.invite.title);
  const url = await ada.scanInvitation();
  expect(url).toContain(INVITATION);
  await join(cleo, url, 'Cleo', ada);
  await ada.page.getByText(t.health.members(2, 2)).waitFor();
  await ada.say('Welcome');
  // The phones are connected only to the server, whose copy is no delivery.
  await ada.page.locator('.tick:is([data-tick=delivered], [data-tick=read])').waitFor();
  await cleo.declineRecoveryFile();
  await cleo.press(english.notifications.accept);
  await cleo.page.getByText(english.notifications.offer).waitFor({ state: 'detached' });

  await dan.joinByLink(url);
  await letIn(ada.app);
  await hasFinal(dan, 'Welcome');
  await button(dan, t.header.invite).click();
  const dansUrl = await dan.page.getByLabel(t.invite.link, { exact: true }).inputValue();
  expect(dansUrl).toContain(INVITATION);
  await dan.page.getByText(t.mailbox.invite.anyTimeAsking).waitFor({ state: 'detached' });
  await dan.saveScreenshots('club-app-invite');
  await dan.page.keyboard.press('Escape');
}

async function chatInTwos({ ada, cleo }) {
  await ada.choose(t.common.more, t.groupInfo.title);
  await ada.page.getByText(t.club.readsAlong).waitFor();
  await ada.press('Cleo', t.direct.write('Cleo'));
  await ada.page.getByRole('heading', { name: t.direct.empty.title('Cleo') }).waitFor();
  await ada.say('Just between us');
  await cleo.press(t.direct.show, t.direct.accept);
  await cleo.hasMessage('Just between us');
  await cleo.say('Not a word');
  await ada.hasMessage('Not a word');
  await hasFinal(cleo.app, 'Not a word');
  await cleo.app.saveScreenshots('club-chat-of-two');
  for (const phone of [ada, cleo]) await select(phone, CLUB);
}

async function talkInClub({ ada, cleo, dan }) {
  await pastePicture(cleo.app, { type: 'image/png' });
  await cleo.say('Our boat');
  for (const app of [ada.app, dan]) await seesPicture(app);
  await cleo.close();
  await ada.say('Training at six, @Cleo');
  await expect.poll(() => cleo.rings().join()).toContain('Ada: Training at six');
  await reads(dan, 'Training at six, @Cleo');
  await dan.saveScreenshots('club-app');
}

async function startFurtherGroup({ ada, cleo }) {
  await ada.tap(ada.page.getByRole('button', { name: t.groups.title }));
  await ada.press(t.common.newGroup);
  await ada.app.openStartForm(t.start.start.door, t.start.groupName);
  await ada.page.getByLabel(t.start.groupName).fill('Surprise party');
  await ada.press(t.start.start.button);
  await ada.page.getByRole('heading', { name: 'Surprise party', exact: true }).waitFor();
  await ada.app.untilOpen();
  await ada.tap(ada.page.getByRole('button', { name: t.header.invite }).first());
  await ada.page.getByText(t.mailbox.explainedOn(HOST)).waitFor();
  await ada.app.saveScreenshots('club-start-group');
  await ada.press(t.invite.create);
  const url = await ada.scanInvitation();
  expect(url).toContain(INVITATION);
  await join(cleo, url, 'Cleo', ada);
  await cleo.say('I bring candles');
  await ada.hasMessage('I bring candles');
}

async function linkPhone(dan, phone) {
  await dan.page.evaluate(() => lockstep.createPairingLink({ medium: 'site' }));
  const offer = () => dan.page.evaluate(async () => (await lockstep.getApp({})).devices.initiator);
  await expect.poll(offer).toHaveProperty('link');
  await phone.page.goto((await offer()).link);
  await phone.press(t.devices.request.yes);
  await expect.poll(offer).toHaveProperty('number');
  await dan.page.evaluate(({ number }) => lockstep.confirmDevice({ number }), await offer());
  await phone.hasMessage('Back again');
  await dan.page.evaluate(() => lockstep.endLinking({}));
  await phone.app.kill();
  await button(dan, t.common.close).click();
}

async function chooseClubInApp(dan) {
  await dan.enterNewGroup('Committee');
  await button(dan, t.header.invite).click();
  await button(dan, t.mailbox.club.use(HOST)).waitFor();
  await dan.saveScreenshots('club-app-choice');
  await button(dan, t.mailbox.club.use(HOST)).click();
  await expect
    .poll(() => dan.page.getByLabel(t.invite.link, { exact: true }).inputValue())
    .toContain(INVITATION);
  await dan.page.keyboard.press('Escape');
  await openMailboxSettings(dan);
  await dan.page.getByText(t.mailbox.files.on).waitFor();
  await dan.saveScreenshots('club-app-mailbox');
  // Only the switch for the DHT may speak of anything public.
  expect(await dan.page.getByRole('dialog').innerText()).not.toMatch(
    /public(?! network)|[0-9a-f]{32}/,
  );
}

/** The server is lost. Ada restores her backup at a fresh one and moves the club, and Cleo follows with an older backup. */
async function moveClub({ ada, cleo }, lost, club) {
  launcher.console.provokes(/^connection-refused .*GONE_ON/, /Content Security Policy/);
  const fresh = await club.startAnother(await freePort());
  const { link } = await fresh.event('admin-invite');
  await select(cleo, CLUB);
  const older = await backUpPage(cleo, `${launcher.folder}/cleo-backup`);
  await ada.visit(ORIGIN);
  await ada.app.untilOpen();
  await select(ada, CLUB);
  await ada.say('Last words');
  await hasFinal(ada.app, 'Last words');
  const backup = await backUpPage(ada, `${launcher.folder}/ada-backup`);
  await ada.visit(`${ORIGIN}/${new URL(link).hash}`);
  await ada.page.getByLabel(t.start.name).press('Enter');
  await ada.page.getByText(t.club.otherServer).waitFor();
  await ada.close();

  await cleo.page.evaluate((aheadMs) => {
    const { now } = Date;
    Date.now = () => now() + aheadMs;
  }, 2 * DAY_MS);
  await lost.kill();
  await button(cleo, t.club.lost.button).waitFor();
  await cleo.app.saveScreenshots('club-server-lost');
  await cleo.close();

  await ada.visit(link);
  await ada.press(t.backup.restore.title);
  await submitBackup(ada, backup);
  await ada.press(t.backup.restore.restart);
  await ada.page.getByText(t.club.move.orNew).waitFor();
  await ada.app.saveScreenshots('club-move-offer');
  await ada.press(t.club.move.button(CLUB));
  await ada.page.getByText(t.club.move.noWayBack).waitFor();
  await ada.press(t.club.move.confirm);
  const notice = ada.page.getByText(t.club.move.running);
  await notice.waitFor();
  await notice.waitFor({ state: 'detached', timeout: 60_000 });
  const { id: leader } = await fresh.statusWhere(
    'it alone votes',
    ({ id, lists, members }) => members.length > 1 && lists.join() === String(id),
  );
  // The used link does not come back with an earlier history entry.
  await ada.page.goBack();
  expect(await ada.page.evaluate(() => location.hash)).toBe('');
  await ada.tap(ada.page.getByRole('navigation').getByText(CLUB, { exact: true }));

  await cleo.visit((await fresh.ask({ cmd: 'invite' })).url);
  await restorePage(cleo, older, t.club.move.restore);
  // A page reopens its group when it follows.
  const status = () =>
    cleo.page.evaluate(
      async () =>
        (await lockstep.getSnapshot({ group: (await lockstep.getApp({})).selected })).status,
    );
  await expect
    .poll(status, { timeout: 60_000 })
    .toMatchObject({ leader, established: true, progress: null });
  await cleo.say('New address');
  for (const { app } of [ada, cleo])
    for (const text of ['Last words', 'New address']) await hasFinal(app, text);
  await cleo.app.saveScreenshots('club-moved');
  await Promise.all([select(ada, 'Cleo'), select(cleo, 'Ada')]);
  await ada.say('Still between us');
  for (const text of ['Just between us', 'Still between us']) await hasFinal(cleo.app, text);
}
