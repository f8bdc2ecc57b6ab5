/** Real processes and their disks: full, slow or hanging, and files across a crash. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { Cluster, type StartOptions } from './cluster.ts';
import type { PeerProcess } from './peer-process.ts';
import { SlowDisk } from './slow-disk.ts';
import { plainNetwork, withTrial } from './trial.ts';
import { CleanupStack } from './cleanup-stack.ts';
import {
  bytesOnDisk,
  copyFrom,
  digestOf,
  emptied,
  makeFile,
  makePhoto,
  saved,
  sendFile,
  waitWhileDownloading,
} from './fixtures/files.ts';
import { ids, sendUntilDiskFails, expectDiskRecovery } from './fixtures/disks.ts';

test.runIf(has('root on Linux'))(
  'a full disk stops only its own peer, which returns once there is space',
  async () => {
    await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
      const undo = new CleanupStack();
      try {
        // Peer 3 has a small disk of its own, almost filled by something else.
        const folder = group.cluster.dataOf(3);
        mkdirSync(folder);
        undo.add('umount', '-l', folder);
        execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=4m', 'lockstep-test', folder]);
        writeFileSync(join(folder, 'ballast'), Buffer.alloc(3_300_000));
        await group.start(3);
        await group.cluster.settled();
        await sendUntilDiskFails(group);
        execFileSync('mount', ['-o', 'remount,size=64m', folder]);
        await expectDiskRecovery(group);
        await group.peer(3).kill();
      } finally {
        // Lazy unmount: a process that still runs keeps the disk until it exits.
        await undo.now();
      }
    });
  },
);

test.runIf(has('root on Linux'))('files leave free disk space for the conversation', async () => {
  const [cluster, undo] = [new Cluster(), new CleanupStack()];
  let ben: PeerProcess | null = null;
  try {
    const ada = await cluster.startPeer(1);
    const small = cluster.dataOf(2);
    mkdirSync(small, { recursive: true });
    undo.add('umount', '-l', small);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64m', 'lockstep-test', small]);
    ben = await cluster.startPeer(2);
    const { final } = ben;
    await cluster.settled();

    const { path } = makeFile('photo.png', 100_000);
    const message = await sendFile(ada, path);
    await ben.until('the message', () => final.some((one) => one.message === message));
    await ben.event('file', ({ isWanted }) => !isWanted);
    ben.send({ cmd: 'send', file: path, ref: 'mine' }, { cmd: 'send', text: 'No room here.' });
    expect((await ben.event('error', ({ ref }) => ref === 'mine')).message).toContain('no room');
    await ada.until('the text', () => ada.texts().includes('No room here.'));
    expect(bytesOnDisk(cluster, 2).filter((name) => !name.includes('.'))).toEqual([]);
  } finally {
    await ben?.kill();
    await undo.now();
    await cluster.close();
  }
});

test('a photo arrives unasked, a large file on request and across a crash, and both can be freed or deleted', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async ({ cluster }) => {
    const [ada, ben] = cluster.running();
    const [photo, film] = [makePhoto('Hütte', 3_500_000), makeFile('film.mp4', 105_000_000)];
    const message = await sendFile(ada, film.path);
    const own = await digestOf(ben, message);
    const small = await sendFile(ada, photo.path, 'Look!');
    expect((await saved(ben, small)).equals(photo.bytes)).toBe(true);
    expect(ben.final.find((entry) => entry.message === small)).toMatchObject({
      text: 'Look!',
      file: { name: 'Hütte', size: 3_500_000, media: 'picture' },
    });
    ben.send({ cmd: 'free', message: small, evenLast: true });
    await ben.until('the photo is gone', () =>
      bytesOnDisk(cluster, 2).every((name) => name.includes('.')),
    );

    ben.send({ cmd: 'fetch', message });
    await ben.event('file', ({ digest, here, size }) => digest === own && here > 0 && here < size);
    await ben.kill();
    const again = await cluster.startPeer(2);
    await waitWhileDownloading(again, 'all of it', () =>
      again.events.some(({ digest, here, size }) => digest === own && here === size),
    );
    expect((await copyFrom(again, message)).equals(film.bytes)).toBe(true);
    expect(await ada.ask({ cmd: 'free', message: small })).toMatchObject({ reason: 'last-copy' });
    ada.send({ cmd: 'delete', message }, { cmd: 'delete', message: small });
    await emptied(cluster, [1, 2]);
  });
});

describe('with a slow disk', () => {
  let slow: SlowDisk;

  beforeAll(async () => {
    slow = await SlowDisk.build();
  });

  beforeEach(() => slow.delay(0));

  afterAll(() => slow.close());

  test('a leader with a hung disk blocks no other peer, and accepts no message itself', async () => {
    const start = (id: number): StartOptions => (id === 3 ? slow.start : {});
    await withTrial({ ids, wiring: plainNetwork, start }, async (group) => {
      slow.hang();
      const own = group.send(3, 20);
      await expect.poll(() => slow.hangs).toBe(true);
      // The other two are a quorum.
      await group.final([1, 2], group.send(1, 20));
      expect(group.peer(1).final.at(-1)?.epoch[1]).toBe(3);
      expect(own.filter((one) => group.peer(3).accepted.has(one))).toEqual([]);
      await group.peer(3).kill();
      slow.delay(0);
      await expectDiskRecovery(group);
    });
  });

  test('a leave that times out on the disk gives each message a correct answer', async () => {
    const cluster = new Cluster();
    try {
      const peer = await cluster.startPeer(1, [], slow.start);
      await cluster.settled();
      slow.delay(2_500);
      // The first message is in the write in progress, the others in queued writes.
      peer.send({ cmd: 'send', text: 'm0', ref: 0 });
      await peer.status();
      const refs = [1, 2, 3, 4, 5];
      for (const ref of refs) peer.send({ cmd: 'send', text: `m${ref}`, ref });
      expect((await peer.quit()).code).toBe(0);
      const answers = peer.events.flatMap((event) => {
        if (event.event === 'accepted') return [[event.ref, 'accepted'] as const];
        return event.event === 'error' ? [[event.ref, event.message] as const] : [];
      });
      expect(new Set(answers.map(([ref]) => ref))).toEqual(new Set([0, ...refs]));
      expect(answers.length).toBe(1 + refs.length);
      slow.delay(0);
      const again = await cluster.startPeer(1, [], slow.start);
      await again.statusWhere(
        'all is final',
        ({ pending, established }) => established && pending === 0,
      );
      again.send({ cmd: 'history' });
      const { entries } = await again.event('history');
      for (const [ref, answer] of answers) {
        const isThere = entries.some((entry) => entry.text === `m${String(ref)}`);
        if (answer === 'accepted') expect([ref, isThere]).toEqual([ref, true]);
        if (answer.includes('was not sent')) expect([ref, isThere]).toEqual([ref, false]);
      }
      expect(answers.filter(([, answer]) => answer === 'accepted').length).toBeGreaterThan(0);
    } finally {
      await cluster.close();
    }
  });

  /** A one-peer group with a slow disk. */
  async function alone(story: (peer: PeerProcess) => Promise<void>): Promise<void> {
    const cluster = new Cluster();
    try {
      const peer = await cluster.startPeer(1, [], slow.start);
      await cluster.settled();
      await story(peer);
    } finally {
      await cluster.close();
    }
  }

  test('backpressure pauses stdin while too much input is not yet persisted', async () => {
    await alone(async (peer) => {
      slow.delay(1_000);
      const many = Array.from({ length: 20_000 }, (_, ref) => ({ cmd: 'send', text: 'm', ref }));
      peer.send(...many, { cmd: 'history', limit: 1 });
      await peer.event('history');
      const kinds = peer.events.map(({ event }) => event);
      const before = kinds.slice(0, kinds.indexOf('history')).filter((kind) => kind === 'accepted');
      // The buffer limit, plus the bytes in the pipe and in chunks already read.
      expect(before.length).toBeGreaterThan(20_000 - 8_192 - 4_000);
      slow.delay(0);
    });
  });

  test('a second signal ends a peer whose disk hangs', async () => {
    await alone(async (peer) => {
      slow.hang();
      peer.send({ cmd: 'send', text: 'never stored', ref: 1 });
      await expect.poll(() => slow.hangs).toBe(true);
      // The OS may coalesce two identical signals.
      peer.signal('SIGINT');
      peer.signal('SIGTERM');
      expect(await peer.ended()).toEqual({ code: null, signal: 'SIGKILL' });
      expect(peer.accepted.size).toBe(0);
    });
  });
});
