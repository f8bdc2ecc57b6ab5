/** Reads the name of this computer. */
import { hostname } from 'node:os';

/** Without its domain, and short enough for a device's name. */
export function computerName(): string {
  const [name = ''] = hostname().split('.');
  return name.slice(0, 32) || 'Computer';
}
