/** Resolves the name of a STUN or TURN server, because the app's windows can resolve none. */
import { lookup } from 'node:dns/promises';
import { bareHost } from '../../util/addresses.ts';
import { isPublicIpAddress } from '../ssrf-guard.ts';

/** One address of each family, as written in a URL. None if the name has none, or the SSRF guard refuses one of them. */
export async function resolveIceHost(
  name: string,
  isPublicOnly: boolean,
): Promise<readonly string[]> {
  const found = await lookup(bareHost(name), { all: true }).catch(() => []);
  if (isPublicOnly && !found.every(({ address }) => isPublicIpAddress(address))) return [];
  const [v4, v6] = [4, 6].map((wanted) => found.find(({ family }) => family === wanted));
  return [...(v4 ? [v4.address] : []), ...(v6 ? [`[${v6.address}]`] : [])];
}
