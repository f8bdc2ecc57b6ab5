/** Messages whose predecessor is missing, from the data folder to the window's snapshot. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { idOf } from '../../../shared/protocol/testing/entries.ts';
import { TEXT } from '../../../shared/record/record-types.ts';
import { DetachedFile } from '../../peer/data-folder/detached-file.ts';
import { identityFromPrivateKey } from '../../peer/keys/identity.ts';
import { Author } from '../../peer/storage/testing/conversation.ts';
import { openLocalStore } from '../../peer/storage/testing/local-store.ts';
import { linkOf, SILENT, startPeer, until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';
import { StateWriter } from '../../util/state-writer.ts';

test('an app that starts with detached messages shows them as such, and the user can write', async () => {
  const ben = await startPeer(1, { name: 'Ben', groupName: 'Lake', openStore: openLocalStore });
  const ada = await TestApp.open('Ada');
  await ada.join(await linkOf(ben.peer), 'Lake');
  await ben.peer.close();
  await ada.quit();

  const handlers = { persisted: () => undefined, failed: () => undefined };
  const tail = { entries: 1, bytes: 1 };
  const store = valueOf(await openLocalStore({ folder: ben.data, tail, handlers }));
  const { group, metadata } = store.stored;
  await store.close();
  const author = new Author(group.id, identityFromPrivateKey(metadata.privateKey), {
    last: idOf(1),
  });
  const texts = ['So Saturday it is.', 'I will bring the tent.'];
  const [own] = readdirSync(join(ada.root, 'groups'), { withFileTypes: true }).filter((one) =>
    one.isDirectory(),
  );
  const file = new DetachedFile({
    folder: join(own.parentPath, own.name),
    logger: SILENT,
    writer: new StateWriter(SILENT),
  });
  file.append(texts.map((text) => author.write(TEXT, Buffer.from(text))));
  await file.flush();

  await ada.start();
  await until(() => expect(ada.texts('Lake')).toEqual(texts));
  await ada.say('Lake', 'And I the stove.');
  await until(() => expect(ada.texts('Lake')).toEqual([...texts, 'And I the stove.']));
  const detached = ada
    .group('Lake')
    .snapshot()
    .pending.filter(({ isDetached }) => isDetached);
  expect(detached.map(({ payload }) => payload.text)).toEqual(texts);
});
