/** Reads `LOCKSTEP_STUN`, for the app, the headless peer and the build of the site. */

const SERVER = /^[a-z0-9.-]+:\d{1,5}$/i;

/**
 * The value is `off`, `none` (WebRTC without STUN), or `host:port` entries separated by commas. Returns null, which switches WebRTC
 * off, for `off` and for a malformed value: that must never fall back to the public servers.
 */
export function stunServersOf(
  value: string | undefined,
  defaults: readonly string[],
): readonly string[] | null {
  if (value === undefined || value === '') return defaults;
  if (value === 'none') return [];
  const servers = value.split(',').map((server) => server.trim());
  return servers.every((server) => SERVER.test(server)) ? servers : null;
}
