import { idOf } from '../../../shared/protocol/testing/entries.ts';
import { encodeValue, LIST, MEMBER_NAME } from '../../../shared/record/record-types.ts';
import { DetachedFile } from '../data-folder/detached-file.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import { openSqliteLogStore } from '../storage/sqlite-log-store.ts';
import { Author } from '../storage/testing/conversation.ts';
import { joinPeer, SILENT, startPeer, valueOf } from '../testing/peers.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { expect, test } from 'vitest';

test('a peer starts with its detached messages: names apply, and a list among them takes picks', async () => {
  const ada = await startPeer(1);
  const ben = await joinPeer(2, ada.peer);
  await Promise.all([ada.peer.close(), ben.peer.close()]);
  const handlers = { persisted: () => undefined, failed: () => undefined };
  const store = valueOf(
    await openSqliteLogStore({ folder: ben.data, tail: { entries: 1, bytes: 1 }, handlers }),
  );
  await store.close();
  const { group, metadata } = store.stored;
  const author = new Author(group.id, identityFromPrivateKey(metadata.privateKey), {
    last: idOf(1),
  });
  const list = author.write(
    LIST,
    encodeValue(LIST, {
      text: 'When?',
      list: { style: 'poll', isSingle: true, options: [{ label: 'Noon', seats: 0 }] },
    }),
  );
  const file = new DetachedFile({
    folder: ada.data,
    logger: SILENT,
    writer: new StateWriter(SILENT),
  });
  file.append([list, author.write(MEMBER_NAME, Buffer.from('Benjamin'))]);
  await file.flush();

  const { peer } = await startPeer(1, { data: ada.data });
  expect(peer.history.pending()).toContainEqual(
    expect.objectContaining({ id: list.id, isDetached: true }),
  );
  expect(peer.status().members.map(({ name }) => name)).toContain('Benjamin');
  expect((await peer.lists.checkedPick({ message: list.id, option: 1, isOn: true })).ok).toBe(true);
});
