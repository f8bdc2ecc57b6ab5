/** Filters the ICE candidates of a session description. */

/** RFC 1918, link-local, unique local, and the mDNS names behind which browsers hide such addresses. */
const PRIVATE_ADDRESS =
  /^(?:(?:10\.\d+|172\.(?:1[6-9]|2\d|3[01])|192\.168|169\.254)\.\d+\.\d+|(?:f[cd][\da-f]{2}|fe80):[\da-f:]+|[\da-f-]+\.local)$/i;

/** The description with only the host candidates that have a private address. It neither reveals nor contacts any other. */
export function withPrivateCandidates(sdp: string): string {
  const lines = sdp.split(/[\r\n]+/).flatMap((line) => {
    // These two repeat the address of the default candidate, and ICE ignores them.
    if (line.startsWith('c=')) return 'c=IN IP4 0.0.0.0';
    if (line.startsWith('a=rtcp:') || line === '') return [];
    if (!/^\s*a=\s*candidate/i.test(line)) return line;
    const [address = '', , , type] = line.split(' ').slice(4);
    return type === 'host' && PRIVATE_ADDRESS.test(address) ? line : [];
  });
  return `${lines.join('\r\n')}\r\n`;
}
