/** Adds the DHT to a transport that dials hosts. The DHT is attached and detached while the peer runs, and no other connection notices. */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { ok } from '../../../shared/util/result.ts';
import { dhtAddress, dhtKeyOf, formatAddress, joinAddresses } from '../../util/addresses.ts';
import { hmac, type Identity, identityFromPrivateKey } from '../keys/identity.ts';
import type { Transport } from './transport.ts';

/** `resting`: the peer keeps its DHT address, but is not announced and looks nobody up. */
export type DhtMode = 'off' | 'resting' | 'on';

/** Joins the part of a peer that decides on the DHT with its current transport. */
export class DhtSwitch {
  /** Set by the transport that listens. */
  onChange: (() => void) | null = null;
  #mode: DhtMode = 'off';

  get mode(): DhtMode {
    return this.#mode;
  }

  set(mode: DhtMode): void {
    this.#mode = mode;
    this.onChange?.();
  }
}

/** The key pair under which a peer is announced. It reveals nothing about the peer's group or identity. */
export function dhtIdentityOf(privateKey: Uint8Array): Identity {
  return identityFromPrivateKey(hmac(privateKey, encodeUtf8('lockstep place')));
}

/** The advertised list has the addresses of `tcp` first. While the DHT is not on, `tcp` gets the dials to DHT keys, and fails them. */
export function combineTransports(
  tcp: Transport,
  createDht: () => Transport,
  { dhtSwitch, privateKey }: { readonly dhtSwitch: DhtSwitch; readonly privateKey: Uint8Array },
): Transport {
  let dht: Transport | null = null;
  let detached: Promise<unknown> = Promise.resolve();
  let isClosed = false;
  const withDhtAddress = (address: string): string =>
    dhtSwitch.mode === 'off'
      ? address
      : joinAddresses(address, formatAddress(dhtAddress(dhtIdentityOf(privateKey).publicKey)));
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
        if (dhtSwitch.mode !== 'on') detach();
        else if (dht === null) void (dht = createDht()).listen(at, owner);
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
