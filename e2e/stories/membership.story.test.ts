/** Invites, removals and devices that race each other, a partition, or a member who is away. */
import { describe, expect, test } from 'vitest';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { HeadlessGroup, type HeadlessRun } from './headless-group.ts';

/** The peer's fatal error code, or `in` once it is admitted. */
function admissionResultOf(run: HeadlessRun): Promise<string> {
  return until(() => {
    const isIn = run.all('status').some(({ established }) => established);
    return run.all('error')[0]?.code ?? (isIn ? 'in' : expect.fail('it is neither in nor out'));
  });
}

describe('an invite', () => {
  test('from a member who joined while the admitting peer was offline is accepted', async () => {
    const group = await HeadlessGroup.of([1, 2]);
    await group.kill(1);
    const link = await (await group.join(3, 2)).invite();
    await group.kill();
    const { port } = await (await group.start(1)).event('ready');
    const dan = group.spawn(
      8,
      '--invite',
      link.replace(/(?:&seed=[^&]*)+/, `&seed=127.0.0.1:${port}`),
    );
    // Peer 1 cannot verify the invite yet, so it must not refuse for good.
    await until(() => expect(dan.log.join()).toContain('"WAIT"'));
    await group.start(2);
    expect(await admissionResultOf(dan)).toBe('in');
  });

  test('for one person can be reused after a refusal for a taken id', async () => {
    const group = await HeadlessGroup.of([1, 2]);
    const joinBy = ['--invite', await group.peer(1).invite({ uses: 1 })];
    expect(await admissionResultOf(group.spawn(7, ...joinBy, '--id', '2'))).toBe('ID_TAKEN');
    expect(await admissionResultOf(group.spawn(8, ...joinBy))).toBe('in');
  });

  test('that asks lets a declined peer in at its next start, if another admin has said yes', async () => {
    const group = await HeadlessGroup.of([1, 2]);
    const [ada, ben] = [group.peer(1), group.peer(2)];
    await ada.ask({ cmd: 'admin', member: (await ben.event('ready')).key });
    const joinBy = ['--invite', await ada.invite({ uses: 50, asks: true })];
    const guest = group.spawn(8, ...joinBy);
    for (const { peer } of [ada, ben])
      await until(() => expect(peer.status().applicants).toHaveLength(1));
    const applicants = ada.peer.status().applicants.map(({ key }) => key);
    group.cutOff(2);
    valueOf(await ben.peer.approvals.answerApplicants({ applicants, isAccepted: true }));
    valueOf(await ada.peer.approvals.answerApplicants({ applicants, isAccepted: false }));
    expect(await guest.event('error', { code: 'NOT_INVITED' })).toMatchObject({
      outcome: 'declined',
      message: expect.stringContaining('you are let in all the same'),
    });
    expect(await guest.ended()).toBe(1);
    group.cutOff();
    await group.settled();
    expect(await admissionResultOf(group.spawn(8, ...joinBy))).toBe('in');
  });

  test('can be a single-use join code', async () => {
    const group = await HeadlessGroup.of([1]);
    const { address, code } = await group.peer(1).ask({ cmd: 'code' });
    const resultWith = (id: number, typed: string) =>
      admissionResultOf(group.spawn(id, '--seed', address, '--code', typed));
    const wrong = code.replace(/^./, (first) => (first === '7' ? '8' : '7'));
    expect(await resultWith(7, wrong)).toBe('NOT_INVITED');
    expect(await resultWith(8, code.toLowerCase().replaceAll('-', ' ').replaceAll('0', 'o'))).toBe(
      'in',
    );
    expect(await resultWith(9, code)).toBe('INVITE_USED');
  });
});

test('four of five crash; two peers join through the fifth with the same id, and neither loses a message', async () => {
  const group = await HeadlessGroup.of([1, 2, 3, 4, 5]);
  await group.kill(2, 3, 4, 5);
  const asNine = ['--invite', await group.peer(1).invite(), '--id', '9'];
  for (const id of [7, 8]) {
    const guest = await group.start(id, ...asNine);
    await Promise.all([guest.say(`from ${id}`), group.peer(1).say(`to ${id}`)]);
    await Promise.all([guest.reads(`to ${id}`), group.peer(1).reads(`from ${id}`)]);
    if (id === 7) await guest.quit();
  }
  await group.restart(2, 3, 4, 5);
  await group.settled();
  const late = group.spawn(7, ...asNine);
  expect(await late.event('error')).toMatchObject({ code: 'ID_TAKEN' });
  await late.ended();
  await (await group.start(7)).say('as 7');
  expect((await group.agreedTexts()).toSorted()).toEqual([
    'as 7',
    'from 7',
    'from 8',
    'to 7',
    'to 8',
  ]);
});

describe('a removal', () => {
  /** Ada has founded the group. */
  async function three() {
    const group = await HeadlessGroup.of([1, 2, 3]);
    const [ada, ben, cleo] = group.running;
    const removalOf = ({ status }: HeadlessRun) => ({ cmd: 'remove', member: status.key });
    const appointBen = () => group.commit(1, { cmd: 'admin', member: ben.status.key });
    return { ada, appointBen, ben, cleo, group, removalOf };
  }

  test('in a partition shuts the member out once the network has healed', async () => {
    const { ada, ben, cleo, group, removalOf } = await three();
    group.cutOff(1);
    await ada.reaches({ established: false });
    await ada.say(removalOf(cleo));
    await ben.event('final', { message: await cleo.say('still here') });
    group.cutOff();
    expect(await cleo.event('error')).toMatchObject({ code: 'REMOVED' });
    await cleo.ended();
    await group.commit(2, 'the two of us');
  });

  test('of an admin by an admin who was removed first is void, and any peer tells her who did it', async () => {
    const { ada, appointBen, ben, cleo, group, removalOf } = await three();
    await appointBen();
    group.cutOff(1);
    await ada.reaches({ established: false });
    await ada.say(removalOf(ben));
    await ben.say(removalOf(ada));
    await cleo.reaches({ voters: [2, 3] });
    group.cutOff();
    const { message } = await ada.event('error', { code: 'REMOVED' });
    expect(message).toMatch(/^peer_2 has removed you from this group\./);
    await ada.ended();
    await group.commit(2, 'the two of us');
    // From now on the peer knows that without asking.
    group.cutOff(1);
    expect(await group.spawn(1).event('error')).toMatchObject({ code: 'REMOVED', message });
  });

  test('of two admins by each other at the same moment leaves one, and the other is notified', async () => {
    const { ada, appointBen, ben, cleo, group, removalOf } = await three();
    await appointBen();
    ada.send(removalOf(ben));
    ben.send(removalOf(ada));
    await cleo.reaches({ voters: { length: 2 } });
    const [stays, goes] = cleo.status.voters.includes(1) ? [1, 2] : [2, 1];
    const { message } = await group.peer(goes).event('error', { code: 'REMOVED' });
    expect(message).toMatch(new RegExp(`^peer_${stays} has removed you`));
    await group.peer(goes).ended();
    await group.commit(stays, 'the two of us');
    expect(group.peer(stays).exitCode).toBeNull();
  });
});

test('one person has three of five votes, and the power fails at home: talk goes on, and the numbers wait', async () => {
  const group = await HeadlessGroup.of([1, 2, 3]);
  const [ada, ben, cleo] = group.running;
  for (const id of [4, 5]) {
    await group.start(id, '--device-link', (await cleo.ask({ cmd: 'link-device' })).link);
    await group.settled();
  }
  await group.kill(3, 4, 5);
  await ben.event('provisional', { message: await ada.say('anybody?') });
  await ada.event('provisional', { message: await ben.say('me') });
  expect([...ada.texts, ...ben.texts]).toEqual([]);
  await group.restart(3, 4, 5);
  expect(await group.agreedTexts()).toEqual(['anybody?', 'me']);
});

describe('a newcomer who stops before it has caught up', () => {
  const [ADA, BEN, CLEO, DAN] = [APP_FOUNDER_ID, 3, 2, 1];

  /** Ben becomes an admin after a long history. Dan joins by Cleo's invite, and stops once he has this many entries. */
  async function stoppedAt(entries: number) {
    const group = await HeadlessGroup.of([ADA, BEN, CLEO]);
    await group.commit(ADA, ...Array.from({ length: 150 }, (_, at) => `${at} `.repeat(2_000)));
    await group.commit(ADA, { cmd: 'admin', member: group.peer(BEN).status.key });
    const { commit } = group.peer(ADA).status;
    const dan = group.spawn(DAN, '--invite', await group.peer(CLEO).invite({ uses: 1 }));
    const hasEnough = (): boolean =>
      dan.all('ready').length > 0 && dan.peer !== null && dan.status.commit >= entries;
    while (!hasEnough()) await sleep(1);
    const { commit: reached, key } = dan.status;
    group.cutOff(DAN);
    await group.kill(DAN);
    group.cutOff();
    expect(reached).toBeLessThan(commit);
    return { group, key };
  }

  test.each([0, 1])('is told of its removal, with at least %i entries', async (entries) => {
    const { group, key } = await stoppedAt(entries);
    await group.commit(BEN, { cmd: 'remove', member: key });
    await group.spawn(DAN).event('error', { code: 'REMOVED' });
    await group.kill();
    await group.spawn(DAN).event('error', { code: 'REMOVED' });
  });

  test.each([0, 1])(
    'follows an admin’s fork unasked, with at least %i entries',
    async (entries) => {
      const { group } = await stoppedAt(entries);
      await group.kill(ADA, CLEO);
      group.peer(BEN).send({ cmd: 'go-on' });
      await group.peer(BEN).reaches({ voters: [BEN] });
      await group.start(CLEO);
      const dan = await group.start(DAN);
      expect(await dan.event('gone-on')).toMatchObject({ isHere: true });
      await dan.reaches({ leader: BEN, established: true });
    },
  );
});
