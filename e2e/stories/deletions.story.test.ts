/** What deletions and evictions leave on the disks: edits, previews, pending messages and files. */
import { randomBytes } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { describe, expect, test } from 'vitest';
import { FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import { chainedPart } from '../../shared/record/record.ts';
import { sha256 } from '../../main/peer/keys/identity.ts';
import { expectFile, sendFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { DATABASE_FILE } from '../../main/peer/storage/file-names.ts';
import { until } from '../../main/peer/testing/peers.ts';
import { HeadlessGroup } from './headless-group.ts';

async function expectHolders(group: HeadlessGroup, texts: string[], ids: number[]): Promise<void> {
  await until(() =>
    expect(texts.map((text) => group.holdersOf(text))).toEqual(texts.map(() => ids)),
  );
}

async function crash(group: HeadlessGroup, id: number): Promise<void> {
  await group.kill(id);
  await group.start(id);
  await group.settled();
}

test('deleting a message erases its edits on every disk, including those from before a restart', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const secrets = ['a-first-secret', 'a-second-secret', 'a-third-secret'];
  const message = await group.commit(1, secrets[0]);
  await group.commit(1, { cmd: 'edit', message, text: secrets[1] });
  await crash(group, 1);
  await group.commit(1, { cmd: 'edit', message, text: secrets[2] });
  await group.peer(2).ask({ cmd: 'edit', message, text: 'not-mine' });
  await group.commit(2, { cmd: 'react', message, emoji: '👍' });
  await expectHolders(group, secrets, [1, 2]);
  await group.commit(1, { cmd: 'delete', message });
  await expectHolders(group, secrets, []);
  // An edit that arrived after the deletion would never be erased.
  await group.kill(1);
  const refusal = await (await group.start(1)).ask({ cmd: 'edit', message, text: secrets[1] });
  expect(refusal).toMatchObject({ code: 'BAD_COMMAND' });
  expect(group.holdersOf(secrets[1])).toEqual([]);
});

test('a preview is erased on every disk with its message, or when its URL is edited out', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const [address, titles, messages] = ['https://a.example/b', ['secret one', 'secret two'], []];
  for (const title of titles) {
    messages.push(await group.commit(1, `see ${address}`));
    await group.commit(1, { cmd: 'preview', message: messages.at(-1), address, title });
  }
  // A restarted peer finds the previews, too.
  await crash(group, 1);
  await group.commit(1, { cmd: 'edit', message: messages[0], text: `${address} it is` }, 'later');
  await expectHolders(group, titles, [1, 2]);
  await group.commit(1, { cmd: 'edit', message: messages[0], text: `see ${address}/c` });
  await group.commit(1, { cmd: 'delete', message: messages[1] });
  await expectHolders(group, titles, []);
});

test('a pending message can be deleted without a quorum', async () => {
  const group = await HeadlessGroup.of([1, 2, 3, 4]);
  const [ada, ben] = group.running;
  await group.kill(3, 4);
  await ada.reaches({ established: false });
  const message = await ada.say('a-secret');
  await ada.say('kept');
  await expectHolders(group, ['a-secret'], [1, 2]);
  await ada.say({ cmd: 'delete', message });
  await expectHolders(group, ['a-secret'], []);
  // A peer that holds a message is offline when it is deleted.
  const missed = await ada.say('a-missed-secret');
  await ben.reads('a-missed-secret');
  await group.kill(2);
  await ada.say({ cmd: 'delete', message: missed });
  // Committing the messages must not restore their contents from any cache.
  for (const run of await group.restart(3, 4)) await run.event('final', { text: 'kept' });
  await group.start(2);
  await group.commit(1, 'later');
  await expectHolders(group, ['a-secret', 'a-missed-secret'], []);
});

test('an admin deletes a member’s message, and no member deletes an admin’s', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const [own, message] = [await group.commit(1, 'kept'), await group.commit(2, 'a-secret')];
  expect(await group.peer(2).ask({ cmd: 'delete', message: own })).toMatchObject({
    reason: 'not-owner',
  });
  await group.commit(1, { cmd: 'delete', message });
  await group.peer(2).event('final', { deletes: message, asAdmin: true });
  expect(await group.agreedTexts()).toEqual(['kept']);
  await expectHolders(group, ['a-secret'], []);
});

test('a text that one peer withholds is fetched from another', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  const id = Buffer.from((await group.commit(2, 'withheld')).replaceAll('-', ''), 'hex');
  await group.commit(2, 'second', 'third');
  const link = await group.peer(1).invite();
  await group.settled();
  await group.kill();
  const db = new Database(join(group.dataOf(1), DATABASE_FILE));
  const body = db.prepare('SELECT body FROM log WHERE id = ?').pluck().get(id);
  db.prepare('UPDATE log SET body = ? WHERE id = ?').run(chainedPart(sha256, body), id);
  db.close();
  await group.start(1);
  const joiner = await group.start(3, '--invite', link);
  await until(() => expect(joiner.log.join()).toContain('BAD_FRAME'));
  await group.start(2);
  await joiner.event('final', { text: 'third' });
  expect(joiner.texts).toEqual(['withheld', 'second', 'third']);
});

describe('files', () => {
  const ids = [1, 2, 3];

  function blobsOf(group: HeadlessGroup, id: number): readonly string[] {
    const folder = join(group.dataOf(id), 'files.noindex');
    return existsSync(folder) ? readdirSync(folder) : [];
  }

  /** A new member's copy does not count for an hour. After a restart, a peer no longer treats known voters as new. */
  async function oldGroup(...args: string[]): Promise<HeadlessGroup> {
    const group = await HeadlessGroup.of(ids, ...args);
    await Promise.all(group.running.map((run) => run.quit()));
    await group.restart(...ids);
    await group.settled();
    return group;
  }

  test('a deleted file is erased on every disk: mid-download, on an offline peer, and if it was sent twice', async () => {
    const group = await HeadlessGroup.of(ids);
    const [ada, ben, cleo] = group.running;
    const [notes, film] = [randomBytes(500), randomBytes(30 * FILE_CHUNK_BYTES)];
    const twice = [await sendFile(ada.peer, notes), await sendFile(ada.peer, notes)];
    for (const { peer } of [ben, cleo]) await expectFile(peer, twice[1], notes);
    await group.kill(3);
    await group.commit(1, { cmd: 'delete', message: twice[0] }, 'later');
    for (const { peer } of [ada, ben]) await expectFile(peer, twice[1], notes);
    ada.send({ cmd: 'delete', message: twice[1] });

    const message = await sendFile(ada.peer, film);
    await until(() => expect(ben.peer.files.stateOf(message)?.localBytes).toBeGreaterThan(0));
    expect(ben.peer.files.stateOf(message).localBytes).toBeLessThan(film.length);
    await group.commit(1, { cmd: 'delete', message });
    await group.start(3);
    await until(() => expect(ids.flatMap((id) => blobsOf(group, id))).toEqual([]));
  });

  test('its sender is killed before any peer has a whole file, and each of the others later: both finish, and serve a newcomer', async () => {
    const group = await HeadlessGroup.of(ids);
    const bytes = randomBytes(12 * FILE_CHUNK_BYTES);
    const message = await sendFile(group.peer(1).peer, bytes);
    const { digest } = group.peer(1).peer.files.stateOf(message);
    await until(() => {
      const copies = [2, 3].map((id) =>
        readFileSync(join(group.dataOf(id), 'files.noindex', digest)),
      );
      for (let at = 0; at < bytes.length; at += FILE_CHUNK_BYTES) {
        const chunkOf = (all: Buffer) => all.subarray(at, at + FILE_CHUNK_BYTES);
        expect(copies.some((copy) => chunkOf(copy).equals(chunkOf(bytes)))).toBe(true);
      }
    });
    await group.kill(1);
    for (const id of [2, 3]) {
      await group.kill(id);
      await group.start(id);
    }
    await group.join(4, 3);
    for (const { peer } of group.running) await expectFile(peer, message, bytes);
  });

  test('full disks retain two copies of every file', async () => {
    const group = await oldGroup('--keep-files', '4M');
    const [ada, ...others] = group.running;
    const digests = [];
    for (let n = 0; n < 3; n++) {
      const message = await sendFile(ada.peer, randomBytes(1_200_000));
      for (const run of others) await run.downloads(message);
      digests.push(ada.peer.files.stateOf(message).digest);
    }
    const copies = () =>
      digests.map((one) => ids.filter((id) => blobsOf(group, id).includes(one)).length);
    expect(copies()).toEqual([3, 3, 3]);

    // Now all peers need space at once. Only one of the three may evict the oldest file.
    const newest = await sendFile(ada.peer, randomBytes(1_200_000));
    // A peer's evictions are over once it has found space for the file, or has given up.
    for (const { peer } of others)
      await until(() =>
        expect(peer.files.stateOf(newest)).toSatisfy(
          (file) => file.localBytes > 0 || file.isHeldBack,
        ),
      );
    expect(copies()[0]).toBe(2);
    expect(Math.min(...copies())).toBe(2);
  });

  test('a locally removed file is downloaded again on request, and the last copy stays', async () => {
    const group = await oldGroup();
    const [ada, ben, cleo] = group.running;
    const bytes = randomBytes(2 * FILE_CHUNK_BYTES);
    const message = await sendFile(ada.peer, bytes);
    for (const { peer } of [ben, cleo]) await expectFile(peer, message, bytes);
    const { digest } = ada.peer.files.stateOf(message);
    for (const run of [ben, cleo]) run.send({ cmd: 'free', message });
    await until(() => expect([2, 3].flatMap((id) => blobsOf(group, id))).not.toContain(digest));
    expect(await ada.ask({ cmd: 'free', message })).toMatchObject({ reason: 'last-copy' });
    // Ben requests it while no holder is online, and the request survives a restart.
    await group.kill(1);
    ben.send({ cmd: 'fetch', message });
    await until(() => expect(blobsOf(group, 2)).toContain(`${digest}.asked`));
    await group.kill(2);
    const again = await group.start(2);
    await group.start(1);
    await expectFile(again.peer, message, bytes);
  });
});
