/**
 * The contract over real sockets, and what only sockets can do: hostile bytes, silence, half-open
 * links, cut cables, slow readers.
 */
import { createServer, connect, type Server, type Socket } from 'node:net';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { encodeMessage } from '../../../shared/protocol/wire/codec.ts';
import { HEADER_BYTES, sealFrame } from './connection/frame-codec.ts';
import { FRAME, helloFrame, type Proven, VERSIONS, WELCOME_FRAME } from './connection/handshake.ts';
import { err, ok } from '../../../shared/result.ts';
import { formatAddress } from './addresses.ts';
import { createGroup } from '../keys/group-id.ts';
import { createIdentity, random } from '../keys/identity.ts';
import { founder } from '../keys/testing/groups.ts';
import {
  BYTES_TOLD_MS,
  FRAME_COSTS_BYTES,
  FRAMES_AT_ONCE,
  HANDSHAKE_MS,
  NEWCOMERS_BYTES_A_SECOND,
  SEND_BUFFER_BYTES_MAX,
  SILENT_MS,
  STRANGERS_AT_ONCE_FROM_ONE,
  UNPROVEN_FRAME_BYTES_MAX,
} from './limits.ts';
import type { Transport } from './transport.ts';
import { createConnections } from './connection-manager.ts';
import type { Connections, ConnectionsOptions } from './connections.ts';
import { RawPeer, type RawPeerOptions } from './testing/raw-peer.ts';
import {
  fullMessage,
  linksAcceptance,
  type Note,
  numbered,
  TestPeer,
  type TestPeerOptions,
} from './connections.acceptance.ts';

const group = createGroup(founder.publicKey);
const opened: { close: () => unknown }[] = [];

async function listening(options: TestPeerOptions): Promise<TestPeer> {
  const peer = new TestPeer(createConnections, { group, ...options });
  opened.push({ close: () => peer.links.close() });
  return peer.listen();
}

async function raw(
  peer: TestPeer,
  options: Omit<RawPeerOptions, 'port' | 'group'>,
): Promise<RawPeer> {
  const one = await RawPeer.dial({ group: group.id, port: peer.port, ...options });
  opened.push({ close: () => one.destroy() });
  return one;
}

/** A whole handshake: `up`, or the code of the refusal. */
async function joined(
  peer: TestPeer,
  options: Omit<RawPeerOptions, 'port' | 'group'>,
): Promise<string> {
  return (await raw(peer, options)).join();
}

afterEach(async () => {
  vi.useRealTimers();
  await Promise.all(opened.splice(0).map((each) => each.close()));
});

test('a newcomer is told that a seed is its own address only if no seed leads elsewhere', async () => {
  const nobody = err({ kind: 'silent', why: 'nobody is there' } as const);
  const carrier: Transport = {
    listen: (at) => Promise.resolve(ok({ ...at, address: formatAddress(at) })),
    dial: () => Promise.resolve(nobody),
    close: () => Promise.resolve(),
  };
  const toldOf = async (...seeds: readonly string[]): Promise<readonly Note[]> => {
    const create = (options: ConnectionsOptions): Connections =>
      createConnections(options, carrier);
    const newcomer = new TestPeer(create, { id: 8, group: null, port: 6001 });
    opened.push({ close: () => newcomer.links.close() });
    for (const seed of seeds) newcomer.links.addSeed(seed);
    await newcomer.listen();
    await newcomer.until(() => newcomer.notes.length > 0, 'told');
    return newcomer.notes;
  };
  const [own, other] = ['127.0.0.1:6001', '192.0.2.1:6001'];
  expect(await toldOf(own)).toEqual([{ kind: 'unreachable', address: own }]);
  expect(await toldOf(own, other)).toEqual([{ kind: 'unreachable', address: other }]);
});

test.each([
  [6001, 'PORT_IN_USE', 'keeps port 6001 for itself'],
  [80, 'BAD_OPTION', 'below 1024'],
])('port %i that the system gives to nobody is %s', async (port, code, words) => {
  const error = Object.assign(new Error('listen EACCES'), { code: 'EACCES' });
  const carrier: Transport = {
    listen: () => Promise.resolve(err(error)),
    dial: () => Promise.reject(new Error('nobody is dialled')),
    close: () => Promise.resolve(),
  };
  const peer = new TestPeer((options) => createConnections(options, carrier), {
    id: 1,
    group,
    port,
  });
  const listened = await peer.links.listen();
  expect(listened.ok ? null : listened.error).toMatchObject({ code, fatal: true });
  expect(listened.ok ? '' : listened.error.message).toContain(words);
});

/** Forwards connections to a port, and cuts them on demand. */
class Cable {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  /** Where it leads. */
  port = 0;
  /** So many connections are still accepted and reset; with the last of them listening ends. */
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

  /** Data stops, connections stay: what a pulled cable looks like. */
  freeze(): void {
    for (const socket of this.#sockets) socket.pause().unpipe();
  }

  close(): void {
    this.cut();
    this.#server.close();
  }
}

describe('links', () => {
  linksAcceptance(createConnections, { isRefused: true });

  test('name a port that is taken', async () => {
    const first = await listening({ id: 1 });
    const second = new TestPeer(createConnections, { id: 2, group, port: first.port });
    const listened = await second.links.listen();
    expect(listened.ok ? null : listened.error).toMatchObject({ code: 'PORT_IN_USE', fatal: true });
    expect(listened.ok ? '' : listened.error.message).toContain(first.address);
  });
});

describe('a peer that proves nothing', () => {
  /** A plain connection that sends these bytes; resolves with all that came back once it is closed. */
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

  test('hears nothing about peer and group, and costs nobody else', async () => {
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

  test('and knocks with another key is told that it is not known here', async () => {
    const a = await listening({ id: 1 });
    const stranger = await raw(a, { id: 2 });
    expect(await stranger.knock(random(32))).toBe(false);
    expect(await stranger.outcome()).toBe('NOT_INVITED');
  });

  test('cannot keep others out by many connections', async () => {
    const a = await listening({ id: 1 });
    const count = STRANGERS_AT_ONCE_FROM_ONE + 5;
    const many = await Promise.all(Array.from({ length: count }, () => raw(a, { id: 9 })));
    expect(await joined(a, { id: 2 })).toBe('up');
    for (const each of many.slice(0, 5)) expect(await each.next()).toBeNull();
  });
});

describe('whoever has the group key', () => {
  test('and says nothing more is closed after a while', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const a = await listening({ id: 1 });
    const silent = await raw(a, { id: 2 });
    expect(await silent.knock()).toBe(true);
    vi.advanceTimersByTime(HANDSHAKE_MS);
    await silent.closed();
    expect(a.notes).toEqual([]);
  });

  test.each<[string, (peer: RawPeer) => void]>([
    ['a frame longer than a HELLO can be', (p) => p.sendPayload(new Uint8Array(4_000))],
    ['WELCOME before HELLO', (p) => p.write(WELCOME_FRAME)],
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
  ])('and speaks a version that differs by %d is told so, as is the host', async (by, code) => {
    const a = await listening({ id: 1 });
    const version = VERSIONS.highest + by;
    const other = await raw(a, {
      id: 2,
      hello: { versions: { lowest: version, highest: version } },
    });
    await other.prove();
    expect(await other.outcome()).toBe(code);
    await a.until(() => a.count('refused') === 1, 'told');
    expect(a.refusal()).toMatchObject({ code, by: 'us', peer: 2, name: 'raw' });
  });

  test.each<[string, Partial<Proven>]>([
    ['the proof of the other side', { side: 'acceptor' }],
    ['a proof for another channel', { binding: random(32) }],
    ['a proof of another HELLO', { hello: random(100) }],
  ])('but sends %s is refused', async (_what, change) => {
    const a = await listening({ id: 1 });
    const hostile = await raw(a, { id: 2 });
    await hostile.prove(change);
    expect(await hostile.outcome()).toBe('NOT_INVITED');
    expect(a.notes).toEqual([]);
  });
});

test('a long reason for a refusal goes to those who can take it', async () => {
  const evidence = random(10_000);
  const judge = () => Promise.resolve({ code: 'INVITE_USED', message: 'why', evidence } as const);
  const a = await listening({ id: 1, secret: random(32), judge });
  const joiner = await listening({ id: 2, group: null, keys: () => Promise.resolve([group.id]) });
  joiner.links.addSeed(a.address);
  await joiner.until(() => joiner.count('refused') > 0, 'refused');
  expect(joiner.refusal()).toMatchObject({ code: 'INVITE_USED', evidence });
  const older = await raw(a, { id: 3 });
  await older.introduce();
  const frame = await older.next();
  expect(frame?.length).toBeLessThan(UNPROVEN_FRAME_BYTES_MAX);
  expect(frame?.[0]).toBe(FRAME.refuse);
});

describe('a proven peer', () => {
  test('cannot say WELCOME before it has been let in', async () => {
    // The lower of two says WELCOME first; a higher one that does not wait is out of turn.
    const judge = (): Promise<null> => new Promise(() => undefined);
    const a = await listening({ id: 1, secret: random(32), judge });
    const hostile = await raw(a, { id: 2 });
    await hostile.introduce();
    hostile.write(WELCOME_FRAME);
    expect(await hostile.outcome()).toBe('BAD_FRAME');
    expect(a.notes).toEqual([]);
  });

  test.each<[string, (peer: RawPeer) => void]>([
    ['what does not decode', (p) => p.sendPayload(Uint8Array.of(1, 2, 3))],
    ['an unknown frame of the links', (p) => p.sendPayload(Uint8Array.of(0xff))],
    ['a second WELCOME', (p) => p.write(WELCOME_FRAME)],
    ['too long a frame', (p) => p.write(Uint8Array.of(1, 0, 0, 0, 0))],
  ])('that sends %s loses that link only', async (_what, misbehave) => {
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

  test('that stops reading loses its link before our memory is gone', async () => {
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

describe('an older link of the same peer', () => {
  test.each([
    ['the lower', 5, 2],
    ['the higher', 5, 9],
  ])('that answers stays, and another process of %s peer is told so', async (_w, self, id) => {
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
  ])('that does not answer gives way to %s', async (_what, before, after) => {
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

  test('that brings only what its process said before it ended gives way, too', async () => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    // After an outage a system goes on sending what a process has left, and then says that it is gone.
    const late = sealFrame(encodeMessage(numbered(1), HEADER_BYTES));
    const first = await raw(a, { id: 2, identity, nonce: 7, answer: late });
    expect(await first.join()).toBe('up');
    expect(await joined(a, { id: 2, identity, nonce: 8 })).toBe('up');
    expect(a.received).toEqual([numbered(1)]);
  });

  test('of the same process that answers stays, and the second is told', async () => {
    const a = await listening({ id: 5 });
    const identity = createIdentity();
    expect(await joined(a, { id: 2, identity, nonce: 7 })).toBe('up');
    expect(await joined(a, { id: 2, identity, nonce: 7 })).toBe('DUPLICATE');
    expect(a.up).toEqual([2]);
  });

  test('gives way at once when the higher peer chose another one', async () => {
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
 * Two peers whose every connection runs through a cable. Only the second dials at first, so that there
 * is one connection and none on its way to being refused as the second of its pair.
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

describe('a link that is cut', () => {
  test('is made again, whichever side redials first', async () => {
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

  test('by a process that still accepts while it dies is told as refused', async () => {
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

  test('for good is told once as refused', async () => {
    const { peers, cables } = await cabled();
    for (const cable of cables) cable.close();
    for (const peer of peers) {
      await peer.until(() => peer.count('down') > 0, 'down');
      expect(peer.notes.filter((n) => n.kind === 'down')).toMatchObject([{ refused: true }]);
    }
  });
});

test('links that one process ends again and again are not redialled each time', async () => {
  // Where the peer says that it listens: redials are accepted there and cut.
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
  // The fourth is told at once; another process is another matter.
  expect(redialled).toEqual([true, true, true, false, true]);
});

test('what somebody without a vote sends is read slowly', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const peer = await listening({ id: 1, isNewcomer: true });
  const flooder = await raw(peer, { id: 9 });
  expect(await flooder.join()).toBe('up');
  // Two seconds' worth. The last read of it is not followed by a rest.
  const frames = (2 * NEWCOMERS_BYTES_A_SECOND) / FRAME_COSTS_BYTES;
  for (let i = 0; i < frames; i++) flooder.send(numbered(i));
  // One second of fake time, with far more turns of the event loop than the sockets need for all frames.
  for (let ms = 0; ms < 1_000; ms++) {
    vi.advanceTimersByTime(1);
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
  }
  expect(peer.count('message')).toBeLessThan(frames);
  // Each look advances the fake time.
  await vi.waitFor(() => expect(peer.count('message')).toBe(frames));
});

test('many small frames of somebody without a vote are taken a few at a time', async () => {
  const peer = await listening({ id: 1, isNewcomer: true });
  const flooder = await raw(peer, { id: 9 });
  expect(await flooder.join()).toBe('up');
  const frames = Array.from({ length: 10 * FRAMES_AT_ONCE }, () =>
    sealFrame(encodeMessage({ kind: 'leave' }, HEADER_BYTES)),
  );
  flooder.write(Buffer.concat(frames));
  await peer.until(() => peer.count('message') > 0, 'the first');
  expect(peer.count('message')).toBeLessThanOrEqual(FRAMES_AT_ONCE);
  await peer.until(() => peer.count('message') === frames.length, 'all of them');
});

test('many reads are one sign of life, and each message is told at once', async () => {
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
  vi.advanceTimersByTime(BYTES_TOLD_MS);
  await hears(10);
  expect(peer.count('bytes')).toBe(2);
});

describe('silence on a link', () => {
  function ownTheClock(): void {
    const toFake = ['setTimeout', 'clearTimeout', 'performance'] as const;
    vi.useFakeTimers({ toFake: [...toFake], shouldAdvanceTime: true });
  }

  /** Lets so many seconds pass for the watch over links, with time for the sockets in between. */
  async function pass(seconds: number): Promise<void> {
    for (let i = 0; i < seconds; i++) {
      vi.advanceTimersByTime(1_000);
      for (let turn = 0; turn < 20; turn++) await new Promise((resolve) => setImmediate(resolve));
    }
  }

  test('of a peer that answers means nothing', async () => {
    ownTheClock();
    const { peers } = await cabled();
    await pass((3 * SILENT_MS) / 1_000);
    for (const peer of peers) {
      expect([peer.count('up'), peer.count('down')]).toEqual([1, 0]);
      expect(peer.count('bytes')).toBeGreaterThan(2);
    }
  });

  test('without an answer ends it, and it is made again', async () => {
    ownTheClock();
    const { peers, cables } = await cabled();
    await pass(1);
    for (const cable of cables) cable.freeze();
    await pass(SILENT_MS / 1_000 + 2);
    for (const peer of peers) {
      await peer.until(() => peer.count('up') > 1 && peer.up.length === 1, 'linked again');
    }
    // Whoever noticed first closed it; for the other it was then replaced.
    expect(peers.flatMap((peer) => peer.logged).join('')).toContain('"why":"silent"');
  });
});
