/** Reads `LOCKSTEP_STUN`, for the app, the headless peer and the build of the site. */

const SERVER = /^[a-z0-9.-]+:\d{1,5}$/i;

/**
 * The value is `off`, `none`, or `host:port` separated by commas. Null switches WebRTC off. So does a malformed value: it
 * must never fall back to the public servers.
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
