/** A deletion takes every edit of its message, also those that the deleting data folder has not written. */
import type { MessageId } from '../../../shared/model.ts';
import { finalAt, joinPeer, startPeer, temporaryFolder, until, valueOf } from '../testing/peers.ts';
import { CascadingDeletion } from './cascading-deletion.ts';
import { cpSync } from 'node:fs';
import { expect, test, vi } from 'vitest';

/** A member has edited three messages after a backup of its folder, and is gone. */
async function editedAfterBackup() {
  const leader = (await startPeer(3)).peer;
  await joinPeer(2, leader);
  const { data, peer } = await joinPeer(1, leader);
  const send = (text: string) => finalAt(peer, peer.messages.sendText({ text }));
  const messages = [await send('one'), await send('two'), await send('three')] as const;
  await peer.close();
  const backup = temporaryFolder();
  cpSync(data, backup, { recursive: true });
  const newer = (await startPeer(1, { data })).peer;
  const edits: MessageId[] = [];
  for (const message of messages) {
    edits.push(await finalAt(newer, newer.messages.editMessage({ message, text: 'edited' })));
  }
  await newer.close();
  const erasedAtLeader = () => Promise.all(edits.map((id) => leader.history.isErased(id)));
  return { backup, erasedAtLeader, lastEdit: edits.at(-1) ?? '', messages };
}

test('a restored folder deletes the edits that it catches up with, after the deletion or before it', async () => {
  const { backup, erasedAtLeader, lastEdit, messages } = await editedAfterBackup();
  const { peer } = await startPeer(1, { data: backup });
  valueOf(await peer.messages.deleteMessage({ message: messages[0] }));
  await finalAt(peer, lastEdit);
  valueOf(await peer.messages.deleteMessage({ message: messages[1] }));
  await until(async () => expect(await erasedAtLeader()).toEqual([true, true, false]));
});

test('a start deletes the edits that an earlier run has left behind', async () => {
  const { backup, erasedAtLeader, lastEdit, messages } = await editedAfterBackup();
  const deaf = vi.spyOn(CascadingDeletion.prototype, 'apply').mockReturnValue();
  const { peer } = await startPeer(1, { data: backup });
  await finalAt(peer, lastEdit);
  await finalAt(peer, peer.messages.deleteMessage({ message: messages[1] }));
  await peer.close();
  deaf.mockRestore();
  expect(await erasedAtLeader()).toEqual([false, false, false]);
  await startPeer(1, { data: backup });
  await until(async () => expect(await erasedAtLeader()).toEqual([false, true, false]));
});
