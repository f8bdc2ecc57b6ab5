/** The clock offsets of a group's devices. They are persisted, because the author of an old message may be offline now. */
import type { PeerKey } from '../../../shared/model.ts';
import type { Clocks } from '../../../shared/view/written-at.ts';
import type { SessionContext } from './session-context.ts';

type Context = Pick<SessionContext, 'settings' | 'updateSettings'>;

export class ClockOffsets {
  readonly #session: Context;

  constructor(session: Context) {
    this.#session = session;
  }

  /** How far a device's clock is known to be ahead, milliseconds. */
  of(device: PeerKey): number {
    return this.#session.settings?.clocks?.[device] ?? 0;
  }

  /** Saves the peer's current measurements, and returns them together with the earlier ones. */
  update({ ahead, now }: Clocks): Clocks {
    const known = { ...this.#session.settings?.clocks, ...ahead };
    const clocks = Object.fromEntries(Object.entries(known).filter(([, offset]) => offset !== 0));
    this.#session.updateSettings({ clocks });
    return { now, ahead: known };
  }
}
