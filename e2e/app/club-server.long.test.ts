/**
 * Three phones and the app use a club server, on the simulated internet, which has no way out. The file runs itself once more inside the
 * members' network namespace.
 */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { ringsAt } from '../../main/peer/push/testing/phones.ts';
import { MockPushService } from '../../main/platform/web-push/testing/mock-push-service.ts';
import { startTestFileServer } from '../../main/server/testing/test-file-server.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { t } from '../../shared/i18n/texts.ts';
import { english } from '../../web/peer/i18n/en.ts';
import { SimulatedInternet } from '../processes/internet.ts';
import { shownTexts } from './browser-peer.ts';
import { openClub } from './club-behind-caddy.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { launcher } from './launcher-per-test.ts';
import { SENT_TICK } from './mailbox-steps.ts';
import { mockPushManager } from './mock-push-manager.ts';
import { Phone, scanCode } from './phone.ts';

const [SERVER, MEMBERS] = [1, 2];
const HOST = `45.0.${SERVER}.2`;
const ORIGIN = `https://${HOST}`;
const INVITATION = `${ORIGIN}/join/#lockstep://join?`;
const JOURNEY_MS = 480_000;
const serverWrap = process.env['LOCKSTEP_TEST_INTERNET'];

test.runIf(has('root on Linux'))(
  'one command behind Caddy is all that a club needs',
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
const seesPicture = (app) => expect.poll(() => pictureSizes(app)).toEqual(['1200 × 800']);

async function openPhone(service) {
  const phone = await Phone.open(launcher, 'about:blank', [
    `--host-resolver-rules=MAP * 127.0.0.1, EXCLUDE ${HOST}`,
    '--ignore-certificate-errors',
  ]);
  const { page } = phone.app;
  const endpoints = [];
  await mockPushManager(page, service, endpoints);
  return Object.assign(phone, {
    page,
    press: (name) => phone.tap(button(phone.app, name)),
    rings: () => endpoints.flatMap((endpoint) => ringsAt(service, { endpoint })).join(),
    close: () => page.goto('about:blank'),
  });
}

async function join(phone, url, name) {
  await phone.page.goto(url);
  await phone.join(name);
  await phone.app.conversation.locator('[data-seq]').first().waitFor();
}

/** Reads the open invite dialog's QR code, and closes the dialog. */
async function scanInvitation(phone) {
  await phone.tap(phone.page.getByText(t.phones.showCode));
  const url = await scanCode(phone.app);
  expect(url).toContain(INVITATION);
  await phone.page.keyboard.press('Escape');
  return url;
}

async function journey() {
  const service = await MockPushService.start(`45.0.${MEMBERS}.2`);
  const club = await openClub(launcher, ORIGIN, JSON.parse(serverWrap));
  let server = await club.start();
  const [ada, ben, cleo] = [
    await openPhone(service),
    await openPhone(service),
    await openPhone(service),
  ];
  // These stand in for the app's default servers.
  const [relay, files] = [await startTestRelay(), await startTestFileServer()];
  for (const { close } of [relay, files]) onTestFinished(close);
  const dan = await launcher.open({
    args: ['--name', 'Dan', '--port', '0', '--mailbox', relay.url, '--file-server', files.url],
    env: { NODE_EXTRA_CA_CERTS: club.certificate },
  });
  const people = { ada, ben, cleo, dan };

  await joinClub(people, (await server.event('admin-invite')).link);
  expect(
    club
      .run('members')
      .match(/admin\t.*/g)
      .toSorted(),
  ).toEqual(['admin\tAda', 'admin\tServer']);
  await server.statusWhere(
    'the phones are connected',
    ({ peers }) => peers.filter(({ connected }) => connected).length === 3,
  );
  await talkInClub(people);
  await chatInTwos(people);
  await startFurtherGroup(people);

  // Only the server has Ada's picture and its text when it is killed.
  await Promise.all([ben.close(), cleo.close()]);
  await pastePicture(ada.app, { type: 'image/png' });
  await ada.say('The cake, @Cleo');
  await ada.page.getByRole('article').filter({ hasText: 'The cake' }).locator(SENT_TICK).waitFor();
  await expect.poll(cleo.rings).toContain('The cake');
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
  await cleo.page.goto(ORIGIN);
  await reads(cleo.app, 'The cake, @Cleo');
  await seesPicture(cleo.app);
  await cleo.app.saveScreenshots('club-further-group');
  await dan.say('Back again');
  await dan.conversation.locator('[data-seq]').getByText('Back again').waitFor();

  await cleo.close();
  await linkPhone(dan, await openPhone(service));
  await chooseClubInApp(dan);
  expect([relay.counters.connections, files.requests, dan.complaints]).toEqual([0, [], []]);
}

/** The server invites Ada, her phone invites Ben and Dan, and Dan's app invites Cleo. */
async function joinClub({ ada, ben, cleo, dan }, adminLink) {
  await ada.page.goto(ORIGIN);
  await ada.page.getByLabel(t.invitation.label).waitFor();
  expect(await button(ada, t.start.start.door).count()).toBe(0);
  await join(ada, adminLink, 'Ada');
  await ada.app.saveScreenshots('club-first-admin');
  await ada.press(t.common.more);
  await ada.tap(ada.page.getByRole('menuitem', { name: t.header.invite }));
  const url = await scanInvitation(ada);
  await dan.joinByLink(url);
  await join(ben, url, 'Ben');
  await button(dan, t.header.invite).click();
  const dansUrl = await dan.page.getByLabel(t.invite.link, { exact: true }).inputValue();
  expect(dansUrl).toContain(INVITATION);
  await dan.page.getByText(t.mailbox.invite.anyTime).waitFor({ state: 'detached' });
  await dan.saveScreenshots('club-app-invite');
  await dan.page.keyboard.press('Escape');
  await join(cleo, dansUrl, 'Cleo');
}

async function talkInClub({ ada, ben, cleo, dan }) {
  await cleo.press(english.notifications.accept);
  await cleo.page.getByText(english.notifications.offer).waitFor({ state: 'detached' });
  await pastePicture(cleo.app, { type: 'image/png' });
  await cleo.say('Our boat');
  for (const app of [ada.app, ben.app, dan]) await seesPicture(app);
  await cleo.close();
  await ada.say('Training at six, @Cleo');
  await expect.poll(cleo.rings).toContain('Ada: Training at six');
  await reads(dan, 'Training at six, @Cleo');
  await dan.saveScreenshots('club-app');
}

async function chatInTwos({ ada, ben }) {
  await ben.press(t.common.more);
  await ben.tap(ben.page.getByRole('menuitem', { name: t.groupInfo.title, exact: true }));
  await ben.press('Ada');
  await ben.press(t.direct.write('Ada'));
  await ben.page.getByRole('heading', { name: t.direct.empty.title('Ada') }).waitFor();
  await ben.say('Just between us');
  await ada.press(t.direct.show);
  await ada.press(t.direct.accept);
  await reads(ada.app, 'Just between us');
  await ada.say('Not a word');
  await reads(ben.app, 'Not a word');
  await ben.app.saveScreenshots('club-chat-of-two');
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
  await ada.page.getByText(t.mailbox.club.explained(HOST)).waitFor();
  await ada.app.saveScreenshots('club-start-group');
  await ada.press(t.invite.create);
  await join(cleo, await scanInvitation(ada), 'Cleo');
  await cleo.say('I bring candles');
  await reads(ada.app, 'I bring candles');
}

async function linkPhone(dan, phone) {
  await dan.page.evaluate(() => lockstep.createPairingLink({ medium: 'site' }));
  const offer = () => dan.page.evaluate(async () => (await lockstep.getApp({})).devices.initiator);
  await expect.poll(offer).toHaveProperty('link');
  await phone.page.goto((await offer()).link);
  await phone.press(t.devices.request.yes);
  await expect.poll(offer).toHaveProperty('number');
  await dan.page.evaluate(({ number }) => lockstep.confirmDevice({ number }), await offer());
  await reads(phone.app, 'Back again');
  await dan.page.evaluate(() => lockstep.endLinking({}));
  await phone.close();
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
  await dan.chooseInGroupMenu(t.mailbox.settings);
  await dan.page.getByText(t.mailbox.files.on).waitFor();
  await dan.saveScreenshots('club-app-mailbox');
  expect(await dan.page.getByRole('dialog').innerText()).not.toMatch(/public|[0-9a-f]{32}/);
}
