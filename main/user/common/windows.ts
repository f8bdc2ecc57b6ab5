/** Lets the user's services, which outlive every window, ask for a group to be shown. Without a window nothing happens. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';

export interface WindowListener {
  readonly selected: GroupRef | null;
  readonly select: (ref: GroupRef) => void;
  /** The app has joined this group by itself. */
  readonly onJoinedAutomatically: (ref: GroupRef) => void;
}

export class OpenWindows {
  readonly #listeners: WindowListener[] = [];

  subscribe(listener: WindowListener): void {
    this.#listeners.push(listener);
  }

  isShown(ref: GroupRef): boolean {
    return this.#listeners.some(({ selected }) => selected === ref);
  }

  /** Selects the group in the first window. */
  show(ref: GroupRef): void {
    this.#listeners[0]?.select(ref);
  }

  /** Selects `to` in the windows that show `from`. */
  replace(from: GroupRef, to: GroupRef): void {
    for (const listener of this.#listeners) if (listener.selected === from) listener.select(to);
  }

  reportAutomaticJoin(ref: GroupRef): void {
    for (const listener of this.#listeners) listener.onJoinedAutomatically(ref);
  }
}
