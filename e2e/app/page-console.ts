/** The warnings and errors of pages in a browser, and of their workers. Each fails its test, unless the test has declared it. */
import { expect } from 'vitest';

export class PageConsole {
  readonly #heard: string[] = [];
  readonly #provoked: RegExp[] = [];

  hear(complaint: string): void {
    this.#heard.push(complaint);
  }

  /** Declares what the current test causes on purpose. */
  provokes(...complaints: readonly RegExp[]): void {
    this.#provoked.push(...complaints);
  }

  /** Call it after each test. It forgets what was heard and declared. */
  expectQuiet(): void {
    const provoked = this.#provoked.splice(0);
    const others = this.#heard.splice(0).filter((one) => !provoked.some((own) => own.test(one)));
    expect([...new Set(others)], 'warnings and errors in the browser').toEqual([]);
  }
}
