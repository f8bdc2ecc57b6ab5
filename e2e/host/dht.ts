/** A DHT in memory. Any two computers that have UDP can punch through to each other, so no member relays. */
import type { Duplex } from 'node:stream';
import type { DhtKeys, KeyedTransport } from '../../main/peer/network/combined-transport.ts';
import { CLOSE_MS } from '../../main/peer/network/limits.ts';
import { NO_ANSWER, type TransportOwner } from '../../main/peer/network/transport.ts';
import { dhtAddress, dhtKeyOf, formatAddress } from '../../main/util/addresses.ts';
import { sleep } from '../../main/util/clock.ts';
import { waitAtMost } from '../../main/util/wait-at-most.ts';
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

/** The computer that a lookup of this key finds now; null if none. */
export function lookUp(key: string): string | null {
  return announced.get(key)?.host ?? null;
}

export function memoryDht(self: Endpoint, firstKeys: DhtKeys): KeyedTransport {
  const use = dhtUseOf(self.host);
  const streams = new Set<Duplex>();
  /** The function that withdraws each key. */
  const servers = new Map<string, () => void>();
  let keys = firstKeys;
  let listener: TransportOwner | null = null;
  let isClosed = false;

  function track(stream: Duplex): void {
    streams.add(stream);
    stream.once('close', () => streams.delete(stream));
  }

  function serve(key: string, owner: TransportOwner): () => void {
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
        if (key === keys.member.publicKey && isFound !== wasFound)
          owner.onDhtReachability((wasFound = isFound));
      }, ANNOUNCE_MS);
    };
    const unwatch = watchMoves(self.host, announce);
    use.keys++;
    announce();
    return () => {
      servers.delete(key);
      use.keys--;
      unwatch();
      withdraw();
    };
  }

  function setKeys(next: DhtKeys): void {
    keys = next;
    if (listener === null || isClosed) return;
    const wanted = [keys.member, ...keys.links].map(({ publicKey }) => publicKey);
    for (const [key, withdraw] of servers) if (!wanted.includes(key)) withdraw();
    for (const key of wanted) if (!servers.has(key)) servers.set(key, serve(key, listener));
  }

  return {
    setKeys,
    listen(_at, owner) {
      listener = owner;
      setKeys(keys);
      const at = dhtAddress(keys.member.publicKey);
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
      for (const withdraw of servers.values()) withdraw();
      isClosed = true;
      const closed = [...streams].map(
        (stream) => new Promise((done) => stream.once('close', done)),
      );
      await waitAtMost(Promise.all(closed), CLOSE_MS);
      for (const stream of streams) stream.destroy();
    },
  };
}
