/** Proposes a name for this browser in *My devices*. */
import type { DeviceKind } from '../../../shared/ipc/devices.ts';

const PHONE = /iPhone|iPad|Android/;
/** In this order: each also names those after it in its user agent. */
const BROWSERS = { Edg: 'Edge', Firefox: 'Firefox', Chrome: 'Chrome', Safari: 'Safari' };

export function describeBrowser(userAgent: string): {
  readonly kind: DeviceKind;
  readonly defaultName: string;
} {
  const [phone] = PHONE.exec(userAgent) ?? [];
  if (phone !== undefined) return { kind: 'phone', defaultName: phone };
  const found = Object.entries(BROWSERS).find(([token]) => userAgent.includes(token));
  return { kind: 'browser', defaultName: found?.[1] ?? 'Browser' };
}
