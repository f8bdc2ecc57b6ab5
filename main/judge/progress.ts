/** Progress on standard error: one line that is rewritten on a terminal, and otherwise a line every few seconds. */
const LOGGED_EVERY_MS = 5_000;

export class Progress {
  #loggedAt = performance.now();

  readonly show = (text: string): void => {
    const { columns, isTTY } = process.stderr;
    if (isTTY) process.stderr.write(`\r\u001b[K  ${text.slice(0, Math.max(20, columns - 4))}`);
    else if (performance.now() - this.#loggedAt > LOGGED_EVERY_MS) {
      this.#loggedAt = performance.now();
      process.stderr.write(`  ${text}\n`);
    }
  };

  /** Prints a result in place of the progress. */
  print(text: string, stream: NodeJS.WriteStream = process.stdout): void {
    if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
    this.#loggedAt = performance.now();
    stream.write(`${text}\n`);
  }
}
