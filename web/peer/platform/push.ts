/** A browser has no direct push transport: push services reject cross-origin requests (CORS). */
import type { PushTransport } from '../../../shared/push/transport.ts';

export function pushTransport(): PushTransport | null {
  return null;
}
