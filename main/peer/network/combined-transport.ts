/** Adds the DHT to a transport that dials hosts. The DHT is attached and detached while the peer runs, and no other connection notices. */
import { ok } from '../../../shared/util/result.ts';
import { dhtAddress, dhtKeyOf, formatAddress, joinAddresses } from '../../util/addresses.ts';
import type { Identity } from '../keys/identity.ts';
import type { TweakedKeyPair } from '../keys/member-keys.ts';
import type { Transport } from './transport.ts';

/** `resting`: the peer keeps its DHT address, but is not announced and looks nobody up. */
export type DhtMode = 'off' | 'resting' | 'on';

/** The keys under which a peer is announced. None reveals its group or identity. */
export interface DhtKeys {
  /** The one that it advertises to members, and dials with. */
  readonly member: TweakedKeyPair;
  readonly links: readonly Identity[];
}

export interface KeyedTransport extends Transport {
  /** Announces the keys that are new, and withdraws those that are missing. Open channels stay. */
  readonly setKeys: (keys: DhtKeys) => void;
}

/** Joins the part of a peer that decides on the DHT with its current transport. */
export class DhtSwitch {
  /** Set by the transport that listens. */
  onChange: (() => void) | null = null;
  #mode: DhtMode = 'off';
  #keys: DhtKeys | null = null;

  get mode(): DhtMode {
    return this.#mode;
  }

  set(mode: DhtMode): void {
    this.#mode = mode;
    // Keys are not kept up to date while the DHT is off.
    if (mode === 'off') this.#keys = null;
    this.onChange?.();
  }

  /** Without keys, the DHT is not attached in any mode. */
  get keys(): DhtKeys | null {
    return this.#keys;
  }

  setKeys(keys: DhtKeys): void {
    this.#keys = keys;
    this.onChange?.();
  }
}

/** The advertised list has the addresses of `tcp` first. While the DHT is not on, `tcp` gets the dials to DHT keys, and fails them. */
export function combineTransports(
  tcp: Transport,
  createDht: (keys: DhtKeys) => KeyedTransport,
  dhtSwitch: DhtSwitch,
): Transport {
  let dht: KeyedTransport | null = null;
  let detached: Promise<unknown> = Promise.resolve();
  let isClosed = false;
  const withDhtAddress = (address: string): string =>
    dhtSwitch.keys === null
      ? address
      : joinAddresses(address, formatAddress(dhtAddress(dhtSwitch.keys.member.publicKey)));
  const detach = (): void => {
    detached = Promise.all([detached, dht?.close()]);
    dht = null;
  };
  return {
    listen: async (at, owner) => {
      let [tcpAddress, advertised] = ['', ''];
      const advertise = (): void =>
        owner.onAddressChanged((advertised = withDhtAddress(tcpAddress)));
      const listening = await tcp.listen(at, {
        ...owner,
        onAddressChanged: (address) => {
          tcpAddress = address;
          advertise();
        },
      });
      if (!listening.ok || isClosed) return listening;
      const follow = (): void => {
        const { keys, mode } = dhtSwitch;
        if (mode !== 'on' || keys === null) detach();
        else if (dht === null) void (dht = createDht(keys)).listen(at, owner);
        else dht.setKeys(keys);
      };
      tcpAddress = listening.value.address;
      advertised = withDhtAddress(tcpAddress);
      follow();
      dhtSwitch.onChange = () => {
        if (isClosed) return;
        follow();
        if (withDhtAddress(tcpAddress) !== advertised) advertise();
      };
      return ok({ ...listening.value, address: advertised });
    },
    dial: (to, ...rest) => (dhtKeyOf(to) === null ? tcp : (dht ?? tcp)).dial(to, ...rest),
    locate: (addresses) => tcp.locate?.(addresses) ?? null,
    close: async () => {
      isClosed = true;
      detach();
      await Promise.all([tcp.close(), detached]);
    },
  };
}
