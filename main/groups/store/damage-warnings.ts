/** The warnings about the app's damaged files, until the user dismisses them. Some are reported before any window exists. */
import type { PeerError } from '../../../shared/model.ts';

export class DamageWarnings {
  #warnings: readonly PeerError[] = [];
  readonly #listeners: (() => void)[] = [];

  get warnings(): readonly PeerError[] {
    return this.#warnings;
  }

  subscribe(onChange: () => void): void {
    this.#listeners.push(onChange);
  }

  report(warning: PeerError): void {
    this.#set([...this.#warnings, warning]);
  }

  /** Removes a warning that is no longer true. */
  withdraw(warning: PeerError): void {
    this.#set(this.#warnings.filter((other) => other !== warning));
  }

  dismiss(): void {
    this.#set([]);
  }

  #set(warnings: readonly PeerError[]): void {
    this.#warnings = warnings;
    for (const onChange of this.#listeners) onChange();
  }
}
