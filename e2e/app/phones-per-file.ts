/**
 * Per-file fixture: phones as windows of one browser, which is much cheaper than a browser for each. They share no storage.
 * A failed test keeps their screenshots.
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { BrowserWindow } from 'electron';
import { afterEach } from 'vitest';
import { root } from '../../scripts/lib/paths.mjs';
import { AppDriver, WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { launcher } from './launcher-per-file.ts';
import { Phone, PHONE_ARGS } from './phone.ts';

interface PhoneOptions {
  /** The phone stays open after its test, until {@link closePhone}. */
  readonly stays?: boolean;
  /** The folder of its storage; by default a new one. */
  readonly profile?: string;
  /** For the browser, if this phone starts it. */
  readonly args?: readonly string[];
}

let browser: AppDriver | undefined;
let opened = 0;
/** The open phones, and whether they stay. */
const phones = new Map<Phone, boolean>();

/** For the fixtures of browser-peer.ts: their servers and Ada's data then last as long as a phone that stays. */
export function lasting() {
  const data = join(launcher.folder, `ada-${++opened}`);
  mkdirSync(data);
  return { data, onEnd: (end: () => Promise<void>) => launcher.onClose(end) };
}

/** Starts the browser first, unless it is running. */
export async function openPhone(url: string, options: PhoneOptions = {}): Promise<Phone> {
  const { args = [], profile = join(launcher.folder, `phone-${++opened}`), stays } = options;
  if (!browser?.isUp()) browser = await launcher.browse('about:blank', [...PHONE_ARGS, ...args]);
  const page = await openWindow(browser, profile);
  const phone = await Phone.emulate(new AppDriver(browser.electron, profile, page), url);
  phones.set(phone, stays ?? false);
  return phone;
}

/** Opens another tab on this phone. */
export async function openTab({ app }: Phone, url: string): Promise<Page> {
  const tab = await openWindow(app, app.data);
  tab.setDefaultTimeout(WINDOW_TIMEOUT_MS);
  await tab.goto(url, { waitUntil: 'commit' });
  return tab;
}

async function openWindow({ electron }: AppDriver, profile: string): Promise<Page> {
  const opening = electron.waitForEvent('window');
  await electron.evaluate(({ BrowserWindow: Window, session }, path) => {
    const webPreferences = { session: session.fromPath(path) };
    const size = { width: 360, height: 740, useContentSize: true };
    return new Window({ ...size, webPreferences }).loadURL('about:blank');
  }, profile);
  return opening;
}

export async function closePhone(phone: Phone): Promise<void> {
  const { app } = phone;
  if (!phones.delete(phone) || !app.isUp()) return;
  const window = await app.electron.browserWindow(app.page);
  const id = await window.evaluate((own: BrowserWindow) => own.id);
  // A call on the window's handle fails if its page closes before the reply arrives.
  await app.electron.evaluate(
    ({ BrowserWindow: Window }, own) => Window.fromId(own)?.destroy(),
    id,
  );
}

afterEach(async ({ task }) => {
  for (const [at, [phone, stays]] of [...phones].entries()) {
    const name = `${task.name.replaceAll(/\W+/g, '-').slice(0, 80)}-phone-${at + 1}.png`;
    if (task.result?.state === 'fail' && phone.app.isUp())
      await phone.app.page
        .screenshot({ path: join(root, 'test-results', name) })
        .catch(console.log);
    if (!stays) await closePhone(phone);
  }
});
