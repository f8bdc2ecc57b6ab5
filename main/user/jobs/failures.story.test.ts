/** Jobs of whole apps that meet a failure. */
import { expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { err } from '../../../shared/util/result.ts';
import { CLOSED_BEFORE_STORED } from '../../peer/command-errors.ts';
import { letPass } from '../../peer/mailbox/scenarios/testing/world.ts';
import { until, valueOf } from '../../peer/testing/peers.ts';
import { sleep } from '../../util/clock.ts';
import { answer, invitersAt, meet, peerIn, writeTo } from '../direct/testing/chats.ts';
import {
  addable,
  answerInvitation,
  appoint,
  keyIn,
  open,
  peopleViewOf,
  placeOf,
  requestsOf,
} from '../people/testing/people.ts';

const DONE_LATER = { error: { message: t.errors.doneLater } };
const told = (app) => app.user.view().failedJobs;

function failOpenings(app) {
  const failure = err({ field: null, code: 'DISK', message: 'The disk is full.' });
  return vi.spyOn(app.manager, 'addAndOpen').mockResolvedValue(failure);
}

/** The tap meets a full disk, and so does its job after a restart, for a while. */
async function outlastFullDisk(app, tap) {
  failOpenings(app);
  expect(await tap()).toMatchObject(DONE_LATER);
  await app.kill();
  await app.start();
  const opening = failOpenings(app);
  await until(() => expect(opening.mock.calls.length).toBeGreaterThan(2));
  opening.mockRestore();
}

test('foundings and acceptances outlast a passing failure, also after a restart', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const people = await addable(ada, ['Ben']);
  await outlastFullDisk(ada, () => requestsOf(ada).startGroupWith({ groupName: 'New', people }));
  await outlastFullDisk(ben, () => answerInvitation(ben, ['New']));
  await until(() => expect(ben.people('New')).toEqual(['Ada', 'Ben']));
  await outlastFullDisk(ada, () => writeTo(ada, 'Club', 'Ben'));
  await until(() => expect(invitersAt(ben)).toEqual(['Ada']));
  await outlastFullDisk(ben, () => answer(ben, 'accept'));
  await until(() => expect(ben.groupNames).toEqual(['Ada', 'Club', 'New']));
  expect([told(ada), told(ben)]).toEqual([undefined, undefined]);
});

test('a removal that fails for good after its tap was answered is told', async () => {
  const [ada, ben, cleo] = await open('Ada', 'Ben', 'Cleo');
  await meet('Club', ada, ben, cleo);
  await appoint(ada, ben, 'Club');
  vi.spyOn(peerIn(ben, 'Club').membership, 'removeMember').mockResolvedValue(
    err(CLOSED_BEFORE_STORED),
  );
  const people = [placeOf(cleo, 'Club', ben)];
  expect(await requestsOf(ben).removePeople({ people })).toMatchObject(DONE_LATER);
  const demotion = { who: keyIn(ben, 'Club'), isAdmin: false };
  valueOf(await peerIn(ada, 'Club').membership.setAdmin(demotion));
  await ada.untilSettled('Club');
  await until(() => expect(ben.status('Club').commit).toBe(ada.status('Club').commit));
  await ben.quit();
  await ben.start();
  const text = t.failedJobs.removal('Club', 'Cleo');
  await until(() => expect(told(ben)).toEqual([text]));
  await ben.request('dismissFailedJobs', {});
  expect(told(ben)).toBeUndefined();
});

test.each([
  ['is told if it has never left the device', true, [t.failedJobs.invitation('Choir', 'Ben')]],
  ['is not told if a member has got it', false, undefined],
])('the lapse of an invitation %s', async (_, isAlone, texts) => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  await ada.startGroup('Choir');
  const adding = { group: ada.group('Choir').ref, people: await addable(ada, ['Ben'], 'Choir') };
  if (isAlone) await ben.quit();
  valueOf(await requestsOf(ada).addPeople(adding));
  await sleep(10_000);
  for (const app of [ben, ada]) await app.quit();
  letPass(70 * DAY_MS);
  await ada.start();
  await sleep(10_000);
  expect([peopleViewOf(ada).sent, told(ada)]).toEqual([[], texts]);
});

test('a name whose record meets a closed group is promised, and set', async () => {
  const [ada, ben] = await open('Ada', 'Ben');
  await meet('Club', ada, ben);
  const { info } = peerIn(ben, 'Club');
  vi.spyOn(info, 'renameSelf').mockResolvedValueOnce(err(CLOSED_BEFORE_STORED));
  const naming = { group: ben.group('Club').ref, name: 'Cox' };
  expect(await requestsOf(ben).setNameInGroup(naming)).toMatchObject(DONE_LATER);
  await until(() => expect(ada.people('Club')).toEqual(['Ada', 'Cox']));
});
