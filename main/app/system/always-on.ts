/**
 * An app that is always on starts at login, and keeps the computer awake while that has power. The screen may sleep.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Settings } from '../../../shared/ipc/contract.ts';

/** Whether the app starts with the computer. */
export function startsAtLogin({ alwaysOn, startAtLogin }: Settings): boolean {
  return startAtLogin || alwaysOn === true;
}

/** Whether the app goes on when its window is closed. */
export function goesOnClosed({ alwaysOn, keepRunning }: Settings): boolean {
  return keepRunning || alwaysOn === true;
}

/** The part of Electron's powerSaveBlocker that keeps a computer awake. */
interface PowerSaveBlocker {
  start(type: 'prevent-app-suspension'): number;
  stop(id: number): unknown;
}

interface WakefulnessOptions {
  readonly blocker: PowerSaveBlocker;
  /** Whether people want the computer to stay awake. */
  readonly isWanted: () => boolean;
  readonly isOnBattery: () => boolean;
}

/** Not every system tells when somebody unplugs it. So it is asked this often, milliseconds. */
const askMs = 60_000;

/** Keeps the computer awake for the others in the groups. */
export class Wakefulness {
  readonly #options: WakefulnessOptions;
  /** Null while the computer may sleep. */
  #block: number | null = null;
  #timer: NodeJS.Timeout | null = null;

  constructor(options: WakefulnessOptions) {
    this.#options = options;
  }

  /** Does what people have chosen in the settings. */
  renew(): void {
    const { blocker, isOnBattery, isWanted } = this.#options;
    const isOn = isWanted();
    if (isOn) {
      this.#timer ??= setInterval(() => this.renew(), askMs);
    } else if (this.#timer !== null) {
      clearInterval(this.#timer);
      this.#timer = null;
    }
    const blocks = isOn && !isOnBattery();
    if (blocks) {
      this.#block ??= blocker.start('prevent-app-suspension');
    } else if (this.#block !== null) {
      blocker.stop(this.#block);
      this.#block = null;
    }
  }
}

/** Whether a Linux computer runs on its battery, which Electron does not know there. */
export function isDischarging(supplies = '/sys/class/power_supply'): boolean {
  const read = (supply: string, fact: string): string => {
    try {
      return readFileSync(join(supplies, supply, fact), 'utf8').trim();
    } catch {
      return '';
    }
  };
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
