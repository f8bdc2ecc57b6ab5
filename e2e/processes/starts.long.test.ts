/** Starts with wrong options, unusable seeds, taken ids, and damaged or copied data: the peer exits with a specific error, or carries on. */
import { once } from 'node:events';
import {
  closeSync,
  cpSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { DEFAULT_PORT } from '../../shared/invites/join-text.ts';
import { freePort } from '../free-port.ts';
import {
  home,
  seedOf,
  start,
  startAlone,
  startOn,
  startWithId,
} from './fixtures/headless-contract.ts';
import type { PeerProcess } from './peer-process.ts';
import { sharedTrial } from './shared-trial.ts';
import { plainNetwork } from './trial.ts';

function dataOf(id: number): string {
  return join(home, 'peers', String(id));
}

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

async function say(peer: PeerProcess, text: string): Promise<void> {
  peer.send({ cmd: 'send', text });
  await peer.until(`${text} is final`, () => peer.texts().includes(text));
}

/** Waits for a peer's fatal error with this code, and for its exit. */
async function endsWith(peer: PeerProcess, code: string): Promise<string> {
  const error = await peer.event('error', (event) => event.code === code);
  expect((await peer.ended()).code).toBe(code === 'BAD_OPTION' ? 2 : 1);
  return error.message;
}

describe('options', () => {
  // main/cli/options.test.ts has the others.
  test('a wrong one is refused by name', async () => {
    const peer = start('--json', '--id', '1', '--port', '70000');
    expect(await endsWith(peer, 'BAD_OPTION')).toContain('--port');
    expect(peer.garbage).toEqual([]);
  });

  test('without --json a wrong option is explained on stderr, and --help explains all', async () => {
    const wrong = start('--id', 'x');
    expect((await wrong.ended()).code).toBe(2);
    expect(wrong.stderr).toMatch(/--id.* \[BAD_OPTION\]/);
    const help = start('--help');
    expect((await help.ended()).code).toBe(0);
    expect(help.garbage.join('\n')).toContain('--evict-after-ms');
  });

  test('an invite is enough on another machine, whose peer then invites others there; IPv6 hosts are in brackets', async () => {
    const first = startAlone();
    const elsewhere = join(home, 'elsewhere');
    mkdirSync(elsewhere);
    const args = ['--json', '--port', '0', '--id'];
    const second = startOn(
      elsewhere,
      ...args,
      '2',
      '--host',
      '[::1]',
      '--invite',
      await first.invite(),
    );
    const { group, port } = await second.event('ready');
    expect(group).toBe((await first.event('ready')).group);
    const third = startOn(elsewhere, ...args, '3', '--seed', `[::1]:${port}`);
    await third.statusWhere('all are members', ({ voters }) => voters.length === 3);
  });
});

describe('a port that is taken', () => {
  /** Takes this port on loopback until the test ends, unless another program has it already. */
  async function occupy(port: number): Promise<void> {
    const server = createServer((socket) => socket.destroy());
    await new Promise((resolve) => server.on('error', resolve).listen(port, '127.0.0.1', resolve));
    onTestFinished(() => void server.close());
  }

  async function portOfRun(...args: string[]): Promise<number> {
    const peer = start('--json', '--id', '1', ...args);
    const { port } = await peer.event('ready');
    await peer.quit();
    return port;
  }

  test('ends a peer that names it; any other takes a free one, which a new folder keeps', async () => {
    await occupy(DEFAULT_PORT);
    await endsWith(start('--json', '--id', '1', '--port', String(DEFAULT_PORT)), 'PORT_IN_USE');
    const port = await portOfRun();
    expect(port).not.toBe(DEFAULT_PORT);
    expect(await portOfRun()).toBe(port);
  });

  test('stays the folder’s port, since a firewall may be open for it alone', async () => {
    const [server, port] = [createServer(), await freePort()];
    await portOfRun('--port', String(port));
    await once(server.listen(port, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    expect(await portOfRun()).not.toBe(port);
    await once(server.close(), 'close');
    expect(await portOfRun()).toBe(port);
  });

  test('is not the peer’s own address, so a seed there founds no group', async () => {
    await occupy(DEFAULT_PORT);
    const peer = start('--json', '--id', '2', '--seed', `127.0.0.1:${DEFAULT_PORT}`);
    expect((await peer.event('error')).code).toBe('UNREACHABLE');
  });
});

describe('a data folder', () => {
  test('that cannot be made is a wrong option', async () => {
    writeFileSync(join(home, 'file'), '');
    expect(
      await endsWith(startAlone('--data', join(home, 'file', 'folder')), 'BAD_OPTION'),
    ).toContain('--data');
  });

  test('survives a first start that fails and admits one process', async () => {
    await endsWith(startAlone('--host', 'no.such.host.invalid'), 'BAD_OPTION');
    const first = startAlone();
    expect((await first.event('ready')).host).toBe('127.0.0.1');
    expect(await endsWith(startAlone(), 'DATA_IN_USE')).toContain(dataOf(1));
    await say(first, 'still here');
  });

  test('is private, keeps id, name and port, reports each final entry once per process, and is free at once after a kill', async () => {
    const first = startAlone('--name', 'Ada');
    await say(first, 'one');
    await first.quit();
    const { group, port } = await first.event('ready');
    expect(port).toBeGreaterThan(0);
    const invite = join(home, 'invites', `${group}.invite`);
    expect(readdirSync(join(home, 'invites'))).toEqual([`${group}.invite`]);
    expect([invite, dataOf(1)].map((path) => statSync(path).mode & 0o077)).toEqual([0, 0]);
    expect(readFileSync(invite, 'utf8')).toMatch(/^lockstep:/);
    await endsWith(startWithId(2, '--data', dataOf(1)), 'ID_MISMATCH');

    const second = start('--json', '--data', dataOf(1));
    const commit = first.final.length;
    expect(await second.event('ready')).toMatchObject({ id: 1, port, commit });
    expect(await second.status()).toMatchObject({ members: [{ id: 1, name: 'Ada', voter: true }] });
    await say(second, 'two');
    // The peer's automatic records may come before or after.
    const told = second.final.map(({ seq }) => seq);
    expect(told).toEqual(told.map((_, i) => commit + 1 + i));
    await second.kill();

    const third = startAlone();
    expect((await third.event('ready')).port).toBe(port);
    await say(third, 'three');
    const { entries } = await third.ask({ cmd: 'history' });
    expect(entries.flatMap(({ text }) => text ?? [])).toEqual(['one', 'two', 'three']);
  });

  test('whose database is damaged at its header or its end keeps what is whole, and commits again after go-on', async () => {
    const first = startAlone();
    first.send(...Array.from({ length: 500 }, () => ({ cmd: 'send', text: 'x'.repeat(1_000) })));
    await first.until('all final', () => first.texts().length === 500);
    await first.quit();
    for (const share of [0, 0.9]) {
      const folder = join(home, `damaged-${share}`);
      cpSync(dataOf(1), folder, { recursive: true });
      const handle = openSync(join(folder, 'lockstep.db'), 'r+');
      writeSync(
        handle,
        Buffer.alloc(2_000, 0x5a),
        0,
        2_000,
        Math.floor(statSync(join(folder, 'lockstep.db')).size * share),
      );
      closeSync(handle);
      const again = startAlone('--data', folder);
      expect(await again.event('error')).toMatchObject({
        code: 'HEALING',
        message: expect.stringContaining(folder),
      });
      await again.event('ready');
      // The lost entries may have revoked an invite.
      if ((await again.status()).unconfirmed) {
        await again.ask({ cmd: 'confirm-members' });
        const readies = () => again.events.filter(({ event }) => event === 'ready');
        await again.until('it is ready again', () => readies().length === 2);
      }
      await again.say({ cmd: 'send', text: 'waits' });
      again.send({ cmd: 'go-on' });
      await again.until('it is final', () => again.texts().includes('waits'));
      const { entries } = await again.ask({ cmd: 'history', limit: 1_000 });
      // The damage touches two pages at most, each with three texts.
      expect(entries.filter(({ text }) => text?.length === 1_000).length).toBeGreaterThan(493);
      await again.quit();
    }
  });

  test('that was copied without its write-ahead log is reported, and commits again after go-on', async () => {
    const killed = startAlone();
    await killed.say({ cmd: 'send', text: 'lost' });
    await killed.kill();
    rmSync(join(dataOf(1), 'lockstep.db-wal'));
    const peer = startAlone();
    expect(await peer.event('error')).toMatchObject({
      code: 'STALE',
      message: expect.stringContaining('without its file lockstep.db-wal'),
    });
    const message = await peer.say({ cmd: 'send', text: 'waits' });
    await peer.event('provisional', (event) => event.message === message);
    peer.send({ cmd: 'go-on' });
    await peer.until('it is final', () => peer.texts().includes('waits'));
  });
});

describe('seeds', () => {
  test('an unresponsive seed is reported once, and retried until it answers', async () => {
    const { server, port } = await listen(() => {});
    server.close();
    const joiner = startWithId(2, '--seed', `1:127.0.0.1:${port}`);
    const error = await joiner.event('error');
    expect(error.code).toBe('UNREACHABLE');
    expect((await joiner.status()).role).toBe('joining');
    startAlone('--port', String(port));
    await joiner.event('ready');
    await joiner.statusWhere('both are members', ({ voters }) => voters.length === 2);
  });

  test('a seed that accepts the connection and stays silent', async () => {
    const { server, port } = await listen(() => {});
    const joiner = startWithId(2, '--seed', `127.0.0.1:${port}`);
    expect((await joiner.event('error')).code).toBe('UNREACHABLE');
    joiner.send({ cmd: 'send', text: 'lost?', ref: 1 }, { cmd: 'quit' });
    expect((await joiner.ended()).code).toBe(0);
    expect(joiner.accepted.size).toBe(0);
    // The author gets an error that the message was not sent.
    const refused = await joiner.event('error', ({ ref }) => ref === 1);
    expect(refused.code).toBe('NOT_READY');
    server.close();
  });

  test('unusable seeds are reported as no peer or no group; the peer’s own address is ignored', async () => {
    const web = await listen((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    const one = startWithId(1, '--seed', `127.0.0.1:${web.port}`);
    expect((await one.event('error')).message).toContain('is no Lockstep peer');
    web.server.close();
    const ports = [await freePort(), await freePort()];
    const seeds = ports.flatMap((port) => ['--seed', `127.0.0.1:${port}`]);
    const lost = ports.map((port, i) => startWithId(i + 2, '--port', String(port), ...seeds));
    const told = await lost[1]?.event('error', ({ message }) => message.includes('no group'));
    expect(told?.code).toBe('UNREACHABLE');

    const port = String(await freePort());
    const alone = startWithId(4, '--port', port, '--seed', `4:127.0.0.1:${port}`);
    await alone.statusWhere('it founds a group', ({ voters }) => voters.length === 1);
  });
});

describe('beside a running pair', () => {
  const onPair = sharedTrial({ ids: [1, 2], wiring: plainNetwork });

  test('an id that is taken is refused, and leaves the folder unused', () =>
    onPair(async (group) => {
      const joinBy = ['--invite', await group.peer(1).invite()];
      for (const id of [1, 2]) {
        const intruder = startWithId(id, ...joinBy);
        intruder.send({ cmd: 'send', text: 'not mine to say', ref: 1 });
        await endsWith(intruder, 'ID_TAKEN');
        expect(intruder.accepted.size).toBe(0);
      }
      const sent = group.send(1, 1);
      await group.final([1], sent);
      expect(group.peer(1).texts()).toEqual(sent);
      const again = startWithId(9, '--data', dataOf(1), ...joinBy);
      await again.statusWhere('9 is in', ({ voters }) => voters.includes(9));
      again.send({ cmd: 'leave' });
      await again.ended();
    }));

  test('a missing or forged invite is refused', () =>
    onPair(async (group) => {
      const forged = (await group.peer(1).invite()).replace(
        /invite=[^&]*/,
        (ticket) => `${ticket.slice(0, -40)}${'A'.repeat(40)}`,
      );
      for (const guest of [
        startWithId(3, ...(await seedOf(group.peer(1)))),
        startWithId(4, '--invite', forged),
      ])
        expect(await endsWith(guest, 'NOT_INVITED')).toContain('invite');
    }));

  test('garbage at the port changes nothing', () =>
    onPair(async (group) => {
      const ends = Array.from({ length: 20 }, (_, i) => {
        const socket = connect(group.cluster.portOf(1), '127.0.0.1').on('error', () => undefined);
        socket.write(Buffer.alloc(1_000 * (i + 1), i * 13));
        socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n');
        // The peer must close the connection, not this test.
        return new Promise((resolve) => socket.resume().once('close', resolve));
      });
      await Promise.all(ends);
      await group.final([1, 2], group.send(1, 1));
      await group.peer(1).statusWhere('the two vote', ({ voters }) => voters.join() === '1,2');
    }));

  test('a copied folder stops the duplicate peer, and not the group', () =>
    onPair(async (group) => {
      // The copy must include everything that the first peer has reported to the second.
      await group.cluster.settled();
      await group.final([1, 2], group.send(1, 1));
      cpSync(group.cluster.dataOf(1), dataOf(1), { recursive: true });
      await endsWith(startAlone(...(await seedOf(group.peer(2)))), 'ID_IN_USE');
      await group.final([1, 2], group.send(1, 1));
    }));

  test('a folder that was rolled back keeps its id, and catches up', () =>
    onPair(async (group) => {
      const [folder, backup] = [group.cluster.dataOf(1), join(home, 'backup')];
      const restart = async (id: number): Promise<void> => {
        await group.peer(id).kill();
        await group.start(id);
        await group.cluster.settled();
      };
      await group.peer(1).quit();
      cpSync(folder, backup, { recursive: true });
      await restart(1);
      // Start another epoch, and restart the first peer so that it reports its promise of that epoch.
      await restart(2);
      await say(group.peer(1), 'two');
      await restart(1);
      await group.peer(1).kill();
      rmSync(folder, { recursive: true });
      cpSync(backup, folder, { recursive: true });
      const old = await group.start(1);
      expect((await old.event('error')).code).toBe('ROLLED_BACK');
      await old.statusWhere(
        'has its vote again',
        ({ established, id, stale, voters }) =>
          established && stale !== true && id === 1 && voters.includes(1),
      );
      await say(old, 'three');
      await group.final([1, 2], ['three']);
      expect(old.texts()).toContain('two');
    }));
});
