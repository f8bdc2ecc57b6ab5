/** The peers' transports on the connections in memory. */
import { combineTransports } from '../../main/peer/network/combined-transport.ts';
import type { DialFailure, Transport } from '../../main/peer/network/transport.ts';
import type { DhtOptions } from '../../main/peer/platform/network.ts';
import { crypto } from '../../main/platform/crypto.ts';
import { whereaboutsOf } from '../../main/platform/network/subnets.ts';
import { sleep } from '../../main/util/clock.ts';
import { err, ok } from '../../shared/util/result.ts';
import { mailOnlyTransport } from '../../web/peer/worker/mail-only-transport.ts';
import { type Acceptor, connect, type Endpoint, LATENCY_MS, LOOPBACK } from './connections.ts';
import { memoryDht } from './dht.ts';
import { hasRoute, hostOf, interfacesOf, watchMoves } from './networks.ts';

const CLOSED: DialFailure = { kind: 'silent', why: 'it is closed' };

interface Listener extends Acceptor {
  readonly port: number;
  /** The group's id before any fork, hex; null until it is known. */
  readonly origin: () => string | null;
}

const listeners = new Set<Listener>();

export function resetListeners(): void {
  listeners.clear();
}

/** Without a network, the real transport advertises loopback too. */
function addressOf({ host, port }: Pick<Listener, 'host' | 'port'>): string {
  return `${hostOf(host) ?? LOOPBACK.host}:${port}`;
}

/** Stands in for a page's WebSocket or WebRTC: dials the first listener that `isGateway` accepts, in any network. */
export function pageTransport(
  self: Endpoint,
  isGateway: (host: string, origin: string) => boolean,
): Transport {
  let isClosed = false;
  return {
    ...mailOnlyTransport(),
    async dial() {
      await sleep(LATENCY_MS);
      const gateway = [...listeners].find((listener) => {
        const origin = listener.origin();
        return origin !== null && isGateway(listener.host, origin);
      });
      if (gateway === undefined || isClosed) return err(CLOSED);
      return connect(self, gateway, { from: `${self.host}:1`, to: addressOf(gateway) });
    },
    close() {
      isClosed = true;
      return Promise.resolve();
    },
  };
}

/** A computer's transport. With `dht`, it is in the DHT while its peer wants that. */
export function memoryTransport(
  self: Endpoint,
  origin: Listener['origin'],
  dht?: DhtOptions,
): Transport {
  const tcp = memoryTcp(self, origin);
  return dht === undefined
    ? tcp
    : combineTransports(tcp, (keys) => memoryDht(self, keys), dht.dhtSwitch);
}

function memoryTcp(self: Endpoint, origin: Listener['origin']): Transport {
  let listener: Listener | null = null;
  let unwatch = (): void => undefined;
  return {
    listen(at, owner) {
      const port = at.port || crypto.randomInt(10_000, 60_000);
      if ([...listeners].some((other) => other.host === self.host && other.port === port))
        return Promise.resolve(err(Object.assign(new Error('in use'), { code: 'EADDRINUSE' })));
      const own = (listener = { ...self, origin, owner, port });
      listeners.add(own);
      // As on a real computer, going offline is not reported.
      unwatch = watchMoves(self.host, () => {
        if (hostOf(self.host) !== null) owner.onAddressChanged(addressOf(own));
      });
      return Promise.resolve(ok({ host: at.host, port, address: addressOf(own) }));
    },
    async dial({ host, port }) {
      await sleep(LATENCY_MS);
      const to = [...listeners].find(
        (other) =>
          other.port === port && hostOf(other.host) === host && hasRoute(self.host, other.host),
      );
      // Only the own machine is sure to answer for a closed port.
      if (to === undefined && host === hostOf(self.host))
        return err({ kind: 'refused', why: 'ECONNREFUSED' });
      if (to === undefined || listener === null) return err(CLOSED);
      return connect(self, to, { from: addressOf(listener), to: addressOf(to) });
    },
    locate(addresses) {
      const hosts = addresses.map(({ host }) => host);
      return self.host === LOOPBACK.host ? null : whereaboutsOf(hosts, interfacesOf(self.host));
    },
    close() {
      if (listener !== null) listeners.delete(listener);
      listener = null;
      unwatch();
      return Promise.resolve();
    },
  };
}
