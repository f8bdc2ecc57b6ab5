/** Files between members who are never online together. */
import { files } from '#platform/files';
import { FILE_CHUNK_BYTES } from '../../../../shared/files/chunks.ts';
import { MAILED_FILE_BYTES_MAX } from '../../../../shared/record/file-servers.ts';
import { finalAt, LONG_WAIT_MS, until, valueOf } from '../../testing/peers.ts';
import { countOf, expectFile, expectMail, postFile, sendFile } from './testing/blobs.ts';
import { DAY_MS, letPass, quit, World } from './testing/world.ts';
import { randomBytes } from 'node:crypto';
import { expect, onTestFinished, test, vi } from 'vitest';

const FORM = randomBytes(90_000);
const VIDEO = randomBytes(5 * FILE_CHUNK_BYTES + 7);

test('a file arrives without a quorum, its sender learns who has it, and its deletion empties the servers', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.threeVoters();
  let peer = await ada.startAndRead();
  const message = await sendFile(peer, FORM);
  expect(peer.files.stateOf(message)?.isUndelivered).toBe(true);
  await expectMail(peer, message, { kind: 'stored', copies: 2, awaitedBy: { length: 2 } });
  expect(peer.files.undelivered).toBe(0);
  await peer.close();
  for (const { blobs } of world.servers) {
    expect([...blobs.values()].map(({ length }) => length)).toEqual([129 * 1024]);
    expect(Buffer.concat([...blobs.values()]).includes(FORM.subarray(0, 16))).toBe(false);
  }

  peer = await ben.start();
  await expectFile(peer, message, FORM);
  const { key } = peer.status();
  await quit(peer);

  peer = await ada.start();
  await expectMail(peer, message, { receivedBy: [key], awaitedBy: { length: 1 } });
  valueOf(await peer.messages.deleteMessage({ message }));
  await until(() => expect(world.servers.map(({ blobs }) => blobs.size)).toEqual([0, 0]));
});

test('an interrupted upload and an interrupted download both go on where they stopped', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const cutAfter = (requestsLeft: number) =>
    world.servers.forEach(({ faults }) => Object.assign(faults, { requestsLeft }));
  cutAfter(8);
  let peer = await ada.startAndRead();
  const message = await sendFile(peer, VIDEO);
  await expectMail(peer, message, { kind: 'refused', copies: 0 });
  await until(() => expect(peer.status().mailbox?.unposted).toBe(1));
  await peer.stop();
  cutAfter(Infinity);
  await quit(await ada.startAndRead());
  // Of the six parts, each server may get those two again whose read-back was cut off.
  expect(countOf(world, 'PUT')).toBeLessThanOrEqual(2 * 8);

  cutAfter(1);
  const before = countOf(world, 'GET');
  peer = await ben.start();
  await expectMail(peer, message, { kind: 'unreachable' });
  expect(peer.files.stateOf(message)?.localBytes).toBe(2 * FILE_CHUNK_BYTES);
  await peer.stop();
  cutAfter(Infinity);
  // A slow disk: the stored parts are still being verified when the download begins.
  const [disk, read] = [Promise.withResolvers(), files.read];
  const slow = vi.spyOn(files, 'read').mockImplementation(async (path) => {
    if (path.endsWith('.fetching')) await disk.promise;
    return read(path);
  });
  onTestFinished(() => slow.mockRestore());
  peer = await ben.start();
  await until(() => expect(peer.status().mailbox?.isTransferring).toBe(true));
  disk.resolve();
  await expectFile(peer, message, VIDEO);
  expect(countOf(world, 'GET') - before).toBe(6);
});

test('with one server that drops uploads, the file arrives, and does not count as stored', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  world.servers[0].faults.drops = true;
  const peer = await ben.startAndRead();
  const message = await sendFile(peer, FORM);
  await expectMail(peer, message, { kind: 'refused', copies: 1 });
  await quit(peer);
  await expectFile(await ada.start(), message, FORM);
});

test('what the servers have forgotten, any holder uploads again: on request, and after two days', async () => {
  const world = await World.withFileServers();
  const [ada, ben, cleo] = await world.threeVoters();
  const forget = () => world.servers.forEach(({ blobs }) => blobs.clear());
  const message = await postFile(ada, FORM);
  let peer = await ben.start();
  await expectFile(peer, message, FORM);
  await quit(peer);
  expect(countOf(world, 'PUT')).toBe(2);

  forget();
  peer = await cleo.start();
  await expectMail(peer, message, { kind: 'gone' });
  await quit(peer);
  await quit(await ben.startAndRead());
  expect(countOf(world, 'PUT')).toBe(4);

  forget();
  letPass(2 * DAY_MS);
  await quit(await ben.startAndRead());
  await expectFile(await cleo.start(), message, FORM);
});

test('a large file waits on a metered connection until it is asked for, and a larger one is never uploaded', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  const author = await ada.startAndRead();
  const huge = await sendFile(author, Buffer.alloc(MAILED_FILE_BYTES_MAX + 1));
  await until(() =>
    expect(ada.events).toContainEqual(
      expect.objectContaining({ kind: 'file', mail: { kind: 'too-large' } }),
    ),
  );
  await quit(author);
  expect(countOf(world, 'PUT')).toBe(0);
  // The smallest file whose manifest needs a larger first part.
  const large = Buffer.alloc(32 * FILE_CHUNK_BYTES);
  const sender = await ada.startAndRead();
  const [unasked, message] = [await sendFile(sender, VIDEO), await sendFile(sender, large)];
  await quit(sender, LONG_WAIT_MS);
  ben.fileServers = { ...ben.fileServers, isMetered: () => true };
  const peer = await ben.start();
  await expectMail(peer, huge, { kind: 'too-large' });
  await expectMail(peer, message, { kind: 'metered' });
  await expectFile(peer, unasked, VIDEO);
  peer.files.setDownloadRequested(message, true);
  await expectFile(peer, message, large);
});

test('only an admin chooses the servers, and switching the mailbox off withdraws them', async () => {
  const world = await World.withFileServers();
  const [ada, ben] = await world.pairByMail();
  let peer = await ben.startAndRead();
  expect(await peer.mailbox.servers.chooseFileServers({ servers: [] })).toMatchObject({
    ok: false,
  });
  await quit(peer);
  peer = await ada.startAndRead();
  for (const relays of [[], world.relays.map(({ url }) => url)])
    await finalAt(peer, peer.mailbox.servers.chooseRelays({ relays }));
  await until(() => expect(peer.status().mailbox?.fileServers).toEqual([]));
  await quit(peer);
  await postFile(ada, FORM);
  expect(world.servers.flatMap(({ requests }) => requests)).toEqual([]);
});
