/** Connections in memory, and the peers' transports on them. */
import { Duplex } from 'node:stream';
import {
  BINDING_BYTES,
  type Channel,
  type Transport,
  type TransportOwner,
} from '../../main/peer/network/transport.ts';
import { crypto } from '../../main/platform/crypto.ts';
import { sleep } from '../../main/util/clock.ts';
import { err, ok } from '../../shared/util/result.ts';
import { mailOnlyTransport } from '../../web/peer/worker/mail-only-transport.ts';
import { reaches, whenReachable } from './outages.ts';

const LATENCY_MS = 5;

interface Endpoint {
  readonly host: string;
  /** A killed process sends nothing more. */
  readonly isKilled: () => boolean;
}

export const LOOPBACK: Endpoint = { host: '127.0.0.1', isKilled: () => false };

interface Listener extends Endpoint {
  readonly owner: TransportOwner;
  /** The group's id before any fork, hex; null until it is known. */
  readonly origin: () => string | null;
}

/** By `host:port`. */
const listeners = new Map<string, Listener>();

export function resetListeners(): void {
  listeners.clear();
}

/** The two ends of a connection. */
export function connectedStreams(from: Endpoint, to: Endpoint): readonly [Duplex, Duplex] {
  const near: Duplex = streamTo(() => far, from, to);
  const far: Duplex = streamTo(() => near, to, from);
  return [near, far];
}

function streamTo(other: () => Duplex, from: Endpoint, to: Endpoint): Duplex {
  const onArrival = (action: () => void): void =>
    void setTimeout(() => whenReachable(from.host, to.host, action), LATENCY_MS);
  const send = (bytes: Uint8Array | null, done: () => void): void => {
    if (bytes === null || !from.isKilled()) onArrival(() => other().push(bytes));
    done();
  };
  return new Duplex({
    allowHalfOpen: false,
    read: () => undefined,
    write: (bytes: Uint8Array, _encoding, done) => send(Buffer.from(bytes), done),
    final: (done) => send(null, done),
    destroy: (error, done) => {
      onArrival(() => other().destroy());
      done(error);
    },
  }).on('error', () => undefined);
}

function connect(
  from: Endpoint,
  ownAddress: string,
  address: string,
): Awaited<ReturnType<Transport['dial']>> {
  const to = listeners.get(address);
  // Only the own machine is sure to answer for a closed port.
  if (to === undefined && address.startsWith(`${from.host}:`))
    return err({ kind: 'refused', why: 'ECONNREFUSED' });
  if (to === undefined || ownAddress === '') return err({ kind: 'silent', why: 'it is closed' });
  if (!reaches(from.host, to.host)) return err({ kind: 'silent', why: 'it is cut off' });
  const [near, far] = connectedStreams(from, to);
  const slot = to.owner.enter(from.host, () => far.destroy());
  if (slot === null) return err({ kind: 'cut', why: 'no slot' });
  far.once('close', () => slot.release());
  const binding = crypto.randomFill(new Uint8Array(BINDING_BYTES));
  const route: Channel['route'] = () => ({ kind: 'direct' });
  to.owner.accepted({ stream: far, binding, address: ownAddress, route }, slot);
  return ok({ stream: near, binding, address, route });
}

/** Stands in for a page's WebSocket or WebRTC: dials the first listener that `isGateway` accepts. */
export function pageTransport(
  self: Endpoint,
  isGateway: (host: string, origin: string) => boolean,
): Transport {
  let address = `${self.host}:1`;
  return {
    ...mailOnlyTransport(),
    async dial() {
      await sleep(LATENCY_MS);
      const [gateway = ''] =
        [...listeners].find(([, listener]) => {
          const origin = listener.origin();
          return origin !== null && isGateway(listener.host, origin);
        }) ?? [];
      return connect(self, address, gateway);
    },
    close() {
      address = '';
      return Promise.resolve();
    },
  };
}

export function memoryTransport(self: Endpoint, origin: Listener['origin']): Transport {
  const ownHost = self.host;
  let address = '';
  return {
    listen(at, owner) {
      const port = at.port || crypto.randomInt(10_000, 60_000);
      if (listeners.has(`${ownHost}:${port}`))
        return Promise.resolve(err(Object.assign(new Error('in use'), { code: 'EADDRINUSE' })));
      address = `${ownHost}:${port}`;
      listeners.set(address, { ...self, owner, origin });
      return Promise.resolve(ok({ host: at.host, port, address }));
    },
    async dial({ host, port }) {
      await sleep(LATENCY_MS);
      return connect(self, address, `${host}:${port}`);
    },
    close() {
      listeners.delete(address);
      address = '';
      return Promise.resolve();
    },
  };
}
