/**
 * Playwright driver for the built Electron app. It locates elements by accessible name, takes texts from the i18n
 * catalogue, waits only for conditions, and ends every process that it starts.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  _electron,
  type Browser,
  chromium,
  type ConsoleMessage,
  type ElectronApplication,
  type Locator,
  type Page,
} from '@playwright/test';
import { expect } from 'vitest';
import { openDisplay } from '../../scripts/lib/display.mjs';
import { kill } from '../../scripts/lib/processes.mjs';
import { findElectron } from '../../scripts/set-up/electron-runtime.mjs';
import { must } from '../../shared/util/assert.ts';
import { t } from '../../shared/i18n/texts.ts';
import { ISOLATED_ENV } from '../setup/isolated-env.ts';
import { WINDOW_POLL } from '../setup/poll.ts';
import './lean-debugging.ts';
import { PageConsole } from './page-console.ts';

const repository = fileURLToPath(new URL('../..', import.meta.url));
/** Screenshots of every state go here, if anywhere. */
export const screenshots = process.env['LOCKSTEP_SCREENSHOTS'] ?? null;
/** Deadline for any wait on a window. */
export const WINDOW_TIMEOUT_MS: number = WINDOW_POLL.timeout;

/** Forces English, whatever the machine's locale. A later argument overrides it. */
const ENGLISH = '--lang=en-US';

/** Keeps an app off the public DHT: without a test's own nodes, it gets a port on loopback where none listens. */
function withPrivateDht(args: readonly string[]): readonly string[] {
  const hasNodes = args.some((arg) => arg.startsWith('--bootstrap'));
  return hasNodes ? args : ['--bootstrap', '127.0.0.1:9', ...args];
}

/** The name and address that a person types into the form. */
export interface PersonForm {
  readonly id: number;
  readonly name: string;
  readonly port: number;
}

/** One row of the conversation as the window shows it. */
export interface ShownRow {
  /** Final number; null while it has none. */
  readonly seq: number | null;
  readonly state: string;
  /** `message`, or the kind of a system row. */
  readonly kind: string;
  readonly text: string;
}

/** How one app is started. */
export interface AppOptions {
  /** Data root; defaults to a new folder under the launcher's. */
  readonly data?: string;
  /** Another built checkout, whose app is started instead of this one's. */
  readonly checkout?: string;
  /** The command prefix that enters a network namespace. */
  readonly wrap?: readonly string[];
  /** Extra command-line arguments. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** Launches and cleans up the apps of one test. */
export class AppLauncher {
  /** Holds every app's data, and the home folder with this user's keys. */
  readonly folder = mkdtempSync(join(tmpdir(), 'lockstep-app-'));
  /** Of all bare browsers. The fixtures check it after each test. */
  readonly console = new PageConsole();
  readonly #apps: AppDriver[] = [];
  readonly #closers: (() => Promise<void>)[] = [];
  readonly #display = openDisplay();
  readonly #detached: ChildProcess[] = [];
  #opened = 0;

  /** Starts an app and waits for its window. */
  async open({
    checkout = repository,
    data,
    args = [],
    env = {},
    wrap,
  }: AppOptions = {}): Promise<AppDriver> {
    if (!existsSync(join(repository, 'dist', 'main', 'index.js'))) {
      throw new Error('There is no dist/; run: npm run build');
    }
    this.#opened += 1;
    const root = data ?? join(this.folder, `app-${this.#opened}`);
    const electron = await _electron.launch({
      executablePath: wrap === undefined ? executable() : this.#wrapped(wrap),
      args: [ENGLISH, checkout, '--data', root, ...withPrivateDht(args)],
      cwd: repository,
      env: { ...(await this.environment()), ...env },
      timeout: WINDOW_TIMEOUT_MS,
    });
    const app = new AppDriver(electron, root, await electron.firstWindow());
    this.#apps.push(app);
    return app;
  }

  /** A script that becomes Electron inside a network namespace, with its debugging ports bridged. */
  #wrapped(wrap: readonly string[]): string {
    const script = join(this.folder, `electron-${this.#opened}`);
    const bridge = `'${process.execPath}' '${join(repository, 'e2e', 'app', 'debugger-bridge.ts')}'`;
    const inside = wrap.join(' ');
    writeFileSync(
      script,
      `#!/bin/bash\nexec ${inside} '${executable()}' "$@" 2> >(${bridge} ${inside} >&2)\n`,
      { mode: 0o700 },
    );
    return script;
  }

  /** Opens a page in a bare browser. */
  async browse(
    address: string,
    args: readonly string[] = [],
    wrap?: AppOptions['wrap'],
  ): Promise<AppDriver> {
    this.#opened += 1;
    const data = join(this.folder, `browser-${this.#opened}`);
    const electron = await _electron.launch({
      executablePath: wrap === undefined ? executable() : this.#wrapped(wrap),
      args: [
        `--user-data-dir=${data}`,
        ...args,
        join(repository, 'e2e', 'app', 'browser'),
        address,
      ],
      // Those warnings are about the bare browser, not about the page.
      env: { ...(await this.environment()), ELECTRON_DISABLE_SECURITY_WARNINGS: '1' },
      timeout: WINDOW_TIMEOUT_MS,
    });
    const hear = (message: ConsoleMessage): void => {
      if (message.type() === 'warning' || message.type() === 'error')
        this.console.hear(`${message.text()} (${message.location().url})`);
    };
    const context = electron.context();
    context.on('console', hear);
    context.on('serviceworker', (worker) => worker.on('console', hear));
    context.on('weberror', (thrown) => this.console.hear(String(thrown.error())));
    const app = new AppDriver(electron, data, await electron.firstWindow());
    this.#apps.push(app);
    return app;
  }

  /** Starts a second instance on the same folder and returns its exit code, or the signal that ended it. */
  async startAgain(app: AppDriver, args: readonly string[]): Promise<number | string | null> {
    const second = spawn(
      executable(),
      ['--no-sandbox', ENGLISH, repository, '--data', app.data, ...withPrivateDht(args)],
      {
        env: await this.environment(),
        stdio: 'ignore',
      },
    );
    return new Promise((resolve) => second.once('exit', (code, signal) => resolve(code ?? signal)));
  }

  /** Starts an app to which a debugger attaches only for the duration of each query. */
  async openDetached(
    debuggingPort: number,
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
    data = join(this.folder, `app-${++this.#opened}`),
  ): Promise<DetachedApp> {
    const debugging = `--remote-debugging-port=${debuggingPort}`;
    const common = [ENGLISH, debugging, repository];
    const words = ['--no-sandbox', ...common, '--data', data, ...withPrivateDht(args)];
    const started = spawn(executable(), words, {
      env: { ...(await this.environment()), ...env },
      stdio: 'ignore',
    });
    this.#detached.push(started);
    return new DetachedApp(debuggingPort, started);
  }

  /** For a program with windows. */
  async environment(): Promise<Record<string, string>> {
    const display = await this.#display;
    // Use the launcher's key store, never the real user's.
    const own = {
      ...display.env,
      LOCKSTEP_HOME: join(this.folder, 'home'),
      ...ISOLATED_ENV,
    };
    return { ...environment(), ...own };
  }

  /** Adds a program to end before the display and the folder go. */
  onClose(end: () => Promise<void>): void {
    this.#closers.push(end);
  }

  /** Ends everything; call after each test. */
  async close(): Promise<void> {
    for (const end of this.#closers.splice(0)) await end();
    for (const app of this.#apps) await app.kill();
    for (const app of this.#detached) await killed(app);
    await (await this.#display).close();
    // A bug that stops only one group leaves the app running, so its test might not notice.
    const bugs = this.#apps
      .map((app) => join(app.data, 'logs', 'lockstep.log'))
      .flatMap((log) => (existsSync(log) ? readFileSync(log, 'utf8').split('\n') : []))
      .filter((line) => line.includes('"event":"bug"') && !line.includes(PROVOKED_BUG));
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
    if (bugs.length > 0) throw new Error(bugs.join('\n'));
  }

  /** Saves a screenshot of every window and the log of every app, after a failed test. */
  async saveFailureArtifacts(name: string): Promise<void> {
    const folder = join(repository, 'test-results');
    mkdirSync(folder, { recursive: true });
    for (const [index, app] of this.#apps.entries()) {
      const path = join(folder, `${name.replaceAll(/[^\w]+/g, '-').slice(0, 80)}-${index + 1}`);
      const log = join(app.data, 'logs', 'lockstep.log');
      // A bare browser has no log.
      if (existsSync(log)) copyFileSync(log, `${path}.log`);
      // A broken window may give no screenshot, and must still be closed afterwards.
      if (app.isUp()) await app.page.screenshot({ path: `${path}.png` }).catch(console.log);
    }
  }
}

/** The message of an exception that a test throws into an app on purpose. */
export const PROVOKED_BUG = 'a provoked bug';

/** One running app with its window. */
export class AppDriver {
  readonly electron: ElectronApplication;
  readonly data: string;
  readonly page: Page;
  /** Unexpected renderer output: errors and blocked requests. */
  readonly complaints: string[] = [];
  readonly #process: ChildProcess;

  constructor(electron: ElectronApplication, data: string, page: Page) {
    this.electron = electron;
    this.data = data;
    this.page = page;
    this.#process = electron.process();
    page.setDefaultTimeout(WINDOW_TIMEOUT_MS);
    page.on('pageerror', (error) => this.complaints.push(String(error)));
    page.on('console', (message) => {
      if (message.type() === 'error') this.complaints.push(message.text());
    });
  }

  /** The pid of the main process. */
  get pid(): number {
    return this.#process.pid ?? 0;
  }

  isUp(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null;
  }

  /** Fills “Start a group” and presses the button; does not wait for the group. */
  async startGroup(person: PersonForm, groupName = ''): Promise<void> {
    await this.openStartForm(t.start.start.door, t.start.groupName);
    await this.page.getByLabel(t.start.groupName).fill(groupName);
    await this.#fillIdentity(person);
    await this.page.getByRole('button', { name: t.start.start.button, exact: true }).click();
  }

  /** Starts a group through the preload bridge, as the form does, and waits for its empty conversation. */
  async enterNewGroup(groupName: string): Promise<void> {
    await this.page.evaluate(async (name) => {
      const { lockstep } = window as unknown as {
        lockstep: { startGroup: (form: object) => Promise<unknown> };
      };
      const self = { id: null, name: 'Ada', host: '127.0.0.1', port: 0 };
      await lockstep.startGroup({ ...self, groupName: name });
    }, groupName);
    await this.page.getByRole('heading', { name: groupName, exact: true }).waitFor();
    await this.untilOpen();
  }

  /** Fills “Join by address” and presses the button; does not wait for an answer. */
  async joinGroup(person: PersonForm, seed: string, key = ''): Promise<void> {
    await this.openStartForm(t.start.address.door, t.start.memberAddress);
    await this.page.getByLabel(t.start.memberAddress, { exact: true }).fill(seed);
    if (key !== '') {
      await this.page.getByRole('button', { name: t.start.haveCode }).click();
      await this.page.getByLabel(t.start.code, { exact: true }).fill(key);
    }
    await this.#fillIdentity(person);
    await this.page.getByRole('button', { name: t.start.address.button, exact: true }).click();
  }

  /** Opens a form of the start card, unless the form with this field is already shown. */
  async openStartForm(door: string, field: string): Promise<void> {
    const way = this.page.getByRole('button', { name: door });
    const back = this.page.getByRole('button', { name: t.touch.back, exact: true });
    const input = this.page.getByLabel(field, { exact: true });
    await way.or(back).or(input).first().waitFor();
    if (await way.isVisible()) return way.click();
    if (await input.isVisible()) return;
    await back.click();
    await this.openStartForm(door, field);
  }

  /** Pastes an invitation into the start card and submits it. */
  async joinByLink(invite: string): Promise<void> {
    await this.openStartForm(t.start.invite.door, t.invitation.label);
    await this.page.getByLabel(t.invitation.label).fill(invite);
    // The button's label ends with the group's name, if it has one. A group nearby adds “Ask to join”.
    const name = new RegExp(`^${t.start.invite.button}`);
    await this.page.locator('form').getByRole('button', { name }).click();
  }

  /** The start form of a further group has the name behind a button. */
  async fillName(name: string): Promise<void> {
    const field = this.page.getByLabel(t.start.name);
    const other = this.page.getByRole('button', { name: t.start.otherName('').slice(0, -1) });
    await field.or(other).waitFor();
    if (await other.isVisible()) await other.click();
    await field.fill(name);
  }

  async #fillIdentity({ id, name, port }: PersonForm): Promise<void> {
    await this.fillName(name);
    const advanced = this.page.getByRole('button', { name: t.start.advanced });
    if ((await advanced.getAttribute('aria-expanded')) !== 'true') await advanced.click();
    await this.page.getByLabel(t.start.id, { exact: true }).fill(String(id));
    await this.page.getByLabel(t.start.host).fill('127.0.0.1');
    await this.page.getByLabel(t.start.port).fill(String(port));
  }

  /** The conversation. Scope text queries to it, because the group list repeats the newest message. */
  get conversation(): Locator {
    return this.page.getByRole('log', { name: t.conversation.title });
  }

  /** The composer's text field. */
  get composer(): Locator {
    return this.page.getByRole('textbox', { name: t.composer.field });
  }

  /** A row of the group list, by the prefix of its text. */
  group(name: string): Locator {
    const list = this.page.getByRole('navigation', { name: t.groups.title });
    return list.getByRole('button', { name: new RegExp(`^${name}`) });
  }

  /** Waits until the conversation is visible, and not only from a page's cache; on timeout, the error includes the window's content. */
  async untilOpen(): Promise<void> {
    try {
      await this.conversation.waitFor();
      await this.page.evaluate('lockstep.getApp({}).then(() => null)');
    } catch (error) {
      throw new Error(`The window shows: ${await this.page.innerText('body')}`, { cause: error });
    }
  }

  /** Types a message and presses Enter. */
  async say(text: string): Promise<void> {
    await this.composer.fill(text);
    await this.composer.press('Enter');
  }

  /** The conversation's rows, from top to bottom. */
  async rows(): Promise<readonly ShownRow[]> {
    const rows = this.conversation.locator('[data-message]');
    return rows.evaluateAll((elements) =>
      elements.map((element) => {
        const { seq, state = '', kind = 'message' } = (element as HTMLElement).dataset;
        const words = element.querySelector<HTMLElement>('.text, .row-system-text');
        const text = (words?.innerText ?? '').trim();
        return { seq: seq === undefined ? null : Number(seq), state, kind, text };
      }),
    );
  }

  /** Texts of the messages in this state, from top to bottom. */
  async messages(
    state: 'final' | 'diverged' | 'awaiting-quorum' | 'in-flight' | 'written-alone',
  ): Promise<readonly string[]> {
    const rows = await this.rows();
    return rows.filter((row) => row.kind === 'message' && row.state === state).map((r) => r.text);
  }

  /** Id of the peer with the leader badge; null if there is none. */
  async leader(): Promise<number | null> {
    const people = this.page.getByRole('tabpanel', { name: t.people.title });
    const leading = people
      .getByRole('listitem')
      .filter({ has: this.page.getByText(t.people.leads) });
    if ((await leading.count()) !== 1) return null;
    return Number(await leading.getAttribute('data-peer'));
  }

  /** The header's count of members, then what the status panel says is happening. */
  async statusLine(): Promise<string> {
    const panel = this.page.getByRole('region', { name: t.status.title });
    const label = await this.page.locator('.header-words').innerText();
    return `${label} ${await panel.getByRole('status').innerText()}`.replaceAll(/\s+/g, ' ').trim();
  }

  async chooseInGroupMenu(name: string): Promise<void> {
    await this.page
      .getByRole('banner')
      .getByRole('button', { name: t.common.more, exact: true })
      .click();
    await this.page.getByRole('menuitem', { name }).click();
  }

  /** The line about the quorum in “Under the hood”: “3 of 3 connected, 2 needed”. */
  async voters(): Promise<string> {
    return this.#underTheHood(t.protocolPanel.quorum);
  }

  /** The history fingerprint as shown: hash and number. */
  async fingerprint(): Promise<string> {
    return this.#underTheHood(t.protocolPanel.fingerprint);
  }

  /** A section of that tab. Its values are in the DOM even while it is closed. */
  async #underTheHood(name: string): Promise<string> {
    const part = this.page.getByRole('region', { name, includeHidden: true });
    return ((await part.locator('p').first().textContent()) ?? '').trim();
  }

  /** Chooses an item from a button's menu. */
  async choose(label: string, offer: string): Promise<void> {
    await this.page.getByRole('combobox', { name: label }).click();
    await this.page.getByRole('option', { name: offer, exact: true }).click();
  }

  /** Opens a page of the settings. On a phone the list of groups has to be on screen. */
  async openSettings(page: keyof typeof t.settings.pages): Promise<void> {
    await this.page.getByRole('button', { name: t.settings.title, exact: true }).click();
    const dialog = this.page.getByRole('dialog');
    const named = { name: t.settings.pages[page], exact: true };
    await dialog.getByRole('tab', named).or(dialog.getByRole('button', named)).click();
  }

  /** Chooses the theme in the settings. */
  async chooseTheme(name: 'light' | 'dark' | 'Light' | 'Dark'): Promise<void> {
    const theme = name.toLowerCase() as Lowercase<typeof name>;
    await this.openSettings('general');
    await this.choose(t.settings.theme, t.settings.themes[theme]);
    await this.page.getByRole('listbox').waitFor({ state: 'hidden' });
    await this.page.keyboard.press('Escape');
  }

  /** Chooses a command in the application menu; both labels as the catalogue has them. */
  async chooseInMenu(menu: string, item: string): Promise<void> {
    await this.electron.evaluate(
      ({ Menu }, [inMenu, wanted]) => {
        const shown = (label: string): string => label.replace('&', '');
        const menus = Menu.getApplicationMenu()?.items ?? [];
        const found = menus
          .find(({ label }) => label === inMenu)
          ?.submenu?.items.find(({ label }) => shown(label) === wanted);
        if (found === undefined) throw new Error(`no “${String(wanted)}” in “${String(inMenu)}”`);
        found.click();
      },
      [menu, t.menu.command(item)],
    );
  }

  /** Closes the window as a user would, confirms any prompt, and waits for the process to exit. */
  async closeWindow(): Promise<void> {
    const ended = this.#ended();
    await this.#close(1);
    await ended;
  }

  /** Closes the window but cancels at the prompt. Returns the prompt's text. */
  async cancelClose(): Promise<string> {
    await this.#close(0);
    await expect.poll(() => this.#question()).not.toBe('');
    return this.#question();
  }

  /** Closes the window, and expects the app to end without a prompt. */
  async closeUnasked(): Promise<void> {
    expect(this.complaints).toEqual([]);
    await this.#close(0);
    await expect.poll(() => (this.isUp() ? this.#question() : 'ended')).toBe('ended');
  }

  #question(): Promise<string> {
    return this.electron.evaluate(() => (globalThis as { question?: string }).question ?? '');
  }

  async #close(answer: number): Promise<void> {
    await this.electron.evaluate(({ BrowserWindow, dialog }, response) => {
      Object.assign(globalThis, { question: '' });
      dialog.showMessageBox = (...asked: readonly unknown[]) => {
        const { message } = asked.at(-1) as { readonly message: string };
        Object.assign(globalThis, { question: message });
        return Promise.resolve({ response, checkboxChecked: false });
      };
      // Afterwards, because an app that is quitting may never answer this call.
      setImmediate(() => {
        for (const window of BrowserWindow.getAllWindows()) window.close();
      });
    }, answer);
  }

  /**
   * Skews the main process's wall clock by this many milliseconds (negative: behind). The renderer keeps the true time.
   */
  async skewClock(byMs: number): Promise<void> {
    await this.electron.evaluate((_, ahead) => {
      const now = Date.now.bind(Date);
      Date.now = () => now() + ahead;
    }, byMs);
  }

  /** Sends SIGTERM, as a logout does, and returns the exit code. */
  async terminate(): Promise<number | null> {
    const ended = this.#ended();
    this.#process.kill('SIGTERM');
    await ended;
    return this.#process.exitCode;
  }

  /** Sends SIGKILL, so the peer cannot leave gracefully. */
  async kill(): Promise<void> {
    await killed(this.#process);
  }

  /** Saves light and dark screenshots if LOCKSTEP_SCREENSHOTS names a folder. */
  async saveScreenshots(name: string): Promise<void> {
    if (screenshots === null) return;
    mkdirSync(screenshots, { recursive: true });
    await this.page.mouse.move(0, 0);
    for (const scheme of ['light', 'dark'] as const) {
      await this.page.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' });
      await this.page.screenshot({ path: join(screenshots, `${name}-${scheme}.png`) });
    }
    await this.page.emulateMedia({ colorScheme: null, reducedMotion: null });
  }

  async #ended(): Promise<void> {
    if (!this.isUp()) return;
    await new Promise((resolve) => this.#process.once('exit', resolve));
  }
}

/** An app driven through the DevTools protocol, with one connection per query. */
class DetachedApp {
  readonly #address: string;
  readonly #process: ChildProcess;

  constructor(debuggingPort: number, process: ChildProcess) {
    this.#address = `http://127.0.0.1:${debuggingPort}`;
    this.#process = process;
  }

  get pid(): number {
    return must(this.#process.pid, 'the app has started');
  }

  /** The window's text; empty while no renderer is available. */
  async text(): Promise<string> {
    return this.onPage('', (page) => page.innerText('body'));
  }

  /** Runs an action on the page and returns its result, or `nothing` while the page is unavailable. */
  async onPage<T>(nothing: T, work: (page: Page) => Promise<T>): Promise<T> {
    return this.#ask(nothing, async (browser) => {
      const page = browser.contexts().flatMap((context) => context.pages())[0];
      page?.setDefaultTimeout(5_000);
      return page === undefined ? nothing : work(page);
    });
  }

  /** Suspends or resumes the main process, to simulate system sleep. */
  freeze(frozen: boolean): void {
    this.#process.kill(frozen ? 'SIGSTOP' : 'SIGCONT');
  }

  isUp(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null;
  }

  /** The renderer's pid; 0 while there is none. */
  async rendererPid(): Promise<number> {
    return this.#ask(0, async (browser) => {
      const session = await browser.newBrowserCDPSession();
      const { processInfo } = await session.send('SystemInfo.getProcessInfo');
      return processInfo.find(({ type }) => type === 'renderer')?.id ?? 0;
    });
  }

  async #ask<T>(nothing: T, question: (browser: Browser) => Promise<T>): Promise<T> {
    let browser: Browser;
    try {
      browser = await chromium.connectOverCDP(this.#address, { timeout: 10_000 });
    } catch {
      // The page is still loading or navigating. The caller polls again.
      return nothing;
    }
    try {
      return await question(browser);
    } catch {
      return nothing;
    } finally {
      await browser.close();
    }
  }
}

async function killed(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise((resolve) => child.once('exit', resolve));
  kill(child);
  await ended;
}

/** Clicks one of a message's hover buttons. Hovers again if a new message moves it from under the pointer. */
export async function clickHoverButton(message: Locator, name: string): Promise<void> {
  const deadline = performance.now() + WINDOW_TIMEOUT_MS;
  for (;;) {
    await message.hover();
    try {
      const button = message.getByRole('button', { name, exact: true });
      await button.click({ timeout: 1_000, trial: true });
      // On a busy machine the click takes longer. A repeated click would be blocked by what the first one opened.
      await button.click();
      return;
    } catch (error) {
      if (performance.now() > deadline) throw error;
    }
  }
}

function executable(): string {
  const runtime = findElectron();
  if (runtime === null) throw new Error('No Electron is here; run: node scripts/set-up.mjs');
  return runtime.executable;
}

/** These variables would change Electron's mode, or put icons and notifications on the developer's desktop. */
const notInherited = /^(?:ELECTRON_RUN_AS_NODE|DBUS_SESSION_BUS_ADDRESS|VITEST.*)$/;

function environment(): Record<string, string> {
  const inherited = Object.entries(process.env).filter(
    (pair): pair is [string, string] => pair[1] !== undefined && !notInherited.test(pair[0]),
  );
  return Object.fromEntries(inherited);
}
