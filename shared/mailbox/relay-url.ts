/** Compares relay URLs. Records and stored state keep a URL as it was written. */

/** The URL with an explicit port, and without a trailing slash or a trailing dot in the host. */
export function canonicalRelayUrl(url: string): string {
  return url
    .replace(/\/$/, '')
    .replace(
      /^(wss?):\/\/([^/]*?)\.*(?::(\d+))?(?=\/|$)/,
      (_, scheme: string, host: string, port: string | undefined) =>
        `${scheme}://${host}:${Number(port ?? (scheme === 'wss' ? 443 : 80))}`,
    );
}

/** The spelling that `urls` has for this relay; undefined if it lacks the relay. */
export function findRelay(urls: readonly string[], url: string): string | undefined {
  const canonical = canonicalRelayUrl(url);
  return urls.find((other) => canonicalRelayUrl(other) === canonical);
}

/** Each relay once, in its first spelling. */
export function distinctRelays(urls: readonly string[]): string[] {
  const canonical = urls.map(canonicalRelayUrl);
  return urls.filter((_, at) => canonical.indexOf(canonical[at] ?? '') === at);
}
