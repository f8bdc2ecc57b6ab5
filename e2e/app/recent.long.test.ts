/** Detached messages in a real window. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { identityFromPrivateKey } from '../../main/peer/keys/identity.ts';
import { DetachedFile } from '../../main/peer/data-folder/detached-file.ts';
import { finalAt, linkOf, SILENT, startPeer, valueOf } from '../../main/peer/testing/peers.ts';
import { RecordWriter } from '../../main/peer/record/record-writer.ts';
import { openSqliteLogStore } from '../../main/peer/storage/sqlite-log-store.ts';
import { t } from '../../shared/i18n/texts.ts';
import { idOf } from '../../shared/protocol/testing/entries.ts';
import { TEXT } from '../../shared/record/record-types.ts';
import { groupFoldersIn } from './group-folders.ts';
import { launcher } from './launcher-per-test.ts';

/** Stores texts in `folder` whose predecessor is missing. Their author is the closed peer in `authorFolder`. */
async function storeDetached(
  folder: string,
  authorFolder: string,
  texts: readonly string[],
): Promise<void> {
  const handlers = { persisted: () => undefined, failed: () => undefined };
  const store = valueOf(
    await openSqliteLogStore({ folder: authorFolder, tail: { entries: 1, bytes: 1 }, handlers }),
  );
  const { group, metadata } = store.stored;
  await store.close();
  const ben = identityFromPrivateKey(metadata.privateKey);
  const requests = texts.map((text) => ({
    sentAt: Date.now(),
    type: TEXT,
    content: Buffer.from(text),
  }));
  const written = new RecordWriter(group.id, ben, idOf(1)).write(requests);
  const file = new DetachedFile({
    folder,
    logger: SILENT,
    current: () => [],
    barrier: async () => null,
  });
  file.append(written.map((record) => ({ ...record, author: ben.publicKey })));
  await file.flush();
}

test('messages behind a gap stand below one line, and the user can write', async () => {
  const data = join(launcher.folder, 'ada');
  const ben = await startPeer(1, { name: 'Ben', groupName: 'Lake weekend' });
  await finalAt(ben.peer, ben.peer.messages.sendText({ text: 'Which day suits you?' }));
  const joining = await launcher.open({ data });
  await joining.joinByLink(await linkOf(ben.peer));
  await joining.page.getByLabel(t.start.name).fill('Ada');
  await joining.page.keyboard.press('Enter');
  await expect.poll(() => joining.messages('final')).toEqual(['Which day suits you?']);
  await ben.peer.close();
  await joining.terminate();
  const texts = ['So Saturday it is.', 'I will bring the tent.'];
  await storeDetached(groupFoldersIn(data)[0], ben.data, texts);
  const ada = await launcher.open({ data });
  await ada.untilOpen();
  await ada.say('And I the stove.');
  await expect
    .poll(async () => (await ada.rows()).slice(-3).map(({ text }) => text))
    .toEqual(expect.arrayContaining([...texts, 'And I the stove.']));
  const line = ada.conversation.getByRole('note', { name: t.conversation.earlierMissing });
  expect(await line.count()).toBe(1);
  await ada.saveScreenshots('history-gap');
  expect(ada.complaints).toEqual([]);
});
