/**
 * Finds a free port for the start screen to propose. It is not reserved: if another program takes it first, the peer reports
 * PORT_IN_USE.
 */
import { type AddressInfo, createServer } from 'node:net';
import { bareHost, isEveryInterface } from '../../util/addresses.ts';
import { hasFirewallPrompt } from './firewall.ts';

/** Number of ports to try before the system is asked for an ephemeral one. */
const ATTEMPTS_MAX = 200;

/** The first free port at or above `from` on this host that is not in `except`. */
export async function nextFreePort(
  wantedHost: string,
  from: number,
  except: ReadonlySet<number> = new Set(),
  platform: NodeJS.Platform = process.platform,
): Promise<number> {
  // Listening on all interfaces would trigger a firewall prompt on some systems.
  const host =
    isEveryInterface(wantedHost) && hasFirewallPrompt(platform) ? '127.0.0.1' : wantedHost;
  for (let port = from; port < Math.min(from + ATTEMPTS_MAX, 65_536); port += 1) {
    if (!except.has(port) && (await tryListen(host, port)) !== null) return port;
  }
  // For an unusable host any port will do: the peer reports the host with a better error when it starts.
  return (await tryListen(host, 0)) ?? from;
}

/** Listens on a port for a moment. Returns the port, or null if that fails. */
function tryListen(host: string, port: number): Promise<number | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(null));
    server.listen({ host: bareHost(host), port, exclusive: true }, () => {
      const bound = (server.address() as AddressInfo).port;
      server.close(() => resolve(bound));
    });
  });
}
