/** Combines two transports: `near` (TCP) dials hosts, and `far` (the DHT) dials DHT keys. */
import { ok } from '../../../shared/result.ts';
import { dhtKeyOf, joinAddresses } from '../../util/addresses.ts';
import type { Transport } from './transport.ts';

/** Listens on both. The advertised list has the addresses of `near` first. */
export function combineTransports(near: Transport, far: Transport): Transport {
  return {
    listen: async (at, owner) => {
      let farAddress = '';
      const listening = await near.listen(at, {
        ...owner,
        moved: (address) => owner.moved(joinAddresses(address, farAddress)),
      });
      if (!listening.ok) return listening;
      const also = await far.listen(at, owner);
      if (!also.ok) return also;
      farAddress = also.value.address;
      return ok({
        ...listening.value,
        address: joinAddresses(listening.value.address, farAddress),
      });
    },
    dial: (to, linked) => (dhtKeyOf(to) === null ? near : far).dial(to, linked),
    close: async () => {
      await Promise.all([near.close(), far.close()]);
    },
  };
}
