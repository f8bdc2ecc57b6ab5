/** People who call, with false devices, in a club whose server runs in their own network namespace. */
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { expect } from 'vitest';
import { callPanel } from '../../shared/i18n/en/call-panel.ts';
import { t } from '../../shared/i18n/texts.ts';
import { relayUrlOf } from '../../shared/mailbox/club-server.ts';
import { SimulatedInternet } from '../processes/internet.ts';
import { PeerProcess } from '../processes/peer-process.ts';
import { type AppDriver, type AppLauncher, screenshots } from './electron-app.ts';

/** A microphone that beeps, and a camera with a test picture. */
export const FALSE_DEVICES = '--use-fake-device-for-media-stream';

/** WebRTC ignores loopback, and needs a default route. */
export const isInHome: boolean = process.env['LOCKSTEP_TEST_HOME'] === '1';

/** Runs Node with these arguments in a home of the simulated internet, which has no way out. Resolves with its output. */
export async function runInHome(args: readonly string[]): Promise<string> {
  const internet = await SimulatedInternet.open(new Map([[1, 'router']]));
  const [command = '', ...wrap] = internet.wrapOf(1);
  const cwd = fileURLToPath(new URL('../..', import.meta.url));
  const env = { ...process.env, NO_COLOR: '1', LOCKSTEP_TEST_HOME: '1' };
  const output = await new Promise<string>((resolve) => {
    execFile(command, [...wrap, process.execPath, ...args], { cwd, env }, (_, out, errors) =>
      resolve(out + errors),
    );
  });
  await internet.close();
  return output;
}

export const CLUB_ORIGIN = 'http://localhost:8601';

/** The server of the club “Choir”, the link of its first admin, and Ada's app, which has yet to join. */
export async function openChoir(launcher: AppLauncher, env: Record<string, string> = {}) {
  const data = join(launcher.folder, 'club');
  const args = ['--json', '--data', data, '--group-name', 'Choir', '--serve', CLUB_ORIGIN];
  const server = new PeerProcess({ args, home: launcher.folder, env });
  launcher.onClose(async () => void (await server.kill()));
  const { link } = await server.event('admin-invite');
  const state = readFileSync(join(data, 'server', 'server.json'), 'utf8');
  const relay = relayUrlOf({ origin: CLUB_ORIGIN, pass: JSON.parse(state).pass });
  const ada = await launcher.open({
    args: ['--name', 'Ada', '--port', '0', '--mailbox', relay, FALSE_DEVICES],
    env,
  });
  return { ada, link, server };
}

export function press(page: Page, name: string): Promise<void> {
  return page.getByRole('button', { name, exact: true }).last().click();
}

/** Presses these buttons in the app, and returns the call's window. */
export async function openCall(app: AppDriver, ...names: readonly string[]): Promise<Page> {
  const opened = app.electron.waitForEvent('window');
  for (const name of names) await press(app.page, name);
  return opened;
}

/** The buttons that lead into a member's first call. */
export function firstCall(button: string): readonly string[] {
  return [button, callPanel.first.agree];
}

/** A person's tile in a call's panel, in the state that the selector names. */
export function tileOf(page: Page, name: string, selector = '[data-state=connected]') {
  return page.locator(`.call-tile${selector}`).filter({ hasText: name });
}

/** Waits for the sound of this person's microphone, which the panel measures in the decoded sound. */
export function hears(page: Page, name: string): Promise<void> {
  return tileOf(page, name, '[data-speaking=true]').waitFor();
}

export async function showsPicture(page: Page, name: string): Promise<void> {
  const video = tileOf(page, name).locator('video');
  await expect
    .poll(() => video.evaluate((element: HTMLVideoElement) => element.videoWidth))
    .toBeGreaterThan(0);
}

/** Shows the first source that the app's call window offers, which is the whole screen. */
export async function showScreen(window: Page): Promise<void> {
  await press(window, t.calls.screen);
  const picker = window.getByRole('dialog', { name: callPanel.whichScreen });
  await picker.locator('img').first().waitFor();
  await look(window, 'picker');
  expect(await window.getByText(callPanel.showsScreen).count()).toBe(0);
  await picker.getByRole('listitem').first().getByRole('button').click();
}

/** Each tile, with all that it holds, lies within the panel, which needs no scrolling. */
export async function expectTilesWhole(page: Page): Promise<void> {
  const cutOff = await page
    .locator('.call, .call-tiles, .call-tile')
    .evaluateAll((all) =>
      all.filter((one) => one.scrollHeight > one.clientHeight + 1).map((one) => one.className),
    );
  expect(cutOff).toEqual([]);
}

/** An invite for one person, made by the admin whose page this is. */
export function inviteBy(page: Page): Promise<{ readonly link: string }> {
  return page.evaluate(`(async () => {
    const { selected: group } = await lockstep.getApp({});
    return (await lockstep.makeInvite({ group, uses: 1, until: 0 })).value;
  })()`);
}

export async function look(page: Page, step: string): Promise<void> {
  if (screenshots !== null) await page.screenshot({ path: join(screenshots, `call-${step}.png`) });
}
