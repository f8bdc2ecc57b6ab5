/** Files are transferred outside the log, from any peer that has a copy. */
import { expect, test } from 'vitest';
import { makePhoto, sendFile, saved, onThree, emptied } from './fixtures/files.ts';

test('a file reaches every peer, and later joiners get it from any holder', async () => {
  await onThree(async ({ cluster }) => {
    const photo = makePhoto('Hütte', 3_500_000);
    const message = await sendFile(cluster.peer(1), photo.path, 'Look!');
    for (const id of [2, 3]) expect(await saved(cluster.peer(id), message)).toEqual(photo.bytes);
    expect(cluster.peer(3).final.find((entry) => entry.message === message)).toMatchObject({
      text: 'Look!',
      file: { name: 'Hütte', size: 3_500_000, media: 'picture' },
    });

    await cluster.peer(1).kill();
    const late = await cluster.startPeer(4, [], {
      joinBy: ['--invite', await cluster.peer(3).invite()],
    });
    expect(await saved(late, message)).toEqual(photo.bytes);

    // The author returns and deletes it, which erases it on every disk.
    const author = await cluster.startPeer(1);
    author.send({ cmd: 'delete', message });
    await emptied(cluster, [1, 2, 3, 4]);
    late.send({ cmd: 'leave' });
    await late.ended();
  });
});
