/** `#platform/push` in Node. The client is loaded by the first push. */
import type { SendPush } from '../peer/platform/push.ts';

export const sendPush: SendPush | null = async (request) => {
  const { postPush } = await import('./web-push/client.ts');
  return postPush(request, process.env['LOCKSTEP_PUSH'] ?? '');
};
