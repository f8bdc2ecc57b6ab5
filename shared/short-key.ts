/** A device's short key: the first 32 bits of its key, by which letters and push claims name it. */
import type { DeviceOrPersonKey } from './model.ts';

/** Short keys are only for bookkeeping, such as listing a letter's recipients. The envelope's encryption decides who can read it. */
export function shortKeyOf(key: DeviceOrPersonKey): number {
  return Number.parseInt(key.slice(0, 8), 16);
}
