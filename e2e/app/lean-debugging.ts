/** Turns off two kinds of work that Playwright does for every window, and that no test needs. The window itself is unchanged. */
import { subscribe } from 'node:diagnostics_channel';
import type { ClientRequest } from 'node:http';

const flags = process.env;

// A reused process has it already.
if (flags['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'] === undefined) {
  // Each page's service worker fetches the whole build, and each request would be reported in several events.
  flags['PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK'] = '1';
  // Playwright has no option against compressing the DevTools protocol, whose many small messages each cost a job on another thread.
  subscribe('http.client.request.created', (message) => {
    const { request } = message as { request: ClientRequest };
    if (request.path.startsWith('/devtools/')) request.removeHeader('sec-websocket-extensions');
  });
}
