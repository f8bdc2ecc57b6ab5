/** Relayed connections: two peers that can't reach each other, and a member that is connected to both. */
import type { PeerId } from '../../../shared/protocol/types.ts';
import { createGroup } from '../keys/group-id.ts';
import { founder } from '../keys/testing/groups.ts';
import { relayFrame, CircuitRelay, type CircuitRelayOwner } from './circuit-relay.ts';
import { ConnectionLimiter, type LimiterSlot } from './connection-limiter.ts';
import { FRAME_HEADER_BYTES } from './connection/frame-codec.ts';
import { FRAME } from './connection/handshake.ts';
import { fullMessage, overTls, TestPeer, type TestPeerOptions } from './connections.acceptance.ts';
import { type AddressInfo, connect, createServer } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';

const group = createGroup(founder.publicKey);
const opened: TestPeer[] = [];

async function listening(options: TestPeerOptions): Promise<TestPeer> {
  const peer = new TestPeer(overTls, { group, ...options });
  opened.push(peer);
  return peer.listen();
}

afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(opened.splice(0).map(({ links }) => links.close()));
});

/** Peers 1 and 3 dial each other at `nowhere`, where nothing listens. */
async function apart(
  nowhere = '127.0.0.1:9',
  ofOne: Partial<TestPeerOptions> = {},
  ofThree = ofOne,
): Promise<readonly [TestPeer, TestPeer, TestPeer]> {
  const one = await listening({ ...ofOne, id: 1, dialOverrides: new Map([[3, nowhere]]) });
  const three = await listening({ ...ofThree, id: 3, dialOverrides: new Map([[1, nowhere]]) });
  const middle = await listening({ id: 2 });
  for (const peer of [one, three, middle]) {
    peer.links.setAddresses([one.member, middle.member, three.member]);
  }
  return [one, middle, three];
}

/**
 * Only peer 1 asks the relay. If both did, the second connection would replace the first whenever that is too busy to answer a ping,
 * and what was queued would be lost.
 */
async function relayedOnce(): Promise<readonly [TestPeer, TestPeer, TestPeer]> {
  const [one, middle, three] = await apart(undefined, {}, { mayReach: false });
  await Promise.all([one.untilUp(three), three.untilUp(one)]);
  return [one, middle, three];
}

test('two peers connect through a relay, and authenticate each other', async () => {
  const [one, middle, three] = await apart();
  await Promise.all([one.untilUp(three), three.untilUp(one)]);
  expect(one.links.indirectConnections()).toEqual([{ to: 3, through: 2 }]);
  expect(three.links.indirectConnections()).toEqual([{ to: 1, through: 2 }]);
  expect(middle.links.indirectConnections()).toEqual([]);
  const up = one.notes.find((note) => note.kind === 'up' && note.peer.id === 3);
  expect(up).toMatchObject({ peer: { key: three.identity.publicKey } });
});

test('more data than the flow-control window arrives in order', async () => {
  const [one, middle, three] = await relayedOnce();
  const messages = Array.from({ length: 20 }, (_, i) => fullMessage(i));
  for (const message of messages) one.links.send(3, message);
  for (const message of messages) three.links.send(1, message);
  await Promise.all(
    // 8 MB through two nested TLS sessions.
    [one, three].map((peer) =>
      peer.until(() => peer.received.length === 20, 'all received', 25_000),
    ),
  );
  expect(one.received).toEqual(messages);
  expect(three.received).toEqual(messages);
  expect(middle.received).toEqual([]);
});

test('the connection closes with the relay, and is re-established when it is back', async () => {
  const [one, middle, three] = await apart();
  await Promise.all([one.untilUp(three), three.untilUp(one)]);
  await middle.links.close();
  await Promise.all([one, three].map((peer) => peer.until(() => peer.up.length === 0, 'alone')));
  await listening({ id: 2, identity: middle.identity, port: middle.port });
  await Promise.all([one.untilUp(three), three.untilUp(one)]);
});

test('a direct connection replaces the relayed one as soon as it is possible', async () => {
  let isOpen = false;
  const way = createServer((from) => {
    if (!isOpen) {
      from.destroy();
      return;
    }
    const to = connect({ host: '127.0.0.1', port: three.port });
    const cut = () => [from, to].map((socket) => socket.destroy());
    for (const socket of [from, to]) socket.on('error', cut).on('close', cut);
    from.pipe(to).pipe(from);
  });
  await new Promise<void>((resolve) => way.listen(0, '127.0.0.1', resolve));
  const { port } = way.address() as AddressInfo;
  const [one, , three] = await apart(`127.0.0.1:${port}`);
  await Promise.all([one.untilUp(three), three.untilUp(one)]);
  isOpen = true;
  await one.until(
    () => one.links.indirectConnections().length === 0 && one.up.includes(3),
    'a better way',
  );
  await three.until(
    () => three.links.indirectConnections().length === 0 && three.up.includes(1),
    'too',
  );
  await Promise.all([one, three].map(({ links }) => links.close()));
  way.close();
});

test('a direct connection from a copy of a peer does not replace the relayed one', async () => {
  const [one, , three] = await apart();
  await Promise.all([one.untilUp(three), three.untilUp(one)]);
  const copy = await listening({ id: 3, identity: three.identity });
  copy.links.setAddresses([one.member]);
  await copy.until(() => copy.refusal() !== undefined || copy.up.length > 0, 'answered');
  expect(copy.refusal()).toMatchObject({ code: 'ID_IN_USE', by: 'them' });
  expect(one.links.indirectConnections()).toEqual([{ to: 3, through: 2 }]);
});

test('a relayed connection’s queued bytes include those queued for the relay', async () => {
  const [one] = await relayedOnce();
  for (let i = 0; i < 8; i++) one.links.send(2, fullMessage(i));
  expect(one.links.queuedBytes(2)).toBeGreaterThan(8 * 192 * 1024);
  expect(one.links.queuedBytes(3)).toBeGreaterThanOrEqual(one.links.queuedBytes(2));
});

test.each([
  ['has never had a vote', { isStranger: true }],
  ['says that it does not hear the other one', { mayReach: false }],
])('a peer that %s is not used as a relay', async (_why, options) => {
  const [one, , three] = await apart('127.0.0.1:9', options);
  const tries = ({ logged }: TestPeer): number =>
    logged.filter((line) => line.includes('not-reached')).length;
  await Promise.all([one, three].map((peer) => peer.until(() => tries(peer) > 4, 'tried')));
  expect([one.up, three.up]).toEqual([[2], [2]]);
});

test('the first relay to try varies, since one may answer and then forward nothing', async () => {
  const first = new Set<PeerId | undefined>();
  vi.spyOn(CircuitRelay.prototype, 'dial').mockImplementation((to, members) => {
    const [asked] = members;
    if (to === 3) first.add(asked);
    return Promise.resolve(null);
  });
  const [one, middle, three] = await apart();
  const other = await listening({ id: 4 });
  for (const peer of [one, three, other]) {
    peer.links.setAddresses([one.member, middle.member, three.member, other.member]);
  }
  await one.untilUp(middle, other);
  first.clear();
  await one.until(() => first.size === 2, 'asked both', 20_000);
});

test('close() aborts a pending relayed dial', async () => {
  const dial = vi.spyOn(CircuitRelay.prototype, 'dial');
  // The relay drops what it should forward.
  const receive = vi.spyOn(CircuitRelay.prototype, 'receive').mockReturnValue(true);
  const [one] = await apart();
  await one.until(() => receive.mock.calls.some(([from]) => from === 1), 'asked');
  const asked = dial.mock.calls.findLastIndex(([to]) => to === 3);
  await one.links.close();
  expect(await dial.mock.results[asked]?.value).toBeNull();
}, 2_500);

/** A `CircuitRelay` with a stub owner. */
function end(owner: Partial<CircuitRelayOwner>): CircuitRelay {
  return new CircuitRelay({
    enter: () => null,
    accepted: () => undefined,
    send: () => undefined,
    hasRoom: () => true,
    ...owner,
  });
}

/** A forwarded `call` segment: a call from `peer`, or its answer. */
function call(peer: PeerId, number = 1, isCaller = true): Uint8Array {
  const frame = relayFrame(FRAME.passed, { peer, number, isCaller }, { kind: 'call' });
  return frame.subarray(FRAME_HEADER_BYTES);
}

/** The call number follows the frame's kind and the receiver's id. */
function numberIn(frame: Uint8Array = new Uint8Array(0)): number {
  return Buffer.from(frame).readUInt32BE(FRAME_HEADER_BYTES + 5);
}

test('a relay that invents callers does not lock out direct peers or other relays', () => {
  const gate = new ConnectionLimiter(() => 0);
  const entered: (LimiterSlot | null)[] = [];
  const enter = (from: string, close: () => void): LimiterSlot | null => {
    const slot = gate.enter(from, close);
    entered.push(slot);
    return slot;
  };
  const called = end({ enter });
  for (let peer = 1; peer <= 1_000; peer++) called.receive(2, call(peer));
  expect(gate.enter('10.0.0.1', () => undefined)).not.toBeNull();
  called.receive(3, call(1));
  expect(entered.at(-1)).not.toBeNull();
  called.onDisconnected(2);
  called.onDisconnected(3);
});

test('one caller’s flood through a relay does not block other callers', () => {
  const called: number[] = [];
  const middle = end({
    send: (to, frame) => {
      // The caller's id follows the frame's kind.
      if (to === 3) called.push(Buffer.from(frame).readUInt32BE(FRAME_HEADER_BYTES + 1));
    },
  });
  const callOf = (number: number): Uint8Array =>
    relayFrame(FRAME.pass, { peer: 3, number, isCaller: true }, { kind: 'call' }).subarray(
      FRAME_HEADER_BYTES,
    );
  for (let number = 1; number <= 1_000; number++) middle.receive(9, callOf(number));
  middle.receive(1, callOf(1));
  expect(called.filter((peer) => peer === 9).length).toBeLessThan(10);
  expect(called.at(-1)).toBe(1);
});

test('a restarted process uses a new call number', async () => {
  const numbers = [1, 2].map(() => {
    const sent: Uint8Array[] = [];
    const caller = end({ send: (_to, frame) => sent.push(frame) });
    void caller.dial(3, [2]);
    caller.onDisconnected(2);
    return numberIn(sent[0]);
  });
  expect(numbers[0]).not.toBe(numbers[1]);
});

test('a relayed dial fails if the send queue for the relay is full', async () => {
  const sent: Uint8Array[] = [];
  const caller = end({ hasRoom: () => false, send: (_to, frame) => sent.push(frame) });
  const dialled = caller.dial(3, [2]);
  caller.receive(2, call(3, numberIn(sent[0]), false));
  await vi.waitFor(() => expect(sent.length).toBeGreaterThan(1));
  // Only `call` and `cut` were sent, no data.
  expect(new Set(sent.map(({ length }) => length)).size).toBe(1);
  caller.onDisconnected(2);
  expect(await dialled).toBeNull();
});
