/** Groups that lose their majority: for a while, or for good, so that they fork and take in the members who return later. */
import { expect, test } from 'vitest';
import { HeadlessGroup } from './headless-group.ts';

test('a minority of followers sends provisional messages, which are committed later', async () => {
  const group = await HeadlessGroup.of([1, 2, 3, 4, 5]);
  const minority = [group.peer(1), group.peer(2)];
  const { commit } = minority[0].status;
  group.cutOff(1, 2);
  for (const run of minority) await run.reaches({ leader: 2, established: false });
  await group.peer(5).event('final', { message: await group.peer(3).say('majority') });
  for (const [at, author] of minority.entries()) {
    const message = await author.say(`minority ${at}`);
    for (const run of minority) await run.event('provisional', { message });
  }
  for (const { status } of minority) expect(status.commit).toBe(commit);
  group.cutOff();
  expect((await group.agreedTexts()).toSorted()).toEqual(['majority', 'minority 0', 'minority 1']);
});

test('nine quit at the same instant; any two of the last three voters are a quorum', async () => {
  const group = await HeadlessGroup.of([1, 2, 3, 4, 5, 6, 7, 8, 9]);
  const runs = group.running;
  const { commit } = runs[0].status;
  await Promise.all(runs.map((run) => run.quit()));
  const last = runs
    .flatMap((run) => run.all('status'))
    .flatMap((status) => (status.commit >= commit ? status.lists : []))
    .reduce((a, b) => (b.length < a.length ? b : a));
  expect(last).toHaveLength(3);
  await group.restart(...last.slice(1));
  for (const [at, sleeper] of last.entries()) {
    await group.commit(last[(at + 1) % 3], `without ${sleeper}`);
    if (at < 2) await group.peer(last[at + 1]).quit();
    await group.start(sleeper);
  }
  expect(await group.agreedTexts()).toEqual(last.map((id) => `without ${id}`));
});

test('a member who comes back is asked to come along with a newcomer whom they have never met', async () => {
  const group = await HeadlessGroup.of([1, 2, 3]);
  await group.commit(3, 'see you');
  await group.kill(3);
  const dora = await group.join(4, 1);
  await group.commit(4, 'I am new');
  await group.kill(1, 2);
  dora.send({ cmd: 'go-on' });
  await dora.reaches({ voters: [4] });
  // All other peers may restart before any missing member returns.
  await group.kill(4);
  const { key } = (await group.start(4)).status;

  const back = await group.start(3);
  expect(await back.event('gone-on')).toMatchObject({ by: key, isHere: false });
  back.send({ cmd: 'come-along' });
  await back.reaches({ voters: [3, 4] });
  await group.commit(3, 'here I am');
  await group.settled();
});

test('one of four goes on with two newcomers, and one of the three turns up after all', async () => {
  const group = await HeadlessGroup.of([1, 2, 3, 4]);
  const { seq } = await group.peer(1).event('final', { message: await group.commit(3, 'to all') });
  await group.kill(2, 4);
  await group.peer(3).reaches({ established: false });
  await group.kill(1);
  // A message that only the third peer has survives too, although it returns much later.
  await group.peer(3).say('for later');
  await group.kill(3);

  const alone = await group.start(1);
  await alone.say('is anybody there?');
  alone.send({ cmd: 'go-on' });
  await alone.event('final', { text: 'is anybody there?' });
  const newcomers = [await group.join(8, 1), await group.join(9, 1)];
  await group.commit(8, 'hello');
  // Final messages keep their numbers.
  for (const run of newcomers) await run.event('final', { text: 'to all', seq });

  const late = await group.start(3);
  expect(await late.event('gone-on')).toMatchObject({ isHere: false });
  late.send({ cmd: 'come-along' });
  for (const run of group.running) await run.event('final', { text: 'for later' });
  await group.commit(3, 'here I am');
  await group.settled();
});

test('members who are there come along without a question', async () => {
  const group = await HeadlessGroup.of([1, 2, 3, 4]);
  const [ada, ben] = group.running;
  await group.kill(3, 4);
  await ada.event('provisional', { message: await ben.say('who is left?') });
  ada.send({ cmd: 'go-on' });
  expect(await ben.event('gone-on')).toMatchObject({ isHere: true });
  await group.commit(1, 'the two of us');
  await group.settled();
  for (const { texts } of [ada, ben])
    expect(texts.toSorted()).toEqual(['the two of us', 'who is left?']);
});
