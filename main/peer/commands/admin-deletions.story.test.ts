/** When an admin's deletion erases, and what peers do with a tombstone that no admin has justified. */
import { join } from 'node:path';
import Database from 'better-sqlite3';
import { expect, test, vi } from 'vitest';
import { personKeyOf } from '../../../shared/persons.ts';
import { erase } from '../../../shared/record/erasure.ts';
import {
  ADMIN_DELETION,
  DELETED_ADDITIONS_MAX,
  encodeValue,
} from '../../../shared/record/record-types.ts';
import { exportAs } from '../../cli/commands/export.ts';
import { verifyFile } from '../../cli/commands/verify.ts';
import type { Peer } from '../assembly/peer.ts';
import { identityFromPrivateKey, sha256 } from '../keys/identity.ts';
import { DATABASE_FILE } from '../storage/file-names.ts';
import { crcOfMessage } from '../storage/write-codec.ts';
import { Author } from '../storage/testing/conversation.ts';
import {
  finalAt,
  joinPeer,
  linkOf,
  startPeer,
  temporaryFolder,
  until,
  valueOf,
} from '../testing/peers.ts';
import { AdminDeletions } from './admin-deletions.ts';

/** Ada is the admin and leads. Ben has written a text. */
async function club() {
  const ada = await startPeer(5);
  const [ben, cleo] = [await joinPeer(1, ada.peer), await joinPeer(2, ada.peer)];
  const message = valueOf(await ben.peer.messages.sendText({ text: 'hello' }));
  for (const { peer } of [ada, ben, cleo]) await finalAt(peer, message);
  return { ada, ben, cleo, message };
}

const whoIs = (peer: Peer) => personKeyOf(peer.status());

function expectErased(peer: Peer, ids: readonly string[], isErased = true): Promise<void> {
  return until(async () => {
    for (const id of ids) expect(await peer.history.find(id)).not.toBeNull();
    for (const id of ids) expect(await peer.history.isErased(id)).toBe(isErased);
  });
}

/** Puts a tombstone, signed by a closed peer as if it were an admin, into that peer's own folder. */
function withhold(data: string, message, table: 'log' | 'pending'): void {
  const db = new Database(join(data, DATABASE_FILE));
  const { group_id, identity_seed } = db.prepare('SELECT * FROM state').get();
  const self = new Author(group_id, identityFromPrivateKey(identity_seed));
  const content = encodeValue(ADMIN_DELETION, { message: message.id, by: self.key, additions: [] });
  const body = erase(sha256, message, self.write(ADMIN_DELETION, content));
  const id = Buffer.from(message.id.replaceAll('-', ''), 'hex');
  expect(db.prepare(`UPDATE ${table} SET body = ? WHERE id = ?`).run(body, id).changes).toBe(1);
  if (table === 'pending')
    db.prepare('UPDATE pending SET crc = ? WHERE id = ?').run(
      crcOfMessage({ ...message, body }),
      id,
    );
  db.close();
}

test('an admin deletes a removed member’s message with more edits than one record names', async () => {
  const { ada, ben, cleo, message } = await club();
  const edits = [];
  for (let n = 0; n <= DELETED_ADDITIONS_MAX; n++)
    edits.push(valueOf(await ben.peer.messages.editMessage({ message, text: `edit ${n}` })));
  await finalAt(ada.peer, edits.at(-1));
  await finalAt(ada.peer, ada.peer.membership.removeMember({ who: whoIs(ben.peer) }));
  expect(await ada.peer.messages.deleteMessage({ message: edits[0] })).toMatchObject({
    error: { reason: 'wrong-kind' },
  });
  valueOf(await ada.peer.messages.deleteMessage({ message }));
  await expectErased(cleo.peer, [message, ...edits]);
});

test('an edit that crosses the deletion is deleted too, although its author is gone', async () => {
  const { ada, ben, cleo, message } = await club();
  await ada.peer.close();
  const edit = await finalAt(cleo.peer, ben.peer.messages.editMessage({ message, text: 'late' }));
  await Promise.all([ben.peer.close(), cleo.peer.close()]);
  const { peer } = await startPeer(5, { data: ada.data });
  valueOf(await peer.messages.deleteMessage({ message }));
  await expectErased((await startPeer(2, { data: cleo.data })).peer, [message, edit]);
});

test('nothing is erased while the deletion is pending, nor if its author was dismissed before it', async () => {
  const { ada, ben, cleo, message } = await club();
  const who = whoIs(cleo.peer);
  await finalAt(cleo.peer, ada.peer.membership.setAdmin({ who, isAdmin: true }));
  await cleo.peer.close();
  await finalAt(ben.peer, ada.peer.membership.setAdmin({ who, isAdmin: false }));
  await Promise.all([ada.peer.close(), ben.peer.close()]);
  const { peer } = await startPeer(2, { data: cleo.data });
  const deletion = valueOf(await peer.messages.deleteMessage({ message }));
  await expectErased(peer, [message], false);
  const back = (await startPeer(5, { data: ada.data })).peer;
  for (const one of [peer, back]) {
    await finalAt(one, deletion);
    await expectErased(one, [message], false);
  }
  expect(await peer.messages.deleteMessage({ message })).toMatchObject({ ok: false });
});

test('a newcomer keeps the tombstone of an admin who was appointed after the message, and is dismissed', async () => {
  const { ada, cleo, message } = await club();
  const who = whoIs(cleo.peer);
  await finalAt(cleo.peer, ada.peer.membership.setAdmin({ who, isAdmin: true }));
  await finalAt(ada.peer, cleo.peer.messages.deleteMessage({ message }));
  await finalAt(ada.peer, ada.peer.membership.setAdmin({ who, isAdmin: false }));
  await expectErased((await joinPeer(3, ada.peer)).peer, [message]);
});

test('the export of a fork verifies after its interim admin has deleted a message', async () => {
  const { ada, ben, cleo, message } = await club();
  await Promise.all([ada, ben, cleo].map(({ peer }) => peer.close()));
  const { peer } = await startPeer(2, { data: cleo.data, fork: { kind: 'create' } });
  await finalAt(peer, peer.messages.deleteMessage({ message }));
  await expectErased(peer, [message]);
  await peer.close();
  const file = join(temporaryFolder(), 'Club.json');
  expect(await exportAs([file, '--data', cleo.data])).toMatchObject({ code: 0 });
  expect(await verifyFile(file)).toMatchObject({ code: 0 });
});

test('a start repeats the erasure that a crash has lost', async () => {
  const { ada, ben, cleo, message } = await club();
  const lost = vi.spyOn(AdminDeletions.prototype, 'apply').mockReturnValue();
  await finalAt(cleo.peer, ada.peer.messages.deleteMessage({ message }));
  await expectErased(cleo.peer, [message], false);
  await Promise.all([ada, ben, cleo].map(({ peer }) => peer.close()));
  lost.mockRestore();
  await expectErased((await startPeer(2, { data: cleo.data })).peer, [message]);
});

test.each([false, true])(
  'a text that a member withholds in an admin’s name is fetched from another (after a restart: %s)',
  async (restarts) => {
    const { ada, ben, cleo, message } = await club();
    const inviteLink = await linkOf(cleo.peer);
    await finalAt(cleo.peer, cleo.peer.messages.sendText({ text: 'invited' }));
    const whole = await cleo.peer.history.find(message);
    await Promise.all([ada, ben, cleo].map(({ peer }) => peer.close()));
    withhold(cleo.data, whole, 'log');
    const liar = (await startPeer(2, { data: cleo.data })).peer;
    let dan = await startPeer(3, { inviteLink });
    await expectErased(dan.peer, [message]);
    if (restarts) {
      await dan.peer.close();
      dan = await startPeer(3, { data: dan.data });
    }
    expect(liar.status().established).toBe(false);
    await startPeer(5, { data: ada.data });
    await expectErased(dan.peer, [message], false);
  },
);

test('a member’s tombstone of a pending text is not ordered in its place', async () => {
  const ada = await startPeer(5);
  const all = [ada];
  for (const id of [1, 2, 3]) all.push(await joinPeer(id, ada.peer));
  const [, ben, cleo, dan] = all;
  await Promise.all([ada.peer.close(), dan.peer.close()]);
  await until(() => expect(ben.peer.status()).toMatchObject({ established: false, leader: 2 }));
  const message = valueOf(await ben.peer.messages.sendText({ text: 'hello' }));
  await expectErased(cleo.peer, [message], false);
  const whole = await cleo.peer.history.find(message);
  await Promise.all([ben.peer.close(), cleo.peer.close()]);
  withhold(cleo.data, whole, 'pending');
  const { peer } = await startPeer(5, { data: ada.data });
  await startPeer(3, { data: dan.data });
  const liar = (await startPeer(2, { data: cleo.data })).peer;
  await finalAt(peer, liar.messages.sendText({ text: 'later' }));
  expect(await peer.history.find(message)).toBeNull();
  await startPeer(1, { data: ben.data });
  await expectErased(peer, [message], false);
});

test('deleting many messages reads their author’s additions once, and finds later ones', async () => {
  const { ada, ben } = await club();
  const edit = async (message: string) => {
    const id = valueOf(await ben.peer.messages.editMessage({ message, text: 'worse' }));
    await finalAt(ada.peer, id);
    return id;
  };
  const texts = [];
  for (let i = 0; i < 10; i++)
    texts.push(valueOf(await ben.peer.messages.sendText({ text: 'spam' })));
  const edits = [];
  for (const message of texts) edits.push(await edit(message));
  const { all } = ada.peer.history;
  let read = 0;
  vi.spyOn(ada.peer.history, 'all').mockImplementation(async function* (only, ...range) {
    for await (const entries of all.call(ada.peer.history, only, ...range)) {
      if (only.additionsBy !== undefined) read += entries.length;
      yield entries;
    }
  });
  for (const message of texts.slice(1)) valueOf(await ada.peer.messages.deleteMessage({ message }));
  edits.push(await edit(texts[0]));
  valueOf(await ada.peer.messages.deleteMessage({ message: texts[0] }));
  await expectErased(ben.peer, [...texts, ...edits]);
  // One that is not final yet is read again.
  expect(read).toBeLessThan(2 * edits.length);
});
