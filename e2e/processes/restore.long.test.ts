/** A fork among real processes. stories/restore.story.test.ts has the restores and repairs. */
import { expect, test } from 'vitest';
import { ADA, BEN, commit, groupWith } from './fixtures/restore.ts';
import { shortWait } from './injected-wait.ts';

test('a member who was away follows a fork on request', async () => {
  const group = await groupWith([]);
  const [ada, ben] = [group.peer(ADA), await group.startPeer(BEN)];
  await group.settled();
  await ada.kill();
  ben.send({ cmd: 'go-on' });
  await ben.statusWhere('it is alone', ({ voters }) => voters.length === 1);
  const back = await group.startPeer(ADA, [], { env: shortWait('MISSING_MS', 100) });
  expect(await back.event('gone-on')).toMatchObject({ by: (await ben.event('ready')).key });
  back.send({ cmd: 'come-along' });
  await back.until(
    'it has followed',
    () => back.events.filter(({ event }) => event === 'ready')[1],
  );
  await commit(group, ADA, ['together']);
});
