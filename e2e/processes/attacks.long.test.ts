/** Attacks on real sockets: foreign addresses, impostors and floods. stories/attacks.story.test.ts has those on the log's rules. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { createIdentity } from '../../main/peer/keys/identity.ts';
import {
  FRAME_HEADER_BYTES,
  writeFrameHeader,
} from '../../main/peer/network/connection/frame-codec.ts';
import type { RawPeer } from '../../main/peer/network/testing/raw-peer.ts';
import type { PeerInfo } from '../../shared/model.ts';
import { encodeEphemeral } from '../../shared/protocol/ephemeral.ts';
import type { ProtocolFrame } from '../../shared/protocol/frames.ts';
import { peakMbOf } from '../usage.ts';
import {
  connectAttacker,
  forgedRemoval,
  hasRead,
  heartbeat,
  removals,
  startConnectionFlood,
  startSlowloris,
} from './attacker.ts';
import {
  closing,
  expectServing,
  expectUnharmed,
  intruder,
  onOne,
  onThree,
} from './fixtures/attacks.ts';
import { home, strangerAt } from './fixtures/strangers.ts';
import { PEER_TIMEOUT_MS, PeerProcess } from './peer-process.ts';
import { plainNetwork, withTrial } from './trial.ts';

/** The memory of a small virtual server, MB. */
const MEMORY_MAX = 256;
const NEWCOMERS = 20;
const CALLS_PER_SECOND = 500;

/** A host that is no peer, and counts its callers. */
async function bystanderAt(host: string, treat: 'destroy' | 'resume') {
  const bystander = { address: '', calls: 0 };
  const server = createServer((socket) => {
    bystander.calls++;
    socket.on('error', () => undefined)[treat]();
  });
  closing.push(() => server.close());
  await once(server.listen(0, host), 'listening');
  bystander.address = `${host}:${(server.address() as AddressInfo).port}`;
  return bystander;
}

/** Ids of messages that do not exist. */
function inventedIds(count: number): string[] {
  const digits = (i: number): string => i.toString(16).padStart(12, '0');
  return Array.from({ length: count }, (_, i) => `01890000-0000-7000-8000-${digits(i)}`);
}

test('addresses of non-members are not dialled, nor those of one-time visitors for ever', async () => {
  const [invented, visited] = [
    await bystanderAt('127.0.0.1', 'destroy'),
    await bystanderAt('127.0.0.2', 'resume'),
  ];
  const visitors = 15;
  await onThree(async (group) => {
    const hello = { address: Array(20).fill(visited.address).join() };
    for (let i = 0; i < visitors; i++)
      (await connectAttacker(group.peer(3), { id: 100 + i, hello })).destroy();
    const link = await intruder(group, 3);
    const members = Array.from({ length: 2_000 }, (_, i): PeerInfo => {
      const key = (i + 1).toString(16).padStart(64, '0');
      return { id: 1_000 + i, key, name: 'x', address: invented.address };
    });
    for (let from = 0; from < members.length; from += 100)
      link.send({ kind: 'addresses', members: members.slice(from, from + 100), online: [] });
    await expectUnharmed(group);
  });
  expect(invented.calls).toBe(0);
  // A closed connection is redialled once.
  expect(visited.calls).toBeLessThanOrEqual(visitors);
});

test('a call-back request cannot make peers dial another host repeatedly', async () => {
  const bystander = await bystanderAt('127.0.0.2', 'destroy');
  const address = Array(20).fill(bystander.address).join();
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
    expect(bystander.calls).toBeLessThanOrEqual(20);
  });
});

test('a stranger who refuses at an address in a link ends no joining, and is not quoted', async () => {
  await onOne(async (group) => {
    const codes = ['INVITE_REVOKED', 'NOT_INVITED', 'ID_TAKEN', 'TOO_OLD'] as const;
    const strangers = await Promise.all(codes.map((code) => strangerAt(0, code)));
    const seeds = strangers.map(({ port }) => `&seed=127.0.0.1:${port}`).join('');
    const link = (await group.peer(1).invite()).replace('&seed=', `${seeds}&seed=`);
    const args = ['--json', '--id', '8', '--port', '0', '--data', join(home, 'new')];
    const newcomer = new PeerProcess({ home, args: [...args, '--invite', link] });
    closing.push(() => newcomer.kill());
    await newcomer.event('ready');
    for (const { calls } of strangers) await expect.poll(calls).toBeGreaterThan(0);
    expect(JSON.stringify(newcomer.events)).not.toContain('example.org');
    await newcomer.quit();
  });
});

test('unauthorised removals do not block members', async () => {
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
    if (process.platform === 'linux') expect(group.peer(3).processorMs - cpuMs).toBeLessThan(8_000);
    await expectUnharmed(group);
  });
});

test('floods of requests, signs of life and offers neither block members nor fill memory with unread responses', async () => {
  await onThree(async (group) => {
    // The history exceeds one response (192 KiB) and the cache. A few hundred responses exceed a connection's send buffer.
    await group.final(group.ids, group.send(1, 300, 'x'.repeat(1_000)));
    const after = { seq: 0, epoch: { number: 0, leader: 0 } };
    const deaf = async (as: number): Promise<RawPeer> => {
      const link = await intruder(group, 3, as);
      link.pause();
      return link;
    };
    const before = group.peer(3).residentMb;
    const links: RawPeer[] = [];
    for (let as = 100; as < 116; as++) links.push(await deaf(as));
    for (let request = 0; request < 100; request++) {
      for (const link of links) link.send({ kind: 'fetch', request, after, epoch: null });
      await group.peer(3).status();
    }
    expect(group.peer(3).residentMb - before).toBeLessThan(100);
    for (const link of links) link.destroy();

    const floods: [ProtocolFrame, number][] = [
      [{ kind: 'fetch', request: 1, after, epoch: null }, 10_000],
      [heartbeat({ intervalMs: 1 }), 25_000],
      [{ kind: 'offer', ids: inventedIds(8_000) }, 100],
    ];
    for (const [at, [frame, count]] of floods.entries()) {
      const link = await deaf(9 + at);
      for (let i = 0; i < count; i++) link.send(frame);
    }
    await expectServing(group);
  });
});

test('unauthenticated connections do not block a joining peer', async () => {
  await onThree(async (group) => {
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
    await group.start(4, { joinBy: ['--seed', `127.0.0.1:${port}`] });
    await group.final([4], group.send(1, 1));
    expect(await group.atRest()).toEqual([]);
  });
});

test('a peer with little memory serves its group under all floods at once', async () => {
  await withTrial({ ids: [1, 2, 3], wiring: plainNetwork }, async (group) => {
    const victim = group.peer(3);
    const links: RawPeer[] = [];
    const ends: (() => void)[] = [];
    try {
      for (let n = 0; n < NEWCOMERS; n++)
        links.push(await connectAttacker(victim, { id: 100 + n }));
      ends.push(
        startConnectionFlood(group.cluster.portOf(3), CALLS_PER_SECOND),
        startSlowloris(links),
      );
      const flood = group.send(1, 100, 'x'.repeat(48_000));
      for (let n = 0; n < 10; n++) await group.final(group.ids, group.send(2, 1));
      await group.final(group.ids, flood);
    } finally {
      for (const end of ends) end();
      for (const link of links) link.destroy();
    }
    // Memory figures exist only on Linux.
    if (process.platform === 'linux') expect(peakMbOf(victim.pid)).toBeLessThan(MEMORY_MAX);
    await group.cluster.settled();
  });
});

test('a pending backlog larger than a connection’s send buffer is committed', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    await group.peer(2).kill();
    await group.peer(1).statusWhere('no quorum', ({ established }) => !established);
    const texts: string[] = [];
    while (texts.length < 700) {
      const more = group.send(1, 100, 'x'.repeat(50_000));
      await group.accepted(1, more);
      texts.push(...more);
    }
    await group.start(2);
    await group.final([1, 2], texts);
    expect(await group.waitForConvergence(PEER_TIMEOUT_MS, 'highest')).toEqual([]);
  });
});
