/**
 * Cleans up system changes (namespaces, mounts) even after SIGKILL: a watchdog shell waits for this process to exit, or
 * for `now`, and runs the cleanup commands in reverse order.
 *
 * Register a cleanup *before* making the change, and make it harmless if the change never happened.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';

// Terminal signals reach the whole process group, and the shell must survive them. Its stdin closes when the last
// process that can write to it exits, which triggers the cleanup.
const script = `trap '' INT TERM HUP
undo=:
while IFS= read -r line; do undo="$line
$undo"; done
eval "$undo"`;

/** A stack of cleanup commands. */
export class CleanupStack {
  readonly #shell = spawn('sh', ['-c', script], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  readonly #ended = once(this.#shell, 'close');

  constructor() {
    // The watchdog must not keep this process alive, since it acts on its exit.
    this.#shell.unref();
    (this.#shell.stdin as Socket).unref();
  }

  /** Registers a command. Its arguments must not contain quotes. */
  add(...words: readonly string[]): void {
    this.#shell.stdin.write(`${words.map((word) => `'${word}'`).join(' ')}\n`);
  }

  /** Undoes everything now; resolves when it is done. */
  async now(): Promise<void> {
    if (this.#shell.exitCode !== null) return;
    this.#shell.ref();
    (this.#shell.stdin as Socket).ref();
    this.#shell.stdin.end();
    await this.#ended;
  }
}
