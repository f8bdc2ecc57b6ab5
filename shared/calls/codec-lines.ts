/** Repairs the lines about codecs in a session description. */

const CODEC_ATTRIBUTE = /^a=(?:rtcp-fb|fmtp):(\d+) /;

/**
 * The description without the attributes of payload types that their media section does not list. After `setCodecPreferences`, Firefox's
 * offer keeps those of the dropped codecs, and Chromium refuses such an offer.
 */
export function withoutStrayCodecLines(sdp: string): string {
  let listed: readonly string[] = [];
  const lines = sdp.split(/(?<=\n)/).filter((line) => {
    if (line.startsWith('m=')) listed = line.trim().split(' ').slice(3);
    const type = CODEC_ATTRIBUTE.exec(line)?.[1];
    return type === undefined || listed.includes(type);
  });
  return lines.join('');
}
