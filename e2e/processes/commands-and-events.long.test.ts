/** The JSON contract on real processes: commands, events, and the end of the program. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import {
  home,
  seedOf,
  startAlone,
  startCluster,
  startWithId,
} from './fixtures/headless-contract.ts';
import { cliPath } from './peer-process.ts';

const hex32 = /^[0-9a-f]{64}$/;
const uuidV7 = /^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;

describe('events and commands', () => {
  test('ready, accepted, final, status and history have their fields', async () => {
    const before = Date.now();
    const peer = startAlone();
    peer.send({ cmd: 'send', text: 'hello\nworld "ü" 🙂', ref: { any: ['thing'] } });
    const ready = await peer.event('ready');
    expect(ready).toEqual({
      event: 'ready',
      id: 1,
      key: expect.stringMatching(hex32),
      person: ready.key,
      host: '127.0.0.1',
      port: ready.port,
      group: expect.stringMatching(/^[0-9a-f]{32}$/),
      commit: 0,
    });
    const accepted = await peer.event('accepted');
    expect(accepted).toEqual({
      event: 'accepted',
      ref: { any: ['thing'] },
      message: expect.stringMatching(uuidV7),
    });
    // The last entry is this peer's features record.
    await peer.until('four final entries', () => peer.final.length >= 4);
    const common = {
      event: 'final',
      message: expect.stringMatching(uuidV7),
      author: ready.key,
      person: ready.key,
      sentAt: expect.any(Number),
      hash: expect.stringMatching(hex32),
    };
    expect(peer.final.slice(0, 3)).toEqual([
      {
        ...common,
        seq: 1,
        epoch: [0, 1],
        kind: 'voters',
        text: null,
        voters: [{ id: 1, key: ready.key, name: 'peer_1', address: '' }],
      },
      { ...common, seq: 2, epoch: [1, 1], kind: 'leader', text: null },
      {
        ...common,
        seq: 3,
        epoch: [1, 1],
        kind: 'message',
        text: 'hello\nworld "ü" 🙂',
        message: accepted.message,
      },
    ]);
    expect(peer.final[2]?.sentAt).toBeGreaterThanOrEqual(before);
    expect(peer.final[2]?.sentAt).toBeLessThanOrEqual(Date.now());
    expect(await peer.status()).toMatchObject({
      event: 'status',
      id: 1,
      role: 'leader',
      established: true,
      synchronising: false,
      leader: 1,
      epoch: [1, 1],
      voters: [1],
      lists: [[1]],
      commit: 4,
      hash: peer.final[3]?.hash,
      pending: 0,
      peers: [],
    });
    peer.send({ cmd: 'history', from: 2, limit: 1 }, { cmd: 'history' });
    const all = await peer.event('history', ({ entries }) => entries.length === 4);
    const one = await peer.event('history', ({ entries }) => entries.length === 1);
    const told = peer.final.map(({ event: _event, ...fields }) => fields);
    expect(all.entries).toEqual(told);
    expect(one.entries).toEqual(told.slice(1, 2));
  });

  test('what is sent before a quit is stored, from the first moment of a new group', async () => {
    const peer = startAlone('--data', 'quick');
    peer.send({ cmd: 'send', text: 'hello', ref: 1 }, { cmd: 'quit' });
    await peer.ended();
    expect(peer.events.filter(({ event }) => event === 'error')).toEqual([]);
    expect(peer.accepted.has(1)).toBe(true);
    const again = startAlone('--data', 'quick');
    // The message may have become final before the quit; each process reports it once.
    await again.statusWhere(
      'all is final',
      ({ established, pending }) => established && pending === 0,
    );
    again.send({ cmd: 'history' });
    const { entries } = await again.event('history');
    expect(entries.map(({ text }) => text)).toContain('hello');
  });

  test('each bad input gets an error, and affects no other command', async () => {
    const peer = startAlone();
    await peer.event('ready');
    peer.sendRaw('nonsense\n[1]\nnull\n\n');
    peer.sendRaw(Buffer.from('{"cmd":"send","text":"caf\xe9"}\n', 'latin1'));
    peer.send(
      { cmd: 'dance', ref: 1 },
      { cmd: 'send', ref: 2 },
      { cmd: 'send', text: 5, ref: 3 },
      { cmd: 'history', from: -1, ref: 4 },
      { cmd: 'send', text: 'half \ud83d', ref: 8 },
      { cmd: 'send', text: 'x'.repeat(70 * 1024), ref: 5 },
      { cmd: 'send', text: 'ü'.repeat(32 * 1024), ref: 6 },
    );
    await peer.until('the last is accepted', () => peer.accepted.has(6));
    const errors = peer.events.filter((event) => event.event === 'error');
    expect(errors.map(({ code, ref }) => [code, ref])).toEqual([
      ...[undefined, undefined, undefined, undefined, 1, 2, 3, 4, 8].map((ref) => [
        'BAD_COMMAND',
        ref,
      ]),
      ['TOO_LONG', 5],
    ]);
    peer.sendRaw(`{"cmd":"send","text":"${'x'.repeat(2 ** 20)}"}\n`);
    const depth = 20_000;
    peer.sendRaw(`{"cmd":"send","text":"deep","ref":${'['.repeat(depth)}${']'.repeat(depth)}}\n`);
    await peer.event(
      'error',
      ({ code, message }) => code === 'BAD_COMMAND' && message.includes('"ref"'),
    );
    peer.send({ cmd: 'send', text: 'x'.repeat(1_000_000), ref: [1] });
    expect(await peer.event('error', ({ ref }) => Array.isArray(ref))).toMatchObject({
      code: 'TOO_LONG',
      ref: [1],
    });
    peer.send({ cmd: 'send', text: 'after all that', ref: { a: [2] } });
    await peer.until('final', () => peer.texts().includes('after all that'));
    expect([...peer.accepted.keys()]).toEqual([6, { a: [2] }]);
    expect(peer.texts()).toHaveLength(2);
  });

  test('a joining peer is ready at 0, reports its progress, and receives the whole history', async () => {
    const first = startAlone();
    first.send(
      ...Array.from({ length: 2_000 }, (_, i) => ({ cmd: 'send', text: `m${i}`, ref: i })),
    );
    await first.until('final', () => first.texts().length === 2_000);
    const joiner = startWithId(2, ...(await seedOf(first)));
    expect((await joiner.event('ready')).commit).toBe(0);
    await joiner.until('all', () => joiner.texts().length === 2_000);
    expect(joiner.final.slice(0, 2_000)).toEqual(first.final.slice(0, 2_000));
    const progress = await joiner.event('progress');
    expect(progress.target).toBeGreaterThanOrEqual(progress.at);
  });

  test('without a quorum a message is provisional, and final once there is one', async () => {
    const cluster = await startCluster(2);
    const alone = cluster.peer(1);
    await cluster.peer(2).kill();
    await alone.statusWhere(
      'leads without a quorum',
      ({ established, leader }) => leader === 1 && !established,
    );
    const message = await alone.say({ cmd: 'send', text: 'alone' });
    const { key } = await alone.event('ready');
    expect(await alone.event('provisional')).toEqual({
      event: 'provisional',
      message,
      author: key,
      person: key,
      text: 'alone',
      n: 1,
    });
    expect((await alone.status()).pending).toBe(1);
    expect(alone.texts()).toEqual([]);
    await cluster.startPeer(2);
    await cluster.allFinal([message]);
  });
});

describe('shutdown', () => {
  test('at end of input the peer first sends its own messages', async () => {
    const peer = startAlone();
    peer.send({ cmd: 'send', text: 'last words', ref: 1 });
    peer.child.stdin?.end();
    expect((await peer.ended()).code).toBe(0);
    expect(peer.texts()).toEqual(['last words']);
  });

  test('SIGINT is a graceful leave', async () => {
    const peer = startAlone();
    await peer.event('ready');
    peer.signal('SIGINT');
    expect((await peer.ended()).code).toBe(0);
  });

  test.runIf(has('Linux'))('an unwritable stdout is a failure', async () => {
    const child = spawn(process.execPath, [cliPath, '--json', '--id', '1', '--port', '0'], {
      env: { ...process.env, LOCKSTEP_HOME: home },
      stdio: ['pipe', openSync('/dev/full', 'w'), 'ignore'],
    });
    expect(await once(child, 'exit')).toEqual([1, null]);
  });

  test('peers see who quits or leaves for good, a quit needs no answer, and a second signal cuts it short', async () => {
    const cluster = await startCluster(5);
    const [ada, ben, cleo, dan, eve] = [1, 2, 3, 4, 5].map((id) => cluster.peer(id));
    expect((await eve.quit()).code).toBe(0);
    await cluster.settled();
    expect((await ada.status()).voters).toEqual([1, 2, 3, 4]);
    dan.send({ cmd: 'leave' });
    expect((await dan.ended()).code).toBe(0);
    const { members } = await ada.statusWhere('three voters', ({ voters }) => voters.length === 3);
    expect(members.filter(({ departed }) => departed).map(({ id }) => id)).toEqual([4]);

    // The peer that has to confirm a leave does not answer.
    cleo.signal('SIGSTOP');
    ada.send({ cmd: 'quit' });
    ben.signal('SIGTERM');
    await ben.until('a second signal ends it', () => {
      ben.signal('SIGTERM');
      return ben.exit;
    });
    expect([(await ada.ended()).code, ben.exit?.code]).toEqual([0, 128 + 15]);
  });

  test('at end of input a slow reader gets every entry and answer, and no truncated line', async () => {
    const peer = startAlone();
    const { stdout, stdin } = peer.child;
    // 64 KiB at most in 20 ms: the peer has its answers ready long before they are read.
    stdout?.on('data', () => {
      stdout.pause();
      setTimeout(() => stdout.resume(), 20);
    });
    const texts = Array.from({ length: 2_000 }, (_, n) => `message ${n}`);
    peer.send(...texts.map((text, ref) => ({ cmd: 'send', text, ref })));
    await peer.until('a page is final', () => peer.final.length >= 1_000);
    const asked = { cmd: 'history', from: 1, limit: 1_000 };
    peer.send(...Array.from({ length: 10 }, (_, ref) => ({ ...asked, ref })));
    stdin?.end();
    expect((await peer.ended(60_000)).code).toBe(0);
    expect([peer.garbage, peer.texts()]).toEqual([[], texts]);
    const answers = peer.events.flatMap((event) =>
      event.event === 'history' ? [event.entries.length] : [],
    );
    expect(answers).toEqual(Array<number>(10).fill(1_000));
  });

  test('stdin at /dev/null does not stop a service, and SIGTERM is its graceful leave', async () => {
    const first = startAlone();
    const { port } = await first.event('ready');
    const args = ['--json', '--id', '2', '--port', '0', '--seed', `127.0.0.1:${port}`];
    const service: ChildProcess = spawn(process.execPath, [cliPath, ...args], {
      env: { ...process.env, LOCKSTEP_HOME: home },
      stdio: [openSync('/dev/null', 'r'), 'ignore', 'ignore'],
    });
    const ended = once(service, 'exit');
    try {
      await first.statusWhere('it is a member', ({ voters }) => voters.includes(2));
      first.send({ cmd: 'send', text: 'still there?', ref: 1 });
      await first.statusWhere('it has the message', ({ peers, commit }) =>
        peers.some((peer) => peer.id === 2 && peer.commit === commit && commit > 3),
      );
      expect(service.exitCode).toBeNull();
      service.kill('SIGTERM');
      await first.statusWhere('it has left', ({ voters }) => !voters.includes(2));
      expect(await ended).toEqual([0, null]);
    } finally {
      // Stop the process before its folder is removed.
      service.kill('SIGKILL');
      await ended;
    }
  });
});
