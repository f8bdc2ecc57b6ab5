/** An HTTP client for bodies that fit in memory, imported as `#platform/http`. */

export interface HttpRequest {
  readonly url: string;
  readonly method: 'DELETE' | 'GET' | 'HEAD' | 'PUT';
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array | undefined;
  /** SSRF guard for `https://`, as in `WebSocketOptions`. */
  readonly isPublicOnly: boolean;
  /** A longer response ends the request. */
  readonly responseBytesMax: number;
  /** The caller's timeout. */
  readonly signal: AbortSignal;
  /** Called whenever a piece of the response's body arrives, with its length. */
  readonly onData: (bytes: number) => void;
}

export interface HttpResponse {
  readonly status: number;
  /** The `Date` header, milliseconds since 1970. NaN if it is missing or, in a browser, not exposed by CORS. */
  readonly date: number;
  readonly body: Uint8Array;
}

/**
 * - `forbidden`: the SSRF guard refused, and no connection was attempted.
 * - `certificate`, `no-name`, `redirect`: TLS verification failed, DNS doesn't know the host, the answer is a redirect.
 * - `lost`: any other failure. A browser hides the causes, so there it includes those three.
 */
export type HttpFailure = 'forbidden' | 'certificate' | 'no-name' | 'redirect' | 'lost';

export type HttpOutcome = HttpResponse | HttpFailure;

/** Never rejects, and sends no cookies. It follows no redirect, because code in a browser can't inspect the target. */
export declare function httpRequest(request: HttpRequest): Promise<HttpOutcome>;
