/** The DHT transport and the connections over it, in a private DHT on loopback. */
import { Client } from 'blind-relay';
import HyperDHT from 'hyperdht';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { hexOf } from '../../util/bytes.ts';
import { valueOf } from '../../peer/testing/peers.ts';
import { dhtAddress, dhtKeyOf } from '../../util/addresses.ts';
import { createGroup } from '../../peer/keys/group-id.ts';
import { createIdentity, secureRandomBytes } from '../../peer/keys/identity.ts';
import { founder } from '../../peer/keys/testing/groups.ts';
import type { KeyedTransport } from '../../peer/network/combined-transport.ts';
import type { TransportOwner } from '../../peer/network/transport.ts';
import { describeTransportContract } from '../../peer/platform/network.acceptance.ts';
import { DhtNodes } from './dht-nodes.ts';
import { DhtTransport, relayKeys } from './dht-transport.ts';
import { describeConnectionsContract } from '../../peer/network/connections.acceptance.ts';
import { ConnectionManager } from '../../peer/network/connection-manager.ts';
import { newDhtKeys } from './testing/dht-keys.ts';
import { openLocalDht, type LocalDht } from './testing/local-dht.ts';

let network: LocalDht;
beforeAll(async () => {
  network = await openLocalDht();
});
afterAll(() => network.close());

const QUIET_OWNER = {
  enter: () => ({ release: () => undefined }),
  accepted: ({ stream }) => stream.on('data', (bytes) => stream.write(bytes)),
  onAddressChanged: () => undefined,
  onDhtReachability: () => undefined,
  failed: () => undefined,
};

test('a member relays between two others, and survives when one of them vanishes', async () => {
  const [group, { bootstrap }] = [createGroup(founder.publicKey), network];
  const carrier = announced(group.id);
  const at = valueOf(await carrier.listen(dhtAddress(''), { ...QUIET_OWNER, enter: () => null }));
  const place = Buffer.from(dhtKeyOf(at) ?? '', 'hex');
  const token = Buffer.from(secureRandomBytes(32));
  const options = { bootstrap, ephemeral: true, host: '127.0.0.1', randomPunchInterval: 1 };
  const members = [true, false].map((isFirst) => {
    const dht = new HyperDHT(options);
    const keyPair = relayKeys(group.id);
    const toRelay = dht.connect(place, { keyPair });
    const stream = dht.createRawStream({ framed: true }).on('error', () => undefined);
    toRelay.on('error', () => undefined);
    const joined = new Promise<void>((resolve) => {
      const client = Client.from(toRelay, { id: keyPair.publicKey });
      client.pair(isFirst, token, stream).once('data', (remoteId) => {
        const { remoteHost = '', remotePort = 0, socket } = toRelay.rawStream ?? {};
        stream.connect(socket, remoteId, remotePort, remoteHost);
        resolve();
      });
    });
    return { dht, joined, stream };
  });
  const [one, other] = members as [(typeof members)[0], (typeof members)[0]];
  await Promise.all([one.joined, other.joined]);
  // Frames are length-prefixed. The relay learns a member's address from its first frame.
  const heard = new Promise<string>((resolve) => {
    other.stream.on('data', (bytes: Uint8Array) => resolve(Buffer.from(bytes).toString()));
  });
  other.stream.write(Buffer.from('\x05\0\0ready'));
  one.stream.write(Buffer.from('\x06\0\0sealed'));
  expect(await heard).toBe('\x06\0\0sealed');
  const gone = new Promise<void>((resolve) => other.stream.on('close', () => resolve()));
  one.stream.destroy();
  await gone;
  await Promise.all(members.map(({ dht }) => dht.destroy({ force: true })));
  await carrier.close();
});

test('the cached route of a destroyed stream is dropped', async () => {
  const connect = vi.spyOn(HyperDHT.prototype, 'connect');
  const [called, caller] = [announced(null), announced(null)];
  const at = valueOf(await called.listen(dhtAddress(''), QUIET_OWNER));
  const channel = await caller.dial(at);
  const { _socketPool: pool } = connect.mock.contexts[0] as HyperDHT;
  connect.mockRestore();
  const way = (): unknown => pool.routes.get(Buffer.from(dhtKeyOf(at) ?? '', 'hex'));
  expect(way()).not.toBeNull();
  if (!channel.ok) throw new Error(channel.error.why);
  const { stream } = channel.value;
  stream.destroy();
  await new Promise<void>((resolve) => stream.once('close', resolve));
  expect(way()).toBeNull();
  await Promise.all([called.close(), caller.close()]);
});

test('two groups share a node, each with its own relay keys, and one outlives the other', async () => {
  const [connect, destroy] = [
    vi.spyOn(HyperDHT.prototype, 'connect'),
    vi.spyOn(HyperDHT.prototype, 'destroy'),
  ];
  onTestFinished(() => void vi.restoreAllMocks());
  const shared = new DhtNodes();
  async function start(group: Uint8Array, nodes?: DhtNodes) {
    const transport = announced(group, nodes);
    const accepted = vi.fn<TransportOwner['accepted']>(({ stream }) => {
      stream.on('data', (bytes) => stream.write(bytes));
      stream.once('end', () => stream.destroy());
    });
    const owner = {
      enter: () => ({ release: () => undefined }),
      accepted,
      failed: () => undefined,
    };
    const at = valueOf(await transport.listen(dhtAddress(''), owner));
    return { ...transport, accepted, at };
  }
  const [choir, club] = await Promise.all(
    [secureRandomBytes(32), secureRandomBytes(32)].map(async (id) => {
      const [own, relay, far] = await Promise.all([start(id, shared), start(id), start(id)]);
      return { far, id, own, relay };
    }),
  );
  const firstDialOf = ({ at }) =>
    connect.mock.calls.findIndex(([key]) => hexOf(key) === dhtKeyOf(at));
  const streams = [];
  for (const { far, id, own, relay } of [choir, club]) {
    streams.push(valueOf(await own.dial(far.at, [relay.at])).stream);
    const keysAtRelay = () =>
      connect.mock.calls
        .filter(([key]) => hexOf(key) === dhtKeyOf(relay.at))
        .map(([, { keyPair }]) => hexOf(keyPair.publicKey));
    await expect.poll(keysAtRelay).toEqual([hexOf(relayKeys(id).publicKey)]);
    expect(relay.accepted).not.toHaveBeenCalled();
  }
  const [first, second] = [choir, club].map(({ far }) => connect.mock.contexts[firstDialOf(far)]);
  expect(first.io.serverSocket).toBe(second.io.serverSocket);
  expect(first.io.clientSocket).toBe(second.io.clientSocket);

  await choir.own.close();
  expect([streams[0].destroyed, destroy.mock.calls.length]).toEqual([true, 0]);
  const echo = new Promise((resolve) => streams[1].once('data', resolve));
  streams[1].write(Buffer.from('still here'));
  expect(String(await echo)).toBe('still here');
  streams.push(valueOf(await club.relay.dial(club.own.at)).stream);
  await expect.poll(() => club.own.accepted).toHaveBeenCalledOnce();
  expect((await choir.relay.dial(choir.own.at)).ok).toBe(false);

  for (const stream of streams) stream.destroy();
  await club.own.close();
  expect(destroy).toHaveBeenCalledOnce();
  await Promise.all([choir, club].flatMap(({ far, relay }) => [far.close(), relay.close()]));
});

test('keys are added and withdrawn while a channel stays open', async () => {
  const [first, second, link] = [newDhtKeys(), newDhtKeys(), createIdentity()];
  const called = announced(null, new DhtNodes(), { ...first, links: [link] });
  const caller = announced(null);
  await called.listen(dhtAddress(''), QUIET_OWNER);
  const isFound = async ({ publicKey }) => {
    const dialled = await caller.dial(dhtAddress(publicKey));
    if (dialled.ok) dialled.value.stream.destroy();
    return dialled.ok;
  };
  const found = () => Promise.all([first.member, link, second.member].map(isFound));
  await expect.poll(found).toEqual([true, true, false]);
  const { stream } = valueOf(await caller.dial(dhtAddress(link.publicKey)));
  let echoed = '';
  stream.on('data', (bytes) => (echoed += String(bytes)));
  stream.write(Buffer.from('here'));
  await expect.poll(() => echoed).toBe('here');
  called.setKeys(second);
  await expect.poll(found).toEqual([false, false, true]);
  stream.write(Buffer.from(', and still here'));
  await expect.poll(() => echoed).toBe('here, and still here');
  stream.destroy();
  await Promise.all([called.close(), caller.close()]);
});

test('a group that reopens during its first announcement is announced', async () => {
  const [shared, keys] = [new DhtNodes(), newDhtKeys()];
  const other = announced(null, shared);
  await other.listen(dhtAddress(''), QUIET_OWNER);
  // The DHT is slow to answer the first announcement.
  const [asked, answered] = [Promise.withResolvers(), Promise.withResolvers()];
  const findPeer = vi.spyOn(HyperDHT.prototype, 'findPeer').mockImplementationOnce(() => {
    asked.resolve();
    return { finished: () => answered.promise, closestReplies: [] };
  });
  onTestFinished(() => findPeer.mockRestore());
  const open = () => new DhtTransport({ ...network, groupId: () => null }, keys, shared);
  const [before, after] = [open(), open()];
  await before.listen(dhtAddress(''), QUIET_OWNER);
  await asked.promise;
  await before.close();
  const onDhtReachability = vi.fn();
  const createServer = vi.spyOn(HyperDHT.prototype, 'createServer');
  onTestFinished(() => createServer.mockRestore());
  const at = valueOf(await after.listen(dhtAddress(''), { ...QUIET_OWNER, onDhtReachability }));
  await expect.poll(() => createServer).toHaveBeenCalled();
  answered.resolve();
  await expect.poll(() => onDhtReachability).toHaveBeenCalledWith(true);
  const caller = announced(null);
  valueOf(await caller.dial(at)).stream.destroy();
  await Promise.all([other, after, caller].map((transport) => transport.close()));
});

/** Its `listen` resolves only once the peer is announced in the DHT; no test is about the time before. */
function announced(
  group: Uint8Array | null,
  nodes = new DhtNodes(),
  keys = newDhtKeys(),
): KeyedTransport {
  const { bootstrap } = network;
  const transport = new DhtTransport({ bootstrap, groupId: () => group }, keys, nodes);
  return {
    setKeys: (next) => transport.setKeys(next),
    dial: (to, linked) => transport.dial(to, linked),
    close: () => transport.close(),
    listen: (at, owner) =>
      new Promise((resolve) => {
        const listening = transport.listen(at, {
          ...owner,
          onAddressChanged: () => undefined,
          onDhtReachability: (isReachable) => isReachable && resolve(listening),
        });
      }),
  };
}

describe('the DHT transport', () => {
  describeTransportContract(() => announced(null));
});

describe('connections through the DHT', () => {
  describeConnectionsContract(
    (options) =>
      new ConnectionManager(
        options,
        announced(options.group?.id ?? null, new DhtNodes(), newDhtKeys(options.self.identity)),
      ),
    { isRefused: false },
  );
});
