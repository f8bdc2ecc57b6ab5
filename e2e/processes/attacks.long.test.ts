/** Further attacks on real peers: poisoned epochs, foreign addresses, replayed messages and floods. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { createIdentity } from '../../main/peer/keys/identity.ts';
import {
  FRAME_HEADER_BYTES,
  writeFrameHeader,
} from '../../main/peer/network/connection/frame-codec.ts';
import type { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import { chainHash } from '../../main/peer/record/verification.ts';
import { encodeEphemeral } from '../../shared/protocol/ephemeral.ts';
import type { ProtocolFrame } from '../../shared/protocol/frames.ts';
import type { Message } from '../../shared/protocol/types.ts';
import {
  acknowledged,
  forgedRemoval,
  forgedText,
  hasRead,
  heartbeat,
  identityOf,
  connectAttacker,
  idleHeartbeat,
  oldMessage,
  removals,
  fetchPendingMessage,
} from './attacker.ts';
import { plainNetwork, withTrial, type Trial } from './trial.ts';
import type { TestNetwork } from './test-network.ts';
import {
  three,
  onThree,
  onTwo,
  onOne,
  closing,
  maxEpoch,
  intruder,
  expectServing,
  expectUnharmed,
} from './fixtures/attacks.ts';
import type { PeerInfo } from '../../shared/model.ts';

describe('with an old invite', () => {
  test.each<[string, ProtocolFrame]>([
    ['a coordinator', { kind: 'coordinator', lead: { kind: 'established', epoch: maxEpoch } }],
    ['a heartbeat', heartbeat({ leader: 9, established: true, epoch: maxEpoch })],
    ['a candidate', { kind: 'prepare', epoch: maxEpoch }],
    [
      'a refusal',
      { kind: 'reject', epoch: { number: 1, leader: 1 }, promised: maxEpoch, leader: null },
    ],
    ['a log', heartbeat({ last: { seq: 2 ** 50, epoch: maxEpoch }, commitIndex: 2 ** 50 })],
  ])('%s with the maximum epoch stops no peer', async (_what, message) => {
    await onThree(async (group) => {
      for (const id of group.ids) (await intruder(group, id)).send(message);
      await expectUnharmed(group);
    });
  });

  test('a single peer that claims divergence stops no member', async () => {
    await onThree(async (group) => {
      const { commit } = await group.peer(1).status();
      for (const id of group.ids) {
        const link = await intruder(group, id);
        link.send(heartbeat({ commitIndex: commit, commitHash: new Uint8Array(32).fill(1) }));
        link.refuse({ code: 'DIVERGED', message: 'the histories differ' });
      }
      await expectUnharmed(group);
      for (const id of group.ids) expect((await group.peer(id).status()).diverged).toBe(false);
    });
  });

  test('refusals stop no member', async () => {
    await onThree(async (group) => {
      const codes = ['ROLLED_BACK', 'ID_IN_USE', 'ID_TAKEN', 'ID_CLASH', 'NOT_INVITED'] as const;
      for (const id of group.ids) {
        for (const code of codes) (await intruder(group, id)).refuse({ code, message: 'a lie' });
      }
      await expectUnharmed(group);
    });
  });

  test('addresses of many one-time visitors are not redialled for ever', async () => {
    let calls = 0;
    const stranger = createServer((socket) => {
      calls++;
      socket.on('error', () => undefined).resume();
    });
    closing.push(() => stranger.close());
    stranger.listen(0, '127.0.0.2');
    await once(stranger, 'listening');
    const { port } = stranger.address() as AddressInfo;
    const address = Array(20).fill(`127.0.0.2:${port}`).join();
    const count = 15;
    await onThree(async (group) => {
      for (let i = 0; i < count; i++) {
        const link = await connectAttacker(group.peer(3), { id: 100 + i, hello: { address } });
        link.destroy();
      }
      await expectUnharmed(group);
    });
    // A closed connection is redialled once.
    expect(calls).toBeLessThanOrEqual(count);
  });

  test('addresses of non-members are not dialled', async () => {
    let calls = 0;
    const stranger = createServer((socket) => {
      calls++;
      socket.destroy();
    });
    closing.push(() => stranger.close());
    stranger.listen(0, '127.0.0.1');
    await once(stranger, 'listening');
    const { port } = stranger.address() as AddressInfo;
    await onThree(async (group) => {
      const link = await intruder(group, 3);
      const members = Array.from({ length: 2_000 }, (_, i): PeerInfo => {
        const key = (i + 1).toString(16).padStart(64, '0');
        return { id: 1_000 + i, key, name: 'x', address: `127.0.0.1:${port}` };
      });
      for (let from = 0; from < members.length; from += 100) {
        link.send({ kind: 'addresses', members: members.slice(from, from + 100) });
      }
      await expectUnharmed(group);
    });
    expect(calls).toBe(0);
  });

  test('a call-back request cannot make peers dial another host repeatedly', async () => {
    let calls = 0;
    const stranger = createServer((socket) => {
      calls++;
      socket.destroy();
    });
    closing.push(() => stranger.close());
    stranger.listen(0, '127.0.0.2');
    await once(stranger, 'listening');
    const { port } = stranger.address() as AddressInfo;
    const address = Array(20).fill(`127.0.0.2:${port}`).join();
    await onOne(async (group) => {
      const link = await connectAttacker(group.peer(1), { id: 9, hello: { address } });
      closing.push(() => link.destroy());
      await group.final([1], group.send(1, 1));
      for (let i = 0; i < 10; i++) {
        link.write(writeFrameHeader(encodeEphemeral({ kind: 'dial-back' }, FRAME_HEADER_BYTES)));
        await pause(50);
      }
      await hasRead(link);
      // Once for each address in the request.
      expect(calls).toBeLessThanOrEqual(20);
    });
  });

  test('a text with the id of a pending message does not replace it', async () => {
    await onTwo(async (group) => {
      await group.peer(2).kill();
      await group.peer(1).statusWhere('no quorum', ({ established }) => !established);
      const texts = group.send(1, 1);
      await group.accepted(1, texts);
      const { group: name, key } = await group.peer(1).event('ready');
      const link = await intruder(group, 1);
      const id = group.peer(1).accepted.get(texts[0]) ?? '';
      link.send({ kind: 'submit', messages: [{ ...forgedText(name, key, 'forged'), id }] });
      await hasRead(link);
      await group.start(2);
      await group.final([1, 2], texts);
      expect(await group.atRest()).toEqual([]);
    });
  });

  test.each<[string, (message: Message) => Partial<Message>]>([
    [
      'a spoilt signature',
      ({ body }) => ({ body: body.map((byte, i) => (i === 9 ? ~byte : byte)) }),
    ],
    ['another time', ({ sentAt }) => ({ sentAt: sentAt + 2 ** 48 })],
  ])('a pending text is not ordered with %s', async (_what, spoil) => {
    await onTwo(async (group) => {
      await group.peer(2).kill();
      await group.peer(1).statusWhere('no quorum', ({ established }) => !established);
      const [text = ''] = group.send(1, 1);
      await group.accepted(1, [text]);
      const id = group.peer(1).accepted.get(text) ?? '';
      const message = await fetchPendingMessage(await intruder(group, 1), id);
      await group.peer(1).kill();
      await group.start(2);
      await group
        .peer(2)
        .statusWhere('leads', ({ leader, established }) => leader === 2 && established);
      const link = await intruder(group, 2);
      link.send({ kind: 'submit', messages: [{ ...message, ...spoil(message) }] });
      await hasRead(link);
      await group.final([2], group.send(2, 1));
      await group.start(1);
      await group.final([1, 2], [text]);
      for (const peer of [1, 2].map((each) => group.peer(each))) {
        const entry = peer.final.find((each) => each.text === text);
        expect(entry).toMatchObject({ signed: true, sentAt: message.sentAt });
      }
    });
  });
});

describe('with a Byzantine voter', () => {
  /** Makes peer 1 follow an attacker with peer 3's key, which reuses an old message's id for an entry of this kind. */
  async function repeat(
    group: Trial<TestNetwork>,
    old: Message,
    kind: 'message' | 'leader',
  ): Promise<RawPeer> {
    const victim = group.peer(1);
    const led = await victim.statusWhere('2 leads', ({ leader }) => leader === 2);
    const epoch = { number: led.epoch[0] + 1, leader: 3 };
    const identity = identityOf(group.cluster.dataOf(3));
    const link = await connectAttacker(victim, { id: 3, identity, hello: { promised: epoch } });
    closing.push(() => link.destroy());
    const { last, commitHash } = await idleHeartbeat(link);
    link.send(heartbeat({ hears: [1], leader: 3, established: true, epoch }));
    const body = kind === 'message' ? old.body : new Uint8Array(0);
    const unhashed = { ...old, kind, body, seq: last.seq + 1, epoch };
    const entry = { ...unhashed, hash: chainHash(commitHash, unhashed) };
    link.send({ kind: 'accept', epoch, prev: last, entries: [entry], commitIndex: 0 });
    return link;
  }

  test('a leader may reuse old ids for its own entries, but a repeated message is rejected', async () => {
    await withTrial(three, async (group) => {
      const [text = ''] = group.send(1, 1);
      // More entries than a peer caches in memory.
      for (let i = 0; i < 10; i++) await group.final(group.ids, group.send(2, 300));
      await group.peer(3).quit();
      const old = oldMessage(group.cluster.dataOf(3), text);
      const link = await repeat(group, old, 'leader');
      await acknowledged(link);
      link.destroy();
      await group.final([1, 2], group.send(1, 5));

      await repeat(group, old, 'message');
      const victim = group.peer(1);
      expect(await victim.event('error')).toMatchObject({ code: 'DIVERGED' });
      await victim.kill();
      await group.start(1);
      await group.final([1, 2], group.send(1, 5));
    });
  });
});

/** Ids of messages that do not exist. */
function inventedIds(count: number): string[] {
  const digits = (i: number): string => i.toString(16).padStart(12, '0');
  return Array.from({ length: count }, (_, i) => `01890000-0000-7000-8000-${digits(i)}`);
}

describe('floods', () => {
  /** The position at the start of the history. */
  const start = { seq: 0, epoch: { number: 0, leader: 0 } };

  /**
   * Grows the history beyond one response (192 KiB) and beyond the in-memory cache. A few hundred responses exceed a
   * connection's send buffer.
   */
  async function fillAnswers(group: Trial<TestNetwork>): Promise<void> {
    await group.final(group.ids, group.send(1, 300, 'x'.repeat(1_000)));
  }

  test.each<[string, ProtocolFrame, number]>([
    ['requests for history', { kind: 'fetch', request: 1, after: start, epoch: null }, 10_000],
    ['signs of life', heartbeat({ intervalMs: 1 }), 25_000],
    ['offers', { kind: 'offer', ids: inventedIds(8_000) }, 100],
  ])('of %s do not block members', async (_what, message, count) => {
    await onThree(async (group) => {
      await fillAnswers(group);
      const link = await intruder(group, 3);
      link.pause();
      for (let i = 0; i < count; i++) link.send(message);
      await expectServing(group);
    });
  });

  test('of unauthorised removals do not block members', async () => {
    await onThree(async (group) => {
      const { group: name, key: admin } = await group.peer(1).event('ready');
      const { key: who } = await group.peer(2).event('ready');
      const identity = createIdentity();
      const own = removals(name, identity, 10_000);
      const forged = own.map(() => forgedRemoval(identity, { group: name, admin, who }));
      const link = await connectAttacker(group.peer(3), { id: 9, identity });
      closing.push(() => link.destroy());
      const run = { leader: 9, nonce: 1, counter: 1 };
      const cpuMs = group.peer(3).processorMs;
      for (let from = 0; from < own.length; from += 250) {
        link.send({ kind: 'submit', messages: own.slice(from, from + 250) });
        link.send({ kind: 'tentative', run, from, messages: forged.slice(from, from + 250) });
      }
      await group.final([1], group.send(1, 1));
      await hasRead(link);
      // Memory figures exist only on Linux.
      if (process.platform === 'linux')
        expect(group.peer(3).processorMs - cpuMs).toBeLessThan(8_000);
      await expectUnharmed(group);
    });
  });

  test('of requests from many identities do not fill memory with unread responses', async () => {
    await onThree(async (group) => {
      const victim = group.peer(3);
      await fillAnswers(group);
      const before = victim.residentMb;
      const links: RawPeer[] = [];
      for (let as = 100; as < 116; as++) {
        const link = await intruder(group, 3, as);
        link.pause();
        links.push(link);
      }
      for (let round = 0; round < 100; round++) {
        for (const link of links)
          link.send({ kind: 'fetch', request: round, after: start, epoch: null });
        await group.peer(3).status();
      }
      expect(victim.residentMb - before).toBeLessThan(100);
      await expectServing(group);
    });
  });

  test('of unauthenticated connections do not block a joining peer', async () => {
    await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
      const port = group.cluster.portOf(2);
      const callers = new Set<Socket>();
      let calls = 0;
      const timer = setInterval(() => {
        for (let i = 0; i < 25; i++) {
          const caller = connect({ host: '127.0.0.1', port, localAddress: '127.0.0.77' });
          callers.add(caller);
          calls++;
          caller.on('error', () => undefined);
          caller.on('close', () => callers.delete(caller));
          if (i % 2 === 0) caller.write('garbage');
        }
      }, 50);
      closing.push(() => {
        clearInterval(timer);
        for (const caller of callers) caller.destroy();
      });
      await expect.poll(() => calls).toBeGreaterThan(500);
      await group.start(3, { joinBy: ['--seed', `127.0.0.1:${port}`] });
      await group.final([3], group.send(1, 1));
      expect(await group.atRest()).toEqual([]);
    });
  });
});
