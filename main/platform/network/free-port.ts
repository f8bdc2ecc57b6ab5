/**
 * Finds a free port for the start screen to propose. It is not reserved: if another program takes it first, the peer reports
 * PORT_IN_USE.
 */
import { type AddressInfo, connect, createServer } from 'node:net';
import { bareHost, isEveryInterface } from '../../util/addresses.ts';
import { hasFirewallPrompt } from './firewall.ts';

/** Number of ports to try before the system is asked for an ephemeral one. */
const ATTEMPTS_MAX = 200;
const LOOPBACK = '127.0.0.1';
/** Windows may take seconds to refuse a connection, but a listener on loopback accepts at once. */
const ACCEPT_MS = 200;

/** The first free port at or above `from` on this host that is not in `except`. */
export async function nextFreePort(
  wantedHost: string,
  from: number,
  except: ReadonlySet<number> = new Set(),
  platform: NodeJS.Platform = process.platform,
): Promise<number> {
  // Listening on all interfaces would trigger a firewall prompt on some systems.
  const host = isEveryInterface(wantedHost) && hasFirewallPrompt(platform) ? LOOPBACK : wantedHost;
  // Only Linux refuses loopback while another program listens on all interfaces.
  const mayBeShared = host === LOOPBACK && platform !== 'linux';
  for (let port = from; port < Math.min(from + ATTEMPTS_MAX, 65_536); port += 1) {
    if (except.has(port) || (await tryListen(host, port)) === null) continue;
    if (!mayBeShared || !(await acceptsOnLoopback(port))) return port;
  }
  // For an unusable host any port will do: the peer reports the host with a better error when it starts.
  return (await tryListen(host, 0)) ?? from;
}

function acceptsOnLoopback(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: LOOPBACK, port, timeout: ACCEPT_MS });
    const finish = (accepts: boolean) => (): void => {
      socket.destroy();
      resolve(accepts);
    };
    socket.on('connect', finish(true)).on('error', finish(false)).on('timeout', finish(false));
  });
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
