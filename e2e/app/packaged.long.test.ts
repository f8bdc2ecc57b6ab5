/**
 * Smoke tests of the packaged executable, never of dist/. Repackages the app if the build is newer. The package has
 * Node's inspector disabled, so the tests attach through Chromium's debugging port.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { openLocalDht, type LocalDht } from '../../main/platform/network/testing/local-dht.ts';
import { startTestRelay, type TestRelay } from '../../main/server/testing/test-relay.ts';
import { openDisplay } from '../../scripts/lib/display.mjs';
import { projectNode, root } from '../../scripts/lib/paths.mjs';
import { capture } from '../../scripts/lib/processes.mjs';
import { fingerprint, targets } from '../../scripts/lib/freshness.mjs';
import { findElectron } from '../../scripts/set-up/electron-runtime.mjs';
import { t } from '../../shared/i18n/texts.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { teachingEnglish as protocol } from '../../teaching/i18n/en.ts';
import { packagesIn } from '../bundled-packages.ts';
import { joinOnSite, serveSite } from './browser-peer.ts';
import { AppLauncher, WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { pastePicture, pictureSizes } from './file-steps.ts';
import { ISOLATED_ENV } from '../setup/isolated-env.ts';
import { startUpdateServer, type FakeUpdateServer } from './fake-update-server.ts';

const packLimitMs = 180_000;
const output = join(root, 'release', findElectron()?.kind === 'stand-in' ? 'not-for-release' : '');

let folder: string;
let program: ChildProcess | null = null;
let display: Awaited<ReturnType<typeof openDisplay>>;
/** The standard error of the program so far. */
let complaints = '';
let browser: Browser | null = null;
let network: LocalDht;
let relays: readonly TestRelay[];
let releases: FakeUpdateServer;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-packed-'));
  display = await openDisplay();
  network = await openLocalDht();
  relays = await Promise.all(Array.from({ length: 5 }, () => startTestRelay()));
  releases = await startUpdateServer(folder);
  await packIfStale();
  writeFileSync(releaseSettings(), releases.settings);
}, packLimitMs + WINDOW_TIMEOUT_MS);

afterAll(async () => {
  await browser?.close();
  if (program !== null && program.exitCode === null && program.signalCode === null) {
    const ended = new Promise((resolve) => program?.once('exit', resolve));
    program.kill('SIGKILL');
    await ended;
  }
  await display.close();
  await network.close();
  await Promise.all(relays.map((relay) => relay.close()));
  releases.close();
  rmSync(releaseSettings(), { force: true });
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

test('the packaged program opens and offers to join a group', async () => {
  const page = await openPacked();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.getByRole('button', { name: t.start.invite.door }).waitFor();
  expect({ errors, title: await page.title(), address: new URL(page.url()).protocol }).toEqual({
    errors: [],
    title: expect.stringContaining('Lockstep'),
    address: expect.not.stringMatching(/^(?:file|https?):/),
  });
  // The SQLite addon loads from the package: a group can be started on it.
  await page.getByRole('button', { name: t.start.start.door }).click();
  await page.getByLabel(t.start.name).fill('Ada');
  await page.getByRole('button', { name: t.start.start.button, exact: true }).click();
  await page.getByRole('textbox', { name: t.composer.field }).waitFor();
  // So do HyperDHT's addons: the peer announces itself on a small test DHT.
  await page.getByRole('button', { name: t.invite.title }).click();
  await page.getByRole('button', { name: t.reach.yes }).click();
  const link = page.getByLabel(t.invite.link, { exact: true });
  await expect.poll(() => link.inputValue()).toMatch(/\.dht\.alt:1/);
});

test.runIf(has('a network interface'))('a phone on the site connects to it by WebRTC', async () => {
  const page = browser?.contexts()[0]?.pages()[0];
  const launcher = new AppLauncher();
  onTestFinished(() => launcher.close());
  const site = await serveSite(launcher, []);
  await page?.getByText(t.mailbox.invite.anyTimeAsking, { exact: true }).waitFor();
  const link = await page?.getByLabel(t.invite.link, { exact: true }).inputValue();
  const phone = await joinOnSite(
    launcher,
    invitationPageUrl(site.url, link ?? ''),
    page && { page },
  );
  // Only a connection carries the whole picture.
  await pastePicture(phone.app, { type: 'image/png' });
  await phone.say('');
  await expect
    .poll(() => pictureSizes({ conversation: page?.locator('[role=log]') }))
    .toEqual(['1200 × 800']);
});

test('the package lists all its third-party components', () => {
  const licences = readFileSync(join(resources(), 'licences.txt'), 'utf8');
  const named = [
    ...['main', 'preload', 'renderer'].flatMap(packagesIn),
    ...['libsodium', 'SQLite', 'dictionary-de', 'dictionary-en', 'dictionary-en-gb'],
  ];
  expect(named).toEqual(expect.arrayContaining(['hyperdht', 'react']));
  expect(named.filter((name) => !licences.includes(`\n${name}`))).toEqual([]);
  expect(licences).toContain('GNU GENERAL PUBLIC LICENSE');
});

test('its lab starts three peers, though the package runs no plain Node', async () => {
  const page = browser?.contexts()[0]?.pages()[0];
  // The invite is still open.
  await page?.keyboard.press('Escape');
  await page?.getByRole('button', { name: t.common.newGroup, exact: true }).click();
  const [lab] = await Promise.all([
    page?.context().waitForEvent('page'),
    page?.getByRole('button', { name: t.inspector.tryIt }).click(),
  ]);
  const heads = lab?.locator('.lane-head');
  const cleo = heads?.filter({ hasText: 'Cleo' });
  await cleo?.getByText(protocol.doing('leads', null), { exact: true }).waitFor();
  await expect.poll(() => heads?.count()).toBe(3);
});

// On other systems an update is an installer.
test.runIf(has('Linux'))('a new version starts with a click', async () => {
  const page = browser?.contexts()[0]?.pages()[0];
  const ended = new Promise((resolve) => {
    program?.once('exit', (code, signal) => resolve(signal ?? code));
  });
  await page?.getByRole('button', { name: t.update.line(releases.version) }).click();
  await page?.getByText('Everything is faster.').waitFor();
  await page?.getByRole('button', { name: t.update.restart }).click();
  expect(await ended, complaints).toBe(0);
  await expect.poll(() => releases.hasStarted()).toBe(true);
});

async function packIfStale(): Promise<void> {
  const stamp = join(output, '.packed-from');
  const wanted = targets.map(fingerprint).join('\n');
  if (existsSync(executable()) && existsSync(stamp) && readFileSync(stamp, 'utf8') === wanted) {
    return;
  }
  rmSync(stamp, { force: true });
  const packed = await capture(projectNode, [join(root, 'scripts', 'pack.mjs'), '--dir'], {
    limitMs: packLimitMs,
  });
  expect(packed.code, packed.output).toBe(0);
  expect(packed.output).toContain(executable());
  writeFileSync(stamp, wanted);
}

/** The file that a person would double-click. */
function executable(): string {
  if (process.platform === 'darwin') {
    const arch = process.arch === 'arm64' ? 'mac-arm64' : 'mac';
    return join(output, arch, 'Lockstep.app', 'Contents', 'MacOS', 'Lockstep');
  }
  if (process.platform === 'win32') return join(output, 'win-unpacked', 'Lockstep.exe');
  return join(output, 'linux-unpacked', 'lockstep-desktop');
}

/** The folder of the package that holds its other files. */
function resources(): string {
  const names = process.platform === 'darwin' ? ['..', 'Resources'] : ['resources'];
  return join(dirname(executable()), ...names);
}

/** Only a build with an update URL has this file. */
function releaseSettings(): string {
  return join(resources(), 'app-update.yml');
}

async function openPacked(): Promise<Page> {
  const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  program = spawn(
    executable(),
    [
      ...[...asRoot, '--lang=en-US', '--remote-debugging-port=0'],
      ...['--data', join(folder, 'data')],
      ...relays.flatMap(({ url }) => ['--mailbox', url]),
      ...network.bootstrap.flatMap((node) => ['--bootstrap', node]),
    ],
    {
      env: {
        ...process.env,
        ...display.env,
        LOCKSTEP_HOME: join(folder, 'home'),
        ...ISOLATED_ENV,
        LOCKSTEP_STUN: 'none',
        APPIMAGE: releases.program,
        XDG_CACHE_HOME: join(folder, 'cache'),
      },
      stdio: ['ignore', 'ignore', 'pipe'],
    },
  );
  browser = await chromium.connectOverCDP(await debuggingAddress(program));
  const [context] = browser.contexts();
  if (context === undefined) throw new Error('The program has no browser context.');
  context.setDefaultTimeout(WINDOW_TIMEOUT_MS);
  return context.pages()[0] ?? (await context.waitForEvent('page'));
}

/** Chromium prints its debugging address on stderr. */
function debuggingAddress(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(
      () => reject(new Error(`No debugging port:\n${complaints}`)),
      WINDOW_TIMEOUT_MS,
    );
    child.stderr?.setEncoding('utf8').on('data', (more: string) => {
      complaints += more;
      const address = /DevTools listening on (\S+)/.exec(complaints)?.[1];
      if (address === undefined) return;
      clearTimeout(timer);
      resolve(address);
    });
    child.once('exit', (code) => {
      clearTimeout(timer);
      reject(new Error(`The program ended with ${code}:\n${complaints}`));
    });
  });
}
