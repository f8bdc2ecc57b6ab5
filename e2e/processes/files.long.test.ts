/** Large files across crashes, wrong bytes, deletions and full disks. */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { has } from '../../main/platform/testing/needs.ts';
import { FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import { CleanupStack } from './cleanup-stack.ts';
import { Cluster } from './cluster.ts';
import {
  arrived,
  bytesOnDisk,
  copyFrom,
  digestOf,
  emptied,
  folder,
  makeFile,
  onThree,
  saved,
  sendFile,
  waitWhileDownloading,
} from './fixtures/files.ts';
import type { PeerProcess } from './peer-process.ts';

/** Requests a message's file as soon as the peer has the message. */
async function fetchFile(peer: PeerProcess, message: string): Promise<void> {
  await peer.until('the message', () => peer.final.some((entry) => entry.message === message));
  peer.send({ cmd: 'fetch', message });
}

/** Names of the blobs on a peer’s disk, without their metadata files. */
function filesOnDisk(cluster: Cluster, id: number): readonly string[] {
  return bytesOnDisk(cluster, id).filter((name) => !name.includes('.'));
}

function isOnDisk(cluster: Cluster, id: number, digest: string): boolean {
  return existsSync(join(cluster.dataOf(id), 'files.noindex', digest));
}

function hasWhole(cluster: Cluster, id: number, digest: string): boolean {
  return isOnDisk(cluster, id, `${digest}.list`);
}

/** Whether each chunk of a file is on at least one of these peers. */
function haveTogether(
  cluster: Cluster,
  ids: readonly number[],
  { bytes, digest }: { readonly bytes: Buffer; readonly digest: string },
): boolean {
  if (!ids.every((id) => isOnDisk(cluster, id, digest))) return false;
  const copies = ids.map((id) => readFileSync(join(cluster.dataOf(id), 'files.noindex', digest)));
  for (let from = 0; from < bytes.length; from += FILE_CHUNK_BYTES) {
    const piece = bytes.subarray(from, from + FILE_CHUNK_BYTES);
    const isPiece = (copy: Buffer): boolean =>
      copy.subarray(from, from + FILE_CHUNK_BYTES).equals(piece);
    if (!copies.some(isPiece)) return false;
  }
  return true;
}

/** Ada deletes the message, which erases its file on every disk. */
async function deleteFile(cluster: Cluster, message: string): Promise<void> {
  cluster.peer(1).send({ cmd: 'delete', message });
  await emptied(cluster, [1, 2, 3]);
}

test('a large file is downloaded on request, and resumes after a crash', async () => {
  await onThree(async ({ cluster }) => {
    const film = makeFile('film.mp4', 105_000_000);
    const message = await sendFile(cluster.peer(1), film.path);
    const own = await digestOf(cluster.peer(2), message);
    expect(bytesOnDisk(cluster, 2)).toEqual([]);
    cluster.peer(2).send({ cmd: 'fetch', message });
    await cluster
      .peer(2)
      .event('file', ({ digest, here, size }) => digest === own && here > 0 && here < size);
    await cluster.peer(2).kill();
    const again = await cluster.startPeer(2);
    await waitWhileDownloading(again, 'all of it', () =>
      again.events.some((one) => one.event === 'file' && one.here === one.size),
    );
    const to = join(folder, 'film');
    again.send({ cmd: 'save', message, to, ref: 1 });
    await again.event('saved');
    expect(readFileSync(to).equals(film.bytes)).toBe(true);
    await deleteFile(cluster, message);
  });
});

test('Ada is killed before any peer has her whole video, and each of the others later: both finish', async () => {
  await onThree(async ({ cluster }) => {
    const { bytes, path } = makeFile('film', 12_000_000);
    const message = await sendFile(cluster.peer(1), path);
    for (const id of [2, 3]) await fetchFile(cluster.peer(id), message);
    const digest = await digestOf(cluster.peer(2), message);
    await waitWhileDownloading(cluster.peer(2), 'all pieces', () =>
      haveTogether(cluster, [2, 3], { bytes, digest }),
    );
    await cluster.peer(1).kill();
    for (const id of [2, 3]) {
      await cluster.peer(id).kill();
      await cluster.startPeer(id);
    }
    for (const id of [2, 3]) {
      const peer = cluster.peer(id);
      await waitWhileDownloading(peer, 'all of it', () => hasWhole(cluster, id, digest));
      expect((await copyFrom(peer, message)).equals(bytes)).toBe(true);
    }
    await cluster.startPeer(1);
    await deleteFile(cluster, message);
  });
});

test('a corrupt copy is not served, and another peer supplies the right bytes', async () => {
  await onThree(async ({ cluster }) => {
    await cluster.peer(3).kill();
    const { bytes, path } = makeFile('film', 12_000_000);
    const message = await sendFile(cluster.peer(1), path);
    const ben = cluster.peer(2);
    const digest = await arrived(ben, message);
    await cluster.peer(1).kill();
    writeFileSync(join(cluster.dataOf(2), 'files.noindex', digest), randomBytes(bytes.length));
    const cleo = await cluster.startPeer(3);
    await ben.until('the damage is noticed', () => !hasWhole(cluster, 2, digest));
    await cluster.startPeer(1);
    await arrived(cleo, message);
    await waitWhileDownloading(ben, 'the repair', () => hasWhole(cluster, 2, digest));
    for (const peer of [ben, cleo])
      expect((await copyFrom(peer, message)).equals(bytes)).toBe(true);
    await deleteFile(cluster, message);
  });
});

test('a deleted file is erased on every disk: mid-download, on an offline peer, and if it was sent twice', async () => {
  await onThree(async ({ cluster }) => {
    const [ada, ben, cleo] = [1, 2, 3].map((id) => cluster.peer(id)) as [
      PeerProcess,
      PeerProcess,
      PeerProcess,
    ];
    const film = makeFile('film', 60_000_000).path;
    const [first, second] = [await sendFile(ada, film), await sendFile(ada, film)];
    const notes = await sendFile(ada, makeFile('notes', 500_000).path);
    const small = await arrived(ben, notes);
    await arrived(cleo, notes);
    await cleo.kill();
    ada.send({ cmd: 'delete', message: first }, { cmd: 'delete', message: notes });
    await ben.until('notes deleted', () => !isOnDisk(cluster, 2, small));
    expect(filesOnDisk(cluster, 1)).toHaveLength(1);
    ben.send({ cmd: 'fetch', message: second });
    await ben.event('file', ({ here, size }) => here > 0 && size === 60_000_000);
    ada.send({ cmd: 'delete', message: second });
    await emptied(cluster, [1, 2]);
    await cluster.startPeer(3);
    await emptied(cluster, [3]);
  });
});

/** A new member's copy does not count for an hour. After a restart, a peer no longer treats known voters as new. */
async function endNewcomersHour(cluster: Cluster): Promise<void> {
  // A kill could come before the newest voter is stored as known.
  await Promise.all(cluster.running().map((peer) => peer.quit()));
  await Promise.all([...cluster.peers.keys()].map((id) => cluster.startPeer(id)));
  await cluster.settled();
}

test('full disks retain two copies of every file, and file archives hold them all', async () => {
  const cluster = await Cluster.start(3, ['--keep-files', '40M']);
  try {
    await endNewcomersHour(cluster);
    const send = (name: string): Promise<string> =>
      sendFile(cluster.peer(1), makeFile(name, 12_000_000).path);
    const digests: string[] = [];
    for (const message of [await send('a'), await send('b'), await send('c')]) {
      await arrived(cluster.peer(2), message);
      digests.push(await arrived(cluster.peer(3), message));
    }
    const copies = (): readonly number[] =>
      digests.map((digest) => [1, 2, 3].filter((id) => isOnDisk(cluster, id, digest)).length);
    expect(copies()).toEqual([3, 3, 3]);

    // Now all peers need space at once. Only one of the three may evict the oldest file.
    const newest = await send('d');
    for (const id of [2, 3]) {
      const peer = cluster.peer(id);
      const digest = await digestOf(peer, newest);
      // A peer's evictions are over once it has found space for the file, or has given up.
      await peer.event(
        'file',
        (file) => file.digest === digest && (file.here > 0 || file.isHeldBack),
      );
    }
    expect(copies()[0]).toBe(2);
    expect(Math.min(...copies())).toBe(2);
  } finally {
    await cluster.close();
  }
});

test('a locally removed file is downloaded again on request', async () => {
  await onThree(async ({ cluster }) => {
    await endNewcomersHour(cluster);
    const [ada, ben, cleo] = [cluster.peer(1), cluster.peer(2), cluster.peer(3)];
    const message = await sendFile(ada, makeFile('notes', 2_000_000).path);
    await saved(ben, message);
    const digest = await arrived(cleo, message);
    for (const peer of [ben, cleo]) peer.send({ cmd: 'free', message });
    await ben.until('gone', () => filesOnDisk(cluster, 2).length === 0);
    await cleo.until('gone', () => filesOnDisk(cluster, 3).length === 0);
    ada.send({ cmd: 'free', message, ref: 'last' });
    await ada.event('error', ({ ref }) => ref === 'last');
    // Ben requests it while no holder is online, and the request survives a restart.
    await ada.kill();
    ben.send({ cmd: 'fetch', message });
    await ben.until('the stored request', () => isOnDisk(cluster, 2, `${digest}.asked`));
    await ben.kill();
    const again = await cluster.startPeer(2);
    await cluster.startPeer(1);
    await waitWhileDownloading(again, 'all of it', () =>
      again.events.some((one) => one.event === 'file' && one.here === one.size),
    );
    await deleteFile(cluster, message);
  });
});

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
    expect(filesOnDisk(cluster, 2)).toEqual([]);
  } finally {
    await ben?.kill();
    await undo.now();
    await cluster.close();
  }
});
