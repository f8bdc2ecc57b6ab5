/** The relay and file server of `--serve`, when it is killed and when it is flooded. */
import { expect, onTestFinished, test } from 'vitest';
import { ada } from '../../main/peer/mailbox/nostr/testing/clients.ts';
import {
  beginUpload,
  blobOf,
  dial,
  letterOf,
  tokenOf,
  upload,
} from '../../main/server/testing/store-clients.ts';
import { peakMbOf } from '../usage.ts';
import { Cluster } from './cluster.ts';
import { startClubServer } from './fixtures/club-server.ts';

function setUp() {
  const cluster = new Cluster();
  onTestFinished(() => cluster.close());
  return async () => {
    const server = await startClubServer(cluster.home, {
      NODE_OPTIONS: '--max-old-space-size=128',
    });
    onTestFinished(async () => void (await server.peer.kill()));
    return server;
  };
}

function times<Value>(length: number, make: (index: number) => Value) {
  return Promise.all(Array.from({ length }, (_, index) => make(index)));
}

test('a SIGKILL amid writes loses nothing acknowledged', async () => {
  const start = setUp();
  const server = await start();
  const letters: string[] = [];
  const blobs: ReturnType<typeof blobOf>[] = [];
  const killIfDue = () =>
    letters.length >= 20 && blobs.length >= 6 && server.peer.child.kill('SIGKILL');
  const posting = times(4, async () => {
    const { ask } = await dial(server);
    for (let letter = letterOf(); (await ask('EVENT', letter))[2] === true; letter = letterOf()) {
      letters.push(letter.id);
      killIfDue();
    }
  });
  const uploading = times(3, async () => {
    for (let blob = blobOf(); (await upload(server, blob)) === 200; blob = blobOf()) {
      blobs.push(blob);
      killIfDue();
    }
  });
  await Promise.all([posting, uploading]);
  expect(server.peer.child.killed).toBe(true);
  await server.peer.kill();

  const restarted = await start();
  const { ask, ids } = await dial(restarted);
  await ask('REQ', 'q', { authors: [ada.key] });
  expect(ids).toEqual(expect.arrayContaining(letters));
  for (const { body, hash } of blobs)
    expect(body.equals(await (await fetch(`${restarted.origin}/${hash}`)).bytes())).toBe(true);
});

test('oversized and too frequent input, and clients that do not read, leave it serving in 400 MB', async () => {
  const server = await setUp()();
  const live = { authors: [ada.key], limit: 0 };
  const [honest, large, chatty, writer] = await times(4, () => dial(server));
  await honest.ask('REQ', 'live', live);

  expect(await large.ask('x'.repeat(20e6))).toEqual([]);
  expect((await times(5_000, () => chatty.ask('?'))).at(-1)).toEqual([]);
  const blob = blobOf(2 ** 20);
  const token = tokenOf({ x: blob.hash, pass: server.pass });
  expect(await beginUpload(server.origin, token, 1e12).status).toBe(413);

  // These are owed 800 MB of live events.
  await times(30, async () => {
    const { ask, socket } = await dial(server);
    await times(20, (index) => ask('REQ', `q${index}`, live));
    socket.pause();
  });
  const letters = await times(30, () => letterOf(32 * 1_024));
  const replies = await times(200, (index) => writer.ask('EVENT', letters[index % 30]));
  expect(replies.flat()).toContain('rate-limited: slow down');

  // These ask for 500 MB of stored events.
  await times(20, async () => {
    const { ask, socket } = await dial(server);
    socket.pause();
    void times(20, (index) => ask('REQ', `q${index}`, { authors: [ada.key] }));
  });

  // These subscribe to 900,000 keys.
  const authors = await times(900, (index) => String(index).padStart(64, '0'));
  const subscribed = await times(50, async () => {
    const { ask, socket } = await dial(server);
    await times(20, (index) => ask('REQ', `q${index}`, { authors, limit: 0 }));
    return socket;
  });
  await expect
    .poll(() => subscribed.filter(({ OPEN, readyState }) => readyState === OPEN).length)
    .toBeLessThan(25);

  // Uploads that never end: the oldest make room.
  const stalled = await times(150, () => beginUpload(server.origin, token, blob.body.length));
  await Promise.all(
    stalled.map(({ outgoing, status }) =>
      Promise.race([
        status,
        new Promise((done) => void outgoing.write(blob.body.subarray(1), done)),
      ]),
    ),
  );
  await Promise.race(stalled.map(({ status }) => status));

  expect(await upload(server, blob)).toBe(200);
  expect(await honest.ask('EVENT', letterOf())).toContain(true);
  await expect.poll(() => honest.ids).toHaveLength(31);
  // The peak depends on when garbage is collected, and was measured at 245 to 301 MB.
  expect(peakMbOf(server.pid)).toBeLessThan(400);
});
