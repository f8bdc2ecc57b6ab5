/** Restores and repairs over connections. Groups that Ada founds have no typed ids. */
import { expect, test } from 'vitest';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { DAY_MS } from '../../shared/util/durations.ts';
import { letPass } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { startPeer, until } from '../../main/peer/testing/peers.ts';
import { startTestRelay } from '../../main/server/testing/test-relay.ts';
import { sleep } from '../../main/util/clock.ts';
import { HeadlessGroup, type HeadlessRun } from './headless-group.ts';

const [ADA, BEN, CLEO, DAN] = [APP_FOUNDER_ID, 3, 2, 1];

function numbered(word: string, length: number): readonly string[] {
  return Array.from({ length }, (_, at) => `${word} ${at}`);
}

async function repair(run: HeadlessRun, awaitedText: string): Promise<void> {
  await run.reaches({ diverged: true });
  run.send({ cmd: 'use-group-order' });
  await run.event('final', { text: awaitedText });
}

/** Also asserts that no peer has had to take another id. */
async function agreedTexts(group: HeadlessGroup): Promise<readonly string[]> {
  const texts = await group.agreedTexts();
  for (const { status } of group.running)
    expect(group.peer(status.id)?.status.key).toBe(status.key);
  return texts;
}

/** Ben is away while Dan joins, gets a vote, and texts become final. Then Ada's backup from before comes back. */
async function restoredAfterNewVoter(early: readonly string[], late: readonly string[]) {
  const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
  await group.backUp(ADA);
  await (early.length === 0 ? group.peer(BEN).quit() : group.kill(BEN));
  if (early.length > 0) await group.commit(CLEO, ...early);
  await group.join(DAN, ADA);
  await group.settled();
  await group.commit(CLEO, ...late);
  await group.restore(ADA);
  await group.start(ADA);
  return group;
}

/** After Ben's answer, the copy awaits Cleo for a day. */
async function goOnWithBen(group: HeadlessGroup, text: string): Promise<void> {
  await group.start(BEN);
  await sleep(5_000);
  letPass(DAY_MS);
  await group.commit(BEN, text);
}

test('one command repairs a long difference, also for a voter that was admitted within it', async () => {
  const [early, late] = [numbered('early', 3), numbered('late', 40)];
  const group = await restoredAfterNewVoter(early, late);
  await goOnWithBen(group, 'kept');
  for (const id of [DAN, CLEO]) {
    await repair(await group.start(id), 'kept');
    await group.settled();
  }
  expect(group.peer(CLEO).all('ready').length).toBeGreaterThan(2);
  expect(await agreedTexts(group)).toEqual(['kept', ...early, ...late]);
});

test.each([
  [ADA, BEN],
  [BEN, ADA],
])(
  'restored voter %i and voter %i, which missed the same, wait for the third',
  async (copy, other) => {
    const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
    await group.backUp(copy);
    await group.kill(other);
    await group.commit(CLEO, 'missed');
    await group.restore(copy);

    const pair = await group.restart(copy, other);
    for (const run of pair) await run.reaches({ leader: ADA });
    const { epoch } = group.peer(other).status;
    const talk = numbered('meanwhile', 20);
    for (const [at, text] of talk.entries()) {
      await pair[at % 2].say(text);
      for (const run of pair) await run.reads(text);
      for (const { status } of pair)
        expect(status).toMatchObject({ leader: ADA, established: false });
    }
    expect(group.peer(other).status.epoch).toEqual(epoch);
    expect(pair.flatMap(({ texts }) => texts)).toEqual([]);

    await group.start(CLEO);
    expect(await agreedTexts(group)).toEqual(['missed', ...talk]);
  },
);

test('of two orders with a quorum each, an admin keeps one', async () => {
  const group = await restoredAfterNewVoter([], ['before']);
  await goOnWithBen(group, 'after');
  const losers = await group.restart(CLEO, DAN);
  await group.peer(ADA).reaches({ conflict: true });
  group.peer(ADA).send({ cmd: 'go-on' });
  for (const run of losers) {
    const { isHere } = await run.event('gone-on');
    run.send({ cmd: 'come-along' });
    await until(() => expect(run.all('ready').length).toBeGreaterThan(1));
    // A peer that meets no quorum follows unasked, and stops at the difference. Its one tap is then the repair.
    if (isHere) await repair(run, 'after');
    await run.event('final', { text: 'after' });
  }
  expect(await agreedTexts(group)).toEqual(['after', 'before']);
  await until(() => expect(group.peer(ADA).status.conflict).toBeUndefined());
});

test('a copy fetches from a connected voter that it does not know, and gives no number again', async () => {
  const group = await restoredAfterNewVoter([], ['before']);
  await group.start(DAN);
  await group.peer(ADA).event('final', { text: 'before' });
  await group.restart(BEN, CLEO);
  expect(await agreedTexts(group)).toEqual(['before']);
});

test('the higher of two keeps its vote when an unmarked copy comes back', async () => {
  const group = await HeadlessGroup.of([ADA, BEN]);
  await group.kill();
  await group.backUp(ADA, { isMarked: false });
  const lost = numbered('lost', 3);
  for (const text of lost) {
    await group.restart(ADA, BEN);
    await group.commit(BEN, text);
    await group.kill();
  }
  await group.restore(ADA);
  const ada = await group.start(ADA);
  await group.commit(ADA, 'kept');
  const ben = await group.start(BEN);
  await ada.event('error', { code: 'ROLLED_BACK' });
  await repair(ben, 'kept');
  expect(await agreedTexts(group)).toEqual(['kept', ...lost]);
});

test('a copy of a member who has left ends once it learns of that, and at each later start', async () => {
  const group = await HeadlessGroup.of([ADA, BEN]);
  await group.backUp(BEN);
  group.peer(BEN).send({ cmd: 'leave' });
  const departed = {
    members: expect.arrayContaining([expect.objectContaining({ departed: true })]),
  };
  await group.peer(ADA).reaches(departed);
  await group.restore(BEN);
  const ada = await group.start(ADA);
  for (let start = 0; start < 2; start++) {
    const copy = group.spawn(BEN);
    await copy.ended();
    expect(copy.all('error').at(-1).message).toMatch(/has left/);
  }
  expect(ada.status).toMatchObject(departed);
});

test('with typed ids, a restored backup of the higher of two voters reuses no sequence number', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  await group.backUp(2);
  await group.commit(2, 'after the backup');
  await group.restore(2);
  const restored = await group.start(2);
  await restored.event('error', { code: 'STALE' });
  await restored.event('provisional', { message: await restored.say('after the restore') });
  await group.start(1);
  expect(await agreedTexts(group)).toEqual(['after the backup', 'after the restore']);
  expect(restored.texts).toEqual(['after the backup', 'after the restore']);

  // The stale marker is cleared permanently.
  await group.kill(1);
  await restored.quit();
  await group.start(2);
  await group.commit(2, 'alone');
});

test('with typed ids, a copy whose log shows two voters keeps the only vote', async () => {
  const group = await HeadlessGroup.of([1, 2]);
  await group.backUp(1);
  await group.peer(2).quit();
  for (const text of ['alone', 'alone again']) {
    await group.peer(1).quit();
    await group.start(1);
    await group.commit(1, text);
  }
  await group.start(2);
  await group.settled();
  await group.peer(2).quit();
  await group.restore(1);
  await group.restart(1, 2);
  await group.commit(2, 'after');
  expect(await agreedTexts(group)).toEqual(['alone', 'alone again', 'after']);
});

test.each([true, false])(
  'with typed ids, two restored voters of three keep their ids (marked: %s)',
  async (isMarked) => {
    const group = await HeadlessGroup.of([1, 2, 3]);
    for (const id of [1, 2]) await group.backUp(id, { isMarked });
    await group.kill(3);
    await group.commit(2, 'after an election');
    await group.start(3);
    await group.settled();
    await sleep(2_000);
    for (const id of [1, 2]) await group.restore(id);
    await group.restart(3, 1, 2);
    await group.commit(2, 'after');
    expect(await agreedTexts(group)).toEqual(['after an election', 'after']);
  },
);

test.each([
  ['with a weight', false],
  ['without a weight', true],
])('a member’s fork %s gives way to the admin’s', async (_, isUnweighed) => {
  const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
  await group.kill();
  for (const id of [ADA, BEN]) {
    if (isUnweighed && id === BEN) {
      const { peer } = await startPeer(id, { data: group.dataOf(id), fork: { kind: 'create' } });
      await peer.close();
    }
    const run = await group.start(id);
    if (run.status.formerGroupIds === undefined) run.send({ cmd: 'go-on' });
    await run.reaches({ voters: [id], established: true });
    await group.commit(id, `by ${id}`);
    await group.kill();
  }
  const [ada, ben] = await group.restart(ADA, BEN);
  await ben.event('gone-on', { isHere: false });
  await sleep(20_000);
  expect(ada.all('gone-on')).toEqual([]);
  const { conflict, conflictWith, isSplit } = ada.status;
  expect({ conflict, conflictWith, isSplit }).toEqual(
    isUnweighed ? { conflict: true, conflictWith: [ben.status.key], isSplit: true } : {},
  );

  ben.send({ cmd: 'come-along' });
  await ben.event('final', { text: `by ${ADA}` });
  expect(await agreedTexts(group)).toEqual([`by ${ADA}`, `by ${BEN}`]);
  await group.kill(BEN);
  await sleep(5_000);
  expect(ada.status.conflict).toBeUndefined();
});

test('a copy that has gone on in one fork does not lead with its original’s vote in another', async () => {
  const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
  await group.backUp(BEN);
  await group.kill();
  (await group.start(ADA)).send({ cmd: 'go-on' });
  await group.peer(ADA).reaches({ voters: [ADA], established: true });
  await group.start(BEN);
  await group.peer(BEN).reaches({ voters: [BEN, ADA] });
  await group.peer(ADA).quit();
  await group.join(DAN, BEN);
  await group.commit(BEN, 'by the original');
  await group.settled();
  await group.kill();

  await group.restore(BEN);
  await group.restart(BEN, CLEO);
  await sleep(5_000);
  letPass(DAY_MS);
  // Its promise rises above the one that Ada remembers, so that she does not refuse it.
  for (const text of numbered('by the copy', 4)) {
    await group.commit(BEN, text);
    await group.kill();
    await group.restart(BEN, CLEO);
  }
  await group.kill(CLEO);

  await group.start(ADA);
  const copy = group.peer(BEN);
  await copy.event('gone-on');
  copy.send({ cmd: 'come-along' });
  await copy.event('error', { code: 'ROLLED_BACK' });
  await copy.reaches({ stale: true });
  await group.start(DAN);
  // Cleo does not answer in this fork.
  await sleep(5_000);
  letPass(DAY_MS);
  expect(await agreedTexts(group)).toEqual(['by the original', ...numbered('by the copy', 4)]);
});

test('a once restored peer keeps the vote that a leader has given it in a new fork, also while no relay answers', async () => {
  const relay = await startTestRelay();
  const group = await HeadlessGroup.of([ADA, BEN, CLEO], '--mailbox', relay.url);
  await group.backUp(BEN);
  await group.restore(BEN);
  await group.restart(ADA, BEN, CLEO);
  await group.commit(BEN, 'restored');
  await group.kill();
  await relay.close();

  (await group.start(ADA)).send({ cmd: 'go-on' });
  await group.peer(ADA).reaches({ voters: [ADA], established: true });
  for (const id of [BEN, CLEO]) {
    await group.start(id);
    await group.settled();
  }
  await group.kill(ADA);
  await group.commit(BEN, 'without Ada');
  expect(
    group
      .peer(BEN)
      .all('error')
      .map(({ code }) => code),
  ).not.toContain('ROLLED_BACK');
});
