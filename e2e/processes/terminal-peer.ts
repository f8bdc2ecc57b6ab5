/** The headless peer in a real pseudo-terminal: a tmux server of its own, which ends with the test. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { cliPath, PEER_TIMEOUT_MS } from './peer-process.ts';

export class TerminalPeer {
  readonly home = mkdtempSync(join(tmpdir(), 'lockstep-tty-'));

  /** `terminal`: its columns; or with them the command prefix that enters a network namespace. */
  constructor(
    terminal: number | { readonly columns: number; readonly wrap: readonly string[] },
    ...args: readonly string[]
  ) {
    const { columns, wrap } =
      typeof terminal === 'number' ? { columns: terminal, wrap: [] } : terminal;
    const size = ['-x', String(columns), '-y', '24'];
    const peer = [
      ...wrap,
      process.execPath,
      cliPath,
      '--host',
      '127.0.0.1',
      '--port',
      '0',
      ...args,
    ];
    this.#tmux('set', '-g', 'remain-on-exit', 'on', ';', 'new', '-d', ...size, ...peer);
    onTestFinished(() => {
      this.kill();
      this.#tmux('kill-server');
      rmSync(this.home, { recursive: true, force: true, maxRetries: 5 });
    });
  }

  /** The scrollback and the screen, with wrapped lines joined. */
  screen(): string {
    return this.#tmux('capture-pane', '-p', '-J', '-S', '-').replaceAll(/ +$/gm, '').trim();
  }

  async shows(text: RegExp | string): Promise<void> {
    await expect.poll(() => this.screen(), { timeout: PEER_TIMEOUT_MS }).toMatch(text);
  }

  type(text: string): void {
    this.#tmux('send-keys', '-l', '--', text);
  }

  press(...keys: readonly string[]): void {
    this.#tmux('send-keys', ...keys);
  }

  paste(text: string, mode: 'marked' | 'unmarked'): void {
    this.#tmux('set-buffer', '--', text, ';', 'paste-buffer', ...(mode === 'marked' ? ['-p'] : []));
  }

  /** Runs the same command again, on an empty screen. */
  restart(): void {
    this.#tmux('respawn-pane', '-k', ';', 'clear-history');
  }

  hasEnded(): boolean {
    return this.#tmux('display', '-p', '#{pane_dead}').trim() === '1';
  }

  kill(): void {
    if (!this.hasEnded())
      process.kill(Number(this.#tmux('display', '-p', '#{pane_pid}')), 'SIGKILL');
  }

  #tmux(...words: readonly string[]): string {
    const { home } = this;
    return execFileSync('tmux', ['-u', '-f', '/dev/null', '-S', join(home, 'tmux'), ...words], {
      cwd: home,
      encoding: 'utf8',
      env: { ...process.env, HOME: home, LOCKSTEP_HOME: home, LOCKSTEP_STUN: 'off' },
    });
  }
}
