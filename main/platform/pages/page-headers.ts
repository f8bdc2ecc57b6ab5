/** The security headers of the page server, and its checks of `Host` and `Origin`. */
import { bareHost, isLoopbackHost } from '../../util/addresses.ts';

export interface AllowedHosts {
  /** This machine's addresses, and the host that the server listens on. */
  readonly hosts: readonly string[];
  /** The origin of a proxy in front of the server; null without one. */
  readonly publicOrigin: string | null;
}

/**
 * This server's origin for a request's `Host` header; null if the header names any other host. That prevents DNS rebinding, in which
 * another site's name resolves to this machine.
 */
export function originOf(host: string | undefined, own: AllowedHosts): string | null {
  if (host === undefined || !/^[\w.:[\]-]+$/.test(host) || !URL.canParse(`http://${host}`)) {
    return null;
  }
  const { hostname, origin } = new URL(`http://${host}`);
  if (own.publicOrigin !== null && hostname === new URL(own.publicOrigin).hostname) {
    return own.publicOrigin;
  }
  const name = bareHost(hostname);
  // A DNS name such as `127.example.org` must not count as loopback.
  const isLoopback = isLoopbackHost({ host: name }) && /^(?:[\d.:]+|localhost)$/.test(name);
  return isLoopback || own.hosts.includes(name) ? origin : null;
}

/** The page loads and connects to nothing but its own server. Older Safaris don't count WebSockets as `'self'`. */
export function securityHeaders(
  origin: string,
  inlineScripts: readonly string[],
): Record<string, string> {
  const policy = [
    "default-src 'none'",
    ["script-src 'self' 'wasm-unsafe-eval'", ...inlineScripts].join(' '),
    "style-src 'self'",
    "img-src 'self' data: blob:",
    "media-src 'self' blob:",
    "font-src 'self'",
    "manifest-src 'self'",
    `connect-src 'self' ${origin.replace(/^http/, 'ws')}`,
    "worker-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ];
  return {
    'content-security-policy': policy.join('; '),
    'cross-origin-resource-policy': 'same-origin',
    'referrer-policy': 'no-referrer',
    'x-content-type-options': 'nosniff',
  };
}
