/** Deletion of edits and previews, without a quorum, and beside a peer that withholds a text. */
import { expect, test } from 'vitest';
import { sha256 } from '../../main/peer/keys/identity.ts';
import { chainedPart } from '../../shared/record/record.ts';
import { openStoredRows } from '../stored-rows.ts';
import { plainNetwork, withTrial } from './trial.ts';
import { findOnDisk, deleteMessage } from './fixtures/deletions.ts';

test('deleting a message erases its edits on every disk, including those from before a restart', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    const [first = '', after = ''] = group.send(1, 2, ' a-secret-of-one');
    await group.final(group.ids, [first, after]);
    const message = group.peer(1).accepted.get(first);
    const edit = async (text: string): Promise<void> => {
      group.peer(1).send({ cmd: 'edit', message, text, ref: text });
      await group.peer(1).until('stored', () => group.peer(1).accepted.has(text));
    };
    await edit('a-second-secret');
    await group.final(group.ids, group.send(1, 1));
    await group.peer(1).kill();
    await group.start(1);
    await group.cluster.settled();
    await edit('a-third-secret');
    // Only the author may delete it.
    group.peer(2).send({ cmd: 'edit', message, text: 'not-mine', ref: 'theft' });
    group.peer(2).send({ cmd: 'react', message, emoji: '👍', ref: 'reaction' });
    await group.final(group.ids, group.send(2, 1));
    const secrets = (): readonly number[] =>
      [first, 'a-second-secret', 'a-third-secret'].flatMap((text) =>
        findOnDisk(group, group.ids, text),
      );
    await expect.poll(secrets).toHaveLength(6);
    group.peer(1).send({ cmd: 'delete', message });
    await group.final(group.ids, group.send(1, 1));
    await expect.poll(secrets).toEqual([]);
    // An edit that arrived after the deletion would never be erased.
    await group.peer(1).kill();
    await group.start(1);
    group.peer(1).send({ cmd: 'edit', message, text: 'a-second-secret', ref: 'too late' });
    const refusal = await group.peer(1).event('error', ({ ref }) => ref === 'too late');
    expect(refusal).toMatchObject({ code: 'BAD_COMMAND' });
    expect(secrets()).toEqual([]);
  });
});

test('a preview is erased on every disk with its message, or when its URL is edited out', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    const address = 'https://a.example/b';
    const texts = [`one: ${address}`, `two: ${address}`];
    const addPreview = async (text: string): Promise<void> => {
      const peer = group.peer(1);
      peer.send({ cmd: 'send', text, ref: text });
      await peer.until('stored', () => peer.accepted.has(text));
      const message = peer.accepted.get(text);
      const ref = `preview of ${text}`;
      peer.send({ cmd: 'preview', message, address, title: `secret of ${text}`, ref });
      await peer.until('stored', () => peer.accepted.has(ref));
    };
    for (const text of texts) await addPreview(text);
    await group.final(group.ids, group.send(1, 1));
    const secrets = (): readonly number[] =>
      texts.flatMap((text) => findOnDisk(group, group.ids, `secret of ${text}`));
    await expect.poll(secrets).toEqual([1, 2, 1, 2]);
    const [first, second] = texts.map((text) => group.peer(1).accepted.get(text));
    // A restarted peer finds the previews, too.
    await group.peer(1).kill();
    await group.start(1);
    await group.cluster.settled();
    group.peer(1).send({ cmd: 'edit', message: first, text: `one: ${address} it is` });
    await group.final(group.ids, group.send(1, 1));
    expect(secrets()).toEqual([1, 2, 1, 2]);
    group.peer(1).send({ cmd: 'edit', message: first, text: `one: ${address}/c` });
    group.peer(1).send({ cmd: 'delete', message: second });
    await group.final(group.ids, group.send(1, 1));
    await expect.poll(secrets).toEqual([]);
  });
});

test('a pending message can be deleted without a quorum', async () => {
  await withTrial({ ids: [1, 2, 3, 4], wiring: plainNetwork }, async (group) => {
    await Promise.all([group.peer(3).kill(), group.peer(4).kill()]);
    await group.peer(1).statusWhere('no quorum', ({ established }) => !established);
    const [secret = '', kept = ''] = group.send(1, 2, ' a-secret-of-one');
    await group.shown(2, kept);
    await expect.poll(() => findOnDisk(group, [1, 2], secret)).toEqual([1, 2]);
    await deleteMessage(group, 1, secret);
    await expect.poll(() => findOnDisk(group, [1, 2], secret)).toEqual([]);
    // A peer that holds a message is offline when it is deleted.
    const [missed = ''] = group.send(1, 1, ' a-secret-of-one');
    await group.shown(2, missed);
    await group.peer(2).kill();
    await deleteMessage(group, 1, missed);
    // Committing the messages must not restore their contents from any cache.
    await Promise.all([group.start(3), group.start(4)]);
    await group.final([1, 3, 4], [kept]);
    await group.start(2);
    await group.final(group.ids, [kept]);
    await group.final(group.ids, group.send(1, 1));
    const secrets = (): readonly number[] =>
      [secret, missed].flatMap((text) => findOnDisk(group, group.ids, text));
    await expect.poll(secrets).toEqual([]);
  });
});

test('a text that one peer withholds is fetched from another', async () => {
  await withTrial({ ids: [1, 2], wiring: plainNetwork }, async (group) => {
    const [text = '', ...others] = group.send(2, 3);
    await group.final(group.ids, [text, ...others]);
    // Writes are persisted in order, so a later message on disk implies the numbers of the first three.
    const [last = ''] = group.send(2, 1);
    await expect.poll(() => findOnDisk(group, [1], last)).not.toEqual([]);
    const message = group.peer(2).accepted.get(text) ?? '';
    await Promise.all([group.peer(1).kill(), group.peer(2).kill()]);
    const db = openStoredRows(group.cluster.dataOf(1));
    const id = Buffer.from(message.replaceAll('-', ''), 'hex');
    const body = db.prepare('SELECT body FROM log WHERE id = ?').pluck().get(id) as Buffer;
    db.prepare('UPDATE log SET body = ? WHERE id = ?').run(chainedPart(sha256, body), id);
    db.close();
    await group.start(1);
    const joiner = await group.start(3);
    await expect.poll(() => joiner.stderr).toContain('BAD_FRAME');
    await group.start(2);
    await group.final([3], [text, ...others]);
  });
});
