/** Runs a fake system service on a private D-Bus, which the apps under test use in place of the real one. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { WINDOW_TIMEOUT_MS } from './electron-app.ts';

export class FakeDbusService {
  readonly #process: ChildProcess;
  /** Output since the last command, including stderr. */
  #lines: string[] = [];

  constructor(file: string) {
    const program = fileURLToPath(new URL(file, import.meta.url));
    const words = ['--', '/usr/bin/python3', program];
    this.#process = spawn('dbus-run-session', words, { stdio: 'pipe' });
    for (const stream of [this.#process.stdout, this.#process.stderr]) {
      if (stream !== null) createInterface(stream).on('line', (line) => this.#lines.push(line));
    }
  }

  /** Address of its bus, once it is there. */
  async address(): Promise<string> {
    return (await this.until(/^bus /)).slice('bus '.length);
  }

  /** Clears the captured output. */
  clearOutput(): void {
    this.#lines = [];
  }

  /** Writes one line to the service's stdin. */
  writeLine(line: string): void {
    this.clearOutput();
    this.#process.stdin?.write(`${line}\n`);
  }

  /** Waits for matching output and returns that line. */
  async until(line: RegExp): Promise<string> {
    const said = (): string => this.#lines.find((one) => line.test(one)) ?? this.#lines.join('\n');
    await expect.poll(said, { timeout: WINDOW_TIMEOUT_MS }).toMatch(line);
    return said();
  }

  async close(): Promise<void> {
    this.#process.stdin?.end();
    if (this.#process.exitCode === null) await once(this.#process, 'exit');
  }
}
