/** Restores and repairs over connections alone, in groups without typed ids. */
import { cpSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import type { StartOptions } from './cluster.ts';
import { backUp, backupOf, restore } from './fixtures/backup.ts';
import { reads } from './fixtures/mailbox.ts';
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
import { injectWait } from './injected-wait.ts';
import type { PeerProcess } from './peer-process.ts';
import { released } from './releases.ts';

async function repair(peer: PeerProcess, awaitedText: string): Promise<void> {
  await peer.statusWhere('it has stopped', ({ diverged }) => diverged);
  peer.send({ cmd: 'use-group-order' });
  await peer.until('it has the group’s order', () => peer.texts().includes(awaitedText));
}

function reopeningsOf({ events }: PeerProcess): number {
  return events.filter(({ event }) => event === 'ready').length - 1;
}

test('one command repairs a long difference, also for a voter that was admitted within it', async () => {
  const [early, late, kept] = [numbered('early', 3), numbered('late', 40), numbered('kept', 1)];
  const group = await groupWith([BEN, CLEO]);
  await backUp(group, ADA);
  await group.peer(BEN).kill();
  await commit(group, CLEO, early);
  await admit(group, DAN);
  await commit(group, CLEO, late);
  await restore(group, ADA);
  // The copy would await Cleo for a day.
  injectWait('ANSWERS_AWAITED_MS', 100);
  await reopen(group, ADA, BEN).finally(() => vi.unstubAllEnvs());
  await commit(group, BEN, kept);

  for (const id of [DAN, CLEO]) {
    await reopen(group, id);
    await repair(group.peer(id), 'kept 0');
    await group.settled();
  }
  expect(reopeningsOf(group.peer(CLEO))).toBeGreaterThan(1);
  expect(await agreedTexts(group)).toEqual([...kept, ...early, ...late]);
});

test.each([
  [ADA, BEN],
  [BEN, ADA],
])(
  'restored voter %i and voter %i, which missed the same, wait for the third',
  async (copy, other) => {
    const group = await groupWith([BEN, CLEO]);
    await backUp(group, copy);
    await group.peer(other).kill();
    await commit(group, CLEO, ['missed']);
    await restore(group, copy);

    const pair = await reopen(group, copy, other);
    await group.allStatus('Ada leads', ({ leader }) => leader === ADA);
    const { epoch } = await group.peer(other).status();
    const talk = numbered('meanwhile', 20);
    for (const [at, text] of talk.entries()) {
      await group.peer(at % 2 === 0 ? copy : other).say({ cmd: 'send', text });
      await Promise.all(pair.map((peer) => reads(peer, text)));
      for (const peer of pair)
        expect(await peer.status()).toMatchObject({ leader: ADA, established: false });
    }
    expect((await group.peer(other).status()).epoch).toEqual(epoch);
    expect(pair.flatMap((peer) => peer.texts())).toEqual([]);

    await reopen(group, CLEO);
    expect(await agreedTexts(group)).toEqual(['missed', ...talk]);
  },
);

/** Ben is away while Dan joins, gets a vote, and a text becomes final. Then Ada's backup from before comes back. */
async function restoredAfterNewVoter(others: StartOptions = {}) {
  const group = await groupWith([]);
  for (const id of [BEN, CLEO]) await admit(group, id, others);
  await backUp(group, ADA);
  await group.peer(BEN).quit();
  await admit(group, DAN, others);
  await commit(group, CLEO, ['before']);
  await restore(group, ADA);
  injectWait('ANSWERS_AWAITED_MS', 100);
  await reopen(group, ADA).finally(() => vi.unstubAllEnvs());
  return group;
}

test.each([
  ['this version', {}, false],
  ['36bebdaa5', released('36bebdaa5'), true],
])(
  'of two orders with a quorum each, an admin keeps one, beside %s',
  async (_, others, isOlder) => {
    const group = await restoredAfterNewVoter(others);
    const start = (id: number) => group.startPeer(id, [], { ...others, joinBy: [] });
    await start(BEN);
    await commit(group, BEN, ['after']);
    await Promise.all([start(CLEO), start(DAN)]);
    await group.peer(ADA).statusWhere('it offers to keep', ({ conflict }) => conflict === true);
    // An older app may fetch what it has cut from the other loser, and then stops again. So Dan is off during Cleo's repair.
    if (isOlder) await group.peer(DAN).kill();
    group.peer(ADA).send({ cmd: 'go-on' });
    for (const id of [CLEO, DAN]) {
      const peer = group.peer(id).exit === null ? group.peer(id) : await start(id);
      await peer.event('gone-on');
      peer.send({ cmd: 'come-along' });
      await peer.until('it has followed', () => reopeningsOf(peer) > 0);
      // A peer that meets no quorum follows unasked, and stops at the difference. Its one tap is then the repair, which is an older app's second.
      const wasUnasked = peer.events.some(({ event, isHere }) => event === 'gone-on' && isHere);
      if (isOlder || wasUnasked) await repair(peer, 'after');
      await peer.until('it has the kept order', () => peer.texts().includes('after'));
    }
    expect(await agreedTexts(group)).toEqual(['after', 'before']);
    await group.peer(ADA).statusWhere('the conflict is over', ({ conflict }) => !conflict);
  },
);

test('a copy fetches from a connected voter that it does not know, and gives no number again', async () => {
  const group = await restoredAfterNewVoter();
  await reopen(group, DAN);
  await group.peer(ADA).until('it has the text', () => group.peer(ADA).texts().includes('before'));
  await reopen(group, BEN, CLEO);
  expect(await agreedTexts(group)).toEqual(['before']);
});

test('the higher of two keeps its vote when an unmarked copy comes back', async () => {
  const group = await groupWith([BEN]);
  await group.peer(ADA).ask({ cmd: 'history', limit: 1 });
  await group.stop();
  cpSync(group.dataOf(ADA), backupOf(group, ADA), { recursive: true });
  for (const text of numbered('lost', 3)) {
    await reopen(group, ADA, BEN);
    await commit(group, BEN, [text]);
    if (text !== 'lost 2') await group.stop();
  }
  await restore(group, ADA);
  const [ada] = await reopen(group, ADA);
  await commit(group, ADA, ['kept']);
  const [ben] = await reopen(group, BEN);
  await ada.until('it knows', () => ada.events.some(({ code }) => code === 'ROLLED_BACK'));
  await repair(ben, 'kept');
  expect(await agreedTexts(group)).toEqual(['kept', ...numbered('lost', 3)]);
});

test('a copy of a member who has left ends once it learns of that, and at each later start', async () => {
  const group = await groupWith([BEN]);
  await backUp(group, BEN);
  group.peer(BEN).send({ cmd: 'leave' });
  const hasLeft = ({ members }) => members.some(({ departed }) => departed);
  await group.peer(ADA).statusWhere('Ben has left', hasLeft);
  await restore(group, BEN);
  const [ada] = await reopen(group, ADA);
  for (let start = 0; start < 2; start++) {
    const copy = group.spawnPeer(BEN, [], { joinBy: [] });
    await copy.ended();
    expect(copy.events.findLast(({ event }) => event === 'error').message).toMatch(/has left/);
  }
  expect(hasLeft(await ada.status())).toBe(true);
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
  await repair(group.peer(BEN), 'kept 0');
  expect(await agreedTexts(group)).toEqual([...kept, 'lost', 'while stopped']);
  const { members } = await group.peer(ADA).status();
  expect(members.map(({ admin }) => admin)).toEqual([true, true]);
});
