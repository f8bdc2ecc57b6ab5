/** The app and its operating system, with fake services: links, second instances, the tray, notifications, autostart and sleep. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, onTestFinished, test } from 'vitest';
import { has, needs } from '../../main/platform/testing/needs.ts';
import { missingDesktop } from '../../scripts/set-up/system-libraries.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { FakeDbusService } from './fake-dbus-service.ts';
import { freePort } from '../free-port.ts';
import type { AppDriver } from './electron-app.ts';
import { cluster, launcher } from './launcher-per-test.ts';
import { ANY_NUMBER, like } from './text-patterns.ts';
import { button } from './window-steps.ts';

const missing = missingDesktop().map(([name]) => name);
const canPlay = has('Linux') && needs(missing.join(' '), missing.length === 0);

/** It ends after the test's apps. */
function startService(file: string): FakeDbusService {
  const service = new FakeDbusService(file);
  onTestFinished(() => service.close());
  return service;
}

function closeWindow({ electron }: AppDriver): Promise<void> {
  return electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
}

/**
 * Playwright emulates focus even in a hidden window. The renderer would mark messages as read there, which withdraws the group's
 * notification. This makes it lose the focus while hidden, as it does without Playwright.
 */
function blurWhileHidden({ electron }: AppDriver): Promise<void> {
  return electron.evaluate(({ BrowserWindow }) => {
    const [window] = BrowserWindow.getAllWindows();
    const dispatch = (type: 'blur' | 'focus') =>
      void window.webContents.executeJavaScript(
        `document.hasFocus = () => ${type === 'focus'}; dispatchEvent(new Event('${type}'))`,
      );
    window.on('hide', () => dispatch('blur')).on('show', () => dispatch('focus'));
  });
}

function isVisible({ electron }: AppDriver): Promise<boolean | undefined> {
  return electron.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible());
}

test.runIf(canPlay)(
  'an app takes links from the system, joins and notifies from the tray, and autostarts',
  async () => {
    const desktop = startService('fake-desktop.py');
    const env = {
      DBUS_SESSION_BUS_ADDRESS: await desktop.address(),
      XDG_CONFIG_HOME: join(launcher.folder, 'config'),
    };
    const inviter = await cluster.startPeer(1, ['--name', 'Ben', '--group-name', 'Lake weekend']);
    inviter.send({ cmd: 'send', text: 'Who comes?' });
    const [first, second] = [await inviter.invite(), await inviter.invite({ uses: 2 })];
    await inviter.quit();

    // The OS passes the link, and it does not appear in the process list.
    const who = ['--id', '2', '--name', 'Ada', '--host', '127.0.0.1'];
    const args = [first, ...who, '--port', String(await freePort())];
    const app = await launcher.open({ args, env });
    const invitation = app.page.getByLabel(t.invitation.label);
    await button(app, t.invitation.another).click();
    expect(await invitation.inputValue()).toBe(first);
    const { stdout } = spawnSync('ps', ['-ww', '-eo', 'args']);
    expect(stdout.toString()).toContain('lockstep');
    expect(stdout.toString()).not.toContain(first.slice(-40));

    // A second instance on the same folder forwards its link and exits.
    expect(await launcher.startAgain(app, [second])).toBe(0);
    await button(app, t.invitation.another).click();
    expect(await invitation.inputValue()).toBe(second);

    // The user closes the window while no member is online, and is notified on admission.
    await app.joinByLink(second);
    await app.page.getByText(t.joining.needed.computer('Ben')).waitFor();
    await app.say('Hello, this is Ada.');
    await app.page.getByText(t.delivery.sending).waitFor();
    await app.saveScreenshots('waiting-at-the-door');
    await desktop.until(/^icon /);
    await blurWhileHidden(app);
    await closeWindow(app);
    await desktop.until(like(`notification ${ANY_NUMBER} ${t.joining.stillRunning.title} |`));
    expect([app.isUp(), await isVisible(app)]).toEqual([true, false]);

    const ben = await cluster.startPeer(1);
    const admitted = await desktop.until(like(`Lake weekend | ${t.joining.isIn}`));
    // The notification outlasts the arrival of the history in the hidden window.
    const talk = ['Who comes?', 'Hello, this is Ada.'];
    await expect.poll(() => app.messages('final')).toEqual(talk);
    desktop.writeLine(`click ${admitted.split(' ')[1]}`);
    await expect.poll(() => isVisible(app)).toBe(true);

    // A click leads from another screen to the notification's group.
    await button(app, t.common.newGroup).click();
    await closeWindow(app);
    const explained = await desktop.until(
      like(`notification ${ANY_NUMBER} ${t.notifications.stillRunning.title} |`),
    );
    expect([app.isUp(), await isVisible(app)]).toEqual([true, false]);
    desktop.writeLine(`click ${explained.split(' ')[1]}`);
    await expect.poll(() => isVisible(app)).toBe(true);
    await closeWindow(app);
    await expect.poll(() => isVisible(app)).toBe(false);

    ben.send({ cmd: 'send', text: 'Who <b>drives</b>?' });
    const said = await desktop.until(/Lake weekend \| Ben: Who ‹b>drives‹\/b>\?$/);
    await expect.poll(async () => (await ben.status()).voters).toEqual([1, 2]);
    desktop.writeLine(`click ${said.split(' ')[1]}`);
    await expect.poll(() => isVisible(app)).toBe(true);
    await expect.poll(() => app.messages('final')).toEqual([...talk, 'Who <b>drives</b>?']);

    await app.page.evaluate(async () => {
      const { settings } = await window.lockstep.getApp({});
      await window.lockstep.saveSettings({ ...settings, keepRunning: false, alwaysOn: true });
    });
    const file = join(env.XDG_CONFIG_HOME, 'autostart', 'lockstep.desktop');
    expect(readFileSync(file, 'utf8')).toMatch(`"--data" "${app.data}" "--hidden"\n`);
    await app.electron.evaluate(({ app: itself }) => itself.quit()).catch(() => undefined);
    await expect.poll(() => app.isUp()).toBe(false);
    await expect.poll(async () => (await ben.status()).voters).toEqual([1]);

    desktop.clearOutput();
    const hidden = await launcher.open({ data: app.data, args: ['--hidden'], env });
    await hidden.untilOpen();
    await desktop.until(/^icon /);
    expect(await isVisible(hidden)).toBe(false);
    expect(await launcher.startAgain(hidden, [])).toBe(0);
    await expect.poll(() => isVisible(hidden)).toBe(true);

    // SIGTERM leaves the group too.
    await expect.poll(async () => (await ben.status()).voters).toEqual([1, 2]);
    expect(await hidden.terminate()).toBe(0);
    await expect.poll(async () => (await ben.status()).voters).toEqual([1]);
  },
);

test.runIf(canPlay)(
  'the app stays connected while its renderer crashes, leaves before suspend, and resumes with the same window',
  async () => {
    const logind = startService('fake-logind.py');
    const env = { DBUS_SYSTEM_BUS_ADDRESS: await logind.address() };
    const one = await cluster.startPeer(1);
    const invite = await one.invite();
    const [port, debugging] = [await freePort(), await freePort()];
    const who = ['--id', '4', '--name', 'Ada', '--host', '127.0.0.1', '--port', String(port)];
    // An attached debugger would prevent the reload, and Chromium disconnects it before suspend.
    const app = await launcher.openDetached(debugging, [...who, '--invite', invite], env);
    const listed = async () => (await one.status()).voters;
    await expect.poll(listed).toEqual([1, 4]);

    await expect.poll(() => app.text()).toContain(t.health.members(2, 2));
    const { epoch } = await one.statusWhere('Ada leads', (is) => is.leader === 4 && is.established);
    // A failed query gives 0, which would kill the test's own process group.
    let renderer = 0;
    await expect.poll(async () => (renderer = await app.rendererPid())).toBeGreaterThan(0);
    process.kill(renderer, 'SIGKILL');
    await expect.poll(() => app.rendererPid()).not.toBe(renderer);
    await expect.poll(() => app.text()).toContain(t.health.members(2, 2));
    expect(await one.status()).toMatchObject({ epoch, leader: 4 });

    const write = async (page: Page) => {
      const field = page.getByRole('textbox', { name: t.composer.field });
      await field.fill('half a thought');
      return field.evaluate((element) => (element.id = 'before-the-sleep'));
    };
    await expect.poll(() => app.onPage('', write)).toBe('before-the-sleep');
    await logind.until(/^locked sleep Lockstep$/);

    logind.writeLine('sleep');
    await logind.until(/^released sleep Lockstep$/);
    app.freeze(true);
    // One of two voters cannot remove the other on a timeout, so this change proves a graceful leave.
    await expect.poll(listed).toEqual([1]);
    one.send({ cmd: 'send', text: 'Sleep well' });
    await one.until('the message is final', () => one.texts().length === 1);

    app.freeze(false);
    logind.writeLine('wake');
    await expect.poll(listed).toEqual([1, 4]);
    await expect.poll(() => app.text()).toContain('Sleep well');
    const sameField = (page: Page) => page.locator('#before-the-sleep').inputValue();
    await expect.poll(() => app.onPage('', sameField)).toBe('half a thought');

    await logind.until(/^locked sleep Lockstep$/);
    logind.writeLine('shut down');
    await expect.poll(() => app.isUp()).toBe(false);
    await expect.poll(listed).toEqual([1]);
  },
);
