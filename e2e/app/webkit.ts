/**
 * The system's WebKitGTK, driven by WebDriver: the engine of every browser on an iPhone. Unlike Safari it has no OPFS, WebRTC
 * or push, and its input is a mouse and a keyboard.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { findInPath } from '../../scripts/lib/paths.mjs';
import { must } from '../../shared/util/assert.ts';
import { freePort } from '../free-port.ts';
import { type AppLauncher, screenshots, WINDOW_TIMEOUT_MS } from './electron-app.ts';
import { startLoopbackProxy } from './loopback-proxy.ts';

/** Null if it is not installed. */
export const WEBKIT_DRIVER: string | null = findInPath('WebKitWebDriver');

const WINDOW = fileURLToPath(new URL('webkit-window.py', import.meta.url));
/** WebDriver's own command for a screenshot often hangs. */
const SCREENSHOT = `import gi, sys
gi.require_version('Gdk', '3.0')
from gi.repository import Gdk
Gdk.pixbuf_get_from_window(Gdk.get_default_root_window(), 0, 0, 390, 664).savev(sys.argv[1], 'png', [], [])`;
const COMPLAINT = /\bCONSOLE (?:\w+ )?(?:WARN|ERROR)\b/;
/**
 * WebKit reports two names that are meant for other browsers, and ignores them: a policy for the manifest, which Safari reads
 * and this port does not, and the viewport setting for Android's keyboard.
 */
const UNKNOWN_NAMES = /directive 'manifest-src'\.$|key "interactive-widget" not recognized/;

export class WebKit {
  /** The URL of the WebDriver session. */
  readonly #session: string;
  readonly #env: NodeJS.ProcessEnv;

  private constructor(session: string, env: NodeJS.ProcessEnv) {
    this.#env = env;
    this.#session = session;
  }

  /** With a new profile, at an iPhone's size. Every host name leads to loopback. It ends with the launcher. */
  static async open(launcher: AppLauncher, url: string): Promise<WebKit> {
    const [profile, port] = [mkdtempSync(join(launcher.folder, 'webkit-')), await freePort()];
    const proxy = await startLoopbackProxy();
    const env = await launcher.environment();
    const driver = spawn(must(WEBKIT_DRIVER, 'WebKit is installed'), [`--port=${port}`], {
      env: {
        ...env,
        HOME: profile,
        // English texts, under a name that is no valid locale for Intl.
        LC_ALL: 'C.UTF-8',
        // Xvfb has neither a graphics card nor an accessibility bus.
        WEBKIT_DISABLE_COMPOSITING_MODE: '1',
        NO_AT_BRIDGE: '1',
      },
      stdio: ['ignore', 'pipe', 'pipe'],
      // A process group, which the window and WebKit's own processes share.
      detached: true,
    });
    const ended = once(driver, 'close');
    launcher.onClose(async () => {
      process.kill(-must(driver.pid, 'the driver has started'), 'SIGKILL');
      await Promise.all([ended, once(proxy.server.close(), 'close')]);
    });
    for (const input of [driver.stdout, driver.stderr]) {
      createInterface({ input }).on('line', (line) => {
        if (COMPLAINT.test(line) && !UNKNOWN_NAMES.test(line)) launcher.console.hear(line);
      });
    }
    const origin = `http://127.0.0.1:${port}`;
    await expect.poll(() => ask(`${origin}/status`)).toMatchObject({ ready: true });
    const alwaysMatch = {
      'webkitgtk:browserOptions': { binary: WINDOW, args: [profile, proxy.url] },
    };
    const session = await ask(`${origin}/session`, { capabilities: { alwaysMatch } });
    const webKit = new WebKit(
      `${origin}/session/${(session as { sessionId: string }).sessionId}`,
      env,
    );
    await webKit.go(url);
    return webKit;
  }

  async go(url: string): Promise<void> {
    await ask(`${this.#session}/url`, { url });
  }

  async reload(): Promise<void> {
    await ask(`${this.#session}/refresh`, {});
  }

  /** Runs a function in the page. Its arguments and its result travel as JSON. */
  async evaluate<Args extends readonly unknown[], Value>(
    work: (...args: Args) => Value,
    ...args: Args
  ): Promise<Awaited<Value>> {
    const script = `return (${String(work)})(...arguments)`;
    return (await ask(`${this.#session}/execute/sync`, { script, args })) as Awaited<Value>;
  }

  /** Waits until the page shows this text. */
  async read(text: string): Promise<void> {
    await expect.poll(() => this.evaluate(() => document.body.innerText)).toContain(text);
  }

  /** Clicks the button, link or menu item whose text or label begins with `name`, as soon as it can be clicked. */
  async click(name: string): Promise<void> {
    const named = `starts-with(normalize-space(), "${name}") or starts-with(@aria-label, "${name}")`;
    await this.#act(`(//button | //a | //*[@role="menuitem"])[${named}]`, 'click', {});
  }

  /** Types into the field at this XPath. A file input takes a file's path. */
  async type(field: string, text: string): Promise<void> {
    await this.#act(field, 'value', { text });
  }

  /** Saves a screenshot if LOCKSTEP_SCREENSHOTS names a folder. */
  async saveScreenshot(name: string): Promise<void> {
    if (screenshots === null) return;
    mkdirSync(screenshots, { recursive: true });
    await this.evaluate(async () => {
      const finite = document
        .getAnimations()
        .filter(({ effect }) => effect?.getTiming().iterations === 1);
      await Promise.allSettled(finite.map(({ finished }) => finished));
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
    const args = ['-c', SCREENSHOT, join(screenshots, `${name}.png`)];
    await promisify(execFile)('/usr/bin/python3', args, { env: this.#env });
  }

  async #act(xpath: string, command: 'click' | 'value', body: object): Promise<void> {
    const attempt = async (): Promise<unknown> => {
      const found = await ask(`${this.#session}/element`, { using: 'xpath', value: xpath });
      const [element] = Object.values(found as Record<string, string>);
      return ask(`${this.#session}/element/${element}/${command}`, body);
    };
    await expect.poll(attempt, { message: xpath }).toBeNull();
  }
}

/** A WebDriver command: POST with a body, else GET. */
async function ask(url: string, body?: object): Promise<unknown> {
  const reply = await fetch(url, {
    signal: AbortSignal.timeout(WINDOW_TIMEOUT_MS),
    ...(body && { method: 'POST', body: JSON.stringify(body) }),
  });
  const { value } = (await reply.json()) as { readonly value: unknown };
  if (!reply.ok) throw new Error(`${url}: ${JSON.stringify(value)}`);
  return value;
}
