/**
 * The `ConnectionManager` contract over TCP, and what needs real sockets: malformed input, idle and half-open connections,
 * network cuts and slow readers.
 */
import { PROTOCOL } from '../../../shared/protocol-number.ts';
import { encodeProtocolFrame } from '../../../shared/protocol/wire/codec.ts';
import { err, ok } from '../../../shared/util/result.ts';
import { formatAddress } from '../../util/addresses.ts';
import { createGroup } from '../keys/group-id.ts';
import { createIdentity, secureRandomBytes } from '../keys/identity.ts';
import { founder } from '../keys/testing/groups.ts';
import { ConnectionManager } from './connection-manager.ts';
import { FRAME_HEADER_BYTES, writeFrameHeader } from './connection/frame-codec.ts';
import { FRAME, helloFrame, type ProofContent, CONFIRM_FRAME } from './connection/handshake.ts';
import {
  fullMessage,
  describeConnectionsContract,
  type RecordedConnectionEvent,
  numbered,
  overTls,
  TestPeer,
  type TestPeerOptions,
} from './connections.acceptance.ts';
import type { ConnectionManagerDeps } from './connections.ts';
import {
  ACTIVITY_REPORT_MS,
  FRAME_COSTS_BYTES,
  FRAMES_AT_ONCE,
  HANDSHAKE_MS,
  SLOW_STEP_MS,
  STRANGERS_BYTES_PER_SECOND,
  SEND_BUFFER_BYTES_MAX,
  IDLE_TIMEOUT_MS,
  CONCURRENT_HANDSHAKES_PER_SOURCE,
} from './limits.ts';
import { RawPeer, type RawPeerOptions } from './testing/raw-peer.ts';
import type { Transport } from './transport.ts';
import { createServer, connect, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, test, vi } from 'vitest';

const group = createGroup(founder.publicKey);
const opened: { close: () => unknown }[] = [];

async function listening(options: TestPeerOptions): Promise<TestPeer> {
  const peer = new TestPeer(overTls, { group, ...options });
  opened.push({ close: () => peer.links.close() });
  return peer.listen();
}

async function raw(
  peer: TestPeer,
  options: Omit<RawPeerOptions, 'port' | 'groupId'>,
): Promise<RawPeer> {
  const one = await RawPeer.dial({ groupId: group.id, port: peer.port, ...options });
  opened.push({ close: () => one.destroy() });
  return one;
}

/** A whole handshake: `up`, or the code of the refusal. */
async function joined(
  peer: TestPeer,
  options: Omit<RawPeerOptions, 'port' | 'groupId'>,
): Promise<string> {
  return (await raw(peer, options)).join();
}

afterEach(async () => {
  vi.useRealTimers();
  await Promise.all(opened.splice(0).map((each) => each.close()));
});

test('a joining peer reports a seed as its own address only if no other seed exists', async () => {
  const nobody = err({ kind: 'silent', why: 'nobody is there' } as const);
  const carrier: Transport = {
    listen: (at) => Promise.resolve(ok({ ...at, address: formatAddress(at) })),
    dial: () => Promise.resolve(nobody),
    close: () => Promise.resolve(),
  };
  const toldOf = async (
    ...seeds: readonly string[]
  ): Promise<readonly RecordedConnectionEvent[]> => {
    const create = (options: ConnectionManagerDeps): ConnectionManager =>
      new ConnectionManager(options, carrier);
    const newcomer = new TestPeer(create, { id: 8, group: null, port: 6001 });
    opened.push({ close: () => newcomer.links.close() });
    for (const seed of seeds) newcomer.links.addSeed(seed);
    await newcomer.listen();
    await newcomer.until(() => newcomer.notes.length > 0, 'told');
    return newcomer.notes;
  };
  const [own, other] = ['127.0.0.1:6001', '192.0.2.1:6001'];
  expect(await toldOf(own)).toEqual([{ kind: 'unreachable', address: own, cause: 'own-address' }]);
  expect(await toldOf(own, other)).toMatchObject([{ kind: 'unreachable', address: other }]);
});

test.each([
  [6001, 'PORT_IN_USE', 'keeps port 6001 for itself'],
  [80, 'BAD_OPTION', 'below 1024'],
])('EACCES on port %i is reported as %s', async (port, code, words) => {
  const error = Object.assign(new Error('listen EACCES'), { code: 'EACCES' });
  const carrier: Transport = {
    listen: () => Promise.resolve(err(error)),
    dial: () => Promise.reject(new Error('nobody is dialled')),
    close: () => Promise.resolve(),
  };
  const peer = new TestPeer((options) => new ConnectionManager(options, carrier), {
    id: 1,
    group,
    port,
  });
  const listened = await peer.links.listen();
  expect(listened.ok ? null : listened.error).toMatchObject({ code, fatal: true });
  expect(listened.ok ? '' : listened.error.message).toContain(words);
});

/** A TCP proxy that can cut or stall its connections. */
class Cable {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  /** The target port. */
  port = 0;
  /** This many connections are still accepted and reset; after the last one it stops listening. */
  dying = 0;

  constructor() {
    this.#server = createServer((from) => {
      if (this.dying > 0) {
        if (--this.dying === 0) this.#server.close();
        from.resetAndDestroy();
        return;
      }
      const to = connect({ host: '127.0.0.1', port: this.port });
      for (const [a, b] of [
        [from, to],
        [to, from],
      ] as const) {
        this.#sockets.add(a);
        a.on('error', () => undefined);
        a.on('close', () => b.destroy());
        a.pipe(b);
      }
    });
  }

  listen(): Promise<string> {
    opened.push(this);
    return new Promise((resolve) => {
      this.#server.listen(0, '127.0.0.1', () => {
        const address = this.#server.address();
        resolve(`127.0.0.1:${typeof address === 'object' ? address?.port : ''}`);
      });
    });
  }

  cut(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
  }

  /** Stops forwarding but keeps the connections open, like a pulled cable. */
  freeze(): void {
    for (const socket of this.#sockets) socket.pause().unpipe();
  }

  close(): void {
    this.cut();
    this.#server.close();
  }
}

describe('connections over TLS', () => {
  describeConnectionsContract(overTls, { isRefused: true });

  test('report a port that is in use', async () => {
    const first = await listening({ id: 1 });
    const second = new TestPeer(overTls, { id: 2, group, port: first.port });
    const listened = await second.links.listen();
    expect(listened.ok ? null : listened.error).toMatchObject({ code: 'PORT_IN_USE', fatal: true });
    expect(listened.ok ? '' : listened.error.message).toContain(first.address);
  });
});

describe('an unauthenticated client', () => {
  /** Sends these bytes over plain TCP; resolves with the whole reply once the socket has closed. */
  function shout(peer: TestPeer, bytes: string): Promise<string> {
    return new Promise((resolve) => {
      const socket = connect({ host: '127.0.0.1', port: peer.port });
      opened.push({ close: () => socket.destroy() });
      let heard = '';
      socket.on('data', (chunk) => (heard += chunk.toString('latin1')));
      socket.on('error', () => undefined);
      socket.on('close', () => resolve(heard));
      socket.write(bytes);
    });
  }

  test('learns nothing about the peer or the group, and disturbs no other connection', async () => {
    const a = await listening({ id: 1 });
    const b = await listening({ id: 2 });
    b.links.setAddresses([a.member]);
    await a.untilUp(b);
    for (const bytes of ['GET / HTTP/1.1\r\nHost: peer\r\n\r\n', '\0\0\0\x05hello']) {
      expect((await shout(a, bytes)).length).toBeLessThan(10);
    }
    const silent = await raw(a, { id: 3 });
    silent.sendPayload(Uint8Array.of(FRAME.hello));
    expect(await silent.next()).toBeNull();
    a.links.send(2, numbered(1));
    await b.until(() => b.received.length === 1, 'received');
    expect([a.count('down'), b.count('down'), a.count('refused')]).toEqual([0, 0, 0]);
  });

  test('with a KNOCK for another key is refused with NOT_INVITED', async () => {
    const a = await listening({ id: 1 });
    const stranger = await raw(a, { id: 2 });
    expect(await stranger.knock(secureRandomBytes(32))).toBe(false);
    expect(await stranger.outcome()).toBe('NOT_INVITED');
  });

  test('cannot lock others out by opening many connections', async () => {
    const a = await listening({ id: 1 });
    const count = CONCURRENT_HANDSHAKES_PER_SOURCE + 5;
    const many = await Promise.all(Array.from({ length: count }, () => raw(a, { id: 9 })));
    expect(await joined(a, { id: 2 })).toBe('up');
    for (const each of many.slice(0, 5)) expect(await each.next()).toBeNull();
  });
});

describe('a client that knows the group id', () => {
  test('and stalls is closed at the handshake timeout', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const a = await listening({ id: 1 });
    const silent = await raw(a, { id: 2 });
    expect(await silent.knock()).toBe(true);
    vi.advanceTimersByTime(HANDSHAKE_MS + SLOW_STEP_MS);
    await silent.closed();
    expect(a.notes).toEqual([]);
  });

  test.each<[string, (peer: RawPeer) => void]>([
    ['a frame longer than a HELLO can be', (p) => p.sendPayload(new Uint8Array(4_000))],
    ['CONFIRM before HELLO', (p) => p.write(CONFIRM_FRAME)],
    ['a message before HELLO', (p) => p.send(numbered(1))],
    ['half a HELLO', (p) => p.sendPayload(helloFrame(p.hello).slice(4, 60))],
    ['a HELLO twice', (p) => [1, 2].forEach(() => p.write(helloFrame(p.hello)))],
    ['an empty frame', (p) => p.write(new Uint8Array(4))],
  ])('and sends %s is refused', async (_what, misbehave) => {
    const a = await listening({ id: 1 });
    const hostile = await raw(a, { id: 2 });
    await hostile.knock();
    misbehave(hostile);
    let last: Uint8Array | null = null;
    for (let f = await hostile.next(); f !== null; f = await hostile.next()) last = f;
    expect(last?.[0]).toBe(FRAME.refuse);
    expect(a.notes).toEqual([]);
  });

  test.each([
    [-1, 'TOO_OLD'],
    [1, 'TOO_NEW'],
  ])(
    'and whose protocol version differs by %d is refused, and the owner is notified',
    async (by, code) => {
      const a = await listening({ id: 1 });
      const other = await raw(a, {
        id: 2,
        hello: { protocol: PROTOCOL + by },
      });
      await other.prove();
      expect(await other.outcome()).toBe(code);
      await a.until(() => a.count('refused') === 1, 'told');
      expect(a.refusal()).toMatchObject({ code, by: 'us', peer: 2, name: 'raw' });
    },
  );

  test.each<[string, Partial<ProofContent>]>([
    ['the proof of the other side', { side: 'acceptor' }],
    ['a proof for another channel', { binding: secureRandomBytes(32) }],
    ['a proof of another HELLO', { hello: secureRandomBytes(100) }],
  ])('but sends %s is refused', async (_what, change) => {
    const a = await listening({ id: 1 });
    const hostile = await raw(a, { id: 2 });
    await hostile.prove(change);
    expect(await hostile.outcome()).toBe('NOT_INVITED');
    expect(a.notes).toEqual([]);
  });
});

test('a refusal carries long evidence before its sender has identified itself', async () => {
  const evidence = secureRandomBytes(10_000);
  const judge = () => Promise.resolve({ code: 'INVITE_USED', message: 'why', evidence } as const);
  const a = await listening({ id: 1, firstEntryHash: secureRandomBytes(32), judge });
  const joiner = await listening({ id: 2, group: null, keys: () => Promise.resolve([group.id]) });
  joiner.links.addSeed(a.address);
  await joiner.until(() => joiner.count('refused') > 0, 'refused');
  expect(joiner.refusal()).toMatchObject({ code: 'INVITE_USED', evidence });
});

describe('an authenticated peer', () => {
  test('cannot send CONFIRM before it is authorised', async () => {
    // The lower id sends CONFIRM first; a higher one that does not wait is out of turn.
    const judge = (): Promise<null> => new Promise(() => undefined);
    const a = await listening({ id: 1, firstEntryHash: secureRandomBytes(32), judge });
    const hostile = await raw(a, { id: 2 });
    await hostile.introduce();
    hostile.write(CONFIRM_FRAME);
    expect(await hostile.outcome()).toBe('BAD_FRAME');
    expect(a.notes).toEqual([]);
  });

  test.each<[string, (peer: RawPeer) => void]>([
    ['what does not decode', (p) => p.sendPayload(Uint8Array.of(1, 2, 3))],
    ['an unknown frame of the links', (p) => p.sendPayload(Uint8Array.of(0xff))],
    ['a second CONFIRM', (p) => p.write(CONFIRM_FRAME)],
    ['too long a frame', (p) => p.write(Uint8Array.of(1, 0, 0, 0, 0))],
  ])('that sends %s loses only its own connection', async (_what, misbehave) => {
    const a = await listening({ id: 1 });
    const [bad, good] = [await raw(a, { id: 2 }), await raw(a, { id: 3 })];
    expect(await Promise.all([bad.join(), good.join()])).toEqual(['up', 'up']);
    bad.send(numbered(1));
    misbehave(bad);
    bad.send(numbered(2));
    await a.until(() => a.count('down') > 0, 'down');
    good.send(numbered(3));
    await a.until(() => a.received.length === 2, 'received');
    expect(a.received).toEqual([numbered(1), numbered(3)]);
    expect(a.up).toEqual([3]);
    expect(a.refusal()).toMatchObject({ code: 'BAD_FRAME', by: 'us', peer: 2 });
  });

  test('that stops reading is disconnected when its send queue is full', async () => {
    const a = await listening({ id: 1 });
    const slow = await raw(a, { id: 2 });
    expect(await slow.join()).toBe('up');
    await a.until(() => a.up.length === 1, 'linked');
    slow.pause();
    const message = fullMessage(0);
    const frames = Math.ceil((SEND_BUFFER_BYTES_MAX * 1.5) / (3 * 64 * 1024));
    for (let i = 0; i < frames; i++) a.links.send(2, message);
    await a.until(() => a.count('down') > 0, 'down');
    expect(a.notes.at(-1)).toEqual({ kind: 'down', peer: 2, refused: false });
  });
});

describe('an existing connection of the same peer', () => {
  test.each([
    ['the lower', 5, 2],
    ['the higher', 5, 9],
  ])('stays if it answers, and a second process of %s peer is refused', async (_w, self, id) => {
    const a = await listening({ id: self });
    const identity = createIdentity();
    const first = await raw(a, { id, identity });
    expect(await first.join()).toBe('up');
    expect(await joined(a, { id, identity })).toBe('ID_IN_USE');
    first.send(numbered(1));
    await a.until(() => a.received.length === 1, 'received');
    expect(a.count('down')).toBe(0);
  });

  test.each([
    ['the same process', 7, 7],
    ['another process', 7, 8],
  ])('is replaced by that of %s if it does not answer', async (_what, before, after) => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    const first = await raw(a, { id: 2, identity, nonce: before, answer: null });
    expect(await first.join()).toBe('up');
    expect(await joined(a, { id: 2, identity, nonce: after })).toBe('up');
    await first.closed();
    expect(a.notes.filter((n) => n.kind !== 'bytes').map((n) => n.kind)).toEqual([
      'up',
      'down',
      'up',
    ]);
  });

  test.each([
    ['stays if it answers', {}, 'ID_IN_USE'],
    ['is replaced if it does not answer', { answer: null }, 'up'],
  ])('%s, when its key comes with another id', async (_what, given, outcome) => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    const first = await raw(a, { id: 2, identity, nonce: 7, ...given });
    expect(await first.join()).toBe('up');
    expect(await joined(a, { id: 3, identity, nonce: 8 })).toBe(outcome);
    expect(a.up).toEqual([outcome === 'up' ? 3 : 2]);
  });

  test('is replaced if it only delivers bytes that its dead process had queued', async () => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    // After an outage the remote kernel sends what the process had queued, and only then reports the close.
    const late = writeFrameHeader(encodeProtocolFrame(numbered(1), FRAME_HEADER_BYTES));
    const first = await raw(a, { id: 2, identity, nonce: 7, answer: late });
    expect(await first.join()).toBe('up');
    expect(await joined(a, { id: 2, identity, nonce: 8 })).toBe('up');
    expect(a.received).toEqual([numbered(1)]);
  });

  test('stays if it answers, and a duplicate from the same process is refused', async () => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    expect(await joined(a, { id: 2, identity, nonce: 7 })).toBe('up');
    expect(await joined(a, { id: 2, identity, nonce: 7 })).toBe('DUPLICATE');
    expect(a.up).toEqual([2]);
  });

  test('is replaced at once if the peer with the higher id has chosen another one', async () => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    const first = await raw(a, { id: 9, identity, nonce: 7 });
    expect(await first.join()).toBe('up');
    expect(await joined(a, { id: 9, identity, nonce: 7 })).toBe('up');
    await first.closed();
    expect(a.up).toEqual([9]);
  });
});

/**
 * Two peers that connect only through proxies. Only the second dials at first, so that no duplicate connection is about
 * to be refused.
 */
async function cabled(): Promise<{ peers: [TestPeer, TestPeer]; cables: [Cable, Cable] }> {
  const cables: [Cable, Cable] = [new Cable(), new Cable()];
  const [to1, to2] = [await cables[0].listen(), await cables[1].listen()];
  const a = await listening({ id: 1, dialOverrides: new Map([[2, to2]]) });
  const b = await listening({ id: 2, dialOverrides: new Map([[1, to1]]) });
  cables[0].port = a.port;
  cables[1].port = b.port;
  b.links.setAddresses([a.member]);
  await Promise.all([a.untilUp(b), b.untilUp(a)]);
  return { peers: [a, b], cables };
}

describe('a connection that is cut', () => {
  test('is re-established, whichever side redials first', async () => {
    const { peers, cables } = await cabled();
    const [a, b] = peers;
    for (let round = 1; round <= 3; round++) {
      const ups = peers.map((peer) => peer.count('up'));
      for (const cable of cables) cable.cut();
      const again = (p: TestPeer, i: number): boolean =>
        p.count('up') > (ups[i] ?? 0) && p.up.length === 1;
      await Promise.all(peers.map((p, i) => p.until(() => again(p, i), 'linked again')));
    }
    for (const peer of peers) {
      expect(peer.notes.filter((n) => n.kind === 'down').every((n) => !n.refused)).toBe(true);
    }
    b.links.send(1, numbered(1));
    await a.until(() => a.received.length === 1, 'received');
  });

  test('by a dying process that still accepts is reported as refused', async () => {
    const { peers, cables } = await cabled();
    for (const cable of cables) {
      cable.dying = 3;
      cable.cut();
    }
    for (const peer of peers) {
      await peer.until(() => peer.count('down') > 0, 'down');
      expect(peer.notes.filter((n) => n.kind === 'down')).toMatchObject([{ refused: true }]);
    }
  });

  test('permanently is reported once, as refused', async () => {
    const { peers, cables } = await cabled();
    for (const cable of cables) cable.close();
    for (const peer of peers) {
      await peer.until(() => peer.count('down') > 0, 'down');
      expect(peer.notes.filter((n) => n.kind === 'down')).toMatchObject([{ refused: true }]);
    }
  });
});

test('the liveness check is skipped for a process that keeps closing its connections', async () => {
  // The peer's advertised address, where redials are accepted and closed.
  let redials = 0;
  const dying = createServer((socket) => {
    redials += 1;
    socket.destroy();
  });
  opened.push({ close: () => dying.close() });
  await new Promise<void>((resolve) => dying.listen(0, '127.0.0.1', resolve));
  const at = dying.address();
  const address = `127.0.0.1:${typeof at === 'object' ? at?.port : ''}`;
  const a = await listening({ id: 1 });
  const identity = createIdentity();
  const redialled: boolean[] = [];
  for (const nonce of [7, 7, 7, 7, 8]) {
    const downs = a.count('down');
    redials = 0;
    const one = await raw(a, { id: 2, identity, nonce, hello: { address } });
    expect(await one.join()).toBe('up');
    await a.until(() => a.up.length === 1, 'linked');
    one.destroy();
    await a.until(() => a.count('down') > downs, 'down');
    redialled.push(redials > 0);
  }
  // The fourth close is reported without a redial; a new process resets the count.
  expect(redialled).toEqual([true, true, true, false, true]);
});

test('reading from a peer that has never been a voter is throttled', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const peer = await listening({ id: 1, isStranger: true });
  const flooder = await raw(peer, { id: 9 });
  expect(await flooder.join()).toBe('up');
  // Two seconds of budget. No pause follows the last read.
  const frames = (2 * STRANGERS_BYTES_PER_SECOND) / FRAME_COSTS_BYTES;
  for (let i = 0; i < frames; i++) flooder.send(numbered(i));
  // One second of fake time, with far more turns of the event loop than the sockets need for all frames.
  for (let ms = 0; ms < 1_000; ms++) {
    vi.advanceTimersByTime(1);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  }
  expect(peer.count('message')).toBeLessThan(frames);
  // Each poll advances the fake clock.
  await vi.waitFor(() => expect(peer.count('message')).toBe(frames));
});

test('small frames from a throttled peer are processed in bounded batches', async () => {
  const peer = await listening({ id: 1, isStranger: true });
  const flooder = await raw(peer, { id: 9 });
  expect(await flooder.join()).toBe('up');
  const frames = Array.from({ length: 10 * FRAMES_AT_ONCE }, () =>
    writeFrameHeader(encodeProtocolFrame({ kind: 'leave' }, FRAME_HEADER_BYTES)),
  );
  flooder.write(Buffer.concat(frames));
  await peer.until(() => peer.count('message') > 0, 'the first');
  expect(peer.count('message')).toBeLessThanOrEqual(FRAMES_AT_ONCE);
  await peer.until(() => peer.count('message') === frames.length, 'all of them');
});

test('activity reports are throttled, and messages are delivered at once', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const peer = await listening({ id: 1 });
  const other = await raw(peer, { id: 2 });
  expect(await other.join()).toBe('up');
  const hears = async (count: number): Promise<void> => {
    other.send(numbered(count));
    await peer.until(() => peer.received.length === count, 'heard');
  };
  for (let count = 1; count < 10; count++) await hears(count);
  expect(peer.count('bytes')).toBe(1);
  vi.advanceTimersByTime(ACTIVITY_REPORT_MS);
  await hears(10);
  expect(peer.count('bytes')).toBe(2);
});

describe('an idle connection', () => {
  function ownTheClock(): void {
    const toFake = ['setTimeout', 'clearTimeout', 'performance'] as const;
    vi.useFakeTimers({ toFake: [...toFake], shouldAdvanceTime: true });
  }

  /** Advances the fake clock by `seconds`, and lets socket I/O run in between. */
  async function pass(seconds: number): Promise<void> {
    for (let i = 0; i < seconds; i++) {
      vi.advanceTimersByTime(1_000);
      for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
    }
  }

  test('stays up while the peer answers pings', async () => {
    ownTheClock();
    const { peers } = await cabled();
    await pass((3 * IDLE_TIMEOUT_MS) / 1_000);
    for (const peer of peers) {
      expect([peer.count('up'), peer.count('down')]).toEqual([1, 0]);
      expect(peer.count('bytes')).toBeGreaterThan(2);
    }
  });

  test('is closed and re-established if pings go unanswered', async () => {
    ownTheClock();
    const { peers, cables } = await cabled();
    await pass(1);
    for (const cable of cables) cable.freeze();
    await pass(IDLE_TIMEOUT_MS / 1_000 + 2);
    for (const peer of peers) {
      await peer.until(() => peer.count('up') > 1 && peer.up.length === 1, 'linked again');
    }
    // The side that noticed first closed it; the other side saw it replaced.
    expect(peers.flatMap((peer) => peer.logged).join('')).toContain('"why":"silent"');
  });
});
