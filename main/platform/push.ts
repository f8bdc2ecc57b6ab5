/** `#platform/push` in Node. The transport is loaded by the first push. */
import type { PushTransport } from '../../shared/push/transport.ts';

export function pushTransport(): PushTransport | null {
  if (process.env['LOCKSTEP_PUSH'] === 'off') return null;
  return async (pushes) => {
    const { postPushes } = await import('./web-push/transport.ts');
    return postPushes(pushes, process.env['LOCKSTEP_PUSH'] ?? '');
  };
}
