/** A DHT in memory. Any two computers that have UDP can punch through to each other, so no member relays. */
import type { Duplex } from 'node:stream';
import { dhtIdentityOf } from '../../main/peer/network/combined-transport.ts';
import { CLOSE_MS } from '../../main/peer/network/limits.ts';
import { NO_ANSWER, type Transport } from '../../main/peer/network/transport.ts';
import { dhtAddress, dhtKeyOf, formatAddress } from '../../main/util/addresses.ts';
import { sleep } from '../../main/util/clock.ts';
import { waitAtMost } from '../../main/util/wait-at-most.ts';
import { must } from '../../shared/util/assert.ts';
import { err, ok } from '../../shared/util/result.ts';
import { type Acceptor, connect, type Endpoint } from './connections.ts';
import { hasUdp, watchMoves } from './networks.ts';

const ANNOUNCE_MS = 1_500;
const LOOKUP_MS = 700;

/** What a computer has tried, whether or not its network let it through. */
export interface DhtUse {
  announcements: number;
  lookups: number;
  /** The keys that it keeps announced now. Each costs traffic. */
  keys: number;
}

/** By key, in hex. */
const announced = new Map<string, Acceptor>();
const uses = new Map<string, DhtUse>();

export function resetDht(): void {
  announced.clear();
  uses.clear();
}

export function dhtUseOf(computer: string): DhtUse {
  const use = uses.get(computer) ?? { announcements: 0, lookups: 0, keys: 0 };
  uses.set(computer, use);
  return use;
}

export function memoryDht(self: Endpoint, privateKey: Uint8Array): Transport {
  const at = dhtAddress(dhtIdentityOf(privateKey).publicKey);
  const [key, use] = [must(dhtKeyOf(at), 'it is a DHT address'), dhtUseOf(self.host)];
  const streams = new Set<Duplex>();
  let stopAnnouncing = (): void => undefined;
  let isClosed = false;

  function track(stream: Duplex): void {
    streams.add(stream);
    stream.once('close', () => streams.delete(stream));
  }

  return {
    listen(_at, owner) {
      const accepted: typeof owner.accepted = (channel, slot) => {
        track(channel.stream as Duplex);
        owner.accepted(channel, slot);
      };
      let timer: NodeJS.Timeout | undefined;
      let wasFound: boolean | null = null;
      const withdraw = (): void => {
        clearTimeout(timer);
        announced.delete(key);
      };
      const announce = (): void => {
        withdraw();
        use.announcements++;
        timer = setTimeout(() => {
          const isFound = hasUdp(self.host);
          if (isFound) announced.set(key, { ...self, owner: { ...owner, accepted } });
          if (isFound !== wasFound) owner.onDhtReachability((wasFound = isFound));
        }, ANNOUNCE_MS);
      };
      const unwatch = watchMoves(self.host, announce);
      use.keys++;
      stopAnnouncing = () => {
        use.keys--;
        unwatch();
        withdraw();
      };
      announce();
      return Promise.resolve(ok({ ...at, address: formatAddress(at) }));
    },
    async dial(to) {
      use.lookups++;
      await sleep(LOOKUP_MS);
      const other = announced.get(dhtKeyOf(to) ?? '');
      if (isClosed || other === undefined || !hasUdp(self.host)) return err(NO_ANSWER);
      const addresses = { from: `${self.host}:1`, to: formatAddress(to) };
      const dialled = connect(self, other, addresses, 'internet');
      if (dialled.ok) track(dialled.value.stream);
      return dialled;
    },
    async close() {
      if (!isClosed) stopAnnouncing();
      isClosed = true;
      const closed = [...streams].map(
        (stream) => new Promise((done) => stream.once('close', done)),
      );
      await waitAtMost(Promise.all(closed), CLOSE_MS);
      for (const stream of streams) stream.destroy();
    },
  };
}
