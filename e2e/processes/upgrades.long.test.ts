/** Compatibility with released versions: mixed groups, and upgrades of their data folders. */
import { expect, test } from 'vitest';
import { historyViolations } from './cluster.ts';
import { released, RELEASES } from './releases.ts';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';

test.each(
  RELEASES.flatMap((release) => [
    [`a peer of ${release} joins`, {}, released(release)] as const,
    [`a newer peer joins those of ${release}`, released(release), {}] as const,
  ]),
)('%s, and all talk, also under the next leader', async (_who, first, then) => {
  const founder = await group.startPeer(1, [], first);
  const second = await group.startPeer(2, [], then);
  const third = await group.startPeer(3, [], first);
  await group.allStatus('all have a vote', ({ voters }) => voters.length === 3);
  await sendAndCommitOnAll(founder, 'hello');
  await sendAndCommitOnAll(second, 'good morning');
  const led = await founder.statusWhere('somebody leads', (status) => status.leader !== null);
  const leader = led.leader ?? 0;
  await group.peer(leader).kill();
  const [one, two] = group.running();
  if (one === undefined || two === undefined) throw new Error('two are left');
  await sendAndCommitOnAll(one, 'who leads now?');
  await group.startPeer(leader, [], leader === 2 ? then : first);
  await sendAndCommitOnAll(two, 'all are here again');
  expect(historyViolations([founder, second, third].map(({ final }) => final))).toEqual([]);
});

test.each(RELEASES)('a data folder of %s opens intact, and the peer continues', async (release) => {
  const older = await group.startPeer(1, [], released(release));
  older.send({ cmd: 'name-group', name: 'Lake weekend' });
  await sendAndCommitOnAll(older, 'who comes along?');
  const [question] = older.final.filter(({ text }) => text === 'who comes along?');
  older.send({ cmd: 'react', message: question?.message, emoji: '👍', on: true });
  await sendAndCommitOnAll(older, 'that is all');
  const { commit, hash } = await older.status();
  await older.quit();
  const newer = await group.startPeer(1);
  // Its status moves on at once, since it elects itself.
  expect(await newer.event('ready')).toMatchObject({ commit });
  newer.send({ cmd: 'history', limit: 100 });
  const { entries } = await newer.event('history');
  expect(entries.find(({ seq }) => seq === commit)).toMatchObject({ hash });
  expect(entries.map(({ text }) => text).filter(Boolean)).toEqual([
    'who comes along?',
    'that is all',
  ]);
  await sendAndCommitOnAll(newer, 'and now?');
});
