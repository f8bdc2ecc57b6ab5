/**
 * The acceptance suite of `ConnectionManager`, run over every transport. Each test peer records its events, and the tests
 * wait for conditions on these, never for a fixed time.
 */
import type { EphemeralFrame } from '../../../shared/protocol/ephemeral.ts';
import type { ProtocolFrame } from '../../../shared/protocol/frames.ts';
import type { ConnectedPeer } from '../../../shared/protocol/ready.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import type { PeerId, PeerKey } from '../../../shared/protocol/types.ts';
import { createLogger } from '../../platform/logger.ts';
import { TlsTransport } from '../../platform/network/tls-transport.ts';
import { createGroup, type GroupIdentity } from '../keys/group-id.ts';
import { createIdentity, createNonce, type Identity, secureRandomBytes } from '../keys/identity.ts';
import { founder } from '../keys/testing/groups.ts';
import { ConnectionManager } from './connection-manager.ts';
import type { ConnectionRefused, ConnectionManagerDeps, Refusal } from './connections.ts';
import { afterEach, describe, expect, test } from 'vitest';
import type { PeerInfo } from '../../../shared/model.ts';
import { PROTOCOL } from '../../../shared/protocol-number.ts';

/** Creates connection managers that can reach each other. */
export type CreateConnections = (options: ConnectionManagerDeps) => ConnectionManager;

export const overTls: CreateConnections = (options) =>
  new ConnectionManager(options, new TlsTransport());

/** One call of a handler. */
export type RecordedConnectionEvent =
  | { readonly kind: 'group'; readonly group: GroupIdentity }
  | { readonly kind: 'up'; readonly peer: ConnectedPeer }
  | { readonly kind: 'down'; readonly peer: PeerId; readonly refused: boolean }
  | { readonly kind: 'bytes'; readonly from: PeerId }
  | { readonly kind: 'message'; readonly from: PeerId; readonly message: ProtocolFrame }
  | { readonly kind: 'ephemeral'; readonly from: PeerKey; readonly ephemeral: EphemeralFrame }
  | { readonly kind: 'refused'; readonly refused: ConnectionRefused }
  | { readonly kind: 'unreachable'; readonly address: string; readonly cause: string };

export interface TestPeerOptions {
  readonly id: PeerId;
  readonly group?: GroupIdentity | null;
  readonly identity?: Identity;
  readonly nonce?: number;
  readonly port?: number;
  readonly keys?: ConnectionManagerDeps['keys'];
  readonly refusalAfterHandshake?: ConnectionManagerDeps['refusalAfterHandshake'];
  readonly judge?: ConnectionManagerDeps['authorise'];
  readonly hasVote?: ConnectionManagerDeps['hasVote'];
  /** Treats all other peers as if they had never been voters. */
  readonly isStranger?: boolean;
  readonly mayReach?: boolean;
  readonly firstEntryHash?: Uint8Array;
  readonly frames?: ConnectionManagerDeps['frames'];
  readonly dialOverrides?: ReadonlyMap<PeerId, string>;
}

/** One peer's connections, with its recorded events. */
export class TestPeer {
  readonly notes: RecordedConnectionEvent[] = [];
  readonly identity: Identity;
  readonly id: PeerId;
  readonly nonce: number;
  readonly logged: string[] = [];
  readonly links: ConnectionManager;
  address = '';
  port = 0;
  #waiting: (() => void)[] = [];

  constructor(create: CreateConnections, options: TestPeerOptions) {
    this.id = options.id;
    this.identity = options.identity ?? createIdentity();
    this.nonce = options.nonce ?? createNonce();
    const note = (one: RecordedConnectionEvent): void => {
      this.notes.push(one);
      for (const check of this.#waiting) check();
    };
    this.links = create({
      self: { id: options.id, name: `peer_${options.id}`, identity: this.identity },
      nonce: this.nonce,
      group: options.group ?? null,
      keys: options.keys ?? (() => Promise.resolve(options.group ? [options.group.id] : [])),
      firstEntryHash: () => options.firstEntryHash ?? null,
      credentials: () => {
        const roots = options.group?.roots;
        if (roots === undefined) return { kind: 'join-code', signature: new Uint8Array(64) };
        return { kind: 'member', roots, seq: 0, inviteChain: [] };
      },
      forkRefusalFor: () => ({ code: 'NOT_INVITED', message: 'another group' }),
      authorise: options.judge ?? (() => Promise.resolve(null)),
      isMemberBySignatures: () => true,
      promised: () => ({ number: options.id, leader: options.id }),
      refusalAfterHandshake: options.refusalAfterHandshake ?? (() => null),
      hasVote: options.hasVote ?? (() => false),
      isStranger: () => options.isStranger === true,
      mayReach: () => options.mayReach !== false,
      leader: () => null,
      patienceMs: () => 0,
      excusedSilenceMs: () => 0,
      host: '127.0.0.1',
      port: options.port ?? 0,
      dialOverrides: options.dialOverrides ?? new Map(),
      handlers: {
        onGroupLearned: (group) => note({ kind: 'group', group }),
        onConnected: (peer) => note({ kind: 'up', peer }),
        onDisconnected: (peer, refused) => note({ kind: 'down', peer, refused }),
        onActivity: (from) => note({ kind: 'bytes', from }),
        onProtocolFrame: (from, message) => note({ kind: 'message', from, message }),
        onEphemeral: (from, ephemeral) => note({ kind: 'ephemeral', from, ephemeral }),
        onRefused: (refused) => note({ kind: 'refused', refused }),
        onDialFailed: () => undefined,
        onSeedUnreachable: (address, cause) => note({ kind: 'unreachable', address, cause }),
        onAddressChanged: () => undefined,
        onDhtReachability: () => undefined,
      },
      protocol: PROTOCOL,
      features: 0,
      frames: options.frames ?? new Map(),
      logger: createLogger({ level: 'debug', write: (line) => this.logged.push(line) }),
      guard: (work) => void work(),
    });
  }

  get member(): PeerInfo {
    const { id, address } = this;
    return { id, key: this.identity.publicKey, name: `peer_${id}`, address };
  }

  async listen(): Promise<this> {
    const listening = await this.links.listen();
    if (!listening.ok) throw new Error(listening.error.message);
    this.address = listening.value.address;
    this.port = listening.value.port;
    return this;
  }

  /** Derives the connected peers from the recorded events. Also asserts that up and down events alternate. */
  get up(): PeerId[] {
    const up = new Set<PeerId>();
    for (const note of this.notes) {
      if (note.kind === 'up') {
        expect(up, 'link up twice').not.toContain(note.peer.id);
        up.add(note.peer.id);
      } else if (note.kind === 'down') {
        expect(up, 'link down twice').toContain(note.peer);
        up.delete(note.peer);
      }
    }
    return [...up].sort((a, b) => a - b);
  }

  get received(): ProtocolFrame[] {
    return this.notes.flatMap((note) => (note.kind === 'message' ? [note.message] : []));
  }

  count(kind: RecordedConnectionEvent['kind']): number {
    return this.notes.filter((note) => note.kind === kind).length;
  }

  refusal(): Extract<RecordedConnectionEvent, { kind: 'refused' }>['refused'] | undefined {
    return this.notes.find((note) => note.kind === 'refused')?.refused;
  }

  /** Resolves as soon as the condition holds; rejects with the events and the log after `limitMs`. */
  until(condition: () => boolean, what: string, limitMs = 20_000): Promise<void> {
    return new Promise((resolve, reject) => {
      const done = (): void => {
        clearTimeout(timer);
        clearInterval(poll);
        this.#waiting = this.#waiting.filter((each) => each !== check);
      };
      const check = (): void => {
        if (!condition()) return;
        done();
        resolve();
      };
      const timer = setTimeout(() => {
        done();
        const notes = this.notes.map((note) => JSON.stringify(note)).join('\n');
        reject(new Error(`not ${what} in time: ${notes}\n${this.logged.join('')}`));
      }, limitMs);
      // A condition may also depend on other peers' events.
      const poll = setInterval(check, 5);
      this.#waiting.push(check);
      check();
    });
  }

  untilUp(...peers: readonly TestPeer[]): Promise<void> {
    return this.until(() => peers.every((peer) => this.up.includes(peer.id)), 'linked');
  }
}

/** A message with a number in it. */
export function numbered(round: number): ProtocolFrame {
  return { kind: 'answer', round };
}

/** A message that fills a frame with this byte, 192 KiB. */
export function fullMessage(byte: number): ProtocolFrame {
  const body = new Uint8Array(64 * 1024).fill(byte);
  const id = '01890a5d-ac96-774b-bcce-b302099a8057';
  const one = { id, author: keyOf(1), after: null, sentAt: 0, body };
  return { kind: 'submit', messages: [one, one, one] };
}

/** `isRefused`: the transport refuses a dial at once where nothing listens. */
export function describeConnectionsContract(
  create: CreateConnections,
  { isRefused }: { isRefused: boolean },
): void {
  const group = createGroup(founder.publicKey);
  const open: TestPeer[] = [];
  const make = (options: TestPeerOptions): TestPeer => {
    const peer = new TestPeer(create, { group, ...options });
    open.push(peer);
    return peer;
  };
  const listening = (options: TestPeerOptions): Promise<TestPeer> => make(options).listen();

  afterEach(async () => {
    await Promise.all(open.splice(0).map((peer) => peer.links.close()));
  });

  async function linked(): Promise<[TestPeer, TestPeer]> {
    const [a, b] = await Promise.all([listening({ id: 1 }), listening({ id: 2 })]);
    a.links.setAddresses([b.member]);
    b.links.setAddresses([a.member]);
    await Promise.all([a.untilUp(b), b.untilUp(a)]);
    return [a, b];
  }

  describe('a connection', () => {
    test('reports the remote peer to each side', async () => {
      const [a, b] = await linked();
      const expected = (peer: TestPeer): RecordedConnectionEvent => ({
        kind: 'up',
        peer: {
          ...peer.member,
          promised: { number: peer.id, leader: peer.id },
          nonce: peer.nonce,
        },
      });
      expect(a.notes).toEqual([expected(b)]);
      expect(b.notes).toEqual([expected(a)]);
    });

    test('carries messages both ways, in order, after an activity report', async () => {
      const [a, b] = await linked();
      for (let i = 0; i < 1_000; i++) a.links.send(2, numbered(i));
      b.links.send(1, numbered(7));
      await b.until(() => b.received.length === 1_000, 'received');
      await a.until(() => a.received.length === 1, 'received');
      expect(b.received).toEqual(Array.from({ length: 1_000 }, (_, i) => numbered(i)));
      expect(a.received).toEqual([numbered(7)]);
      expect(b.notes[1]).toEqual({ kind: 'bytes', from: 1 });
    });

    test('carries a full frame', async () => {
      const [a, b] = await linked();
      const message = fullMessage(0x61);
      a.links.send(2, message);
      await b.until(() => b.received.length === 1, 'received');
      expect(b.received).toEqual([message]);
    });

    test('is the only one of its pair though both sides dial', async () => {
      const peers = await Promise.all([1, 2, 3, 4].map((id) => listening({ id })));
      for (const peer of peers) peer.links.setAddresses(peers.map((each) => each.member));
      await Promise.all(
        peers.map((peer) => peer.untilUp(...peers.filter((each) => each !== peer))),
      );
      for (const from of peers) {
        for (const to of peers) if (to !== from) from.links.send(to.id, numbered(from.id));
      }
      for (const peer of peers) {
        await peer.until(() => peer.received.length === 3, 'heard by all');
        expect(peer.count('up')).toBe(3);
        expect(peer.count('down')).toBe(0);
        expect(peer.count('refused')).toBe(0);
      }
    });

    test('drops messages to a peer that is not connected', async () => {
      const [a, b] = await linked();
      a.links.send(9, numbered(1));
      a.links.send(2, numbered(2));
      await b.until(() => b.received.length === 1, 'received');
      expect(b.received).toEqual([numbered(2)]);
    });

    test('to a peer that closes is reported down at once, and only once', async () => {
      const [a, b] = await linked();
      await b.links.close();
      await a.until(() => a.count('down') > 0, 'down');
      expect(a.notes.filter((note) => note.kind === 'down')).toEqual([
        { kind: 'down', peer: 2, refused: isRefused },
      ]);
      expect(a.up).toEqual([]);
    });

    test('is re-established when the peer restarts at the same address', async () => {
      const [a, b] = await linked();
      await b.links.close();
      await a.until(() => a.count('down') > 0, 'down');
      const again = await listening({ id: 2, identity: b.identity, port: b.port });
      await a.untilUp(again);
      const ups = a.notes.flatMap((note) => (note.kind === 'up' ? [note.peer.nonce] : []));
      expect(ups).toEqual([b.nonce, again.nonce]);
    });

    test('delivers what was sent just before a close', async () => {
      const [a, b] = await linked();
      a.links.send(2, numbered(5));
      await Promise.all([a.links.close(), b.until(() => b.received.length === 1, 'received')]);
      expect(b.received).toEqual([numbered(5)]);
    });

    test('that its owner disconnects closes on both sides, and the other side gets the reason', async () => {
      let refusal: Refusal | null = null;
      const a = await listening({ id: 1, refusalAfterHandshake: () => refusal });
      const b = await listening({ id: 2 });
      b.links.setAddresses([a.member]);
      await Promise.all([a.untilUp(b), b.untilUp(a)]);
      refusal = { code: 'ROLLED_BACK', message: 'an old copy' };
      a.links.disconnect(2, refusal);
      await a.until(() => a.count('down') > 0, 'down');
      await b.until(() => b.count('down') > 0, 'down');
      expect(b.refusal()).toMatchObject({
        code: 'ROLLED_BACK',
        message: 'an old copy',
        by: 'them',
        peer: 1,
        isVerifiedMember: true,
      });
      expect([a.up, b.up]).toEqual([[], []]);
    });

    test('hands the frames of a subprotocol to its handler, and ignores those of an unknown one', async () => {
      const taken: unknown[] = [];
      const handler = (from: PeerId, content: Uint8Array): boolean => {
        taken.push([from, Buffer.from(content).toString()]);
        return content.length > 0;
      };
      const a = await listening({ id: 1 });
      const b = await listening({ id: 2, frames: new Map([[28, handler]]) });
      a.links.setAddresses([b.member]);
      await Promise.all([a.untilUp(b), b.untilUp(a)]);
      const sends = (to: PeerId, subprotocol: number, text: string): Promise<boolean> =>
        a.links.sendFrameAndWait(to, subprotocol, Buffer.from(text));
      expect(await sends(2, 27, 'ignored')).toBe(true);
      expect(await sends(2, 28, 'for the handler')).toBe(true);
      expect(await sends(4, 28, 'for nobody')).toBe(false);
      a.links.sendFrame(2, 28, Buffer.from('and one more'));
      expect(await a.links.ping(2)).toBeGreaterThan(0);
      expect(await a.links.ping(4)).toBeNull();
      expect(taken).toEqual([
        [1, 'for the handler'],
        [1, 'and one more'],
      ]);
      expect([a.up, b.up]).toEqual([[2], [1]]);
      void sends(2, 28, '');
      await a.until(() => a.count('down') > 0, 'down');
      expect(a.refusal()).toMatchObject({ code: 'BAD_FRAME', by: 'them', peer: 2 });
    });

    test('reports no events after close()', async () => {
      const [a, b] = await linked();
      for (let i = 0; i < 10; i++) b.links.send(1, numbered(i));
      const before = a.notes.length;
      await a.links.close();
      await b.until(() => b.count('down') > 0, 'down');
      expect(a.notes.length).toBe(before);
    });
  });

  describe('a joining peer', () => {
    test('learns the group from a seed before the connection is up', async () => {
      const seed = await listening({ id: 1 });
      const keys = (): Promise<Uint8Array[]> => Promise.resolve([secureRandomBytes(32), group.id]);
      const joiner = await listening({ id: 2, group: null, keys });
      joiner.links.addSeed(`1:${seed.address}`);
      await Promise.all([joiner.untilUp(seed), seed.untilUp(joiner)]);
      expect(joiner.notes[0]).toEqual({ kind: 'group', group });
      expect(joiner.notes[1]?.kind).toBe('up');
    });

    test('is refused if it has no key for the seed’s group', async () => {
      const seed = await listening({ id: 1 });
      const joiner = await listening({ id: 2, group: null });
      joiner.links.addSeed(seed.address);
      await joiner.until(() => joiner.count('refused') > 0, 'refused');
      expect(joiner.refusal()).toMatchObject({ code: 'NOT_INVITED', seed: true, peer: null });
      expect(seed.up).toEqual([]);
    });

    test('reports an unreachable seed, and connects to it later', async () => {
      const seed = await listening({ id: 1 });
      const { address, port, identity } = seed;
      await seed.links.close();
      const joiner = await listening({ id: 2 });
      joiner.links.addSeed(address);
      await joiner.until(() => joiner.count('unreachable') > 0, 'told');
      const again = await listening({ id: 1, identity, port });
      await joiner.untilUp(again);
      expect(joiner.count('unreachable')).toBe(1);
    });

    test('does not join through another joining peer', async () => {
      const other = await listening({ id: 1, group: null });
      const seed = await listening({ id: 3 });
      const keys = (): Promise<Uint8Array[]> => Promise.resolve([group.id]);
      const joiner = await listening({ id: 2, group: null, keys });
      joiner.links.addSeed(other.address);
      joiner.links.addSeed(seed.address);
      await joiner.untilUp(seed);
      expect(joiner.up).toEqual([3]);
      expect(other.notes).toEqual([]);
    });

    test('ignores itself as a seed', async () => {
      const seed = await listening({ id: 1 });
      const joiner = make({ id: 2 });
      joiner.links.addSeed(seed.address);
      await joiner.listen();
      joiner.links.addSeed(joiner.address);
      await joiner.untilUp(seed);
      expect(joiner.notes.map((note) => note.kind)).toEqual(['up']);
    });
  });

  describe('a peer is refused with a reason', () => {
    test.each<[string, Partial<TestPeerOptions>, Partial<Refusal>]>([
      ['of another group', { group: createGroup(founder.publicKey) }, { code: 'NOT_INVITED' }],
      ['with the id of the seed', { id: 1 }, { code: 'ID_CLASH' }],
    ])('%s', async (_what, options, expected) => {
      const seed = await listening({ id: 1 });
      const newcomer = await listening({ id: 2, ...options });
      newcomer.links.addSeed(seed.address);
      await newcomer.until(() => newcomer.count('refused') > 0, 'refused');
      expect(newcomer.refusal()).toMatchObject({ ...expected, seed: true });
      expect([seed.up, newcomer.up]).toEqual([[], []]);
    });

    test('if another identity has its id; both are refused when neither is a voter', async () => {
      const [a, b] = await linked();
      const newcomer = await listening({ id: 2 });
      newcomer.links.addSeed(a.address);
      await newcomer.until(() => newcomer.count('refused') > 0, 'refused');
      await b.until(() => b.count('refused') > 0, 'refused');
      for (const peer of [newcomer, b]) {
        expect(peer.refusal()).toMatchObject({
          code: 'ID_CLASH',
          by: 'them',
          isVerifiedMember: true,
        });
      }
      expect([a.up, b.up, newcomer.up]).toEqual([[], [], []]);
    });

    test.each([
      ['first', true],
      ['second', false],
    ])('if its id belongs to a voter that connected %s', async (_when, isFirst) => {
      const identity = createIdentity();
      const a = await listening({ id: 1, hasVote: (key) => key === identity.publicKey });
      const voter = await listening({ id: 2, identity });
      const newcomer = await listening({ id: 2 });
      const [first, second] = isFirst ? [voter, newcomer] : [newcomer, voter];
      first.links.addSeed(a.address);
      await a.until(() => a.up.length === 1, 'linked');
      second.links.addSeed(a.address);
      await newcomer.until(() => newcomer.count('refused') > 0, 'refused');
      expect(newcomer.refusal()).toMatchObject({
        code: 'ID_CLASH',
        by: 'them',
        isVerifiedMember: true,
      });
      await Promise.all([a.untilUp(voter), voter.untilUp(a)]);
      expect([voter.count('refused'), a.up]).toEqual([0, [2]]);
    });

    test('if its identity is already connected (a copied data folder)', async () => {
      const [a, b] = await linked();
      const copy = await listening({ id: 2, identity: b.identity });
      copy.links.addSeed(a.address);
      await copy.until(() => copy.count('refused') > 0, 'refused');
      expect(copy.refusal()).toMatchObject({
        code: 'ID_IN_USE',
        by: 'them',
        isVerifiedMember: true,
      });
      expect([a.up, b.up, copy.up]).toEqual([[2], [1], []]);
      expect([a.count('down'), b.count('down')]).toEqual([0, 0]);
    });

    test.each([
      ['lower', 1, 2],
      ['higher', 2, 1],
    ])('if the admit callback of the %s peer refuses it', async (_which, seedId, newcomerId) => {
      const refusal: Refusal = { code: 'ROLLED_BACK', message: 'an old copy of the data' };
      const seed = await listening({ id: seedId, refusalAfterHandshake: () => refusal });
      const newcomer = await listening({ id: newcomerId });
      newcomer.links.addSeed(seed.address);
      await newcomer.until(() => newcomer.count('refused') > 0, 'refused');
      expect(newcomer.refusal()).toMatchObject({ ...refusal, by: 'them', isVerifiedMember: true });
      expect([seed.up, newcomer.up]).toEqual([[], []]);
    });
  });
}
