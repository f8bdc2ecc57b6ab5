/** A group that has met in one network goes home with its members. */
import { beforeEach, describe, expect, test } from 'vitest';
import { untilInStep } from '../../main/user/devices/testing/apps.ts';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import {
  addable,
  answerInvitation,
  linkTo,
  requestsOf,
} from '../../main/user/people/testing/people.ts';
import { LONG_WAIT_MS, until, valueOf } from '../../main/peer/testing/peers.ts';
import { sleep } from '../../main/util/clock.ts';
import { aloneReasonOf } from '../../renderer/store/alone.ts';
import { selfMemberOf } from '../../shared/persons.ts';
import { OFFICE } from '../host/networks.ts';
import { FILE_SERVERS, relayAt, RELAYS, startServices } from '../year/services.ts';
import {
  agree,
  carry,
  connectedTo,
  dhtUseAt,
  expectToArrive,
  finalTexts,
  goHome,
  NO_DHT,
  openLaptops,
  pasteLink,
  sayYes,
  serverContacts,
  startChat,
  untilMailing,
} from './laptops.ts';

const MINUTE_MS = 60_000;
const NO_UDP = { blocksUdp: true };

beforeEach(startServices);

/** Ada is the admin of the Lab. */
async function openLab(...names) {
  const apps = await openLaptops(...names);
  await meet('Lab', ...apps);
  return apps;
}

const reasonAt = (app) => aloneReasonOf(app.status('Lab'));

async function expectNumbers(apps, text, withinMs) {
  await apps[0].say('Lab', text);
  await until(() => {
    for (const app of apps) {
      expect(finalTexts(app, 'Lab')).toContain(text);
      expect(connectedTo(app, 'Lab')).toHaveLength(apps.length - 1);
      expect(app.status('Lab').established).toBe(true);
    }
  }, withinMs);
}

test('before a yes nothing outside is contacted, and a member who is alone reads why', async () => {
  const [ada, ben] = await openLab('Ada', 'Ben');
  await startChat('Lab', ada, ben);
  expect((await ben.group('Lab').reach.setReach({ isAnywhere: true })).ok).toBe(false);
  goHome([ben]);
  await ben.say('Lab', 'Anybody?');
  await expect.poll(() => [ada, ben].map(reasonAt)).toEqual(['local', 'other-network']);
  expect(selfMemberOf(ben.status('Lab')).address).toMatch(/^192\.168\.1\.2:\d+$/);
  await sleep(MINUTE_MS);
  carry(ben, 'offline');
  await expect.poll(() => reasonAt(ben)).toBe('no-network');
  carry(ben, OFFICE);
  await expect.poll(() => finalTexts(ada, 'Lab')).toEqual(['Anybody?']);
  expect([serverContacts(), dhtUseAt(ada), dhtUseAt(ben)]).toEqual([0, NO_DHT, NO_DHT]);
});

describe('after a yes', () => {
  // ask-for-invite.long.test.ts has a request to join, which needs a socket.
  test('no peer is reopened, and there is no election', async () => {
    const lab = await openLab('Ada', 'Ben', 'Cleo');
    // The newest voter may yet take over.
    await sleep(2 * MINUTE_MS);
    const standing = () =>
      lab.map((app) => [
        app.status('Lab').epoch,
        app.status('Lab').leader,
        app.status('Lab').voterSets,
      ]);
    const [before, peers] = [standing(), lab.map((app) => peerIn(app, 'Lab'))];
    await sayYes('Lab', ...lab);
    await sleep(MINUTE_MS);
    expect(standing()).toEqual(before);
    expect(lab.every((app, at) => peerIn(app, 'Lab') === peers[at])).toBe(true);
    expect(lab.map((app) => app.status('Lab').natTraversal)).toEqual(['on', 'on', 'on']);
  });

  test('three homes have numbers within 15 s, also after a night, and without their leader', async () => {
    const lab = await openLab('Ada', 'Ben', 'Cleo');
    await sayYes('Lab', ...lab);
    // Mail must not stand in for a connection.
    for (const url of RELAYS) relayAt(url).disappear();
    goHome(lab);
    await expectNumbers(lab, 'At home', 15_000);
    for (const app of lab) await app.quit();
    goHome(lab, { subnet: '192.168.2' });
    for (const app of lab) {
      await sleep(MINUTE_MS);
      await app.start();
    }
    await expectNumbers(lab, 'Good morning', 15_000);
    for (const app of lab) await app.untilSettled('Lab');
    const leader = lab.find((app) => app.status('Lab').role === 'leader');
    await leader.kill();
    const others = lab.filter((app) => app !== leader);
    await expectNumbers(others, 'Still here', 15_000);
    for (const app of lab) carry(app, OFFICE);
    await leader.start();
    await expectNumbers(lab, 'Back', 15_000);
  });

  test('texts and files go by mail without UDP, and to a member who is off', async () => {
    const lab = await openLab('Ada', 'Ben', 'Cleo');
    const [ada, ben, cleo] = lab;
    await sayYes('Lab', ...lab);
    await cleo.quit();
    goHome(lab, NO_UDP);
    await expectToArrive('Lab', 'No UDP here', ben, ada);
    await expect.poll(() => [connectedTo(ben, 'Lab'), reasonAt(ben)]).toEqual([[], 'by-mail']);
    const { files } = ben.group('Lab').openGroup;
    const bytes = Uint8Array.of(1, 2, 3);
    valueOf(await files.beginFileImport({ size: 3 }));
    valueOf(await files.appendToFileImport({ bytes }));
    const file = { name: 'a.bin', media: 'file', width: 0, height: 0, thumbnail: new Uint8Array() };
    const message = valueOf(await files.sendFile({ ...file, text: 'Minutes', replyTo: null }));
    await expect.poll(async () => (await files.getFile({ message })).mail.copies).toBe(2);
    await untilMailing('Lab', [ben]);
    await Promise.all([ada.quit(), ben.quit()]);
    await cleo.start();
    await expect.poll(() => cleo.texts('Lab')).toEqual(['No UDP here', 'Minutes']);
    const held = cleo.group('Lab').openGroup.files;
    await held.setDownloadRequested({ message, isOn: true });
    await expect
      .poll(async () => [...(await held.readFilePart({ message, at: 0, length: 3 }))])
      .toEqual([1, 2, 3]);
    for (const url of RELAYS) relayAt(url).disappear();
    await expect.poll(() => reasonAt(cleo), { timeout: LONG_WAIT_MS }).toBe('no-relay');
  });

  test('absent members are looked up rarely, and found at once when they are back', async () => {
    const lab = await openLab('Ada', 'Ben', 'Cleo');
    const [ada, ben, cleo] = lab;
    await sayYes('Lab', ...lab);
    await Promise.all([ben.kill(), cleo.kill()]);
    goHome(lab);
    await sleep(2 * MINUTE_MS);
    const { lookups } = dhtUseAt(ada);
    await sleep(10 * MINUTE_MS);
    expect(dhtUseAt(ada).lookups).toBe(lookups);
    await ben.start();
    await expectNumbers([ada, ben], 'There you are', 15_000);
  });

  test('the admin’s app goes on looking for relays, also after a restart', async () => {
    const [ada, ben] = await openLab('Ada', 'Ben');
    for (const url of RELAYS) relayAt(url).disappear();
    valueOf(await ada.group('Lab').reach.setReach({ isAnywhere: true }));
    await agree('Lab', ben);
    await expect
      .poll(() => ben.status('Lab'))
      .toMatchObject({ natTraversal: 'on', reach: { isAnywhere: true, lacksMailbox: true } });
    goHome([ada, ben]);
    await expectNumbers([ada, ben], 'No relay yet', 15_000);
    await ada.quit();
    await ada.start();
    await sleep(MINUTE_MS);
    for (const url of RELAYS) relayAt(url).reappear();
    await expect.poll(() => ada.status('Lab').mailbox, { timeout: 5 * MINUTE_MS }).toBeDefined();
    await untilMailing('Lab', [ada, ben]);
    expect(ben.status('Lab').reach.lacksMailbox).toBeUndefined();
  });

  test('the admin can take it back, for the chats too', async () => {
    const lab = await openLab('Ada', 'Ben');
    const [ada, ben] = lab;
    await startChat('Lab', ada, ben);
    await sayYes('Lab', ada, ben);
    await expect.poll(() => ben.status('Ada').mailbox?.state).toBe('on');
    goHome(lab);
    await expectNumbers(lab, 'At home', 15_000);
    valueOf(await ada.group('Lab').reach.setReach({ isAnywhere: false }));
    await sleep(MINUTE_MS);
    const outside = () => [serverContacts(), ...lab.map(dhtUseAt)];
    const before = outside();
    expect(before).toMatchObject([expect.any(Number), { keys: 0 }, { keys: 0 }]);
    for (const app of lab) {
      await app.quit();
      carry(app, OFFICE);
      await app.start();
    }
    await sleep(MINUTE_MS);
    expect(outside()).toEqual(before);
  });
});

describe('a no holds', () => {
  test('against a link, a chat, a new group and a restart, and on a linked device', async () => {
    const [ada, ben, cleo, tablet, later] = await openLaptops(
      'Ada',
      'Ben',
      'Cleo',
      'Tablet',
      'Later',
    );
    await meet('Lab', ada, ben, cleo);
    await ben.link(tablet);
    await untilInStep(ben, tablet);
    valueOf(await ben.group('Lab').reach.setStaysOut({ isOut: true }));
    await expect.poll(() => tablet.status('Lab').staysOut).toBe(true);
    await sayYes('Lab', ada, cleo);
    await pasteLink(ben, await linkTo(ada, 'Lab'));
    await startChat('Lab', ada, ben);
    await startChat('Lab', ben, cleo);
    valueOf(
      await requestsOf(ada).startGroupWith({
        groupName: 'Board',
        people: await addable(ada, ['Ben']),
      }),
    );
    valueOf(await answerInvitation(ben, ['Board']));
    await ben.untilSettled('Board');
    await ben.link(later);
    const own = [ben, tablet, later];
    await expect
      .poll(() => own.map((app) => app.groupNames), { timeout: LONG_WAIT_MS })
      .toEqual(own.map(() => ['Ada', 'Board', 'Cleo', 'Lab']));
    await sleep(10_000);
    expect(ada.status('Lab').reach.uninformed).toBeUndefined();
    const link = await linkTo(ada, 'Lab');
    for (const app of [ada, cleo, ...own]) await app.quit();
    await sleep(MINUTE_MS);
    const before = serverContacts();
    goHome(own);
    for (const app of own) await app.start();
    await pasteLink(ben, link);
    await sleep(MINUTE_MS);
    expect([serverContacts(), ...own.map(dhtUseAt)]).toEqual([before, NO_DHT, NO_DHT, NO_DHT]);
    expect(reasonAt(ben)).toBe('stays-out');

    // A yes holds for this device alone.
    valueOf(await ben.group('Lab').reach.setStaysOut({ isOut: false }));
    for (const app of own) carry(app, OFFICE);
    await sleep(MINUTE_MS);
    expect(ben.status('Lab')).toMatchObject({ natTraversal: 'on', mailbox: { state: 'on' } });
    expect([tablet, later].map(dhtUseAt)).toEqual([NO_DHT, NO_DHT]);
  });

  test('in a group that has only the mailbox, as released apps make it, and for a member who has opted out of that', async () => {
    const lab = await openLab('Ada', 'Ben', 'Cleo');
    const [ada, ben, cleo] = lab;
    valueOf(await ada.group('Lab').mailboxSetup.chooseRelays({ customUrls: null }));
    for (const member of [ben, cleo]) await agree('Lab', member);
    await untilMailing('Lab', lab);
    await startChat('Lab', ada, ben);
    await peerIn(cleo, 'Lab').mailbox.setOptedOut({ isOut: true });
    await ben.quit();
    goHome([ben]);
    await ben.start();
    await expectToArrive('Lab', 'By mail', ben, ada);
    await sleep(MINUTE_MS);
    expect(lab.map(dhtUseAt)).toEqual([NO_DHT, NO_DHT, NO_DHT]);

    // The yes reaches Ben by mail, and his letter brings his DHT address.
    await sayYes('Lab', ada, ben);
    await expect.poll(() => connectedTo(ben, 'Lab')).toContain('Ada');
    await pasteLink(cleo, await linkTo(ada, 'Lab'));
    await cleo.quit();
    await cleo.start();
    await sleep(10_000);
    expect(dhtUseAt(cleo)).toEqual(NO_DHT);
  });
});

describe('a member who has missed the yes', () => {
  /** Ben has a chat with Ada, and is at home by the time of the yes. */
  async function missYes(router, textCount) {
    const lab = await openLab('Ada', 'Ben', 'Cleo');
    const [ada, ben, cleo] = lab;
    await startChat('Lab', ada, ben);
    const { key } = ben.status('Lab');
    goHome([ben], router);
    await ben.say('Lab', 'From home');
    await ben.say('Ada', 'Just for you');
    await expect.poll(() => connectedTo(ada, 'Lab')).toEqual(['Cleo']);
    for (let n = 0; n < textCount; n++) await ada.say('Lab', `${n} ${'la'.repeat(30_000)}`);
    await sayYes('Lab', ada, cleo);
    await ada.say('Lab', 'Where is Ben?');
    await expect.poll(() => ada.status('Lab').reach.uninformed).toEqual([key]);
    expect(reasonAt(ben)).toBe('other-network');
    const link = await linkTo(ada, 'Lab');
    // The composer opens such a link when it is pasted.
    const leadsBack = (app) => valueOf(app.session.startScreen.readInvite({ link })).leadsBack;
    expect([ada, ben].map(leadsBack)).toEqual([undefined, true]);
    return { ada, ben, cleo, key, link };
  }

  async function expectBack({ ada, ben, key }) {
    await expect.poll(() => ada.texts('Lab'), { timeout: LONG_WAIT_MS }).toContain('From home');
    await expect
      .poll(() => finalTexts(ben, 'Lab'), { timeout: LONG_WAIT_MS })
      .toEqual(expect.arrayContaining(['From home', 'Where is Ben?']));
    await expect.poll(() => ada.status('Lab').reach.uninformed).toBeUndefined();
    expect([ben.status('Lab').key, ada.status('Lab').members.length, ben.groupNames]).toEqual([
      key,
      3,
      ['Ada', 'Lab'],
    ]);
    await expect.poll(() => ada.texts('Ben'), { timeout: LONG_WAIT_MS }).toEqual(['Just for you']);
    await expectToArrive('Ben', 'Welcome back', ada);
    await expect.poll(() => ben.texts('Ada')).toContain('Welcome back');
  }

  test.each([
    ['over the DHT', {}],
    ['by mail without UDP', NO_UDP],
  ])('comes back with a link %s, and so does his chat', async (_, router) => {
    const lab = await missYes(router, 0);
    await pasteLink(lab.ben, lab.link);
    await expectBack(lab);
  });

  test.each([
    ['a short', 0],
    ['a long', 4],
  ])('comes back while nobody is online with him, after %s history', async (_, textCount) => {
    const lab = await missYes({}, textCount);
    const { ada, ben, cleo, link } = lab;
    await Promise.all([cleo.quit(), ada.quit()]);
    await pasteLink(ben, link);
    await expect.poll(() => reasonAt(ben)).toBe('returning');
    await sleep(5_000);
    await ben.quit();
    for (let round = 0; round < 4; round++)
      for (const app of [ada, ben]) {
        await app.start();
        await sleep(20_000);
        await app.quit();
        await sleep(10 * MINUTE_MS);
      }
    await ada.start();
    await expect
      .poll(() => [ada.texts('Lab').includes('From home'), ada.texts('Ben')])
      .toEqual([true, ['Just for you']]);
    expect([ada.status('Lab').reach.uninformed, ada.people('Lab')]).toEqual([
      undefined,
      ['Ada', 'Ben', 'Cleo'],
    ]);
    await ada.quit();
    await ben.start();
    await expect.poll(() => ben.texts('Lab')).toContain('Where is Ben?');
    expect(ben.status('Lab')).toMatchObject({ key: lab.key, mailbox: { state: 'on' } });
  });
});

describe('chats of two', () => {
  test('follow their group, rest while silent, and wake when shown or written in', async () => {
    const lab = await openLab('Ada', 'Ben');
    const [ada, ben] = lab;
    await startChat('Lab', ada, ben);
    await sayYes('Lab', ada, ben);
    await expect.poll(() => ben.status('Ada').mailbox?.fileServers).toEqual(FILE_SERVERS);
    for (const app of lab) app.session.select(app.group('Lab').ref);
    goHome(lab);
    await sleep(12 * MINUTE_MS);
    expect(lab.map((app) => dhtUseAt(app).keys)).toEqual([1, 1]);
    ada.session.select(ada.group('Ben').ref);
    await expect.poll(() => dhtUseAt(ada).keys).toBe(2);
    await sleep(MINUTE_MS);
    await ada.say('Ben', 'Are you there?');
    await until(
      () =>
        expect([connectedTo(ada, 'Ben'), finalTexts(ben, 'Ada')]).toEqual([
          ['Ben'],
          ['Are you there?'],
        ]),
      15_000,
    );
    await sleep(12 * MINUTE_MS);
    expect(lab.map((app) => dhtUseAt(app).keys)).toEqual([1, 1]);
  });

  test('announce and look up nothing while five of them are silent', async () => {
    const [ada, ...others] = await openLaptops(
      'Ada',
      ...Array.from({ length: 5 }, (_, at) => `Person ${at}`),
    );
    await meet('Lab', ada);
    await sayYes('Lab', ada);
    for (const other of others) {
      await pasteLink(other, await linkTo(ada, 'Lab'));
      await until(() => expect(ada.people('Lab')).toContain(other.name));
      await other.untilSettled('Lab');
      await startChat('Lab', ada, other);
      await other.quit();
    }
    // A chat stays in the DHT until mail reaches the other person.
    const unreachable = () => others.flatMap(({ name }) => ada.status(name).mailbox.unreachable);
    await expect.poll(unreachable, { timeout: 10 * MINUTE_MS }).toEqual([]);
    ada.session.select(ada.group('Lab').ref);
    await ada.quit();
    goHome([ada]);
    await sleep(20 * MINUTE_MS);
    const before = dhtUseAt(ada);
    await ada.start();
    await sleep(MINUTE_MS);
    expect(ada.groupNames).toHaveLength(6);
    // A peer that has not announced itself has no DHT in which to look anybody up.
    expect(dhtUseAt(ada)).toMatchObject({ announcements: before.announcements + 1, keys: 1 });
  });
});
