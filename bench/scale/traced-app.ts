/**
 * Measures an app's work by Chromium's trace of top-level tasks. All times are a thread's processor time, which depends little on the
 * machine's load. The peer runs on the main thread.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { type AppDriver, AppLauncher } from '../../e2e/app/electron-app.ts';
import { processorMsOf, untilIdle } from '../../e2e/usage.ts';
import type { Args, RequestName } from '../../shared/ipc/requests.ts';

/** The start's trace includes the first check of the reminders. */
const START_SECONDS = 14;
/** After a step, so that the delayed updates of counts and cards are in. */
const [SETTLE_ROUNDS, SETTLE_MS] = [4, 250];
const COLUMNS = ['main process', 'window', 'to window', 'longest: peer', 'window'];

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Processor time, microseconds. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** What the main process has sent to the window. */
type Tapped = typeof globalThis & { sent: unknown[] };

export class TracedApp {
  readonly driver: AppDriver;
  readonly #launcher: AppLauncher;

  private constructor(launcher: AppLauncher, driver: AppDriver) {
    this.#launcher = launcher;
    this.driver = driver;
  }

  /** A first start builds the view. The second one is printed. */
  static async measure(
    title: string,
    options: { readonly data: string; readonly checkout?: string },
    steps: (app: TracedApp) => Promise<void>,
  ): Promise<void> {
    const launcher = new AppLauncher();
    try {
      const first = await launcher.open(options);
      await first.untilOpen();
      await untilIdle(first.pid);
      await first.terminate();
      printLine(title, COLUMNS);
      const file = join(launcher.folder, 'start.json');
      const args = ['=toplevel', `-duration=${START_SECONDS}`, '-format=json', `-file=${file}`];
      const driver = await launcher.open({
        ...options,
        args: args.map((rest) => `--trace-startup${rest}`),
      });
      while (!existsSync(file)) await wait(200);
      await untilIdle(driver.pid);
      printStep('start', file, processorMsOf(driver.pid), Number.NaN);
      await driver.electron.evaluate(tapWindow);
      await steps(new TracedApp(launcher, driver));
    } finally {
      await launcher.close();
    }
  }

  /** Sends a request for the selected group, as the window does. */
  async request<Name extends RequestName>(
    name: Name,
    args: Omit<Args<Name>, 'group'>,
  ): Promise<void> {
    const { page } = this.driver;
    this.#group ??= await page.evaluate<string>('lockstep.getApp({}).then((app) => app.selected)');
    const call = `lockstep.${name}(${JSON.stringify({ ...args, group: this.#group })})`;
    const answer = await page.evaluate<{ readonly ok?: boolean } | null>(call);
    if (answer?.ok === false) throw new Error(JSON.stringify(answer));
  }

  #group: string | undefined;

  async step(name: string, work: () => Promise<unknown>): Promise<void> {
    const { electron, pid } = this.driver;
    await untilIdle(pid);
    await electron.evaluate(async ({ contentTracing }) => {
      await contentTracing.startRecording({ included_categories: ['toplevel'] });
      (globalThis as Tapped).sent = [];
    });
    const before = processorMsOf(pid);
    await work();
    for (let round = 0; round < SETTLE_ROUNDS; round++) {
      // On a busy machine, waiting alone may not let the window and the view worker run.
      await this.request('findRowIndex', { seq: 1 });
      await wait(SETTLE_MS);
    }
    const used = processorMsOf(pid) - before;
    const file = join(this.#launcher.folder, 'step.json');
    const bytes = await electron.evaluate(async ({ contentTracing }, path) => {
      await contentTracing.stopRecording(path);
      return JSON.stringify((globalThis as Tapped).sent).length;
    }, file);
    printStep(name, file, used, bytes);
  }
}

/** Runs in the main process: keeps the events and the answers that go to the window. */
function tapWindow({ BrowserWindow, ipcMain }: typeof import('electron')): void {
  const keep = <T>(sent: T): T => ((globalThis as Tapped).sent.push(sent), sent);
  (globalThis as Tapped).sent = [];
  for (const { webContents } of BrowserWindow.getAllWindows()) {
    const send = webContents.send.bind(webContents);
    webContents.send = (channel, event) => send(channel, keep(event));
  }
  const handlers: Map<string, (...args: unknown[]) => unknown> = Reflect.get(
    ipcMain,
    '_invokeHandlers',
  );
  for (const [name, handle] of handlers)
    handlers.set(name, async (...args) => keep(await handle(...args)));
}

/** `mainMs` includes the view and storage workers. */
function printStep(name: string, traceFile: string, mainMs: number, bytes: number): void {
  const { traceEvents } = JSON.parse(readFileSync(traceFile, 'utf8')) as {
    readonly traceEvents: readonly TraceEvent[];
  };
  const tasksOf = (thread: string): readonly number[] => {
    const ids = traceEvents.filter(({ args }) => args?.name === thread).map(({ tid }) => tid);
    return traceEvents
      .filter((event) => event.name.endsWith('RunTask') && ids.includes(event.tid))
      .map(({ tdur = 0 }) => tdur / 1_000);
  };
  const [peer, window] = [tasksOf('CrBrowserMain'), tasksOf('CrRendererMain')];
  const ms = (value: number): string => `${value.toFixed(0)} ms`;
  printLine(`  ${name}`, [
    ms(mainMs),
    ms(window.reduce((sum, task) => sum + task, 0)),
    Number.isNaN(bytes) ? '' : `${(bytes / 1_000).toFixed(1)} kB`,
    ...[peer, window].map((tasks) => ms(tasks.reduce((a, b) => Math.max(a, b), 0))),
  ]);
}

function printLine(name: string, cells: readonly string[]): void {
  console.log(name.padEnd(28) + cells.map((cell) => cell.padStart(15)).join(''));
}
