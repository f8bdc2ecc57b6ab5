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
  /** Called whenever a piece of the response's body arrives. */
  readonly onData: () => void;
}

export interface HttpResponse {
  readonly status: number;
  /** The `Date` header, milliseconds since 1970. NaN if it is missing or, in a browser, not exposed by CORS. */
  readonly date: number;
  readonly body: Uint8Array;
}

/** `forbidden`: the SSRF guard refused, and no connection was attempted. */
export type HttpOutcome = HttpResponse | 'forbidden' | 'lost';

/** Never rejects, and sends no cookies. A redirect counts as `lost`, because code in a browser can't inspect its target. */
export declare function httpRequest(request: HttpRequest): Promise<HttpOutcome>;
