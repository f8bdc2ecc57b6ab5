/** Push services allow no requests from pages (CORS). */
import type { PushTransport } from '../../../shared/push/transport.ts';

export function pushTransport(): PushTransport | null {
  return null;
}
