/** No public server sees a user because of another member's choice. */
import { beforeEach, expect, test, vi } from 'vitest';
import { FakeRelay } from '../../main/peer/mailbox/nostr/testing/fake-relays.ts';
import { LONG_WAIT_MS, until, valueOf } from '../../main/peer/testing/peers.ts';
import { untilInStep } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import {
  addable,
  answerInvitation,
  linkTo,
  requestsOf,
} from '../../main/user/people/testing/people.ts';
import { sleep } from '../../main/util/clock.ts';
import { aloneReasonOf } from '../../renderer/store/alone.ts';
import { relayUrlOf } from '../../shared/mailbox/club-server.ts';
import { relays } from '../host/relays.ts';
import { relayAt, RELAYS, SERVER_ORIGIN, startServices } from '../year/services.ts';
import {
  agree,
  connectedTo,
  dhtUseAt,
  expectToArrive,
  goHome,
  NO_DHT,
  openLaptops,
  pasteLink,
  sayYes,
  startChat,
  untilMailing,
} from './laptops.ts';

const MINUTE_MS = 60_000;
const NO_UDP = { blocksUdp: true };

beforeEach(startServices);

/** Returns the check that these apps have not so much as loaded their relay pool, through which file servers are reached too. */
function watch(...apps) {
  const spies = apps.map((app) => vi.spyOn(app.given.mailbox, 'relays'));
  return () =>
    expect(apps.map((app, at) => [spies[at].mock.calls.length, dhtUseAt(app)])).toEqual(
      apps.map(() => [0, NO_DHT]),
    );
}

async function expectText(app, group, text) {
  await until(() => expect(app.texts(group)).toContain(text), LONG_WAIT_MS);
}

test('nothing is contacted for a chat, a group, a linked device or a restore, until one yes holds for all', async () => {
  const names = ['Ada', 'Ben', 'Tablet', 'Restored'];
  const [ada, ben, tablet, restored] = await openLaptops(...names);
  const own = [ben, tablet, restored];
  const expectNoContact = watch(...own);
  await meet('Lab', ada, ben);
  await sayYes('Lab', ada);
  await startChat('Lab', ada, ben);
  const people = await addable(ada, ['Ben']);
  valueOf(await requestsOf(ada).startGroupWith({ groupName: 'Board', people }));
  valueOf(await answerInvitation(ben, ['Board']));
  await ben.untilSettled('Board');
  await ben.link(tablet);
  await untilInStep(ben, tablet);
  const { text, words } = valueOf(await ben.recovery.makeRecoveryFile());
  await ben.recovery.finishRecoveryFile({ wasSaved: true });
  const saved = { file: Buffer.from(text), words: words.join(' '), retiresOthers: false };
  valueOf(await restored.recovery.restoreFromFile(saved));
  const groups = ['Ada', 'Board', 'Lab'];
  await until(() => expect(restored.groupNames).toEqual(groups), LONG_WAIT_MS);
  await ben.quit();
  await ben.start();
  await sleep(MINUTE_MS);
  expectNoContact();
  const cards = () => own.flatMap((app) => groups.map((group) => app.card(group).awaitsConsent));
  expect(cards()).toEqual(Array(9).fill(true));

  await agree('Lab', tablet);
  await until(() => expect(cards()).toEqual(Array(9).fill(undefined)));
  for (const group of ['Lab', 'Board']) await untilMailing(group, [ada, ...own]);
  await expect
    .poll(() => own.map((app) => app.status('Lab').natTraversal))
    .toEqual(['on', 'on', 'on']);
});

test('a member who goes home without answering is asked there, and comes back by mail', async () => {
  const [ada, ben, cleo] = await openLaptops('Ada', 'Ben', 'Cleo');
  const expectNoContact = watch(ben);
  await meet('Lab', ada, ben, cleo);
  await startChat('Lab', ada, ben);
  await sayYes('Lab', ada, cleo);
  const { key } = ben.status('Lab');
  await ben.quit();
  goHome([ada, ben, cleo], NO_UDP);
  await ada.say('Lab', 'Where is Ben?');
  await until(() => expect(ada.status('Lab').reach.uninformed).toEqual([key]));
  expect(ada.status('Lab').mailbox.unreachable).toEqual([key]);
  await ben.start();
  await pasteLink(ben, await linkTo(ada, 'Lab'));
  await sleep(MINUTE_MS);
  expectNoContact();
  expect(aloneReasonOf(ben.status('Lab'))).toBe('unanswered');

  // He writes nothing, and nobody has his mail keys.
  await agree('Lab', ben);
  await expectText(ben, 'Lab', 'Where is Ben?');
  expect(ada.status('Lab').reach.uninformed).toBeUndefined();
  await expectToArrive('Lab', 'At home', ben, ada, cleo);
  await ben.say('Ada', 'Just for you');
  await expectText(ada, 'Ben', 'Just for you');
  await ada.say('Ben', 'Welcome back');
  await expectText(ben, 'Ada', 'Welcome back');
  expect(connectedTo(ben, 'Lab')).toEqual([]);
});

test('an invitation that is accepted at home waits for the yes', async () => {
  const [ada, ben] = await openLaptops('Ada', 'Ben');
  const expectNoContact = watch(ben);
  await meet('Lab', ada, ben);
  await sayYes('Lab', ada);
  const people = await addable(ada, ['Ben']);
  valueOf(await requestsOf(ada).startGroupWith({ groupName: 'Board', people }));
  await sleep(5_000);
  goHome([ben], NO_UDP);
  valueOf(await answerInvitation(ben, ['Board']));
  await sleep(MINUTE_MS);
  expectNoContact();
  const joining = ben.manager.list().find(({ phase }) => phase.kind === 'joining');
  expect(joining.card().awaitsConsent).toBe(true);
  await ada.quit();
  joining.reach.allowPublicServers();
  await until(() => expect(joining.phase.mail).toBe('posted'));
  expect(joining.card().awaitsConsent).toBeUndefined();
  await ada.start();
  await until(() => expect(ben.groupNames).toEqual(['Board', 'Lab']), LONG_WAIT_MS);
});

test('a second admin who has not agreed looks for no relays', async () => {
  const [ada, ben] = await openLaptops('Ada', 'Ben');
  const expectNoContact = watch(ben);
  await meet('Lab', ada, ben);
  const who = ben.status('Lab').key;
  valueOf(await peerIn(ada, 'Lab').membership.setAdmin({ who, isAdmin: true }));
  for (const url of RELAYS) relayAt(url).disappear();
  valueOf(await ada.group('Lab').reach.setReach({ isAnywhere: true }));
  await sleep(5 * MINUTE_MS);
  expectNoContact();
  expect(ben.status('Lab')).toMatchObject({ awaitsConsent: true, reach: { lacksMailbox: true } });
});

test('a club server needs no yes, but a move from it to public relays does', async () => {
  const club = relayUrlOf({ origin: SERVER_ORIGIN, pass: '0'.repeat(32) });
  relays.set(club, new FakeRelay(club, {}));
  const [ada, ben] = await openLaptops('Ada', 'Ben');
  await meet('Lab', ada, ben);
  const { mailboxSetup } = ada.group('Lab');
  valueOf(await mailboxSetup.chooseRelays({ customUrls: club }));
  await untilMailing('Lab', [ada, ben]);
  expect([ada, ben].map(({ store }) => store.allowsPublicServers)).toEqual([false, false]);
  goHome([ben], NO_UDP);
  await expectToArrive('Lab', 'By the club', ada, ben);

  await ben.quit();
  valueOf(await mailboxSetup.chooseRelays({ customUrls: null }));
  await ada.say('Lab', 'We have moved');
  await sleep(MINUTE_MS);
  await ada.quit();
  const dials = () => RELAYS.map((url) => relayAt(url).dials.length);
  const before = dials();
  await ben.start();
  await sleep(MINUTE_MS);
  expect([ben.status('Lab').awaitsConsent, dials()]).toEqual([true, before]);
  await agree('Lab', ben);
  await ada.start();
  await expectToArrive('Lab', 'So have I', ben, ada);
});

test('a device that opts in again is heard by mail, after the others have its withdrawal', async () => {
  const [ada, ben] = await openLaptops('Ada', 'Ben');
  await meet('Lab', ada, ben);
  await sayYes('Lab', ada, ben);
  goHome([ada, ben], NO_UDP);
  await expectToArrive('Lab', 'By mail', ada, ben);
  valueOf(await ben.group('Lab').reach.setStaysOut({ isOut: true }));
  await until(() => expect(ada.status('Lab').mailbox.unreachable).toHaveLength(1));
  await ada.say('Lab', 'Meanwhile');
  await sleep(MINUTE_MS);
  valueOf(await ben.group('Lab').reach.setStaysOut({ isOut: false }));
  await ben.say('Lab', 'I am back');
  await expectText(ada, 'Lab', 'I am back');
  await expectText(ben, 'Lab', 'Meanwhile');
});

test('the admin is told who has heard her no, but not her second yes', async () => {
  const [ada, ben, cleo] = await openLaptops('Ada', 'Ben', 'Cleo');
  await meet('Lab', ada, ben, cleo);
  await sayYes('Lab', ada, ben, cleo);
  valueOf(await ada.group('Lab').reach.setReach({ isAnywhere: false }));
  await until(() => expect(ben.status('Lab').mailbox).toBeUndefined());
  goHome([ben]);
  await until(() => expect(connectedTo(ada, 'Lab')).toEqual(['Cleo']));
  await sayYes('Lab', ada, cleo);
  await cleo.quit();
  await ada.say('Lab', 'We meet at six');
  await sleep(5_000);
  expect(ada.status('Lab').reach.uninformed).toEqual([ben.status('Lab').key]);
  await pasteLink(ben, await linkTo(ada, 'Lab'));
  await expectText(ben, 'Lab', 'We meet at six');
  await sleep(5_000);
  await ben.quit();
  await until(() => expect(connectedTo(ada, 'Lab')).toEqual([]));
  expect(ada.status('Lab').reach.uninformed).toBeUndefined();
});
