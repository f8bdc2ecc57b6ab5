/** The clock offsets of a group's devices. They are persisted, because the author of an old message may be offline now. */
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { PeerKey } from '../../../shared/model.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import type { SettingsStore } from './settings-store.ts';

export class ClockOffsets {
  readonly #ref: GroupRef;
  readonly #store: SettingsStore;

  constructor(ref: GroupRef, store: SettingsStore) {
    this.#ref = ref;
    this.#store = store;
  }

  /** How far a device's clock is known to be ahead, milliseconds. */
  of(device: PeerKey): number {
    return this.#store.group(this.#ref)?.clocks?.[device] ?? 0;
  }

  /** Saves the peer's current measurements, and returns them together with the earlier ones. */
  update({ ahead, now }: Clocks): Clocks {
    const known = { ...this.#store.group(this.#ref)?.clocks, ...ahead };
    const clocks = Object.fromEntries(Object.entries(known).filter(([, offset]) => offset !== 0));
    this.#store.updateGroupLater(this.#ref, { clocks });
    return { now, ahead: known };
  }
}
