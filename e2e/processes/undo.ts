/**
 * Cleans up system changes (namespaces, mounts) even after SIGKILL: a watchdog shell waits for this process to exit, or
 * for `now`, and runs the cleanup commands in reverse order.
 *
 * Register a cleanup *before* making the change, and make it harmless if the change never happened.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';

// Signals go to the whole group of a terminal, and the shell must outlive the processes that they end. Its input ends
// with the last process that can write to it. That is the one it cleans up after.
const script = `trap '' INT TERM HUP
undo=:
while IFS= read -r line; do undo="$line
$undo"; done
eval "$undo"`;

/** A list of things to undo. */
export class Undo {
  readonly #shell = spawn('sh', ['-c', script], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  readonly #ended = once(this.#shell, 'close');

  constructor() {
    // A process that has nothing else to do may end; that is when the shell does its work.
    this.#shell.unref();
    (this.#shell.stdin as Socket).unref();
  }

  /** Adds one command. Its words must not hold quotes. */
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
