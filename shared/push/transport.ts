/** How encrypted and signed pushes reach the push services: directly from a computer, or through a forwarder from a browser. */

/** An encrypted and signed request to a push service (RFC 8030). See {@link pushHeadersOf} for its headers. */
export interface SealedPush {
  readonly endpoint: string;
  /** The VAPID header (RFC 8292). */
  readonly authorization: string;
  /** At most 32 characters of base64url. The push service keeps only the newest undelivered push of a topic. */
  readonly topic: string;
  /** Base64url of at most {@link PUSH_BYTES_MAX} bytes. */
  readonly body: string;
  /** For how many seconds the push service keeps it, if not for a day. */
  readonly ttl?: number | undefined;
}

export const PUSH_BYTES_MAX = 4_096;
/** The most pushes in one call of a transport: a free Cloudflare Worker may make 50 subrequests. */
export const PUSHES_MAX = 50;

/** A push service keeps a push for a day while the phone is offline. */
export const PUSH_HEADERS = {
  'content-encoding': 'aes128gcm',
  'content-type': 'application/octet-stream',
  ttl: '86400',
  urgency: 'high',
} as const;

/**
 * Google's service, which is known by its paths, gets no topic: of such pushes it delivers 20, and then one in three minutes. On the phone,
 * the notification's tag still replaces the previous one.
 */
export function pushHeadersOf({
  authorization,
  endpoint,
  topic,
  ttl,
}: SealedPush): Record<string, string> {
  const isGoogle = /\/(?:fcm\/send|wp)\//.test(endpoint);
  return {
    ...PUSH_HEADERS,
    authorization,
    ...(ttl !== undefined && { ttl: String(ttl) }),
    ...(!isGoogle && { topic }),
  };
}

/** The push service's HTTP status. `forbidden`: the endpoint is no push service's, and was not contacted. */
export type PushStatus = number | 'forbidden' | 'unreachable';

export interface PushReply {
  /** One status for each push of the request. */
  readonly statuses: readonly PushStatus[];
  /** The response's Date header, milliseconds since 1970. A sender with a wrong clock signs with this time. */
  readonly serverTime: number | null;
}

/** Never rejects, and follows no redirect. */
export type PushTransport = (pushes: readonly SealedPush[]) => Promise<PushReply>;
