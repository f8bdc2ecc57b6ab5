/**
 * Operational errors: taken ids, wrong keys, unusable or copied data folders, and garbage on the port. The peer exits
 * with a specific error code and message, or carries on.
 */
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { PeerProcess } from './peer-process.ts';
import {
  home,
  started,
  start,
  dataOf,
  portOf,
  startPair,
  say,
  endsWith,
} from './fixtures/bad-input.ts';

describe('the data folder', () => {
  test('a first start that fails does not spoil the folder', async () => {
    const wrong = start(1, '--host', 'no.such.host.invalid');
    await wrong.event('error', ({ code }) => code === 'BAD_OPTION');
    expect((await wrong.ended()).code).toBe(2);
    expect((await start(1).event('ready')).host).toBe('127.0.0.1');
  });

  test('a data folder that is in use', async () => {
    const first = start(1);
    await first.event('ready');
    expect(await endsWith(start(1), 'DATA_IN_USE')).toContain(dataOf(1));
    await say(first, 'still here');
  });

  test('a data folder whose process was killed is free at once', async () => {
    const first = start(1);
    await say(first, 'before');
    await first.kill();
    const second = start(1);
    await say(second, 'after');
    await second.until('the later one is final', () => second.texts().includes('after'));
    second.send({ cmd: 'history' });
    const { entries } = await second.event('history');
    const texts = entries.flatMap(({ text }) => text ?? []);
    expect(texts).toEqual(['before', 'after']);
  });

  test('a data folder that cannot be made', async () => {
    writeFileSync(join(home, 'file'), '');
    const peer = start(1, '--data', join(home, 'file', 'folder'));
    const error = await peer.event('error');
    expect(error).toMatchObject({ code: 'BAD_OPTION', message: expect.stringContaining('--data') });
    expect((await peer.ended()).code).toBe(2);
  });
});

describe('the group', () => {
  test('a missing or forged invite', async () => {
    const first = start(1);
    const { port } = await first.event('ready');
    const invite = await first.invite();
    const stranger = mkdtempSync(join(tmpdir(), 'lockstep-bad-'));
    const wrong = invite.replace(
      /invite=[^&]*/,
      (ticket) => `${ticket.slice(0, -40)}${'A'.repeat(40)}`,
    );
    for (const how of [
      ['--seed', `127.0.0.1:${port}`],
      ['--invite', wrong],
    ]) {
      const args = ['--json', '--id', '2', '--port', '0', '--data', join(stranger, how[0] ?? '')];
      const peer = new PeerProcess({ home: stranger, args: [...args, ...how] });
      started.push(peer);
      expect(await endsWith(peer, 'NOT_INVITED')).toContain('invite');
    }
    await Promise.all(started.slice(1).map((peer) => peer.kill()));
    rmSync(stranger, { recursive: true, force: true });
  });

  test('garbage at the port changes nothing', async () => {
    const { first, second } = await startPair();
    const port = await portOf(first);
    const ends: Promise<void>[] = [];
    for (let i = 0; i < 20; i++) {
      const socket = connect(port, '127.0.0.1');
      socket.on('error', () => undefined);
      socket.write(Buffer.alloc(1_000 * (i + 1), i * 13));
      socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n');
      // The peer must close the connection, not this test.
      ends.push(new Promise((resolve) => socket.once('close', () => resolve())));
      socket.resume();
    }
    await Promise.all(ends);
    await say(first, 'unharmed');
    await second.until('both', () => second.texts().includes('unharmed'));
    expect((await first.status()).voters).toEqual([1, 2]);
  });
});

describe('the data', () => {
  test('a copied folder stops the duplicate peer, and not the group', async () => {
    const { first, second } = await startPair();
    // The copy must include everything that the first peer has reported to the second.
    await first.statusWhere('follows 2', ({ leader, established }) => leader === 2 && established);
    await say(first, 'before the copy');
    const copy = join(home, 'copy');
    cpSync(dataOf(1), copy, { recursive: true });
    const seed = `127.0.0.1:${await portOf(second)}`;
    const newcomer = start(1, '--data', copy, '--seed', seed);
    await endsWith(newcomer, 'ID_IN_USE');
    await say(first, 'the first goes on');
    await second.until('both', () => second.texts().includes('the first goes on'));
  });

  test('invites and data are readable by their user alone', async () => {
    const first = start(1);
    const { group } = await first.event('ready');
    expect(readdirSync(join(home, 'invites'))).toEqual([`${group}.invite`]);
    expect(statSync(join(home, 'invites', `${group}.invite`)).mode & 0o077).toBe(0);
    expect(statSync(dataOf(1)).mode & 0o077).toBe(0);
    expect(readFileSync(join(home, 'invites', `${group}.invite`), 'utf8')).toMatch(/^lockstep:/);
  });
});
