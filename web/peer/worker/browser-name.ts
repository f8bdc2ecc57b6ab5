/** Proposes a name for this browser in *My devices*. */
import type { DeviceKind } from '../../../shared/ipc/devices.ts';

const PHONE = /iPhone|iPad|Android/;
/** User agent tokens. The order matters: Edge's user agent also contains `Chrome` and `Safari`, and Chrome's contains `Safari`. */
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
