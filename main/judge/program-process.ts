/** One process of a judged program: it gets a line, and answers with one. Nothing that it does can stall the judge or outlive it. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { AnswerClock, TICK_MS } from './answer-clock.ts';
import { sampleProcess } from './processor-use.ts';

export interface Command {
  readonly file: string;
  readonly args: readonly string[];
  readonly cwd: string;
}

export type Reply =
  | { readonly kind: 'line'; readonly line: string }
  /** A line that no event has asked for. */
  | { readonly kind: 'surplus'; readonly line: string }
  | { readonly kind: 'overlong' }
  | { readonly kind: 'silent' }
  /** The machine has not given the program the time to answer. */
  | { readonly kind: 'starved' }
  | Ending;

export type Ending =
  | { readonly kind: 'unstarted'; readonly code: string }
  /** `rest` is what it has printed after its last line break. */
  | { readonly kind: 'ended'; readonly status: number | string; readonly rest: string };

export const LINE_LENGTH_MAX = 4_000_000;
/** Of what a process writes to standard error for one event, both ends are kept: an error's sentence is before or after its stack. */
const PRINTED_HEAD_BYTES = 900;
const PRINTED_TAIL_BYTES = 3_000;

/** Python behaves alike on every computer, and in every process: it would otherwise order a set of strings by a random hash. */
const ENVIRONMENT = { ...process.env, PYTHONHASHSEED: '0', PYTHONUNBUFFERED: '', PYTHONUTF8: '1' };

const isWindows = process.platform === 'win32';
const running = new Set<ProgramProcess>();
let watchdog: NodeJS.Timeout | null = null;

/** Ends every process that is left, with those that it has started. */
export function killAllPrograms(): void {
  for (const one of running) one.kill();
}

export class ProgramProcess {
  readonly #child: ChildProcess | null = null;
  /** Standard error goes to a file, because a second pipe would not tell which event a line belongs to. */
  readonly #errorFile: number | null;
  readonly #cwd: string;
  #printedBytes = 0;
  #buffer = '';
  /** A reply that came while no event was open. */
  #early: Reply | null = null;
  #resolve: ((reply: Reply) => void) | null = null;
  /** Of the last event. */
  #clock: AnswerClock | null = null;

  /** Without `errorPath`, standard error is discarded. */
  constructor({ args, cwd, file }: Command, errorPath: string | null) {
    this.#errorFile = errorPath === null ? null : openSync(errorPath, 'a+');
    this.#cwd = cwd;
    running.add(this);
    watchdog ??= setInterval(() => {
      for (const one of running) one.#tick();
    }, TICK_MS);
    const onError = ({ code = 'unknown' }: NodeJS.ErrnoException): void =>
      this.#reply({ kind: 'unstarted', code });
    try {
      this.#child = spawn(file, args, {
        cwd,
        stdio: ['pipe', 'pipe', this.#errorFile ?? 'ignore'],
        // A process group of its own, so that one signal ends all that it has started.
        detached: !isWindows,
        windowsHide: true,
        env: ENVIRONMENT,
      });
    } catch (error) {
      // Node throws some errors of the system, and emits others.
      onError(error as NodeJS.ErrnoException);
      return;
    }
    this.#child.on('error', onError);
    this.#child.on('close', (code, signal) =>
      this.#reply({ kind: 'ended', status: code ?? signal ?? '', rest: this.#buffer }),
    );
    // A write to a process that has ended fails. Its `close` event tells that.
    this.#child.stdin?.on('error', () => {});
    this.#child.stdout?.setEncoding('utf8').on('data', (chunk: string) => this.#feed(chunk));
  }

  /** The program's own time for the last event. */
  get spentMs(): number {
    return this.#clock?.spentMs ?? 0;
  }

  ask(line: string, patienceMs: number): Promise<Reply> {
    this.#child?.stdin?.write(`${line}\n`);
    return this.#nextReply(patienceMs);
  }

  /** A program that holds its output back in a buffer prints it when its input ends. */
  closeInput(patienceMs: number): Promise<Reply> {
    this.#child?.stdin?.end();
    return this.#nextReply(patienceMs);
  }

  /** Gives up the open event after this long. */
  setPatience(ms: number): void {
    this.#clock?.allow(ms);
  }

  /** What the process has written to standard error since the last call. Paths in its own folder are relative. */
  takePrinted(): string {
    const file = this.#errorFile;
    if (file === null) return '';
    const read = (from: number, length: number): string => {
      const bytes = Buffer.alloc(Math.max(0, length));
      readSync(file, bytes, 0, bytes.length, from);
      return bytes.toString();
    };
    const [from, { size }] = [this.#printedBytes, fstatSync(file)];
    this.#printedBytes = size;
    if (size === from) return '';
    const text =
      size - from > PRINTED_HEAD_BYTES + PRINTED_TAIL_BYTES
        ? `${read(from, PRINTED_HEAD_BYTES)}\n…${read(size - PRINTED_TAIL_BYTES, PRINTED_TAIL_BYTES)}`
        : read(from, size - from);
    return text
      .replaceAll(`${pathToFileURL(this.#cwd).href}/`, '')
      .replaceAll(this.#cwd + sep, '')
      .replaceAll('\r\n', '\n')
      .trimEnd();
  }

  kill(): void {
    if (!running.delete(this)) return;
    if (running.size === 0 && watchdog !== null) {
      clearInterval(watchdog);
      watchdog = null;
    }
    if (this.#errorFile !== null) closeSync(this.#errorFile);
    const child = this.#child;
    if (child?.pid !== undefined) this.#killTree(child, child.pid);
    child?.stdin?.destroy();
    child?.stdout?.destroy();
  }

  #killTree(child: ChildProcess, pid: number): void {
    if (isWindows) {
      // taskkill is slow. The processes behind a launcher that waits for an event end with their input.
      if (this.#clock?.state !== 'running')
        spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { windowsHide: true });
      child.kill();
      return;
    }
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // All of the group have ended.
    }
  }

  #nextReply(patienceMs: number): Promise<Reply> {
    if (this.#early !== null) return Promise.resolve(this.#early);
    const pid = this.#child?.pid;
    this.#clock = new AnswerClock(patienceMs, () =>
      pid === undefined || process.platform !== 'linux' ? null : sampleProcess(pid),
    );
    return new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  #tick(): void {
    const [resolve, clock] = [this.#resolve, this.#clock];
    if (resolve === null || clock === null) return;
    const ms = clock.tick();
    // A program that sleeps may have answered already. Node reads the pipes before it runs an immediate.
    setImmediate(() => {
      if (this.#resolve !== resolve) return;
      clock.charge(ms);
      if (clock.state !== 'running') this.#reply({ kind: clock.state });
    });
  }

  #feed(chunk: string): void {
    const parts = chunk.split('\n');
    parts[0] = this.#buffer + parts[0];
    this.#buffer = parts.pop() ?? '';
    // Trimming also removes a carriage return and a byte order mark.
    const [line, surplus] = parts.map((part) => part.trim()).filter((part) => part !== '');
    if (this.#buffer.length > LINE_LENGTH_MAX) this.#reply({ kind: 'overlong' });
    else if (line === undefined) return;
    else if (this.#resolve === null) this.#reply({ kind: 'surplus', line });
    else if (surplus === undefined) this.#reply({ kind: 'line', line });
    // Of two lines, the one that is no answer is the debugging line.
    else
      this.#reply({
        kind: 'surplus',
        line: /^\{(?:\}|"(?:send|timers|store|leader|deliver)")/.test(line) ? surplus : line,
      });
    if (this.#early !== null || this.#buffer.length > LINE_LENGTH_MAX) this.#child?.stdout?.pause();
  }

  #reply(reply: Reply): void {
    const resolve = this.#resolve;
    this.#resolve = null;
    if (resolve === null) this.#early ??= reply;
    else resolve(reply);
  }
}
