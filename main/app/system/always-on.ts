/**
 * Always-on mode: the app starts at login and blocks system sleep while on mains power. The display may still sleep.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Settings } from '../../../shared/ipc/contract.ts';
import { readTextOrEmpty } from '../../platform/fs/text-file.ts';

export function startsAtLogin({ alwaysOn, startAtLogin }: Settings): boolean {
  return startAtLogin || alwaysOn === true;
}

/** Whether the app keeps running when its window is closed. */
export function runsInBackground({ alwaysOn, keepRunning }: Settings): boolean {
  return keepRunning || alwaysOn === true;
}

/** The part of Electron's powerSaveBlocker that keeps a computer awake. */
interface PowerSaveBlocker {
  start(type: 'prevent-app-suspension'): number;
  stop(id: number): unknown;
}

interface SleepBlockerOptions {
  readonly blocker: PowerSaveBlocker;
  /** Whether the always-on setting is on. */
  readonly isWanted: () => boolean;
  readonly isOnBattery: () => boolean;
}

/** Polling interval of the power source: not every system reports unplugging. */
const POLL_MS = 60_000;

/** Blocks system sleep, so that this peer stays available to its groups. */
export class SleepBlocker {
  readonly #options: SleepBlockerOptions;
  /** The blocker's id; null while the computer may sleep. */
  #blockerId: number | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: SleepBlockerOptions) {
    this.#options = options;
  }

  /** Applies the current setting and power source. */
  applySettings(): void {
    const { blocker, isOnBattery, isWanted } = this.#options;
    const isOn = isWanted();
    clearTimeout(this.#timer);
    if (isOn) this.#timer = setTimeout(() => this.applySettings(), POLL_MS);
    if (isOn && !isOnBattery()) {
      this.#blockerId ??= blocker.start('prevent-app-suspension');
    } else if (this.#blockerId !== null) {
      blocker.stop(this.#blockerId);
      this.#blockerId = null;
    }
  }
}

/** Whether a Linux computer runs on battery, which Electron does not report there. */
export function isDischarging(supplies = '/sys/class/power_supply'): boolean {
  const read = (supply: string, attribute: string): string =>
    readTextOrEmpty(join(supplies, supply, attribute)).trim();
  try {
    return readdirSync(supplies).some(
      (supply) =>
        // A mouse may have a battery, too.
        read(supply, 'scope') !== 'Device' && read(supply, 'status') === 'Discharging',
    );
  } catch {
    return false;
  }
}
