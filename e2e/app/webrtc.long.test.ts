/** A phone on the site reaches a computer by WebRTC. webrtc-internet.long.test.ts runs the last three tests across routers. */
import { fork } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { sendFileAt } from '../../main/cli/files.ts';
import { SILENT } from '../../main/peer/testing/peers.ts';
import {
  createWebRtcAnswerer,
  type StartWebRtcProcess,
} from '../../main/platform/webrtc/webrtc-runner.ts';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { siteEnglish } from '../../web/site/i18n/en.ts';
import { filesWith } from '../files-with.ts';
import { Cluster } from '../processes/cluster.ts';
import { twoRelays } from '../processes/fixtures/mailbox.ts';
import { finalTexts, groupOnSite, serveSite, shownTexts, WEBRTC_ARGS } from './browser-peer.ts';
import type { AppDriver } from './electron-app.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { Firefox } from './firefox.ts';
import { launcher } from './launcher-per-file.ts';
import { foundWithMailbox, openMailWorld } from './mailbox-steps.ts';
import type { Phone } from './phone.ts';
import { openPhone } from './phones-per-file.ts';
import { button, letIn } from './window-steps.ts';

const FILE_BYTES = 3_000_000;
/** Long enough for a busy machine to write, edit and search before the first message expires. */
const LIFETIME_SECONDS = 60;
const ERASED_WITHIN_MS = 10_000;
/** A known gap (SECURITY.md): a tap that is unanswered just as Chromium writes `localStorage` stays in its file until a compaction. */
const TAPS_FOLDER = '/Local Storage/';
const internet = JSON.parse(process.env['LOCKSTEP_TEST_INTERNET'] ?? 'null') as {
  /** The arguments with which `ip` runs Node in the computer's home. */
  readonly computer: string[];
  readonly stun: string;
} | null;

async function joinAsBen(url: string, host?): Promise<Phone> {
  const phone = await openPhone(url, { args: WEBRTC_ARGS });
  await phone.accept('Ben');
  if (host !== undefined) await letIn(host);
  await phone.app.untilOpen();
  return phone;
}

test.runIf(has('a network interface'))(
  'from the link to the first message, with a file each way, also after a reload',
  async () => {
    const site = await serveSite(launcher, []);
    const { ada, link } = await foundWithMailbox(
      await openMailWorld(launcher, 5, { LOCKSTEP_STUN: 'none' }),
    );
    onTestFinished(() => ada.kill());
    await ada.page.keyboard.press('Escape');
    const phone = await joinAsBen(invitationPageUrl(site.url, link), ada);
    await phone.say('I am in');
    await ada.conversation.getByText('I am in').waitFor();

    // Only a connection carries the whole picture.
    await pastePicture(phone.app, { type: 'image/png' });
    await phone.say('');
    await expect.poll(() => pictureSizes(ada)).toEqual(['1200 × 800']);
    await phone.app.page.reload();
    await pastePicture(ada, { type: 'image/jpeg' });
    await ada.composer.press('Enter');
    await expect.poll(() => pictureSizes(phone.app)).toEqual(['1200 × 800', '1200 × 800']);
  },
);

test.runIf(has('a network interface'))(
  'a headless peer connects a phone with the rest of its group',
  async () => {
    const site = await serveSite(launcher, []);
    const relays = (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]);
    const group = new Cluster();
    onTestFinished(() => group.close());
    const ada = await group.startPeer(1, relays, { env: { LOCKSTEP_STUN: 'none' } });
    const cleo = await group.startPeer(2, ['--invite', await ada.invite()]);
    await ada.statusWhere('each commit needs the other peer', ({ voters }) => voters.length === 2);
    const phone = await joinAsBen(invitationPageUrl(site.url, await ada.invite()));
    await phone.say('I am in');
    await cleo.until('the phone’s text is final', () => cleo.texts().includes('I am in'));

    const path = join(launcher.folder, 'route.bin');
    writeFileSync(path, new Uint8Array(FILE_BYTES).fill(7));
    await cleo.say({ cmd: 'send', file: path, text: 'Welcome' });
    await phone.app.conversation.getByRole('button', { name: t.files.save }).waitFor();
    await phone.app.conversation.locator('[data-seq]').filter({ hasText: 'Welcome' }).waitFor();

    await phone.suspend(true);
    cleo.send({ cmd: 'send', text: 'without the phone' });
    await ada.until('it is final', () => ada.texts().includes('without the phone'));
    await phone.suspend(false);
    await phone.app.conversation.getByText('without the phone').waitFor();
  },
);

/** Texts that are nowhere else, and that a database's compression leaves as they are. */
function newSecrets() {
  const names = ['caption', 'edited', 'fileName', 'fileContent'];
  return Object.fromEntries(names.map((name) => [name, randomBytes(12).toString('hex')]));
}

async function setTimer(admin: AppDriver): Promise<void> {
  const { page } = admin;
  await admin.chooseInGroupMenu(t.groupInfo.title);
  await button(admin, t.timer.change).click();
  await page.getByRole('radio', { name: t.timer.own }).check();
  await page.getByLabel(t.timer.ownLabel, { exact: true }).fill(`${LIFETIME_SECONDS} s`);
  await button(admin, t.timer.save).click();
  await page.getByRole('dialog', { name: t.timer.title }).waitFor({ state: 'hidden' });
  await page.keyboard.press('Escape');
}

async function chooseFor(app: AppDriver, text: string, name: string): Promise<void> {
  await app.conversation.getByText(text).click({ button: 'right' });
  await app.page.getByRole('menuitem', { name }).click();
}

/** Sends a file with a caption, and edits that. */
async function writeSecrets(app: AppDriver, { caption, edited, fileContent, fileName }) {
  const file = { name: fileName, mimeType: '', buffer: Buffer.from(fileContent) };
  await app.page.locator('input[type=file]').first().setInputFiles(file);
  await button(app, t.files.takeOff(fileName)).waitFor();
  await app.composer.fill(caption);
  // A person types for so long that the draft is saved.
  await expect.poll(() => filesWith(app.data, caption)).not.toEqual([]);
  await button(app, t.composer.send).click();
  await expect.poll(() => app.messages('final')).toContain(caption);
  await chooseFor(app, caption, t.message.edit);
  await app.composer.fill(edited);
  await button(app, t.composer.send).click();
}

/** Names each secret that is in the window's document, or in a file of its folder. */
async function tracesAt(app: AppDriver, secrets: Record<string, string>): Promise<string[]> {
  const screen = await app.page.content();
  return Object.entries(secrets).flatMap(([name, secret]) => [
    ...(screen.includes(secret) ? [`${name} (shown)`] : []),
    ...filesWith(app.data, secret).map((path) => `${name} in ${path}`),
  ]);
}

test.runIf(has('a network interface'))(
  'what disappears leaves both screens, the app’s folder and the browser’s profile',
  { timeout: 300_000 },
  async () => {
    const site = await serveSite(launcher, []);
    const world = await openMailWorld(launcher, 5, { LOCKSTEP_STUN: 'none' });
    // The name chooses the data folder, and Ada's has the group of the test before.
    const { ada, link } = await foundWithMailbox(world, 'Adele');
    onTestFinished(() => ada.kill());
    await ada.page.keyboard.press('Escape');
    const phone = await joinAsBen(invitationPageUrl(site.url, link), ada);
    const ben = phone.app;
    await phone.say('This stays');
    await expect.poll(() => ada.messages('final')).toEqual(['This stays']);
    await setTimer(ada);
    await ben.conversation.getByText(t.timer.time(LIFETIME_SECONDS)).waitFor();

    const [adas, bens] = [newSecrets(), newSecrets()];
    await writeSecrets(ada, adas);
    await writeSecrets(ben, bens);
    await chooseFor(ben, adas.edited, '👍');
    for (const app of [ada, ben]) {
      await expect
        .poll(() => shownTexts({ app }))
        .toEqual(['This stays', adas.edited, bens.edited]);
      await app.conversation.locator('.reaction').waitFor();
      for (const secret of [adas, bens].flatMap(Object.values))
        await expect.poll(() => filesWith(app.data, secret)).not.toEqual([]);
    }

    const expiries = await ada.page.evaluate(async () => {
      const { selected: group } = await lockstep.getApp({});
      const { conversation } = await lockstep.getSnapshot({ group });
      return conversation.rows.flatMap(({ expiresAt }) => expiresAt ?? []);
    });
    expect(expiries).toHaveLength(2);
    for (const [at, secrets] of [adas, bens].entries()) {
      const timeout = expiries[at] + ERASED_WITHIN_MS - Date.now();
      const traces = async () => [
        ...(await tracesAt(ada, secrets)),
        ...(await tracesAt(ben, secrets)).filter(
          (trace) => secrets === adas || !trace.includes(TAPS_FOLDER),
        ),
      ];
      await expect.poll(traces, { interval: 1_000, timeout }).toEqual([]);
    }
    for (const app of [ada, ben]) expect(await shownTexts({ app })).toEqual(['This stays']);

    // The page's weekly key is in one file of OPFS, from where it can be erased.
    const [keyFile] = filesWith(ben.data, '{"keys":[{"secret"');
    const [{ secret }] = JSON.parse(readFileSync(keyFile, 'utf8')).keys;
    expect(filesWith(ben.data, secret)).toEqual([expect.stringContaining('File System')]);
  },
);

// Without routers these tests are not defined, so that they don't count as skipped.
if (internet !== null) describe('across routers', acrossRouters);

function acrossRouters(): void {
  /** Only the process with the peer connections is in the other home, since the relays carry everything else. */
  const startAtHome: StartWebRtcProcess = (program, args, { onEvent, onExit }) => {
    const child = fork(program, args, {
      execPath: 'ip',
      execArgv: internet?.computer,
      serialization: 'advanced',
    });
    child.on('exit', onExit).on('message', onEvent);
    onTestFinished(() => void child.kill());
    return {
      post: (command) => void child.send(command, () => undefined),
      kill: () => void child.kill(),
    };
  };

  async function openGroup() {
    const stunServers = [internet?.stun ?? ''];
    const webRtc = createWebRtcAnswerer(stunServers, startAtHome, SILENT);
    const { ada, url } = await groupOnSite(launcher, { stunServers, webRtc });
    const welcome = async (): Promise<void> => {
      await expect.poll(() => finalTexts(ada)).toEqual(['I am in']);
      const path = join(launcher.folder, 'route.bin');
      writeFileSync(path, new Uint8Array(FILE_BYTES).fill(7));
      await sendFileAt(ada, path, { text: 'Welcome', onWarning: () => undefined });
    };
    const isConnected = () => ada.status().peers.some(({ connected }) => connected);
    return { ada, isConnected, url, welcome };
  }

  async function talk() {
    const { isConnected, url, welcome } = await openGroup();
    const phone = await joinAsBen(url);
    await phone.say('I am in');
    await welcome();
    return { isConnected, phone };
  }

  test('Firefox joins, gets a file, and has it after a reload without the computer', async () => {
    const { ada, isConnected, url, welcome } = await openGroup();
    const firefox = await Firefox.open(launcher.folder, url);
    await firefox.untilNextPage(() => firefox.enter(siteEnglish.invitation.name, 'Ben'));
    await firefox.see('*[@role="log"]', t.conversation.title);
    await firefox.enter(t.composer.field, 'I am in');
    await welcome();
    await firefox.see('button', t.files.save);
    expect(isConnected()).toBe(true);
    await ada.close();
    await firefox.reload();
    await firefox.read('I am in');
    await firefox.see('button', t.files.save);
  });

  test('connects', async () => {
    const { isConnected, phone } = await talk();
    await phone.app.conversation.getByRole('button', { name: t.files.save }).waitFor();
    expect(isConnected()).toBe(true);
  });

  test('falls back to the mailbox, and says that files need a connection', async () => {
    const { isConnected, phone } = await talk();
    await phone.app.conversation.getByText(t.delivery.download.needsConnection).waitFor();
    await phone.app.saveScreenshots('browser-needs-connection');
    expect(isConnected()).toBe(false);
  });
}
