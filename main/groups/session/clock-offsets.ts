/** The clock offsets of a group's devices. They are persisted, because the author of an old message may be offline now. */
import type { PeerKey } from '../../../shared/model.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import type { SessionContext } from '../session-context.ts';

type Context = Pick<SessionContext, 'groupSettings' | 'updateSettingsLater'>;

export class ClockOffsets {
  readonly #context: Context;

  constructor(context: Context) {
    this.#context = context;
  }

  /** How far a device's clock is known to be ahead, milliseconds. */
  of(device: PeerKey): number {
    return this.#context.groupSettings?.clocks?.[device] ?? 0;
  }

  /** Saves the peer's current measurements, and returns them together with the earlier ones. */
  update({ ahead, now }: Clocks): Clocks {
    const known = { ...this.#context.groupSettings?.clocks, ...ahead };
    const clocks = Object.fromEntries(Object.entries(known).filter(([, offset]) => offset !== 0));
    this.#context.updateSettingsLater({ clocks });
    return { now, ahead: known };
  }
}
