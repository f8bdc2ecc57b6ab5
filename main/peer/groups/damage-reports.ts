/** The warnings about the app's damaged files, until the user dismisses them. Some come before there is a window. */
import type { NodeError } from '../../../shared/model.ts';

export class DamageReports {
  #warnings: readonly NodeError[] = [];
  readonly #listeners: (() => void)[] = [];

  get warnings(): readonly NodeError[] {
    return this.#warnings;
  }

  subscribe(onChange: () => void): void {
    this.#listeners.push(onChange);
  }

  report(warning: NodeError): void {
    this.#set([...this.#warnings, warning]);
  }

  dismiss(): void {
    this.#set([]);
  }

  #set(warnings: readonly NodeError[]): void {
    this.#warnings = warnings;
    for (const onChange of this.#listeners) onChange();
  }
}
