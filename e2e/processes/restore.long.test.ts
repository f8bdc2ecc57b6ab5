/** Restores, repairs and forks beside released peers. stories/restore.story.test.ts has those among current ones. */
import { cpSync } from 'node:fs';
import { expect, test } from 'vitest';
import { backUp, backupOf, restore } from './fixtures/backup.ts';
import {
  ADA,
  admit,
  agreedTexts,
  BEN,
  CLEO,
  commit,
  DAN,
  groupWith,
  numbered,
  reopen,
} from './fixtures/restore.ts';
import { shortWait } from './injected-wait.ts';
import type { PeerProcess } from './peer-process.ts';
import { released } from './releases.ts';

async function repair(peer: PeerProcess, awaitedText: string): Promise<void> {
  await peer.statusWhere('it has stopped', ({ diverged }) => diverged);
  peer.send({ cmd: 'use-group-order' });
  await peer.until('it has the group’s order', () => peer.texts().includes(awaitedText));
}

test('of two orders with a quorum each, an admin keeps one, beside 36bebdaa5', async () => {
  const older = released('36bebdaa5');
  const group = await groupWith([]);
  for (const id of [BEN, CLEO]) await admit(group, id, older);
  await backUp(group, ADA);
  await group.peer(BEN).quit();
  await admit(group, DAN, older);
  await commit(group, CLEO, ['before']);
  await restore(group, ADA);
  // The copy would await Cleo for a day, and the others would wait for each other before they report the fork.
  await group.startPeer(ADA, [], { joinBy: [], env: shortWait('ANSWERS_AWAITED_MS', 100) });
  const start = (id: number) =>
    group.startPeer(id, [], { ...older, joinBy: [], env: shortWait('MISSING_MS', 100) });
  await start(BEN);
  await commit(group, BEN, ['after']);
  await Promise.all([start(CLEO), start(DAN)]);
  await group.peer(ADA).statusWhere('it offers to keep', ({ conflict }) => conflict === true);
  // An older app may fetch what it has cut from the other loser, and then stops again. So Dan is off during Cleo's repair.
  await group.peer(DAN).kill();
  group.peer(ADA).send({ cmd: 'go-on' });
  for (const id of [CLEO, DAN]) {
    const peer = id === CLEO ? group.peer(id) : await start(id);
    await peer.event('gone-on');
    peer.send({ cmd: 'come-along' });
    await peer.until(
      'it has followed',
      () => peer.events.filter(({ event }) => event === 'ready')[1],
    );
    await repair(peer, 'after');
  }
  expect(await agreedTexts(group)).toEqual(['after', 'before']);
  await group.peer(ADA).statusWhere('the conflict is over', ({ conflict }) => !conflict);
});

test('a member that 28ed89e6 has stopped is repaired after the update, and stays an admin', async () => {
  const older = { ...released('28ed89e6'), joinBy: [] };
  const group = await groupWith([BEN], older);
  // Copied without a restart: after a later election, the release would give the copy another id.
  await group.peer(ADA).ask({ cmd: 'history', limit: 1 });
  group.peer(ADA).signal('SIGSTOP');
  cpSync(group.dataOf(ADA), backupOf(group, ADA), { recursive: true });
  group.peer(ADA).signal('SIGCONT');
  const { key } = await group.peer(BEN).event('ready');
  await group.allFinal([await group.peer(ADA).say({ cmd: 'admin', member: key })]);
  await commit(group, BEN, ['lost']);
  await restore(group, ADA);
  await group.startPeer(ADA, [], older);
  const kept = numbered('kept', 5);
  await commit(group, ADA, kept);
  const stopped = await group.startPeer(BEN, [], older);
  await stopped.statusWhere('it has stopped', ({ diverged }) => diverged);
  await stopped.say({ cmd: 'send', text: 'while stopped' });
  await Promise.all(group.running().map((peer) => peer.quit()));

  await reopen(group, ADA, BEN);
  await group.peer(BEN).event('error', ({ code }) => code === 'DIVERGED');
  await repair(group.peer(BEN), 'kept 0');
  expect(await agreedTexts(group)).toEqual([...kept, 'lost', 'while stopped']);
  const { members } = await group.peer(ADA).status();
  expect(members.map(({ admin }) => admin)).toEqual([true, true]);
});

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
