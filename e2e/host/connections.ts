/** Connections in memory. */
import { Duplex } from 'node:stream';
import {
  BINDING_BYTES,
  type Channel,
  type DialFailure,
  type TransportOwner,
} from '../../main/peer/network/transport.ts';
import { crypto } from '../../main/platform/crypto.ts';
import { err, ok, type Result } from '../../shared/util/result.ts';
import { hostOf, placeOf } from './networks.ts';
import { reaches, unlessHeld } from './outages.ts';

export const LATENCY_MS = 5;

export interface Endpoint {
  /** The name of its computer: see networks.ts. */
  readonly host: string;
  /** A killed process sends nothing more. */
  readonly isKilled: () => boolean;
  /** Collects what is sent to it. */
  readonly received?: Uint8Array[];
}

export const LOOPBACK: Endpoint = { host: '127.0.0.1', isKilled: () => false };

export interface Acceptor extends Endpoint {
  readonly owner: TransportOwner;
}

/** The two ends of a connection. As with TCP, an outage or a move makes its bytes late, but loses none. */
export function connectedStreams(from: Endpoint, to: Endpoint): readonly [Duplex, Duplex] {
  const [here, there] = [placeOf(from.host), placeOf(to.host)];
  const isUp = (): boolean =>
    reaches(from.host, to.host) && placeOf(from.host) === here && placeOf(to.host) === there;
  const near: Duplex = streamTo(() => far, from, to, isUp);
  const far: Duplex = streamTo(() => near, to, from, isUp);
  return [near, far];
}

function streamTo(other: () => Duplex, from: Endpoint, to: Endpoint, isUp: () => boolean): Duplex {
  const onArrival = (action: () => void): void =>
    void setTimeout(() => unlessHeld(isUp, action), LATENCY_MS);
  const send = (bytes: Uint8Array | null, done: () => void): void => {
    if (bytes !== null) to.received?.push(bytes);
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

/** `addresses`: what each end is called at the other. */
export function connect(
  from: Endpoint,
  to: Acceptor,
  addresses: { readonly from: string; readonly to: string },
  kind: 'direct' | 'internet' = 'direct',
): Result<Channel<Duplex>, DialFailure> {
  if (!reaches(from.host, to.host)) return err({ kind: 'silent', why: 'it is cut off' });
  const [near, far] = connectedStreams(from, to);
  const slot = to.owner.enter(hostOf(from.host) ?? from.host, () => far.destroy());
  if (slot === null) return err({ kind: 'cut', why: 'no slot' });
  far.once('close', () => slot.release());
  const binding = crypto.randomFill(new Uint8Array(BINDING_BYTES));
  const route: Channel['route'] = () => ({ kind });
  to.owner.accepted({ stream: far, binding, address: addresses.from, route }, slot);
  return ok({ stream: near, binding, address: addresses.to, route });
}
