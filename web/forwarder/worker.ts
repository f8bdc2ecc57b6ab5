/** The forwarder as a Cloudflare Worker. */
import { forward, type ForwarderEnv } from '../../main/platform/web-push/forwarder.ts';

interface ExecutionContext {
  waitUntil(work: Promise<unknown>): void;
}

// oxlint-disable-next-line import/no-default-export -- the Workers runtime demands it
export default {
  fetch(request: Request, env: ForwarderEnv, context: ExecutionContext): Promise<Response> {
    const response = forward(request, env);
    // Otherwise the pushes are cancelled when the sender disconnects.
    context.waitUntil(response);
    return response;
  },
};
