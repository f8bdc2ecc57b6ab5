/**
 * The system's Firefox, driven by WebDriver BiDi: Playwright needs commands that the ESR lacks. Firefox calls home, so start it
 * only in the simulated internet.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { must } from '../../shared/util/assert.ts';

/** Undefined if it is not installed. */
export const FIREFOX = (process.env['PATH'] ?? '')
  .split(delimiter)
  .flatMap((folder) => [join(folder, 'firefox-esr'), join(folder, 'firefox')])
  .find((path) => existsSync(path));

interface Reply {
  readonly id: number;
  /** Only events have it. */
  readonly method?: string;
  readonly result?: unknown;
  readonly message?: string;
}

interface Element {
  readonly sharedId: string;
}

export class Firefox {
  readonly #socket: WebSocket;
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  #context = '';
  #loads = 0;

  private constructor(socket: WebSocket) {
    this.#socket = socket;
    socket.addEventListener('message', ({ data }) => {
      const reply = JSON.parse(String(data)) as Reply;
      if (reply.method === 'browsingContext.load') this.#loads += 1;
      this.#waiting.get(reply.id)?.(reply);
    });
  }

  /** With a new profile in `folder`, at a phone's size. It ends with the test. */
  static async open(folder: string, url: string, preferences: object = {}): Promise<Firefox> {
    const profile = join(folder, 'firefox');
    mkdirSync(profile);
    const lines = Object.entries(preferences).map(
      ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`,
    );
    writeFileSync(join(profile, 'user.js'), lines.join(''));
    const args = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0'];
    const program = spawn(must(FIREFOX, 'Firefox is installed'), args, {
      env: { ...process.env, HOME: profile },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const ended = once(program, 'exit');
    onTestFinished(async () => {
      program.kill();
      await ended;
    });
    let output = '';
    program.stderr.on('data', (more) => (output += String(more)));
    const listening = /listening on (ws:\S+)\s/;
    await expect.poll(() => output).toMatch(listening);
    const socket = new WebSocket(`${listening.exec(output)?.[1]}/session`);
    await once(socket, 'open');
    const firefox = new Firefox(socket);
    await firefox.#ask('session.new', { capabilities: {} });
    const tab = await firefox.#ask('browsingContext.create', { type: 'tab' });
    firefox.#context = (tab as { context: string }).context;
    await firefox.#ask('browsingContext.setViewport', { viewport: { width: 360, height: 740 } });
    await firefox.#ask('browsingContext.navigate', { url, wait: 'complete' });
    return firefox;
  }

  /** Waits for an element with this text or label. Polling by role would block the page, and with it WebRTC, for seconds. */
  async see(tag: string, name: string): Promise<void> {
    const value = `//${tag}[normalize-space()="${name}" or @aria-label="${name}"]`;
    await this.#locate({ type: 'xpath', value });
  }

  /** Waits until the page shows this text. */
  async read(text: string): Promise<void> {
    await expect.poll(() => this.evaluate('document.body.innerText')).toContain(text);
  }

  /** The value of an expression, which must be a string, a number or a boolean. */
  async evaluate(expression: string): Promise<unknown> {
    const evaluation = { expression, awaitPromise: false, target: { context: this.#context } };
    const reply = await this.#ask('script.evaluate', evaluation);
    return (reply as { result?: { value: unknown } }).result?.value;
  }

  async click(role: string, name: string): Promise<void> {
    const element = await this.#locate({ type: 'accessibility', value: { role, name } });
    const origin = { type: 'element', element };
    await this.#perform('pointer', [
      { type: 'pointerMove', x: 0, y: 0, origin },
      ...['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 })),
    ]);
  }

  /** A command that meets a navigation may never be answered, so this waits for the next page. */
  async untilNextPage(act: () => Promise<void>): Promise<void> {
    await this.#ask('session.subscribe', { events: ['browsingContext.load'] });
    const before = this.#loads;
    await act();
    await expect.poll(() => this.#loads).toBeGreaterThan(before);
  }

  /** Types into a field, and presses Enter. */
  async enter(name: string, text: string): Promise<void> {
    await this.click('textbox', name);
    const keys = Array.from(`${text}\uE007`);
    await this.#perform(
      'key',
      keys.flatMap((value) => ['keyDown', 'keyUp'].map((type) => ({ type, value }))),
    );
  }

  async reload(): Promise<void> {
    await this.#ask('browsingContext.reload', { wait: 'complete' });
  }

  async #locate(locator: object): Promise<Element> {
    let found: Element | undefined;
    const look = async (): Promise<Element | undefined> => {
      const reply = await this.#ask('browsingContext.locateNodes', { locator });
      return ([found] = (reply as { nodes: Element[] }).nodes)[0];
    };
    await expect.poll(look, { message: JSON.stringify(locator) }).toBeDefined();
    return { sharedId: must(found, 'it was found').sharedId };
  }

  async #perform(type: 'key' | 'pointer', actions: readonly object[]): Promise<void> {
    await this.#ask('input.performActions', { actions: [{ type, id: type, actions }] });
  }

  #ask(method: string, params: object): Promise<unknown> {
    const id = this.#waiting.size + 1;
    this.#socket.send(
      JSON.stringify({ id, method, params: { context: this.#context, ...params } }),
    );
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, ({ message, result }) =>
        result === undefined ? reject(new Error(`${method}: ${message}`)) : resolve(result),
      );
    });
  }
}
