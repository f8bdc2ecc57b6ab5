/** The updater's HTTP requests, made by Node: Chromium may ask nobody in this app. */
import {
  type ClientRequest,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  request as requestLocal,
  type RequestOptions,
} from 'node:http';
import { request } from 'node:https';
import { ElectronHttpExecutor } from 'electron-updater/out/electronHttpExecutor.js';
import { REDIRECT_CODES } from '../../../shared/http-redirects.ts';

type Question = Omit<RequestOptions, 'headers'> & { readonly headers?: OutgoingHttpHeaders };

/** Leaves out the id by which the library tells computers apart, and reports redirects by Electron's event, as it expects. */
export class UpdaterRequests extends ElectronHttpExecutor {
  override createRequest(
    { headers = {}, ...options }: Question,
    callback: (response: IncomingMessage) => void,
  ): never {
    const { 'x-user-staging-id': _, ...said } = headers;
    // Tests bring their releases along.
    const isLocal = options.protocol === 'http:' && options.hostname === '127.0.0.1';
    const asked: ClientRequest = (isLocal ? requestLocal : request)(
      { ...options, headers: said },
      (response) => {
        const target = redirectOf(response, options);
        if (target === null) callback(response);
        else asked.emit('redirect', response.statusCode, asked.method, target);
      },
    );
    return asked as never;
  }
}

/** The absolute address to which a response redirects; null for any other response. */
function redirectOf(response: IncomingMessage, asked: Omit<Question, 'headers'>): string | null {
  const { headers, statusCode = 0 } = response;
  const { hostname, path, port, protocol } = asked;
  const base = `${protocol ?? 'https:'}//${hostname ?? ''}:${port ?? ''}${path ?? '/'}`;
  const { location } = headers;
  const isRedirect = REDIRECT_CODES.has(statusCode) && location !== undefined;
  return isRedirect && URL.canParse(location, base) ? new URL(location, base).href : null;
}
