/** Silent seeds, taken ids and corrupt databases: the peer exits with a specific error code, or carries on. */
import { closeSync, cpSync, openSync, rmSync, statSync, writeSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { freePort } from '../free-port.ts';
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

async function listen(
  onSocket: (socket: Socket) => void,
): Promise<{ server: Server; port: number }> {
  // A socket that is never read does not notice its end.
  const server = createServer((socket) => onSocket(socket.resume()));
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', resolve);
  });
  const address = server.address();
  return { server, port: typeof address === 'object' && address !== null ? address.port : 0 };
}

describe('the group', () => {
  test('an unresponsive seed is reported once, and retried until it answers', async () => {
    const { server, port } = await listen(() => {});
    server.close();
    const joiner = start(2, '--seed', `1:127.0.0.1:${port}`);
    const error = await joiner.event('error');
    expect(error.code).toBe('UNREACHABLE');
    expect((await joiner.status()).role).toBe('joining');
    const args = ['--json', '--id', '1', '--port', String(port)];
    const first = new PeerProcess({ home, args });
    started.push(first);
    await first.event('ready');
    await joiner.event('ready');
    await joiner.statusWhere('both are members', ({ voters }) => voters.length === 2);
  });

  test('a seed that accepts the connection and stays silent', async () => {
    const { server, port } = await listen(() => {});
    const joiner = start(2, '--seed', `127.0.0.1:${port}`);
    expect((await joiner.event('error')).code).toBe('UNREACHABLE');
    joiner.send({ cmd: 'send', text: 'lost?', ref: 1 }, { cmd: 'quit' });
    expect((await joiner.ended()).code).toBe(0);
    expect(joiner.accepted.size).toBe(0);
    // The author gets an error that the message was not sent.
    const refused = await joiner.event('error', ({ ref }) => ref === 1);
    expect(refused.code).toBe('NOT_READY');
    server.close();
  });

  test('an id that is taken', async () => {
    const { first } = await startPair();
    const port = await portOf(first);
    for (const id of [1, 2]) {
      const folder = join(home, `other-${id}`);
      const intruder = start(id, '--data', folder, '--seed', `127.0.0.1:${port}`);
      intruder.send({ cmd: 'send', text: 'not mine to say', ref: 1 });
      await endsWith(intruder, 'ID_TAKEN');
      expect(intruder.accepted.size).toBe(0);
    }
    await say(first, 'all is well');
    expect(first.texts()).toEqual(['all is well']);

    // The folder is still unused, so it can be started with another id.
    const again = start(9, '--data', join(home, 'other-1'), '--seed', `127.0.0.1:${port}`);
    await again.statusWhere('9 is in', ({ voters }) => voters.includes(9));
  });

  test('unusable seeds are reported as no peer or no group; the peer’s own address is ignored', async () => {
    const web = await listen((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    const one = start(1, '--seed', `127.0.0.1:${web.port}`);
    expect((await one.event('error')).message).toContain('is no Lockstep peer');
    web.server.close();
    const ports = [await freePort(), await freePort()];
    const seeds = ports.flatMap((port) => ['--seed', `127.0.0.1:${port}`]);
    const lost = ports.map((port, i) => start(i + 2, '--port', String(port), ...seeds));
    const told = await lost[1]?.event('error', ({ message }) => message.includes('no group'));
    expect(told?.code).toBe('UNREACHABLE');

    const port = String(await freePort());
    const alone = start(4, '--port', port, '--seed', `4:127.0.0.1:${port}`);
    await alone.statusWhere('it founds a group', ({ voters }) => voters.length === 1);
  });
});

describe('the data', () => {
  function damage(file: string, share: number): void {
    const at = Math.floor(statSync(file).size * share);
    const handle = openSync(file, 'r+');
    writeSync(handle, Buffer.alloc(2_000, 0x5a), 0, 2_000, at);
    closeSync(handle);
  }

  test.each([
    ['its header', 0],
    ['its end', 0.9],
  ])('a database that is damaged at %s', async (_where, share) => {
    const first = start(1);
    first.send(
      ...Array.from({ length: 500 }, (_, i) => ({ cmd: 'send', text: 'x'.repeat(1_000), ref: i })),
    );
    await first.until('all final', () => first.texts().length === 500);
    await first.quit();
    damage(join(dataOf(1), 'lockstep.db'), share);
    const again = start(1);
    const message = await endsWith(again, 'CORRUPT');
    expect(message).toContain(dataOf(1));
    expect(message).toContain('join the group again');
    expect(again.events.some(({ event }) => event === 'ready')).toBe(false);
  });

  test('a folder that was rolled back continues as another voter', async () => {
    const { first, second } = await startPair();
    await say(first, 'one');
    await first.quit();
    const backup = join(home, 'backup');
    cpSync(dataOf(1), backup, { recursive: true });
    const returned = start(1);
    await returned.event('ready');
    await second.statusWhere('back', ({ voters }) => voters.length === 2);
    // Start another epoch, and restart the first peer so that it reports its promise of that epoch.
    await second.kill();
    const again = start(2);
    await again.statusWhere('leads', ({ leader, established }) => leader === 2 && established);
    await say(returned, 'two');
    await returned.kill();
    const reported = start(1);
    await reported.statusWhere('follows', ({ leader, established }) => leader === 2 && established);
    await reported.kill();
    rmSync(dataOf(1), { recursive: true });
    cpSync(backup, dataOf(1), { recursive: true });
    const old = start(1);
    expect((await old.event('error')).code).toBe('ROLLED_BACK');
    const { id } = await old.statusWhere('has a new vote', ({ established, voters, ...status }) => {
      return established && voters.includes(status.id) && !voters.includes(1);
    });
    await say(old, 'three');
    await again.until('all', () => again.texts().includes('three'));
    expect(old.texts()).toEqual(expect.arrayContaining(['two', 'three']));
    // A service restarts with its original id, and must never regain the old vote.
    await old.quit();
    expect((await start(1).event('ready')).id).toBe(id);
  });
});
