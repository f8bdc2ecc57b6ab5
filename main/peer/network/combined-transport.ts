/** Combines two transports: `tcp` dials hosts, and `dht` dials DHT keys. */
import { ok } from '../../../shared/util/result.ts';
import { dhtKeyOf, joinAddresses } from '../../util/addresses.ts';
import type { Transport } from './transport.ts';

/** Listens on both. The advertised list has the addresses of `tcp` first. */
export function combineTransports(tcp: Transport, dht: Transport): Transport {
  return {
    listen: async (at, owner) => {
      let dhtAddress = '';
      const listening = await tcp.listen(at, {
        ...owner,
        onAddressChanged: (address) => owner.onAddressChanged(joinAddresses(address, dhtAddress)),
      });
      if (!listening.ok) return listening;
      const announced = await dht.listen(at, owner);
      if (!announced.ok) return announced;
      dhtAddress = announced.value.address;
      return ok({
        ...listening.value,
        address: joinAddresses(listening.value.address, dhtAddress),
      });
    },
    dial: (to, ...rest) => (dhtKeyOf(to) === null ? tcp : dht).dial(to, ...rest),
    close: async () => {
      await Promise.all([tcp.close(), dht.close()]);
    },
  };
}
