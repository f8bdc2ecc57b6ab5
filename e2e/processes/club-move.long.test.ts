/** A club moves to a new `--serve`. Its members are apps in this process, which reach the servers only by mail. */
import { expect, test } from 'vitest';
import { peerIn } from '../../main/user/direct/testing/chats.ts';
import { parseInvite } from '../../main/peer/keys/invite.ts';
import { inviteInfoOf } from '../../main/user/window/start-view.ts';
import { until, valueOf } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { CLUB, hasFinal, inviteBy, joinAs, newServer } from './fixtures/club-move.ts';

test('an interrupted move goes on; members with less or more history follow, and a further group is offered to', async () => {
  const [old, fresh] = await Promise.all([newServer(), newServer()]);
  const ada = await joinAs('Ada', old.link);
  expect(valueOf(ada.session.startScreen.readInvite(fresh)).newServer).toContain(
    new URL(fresh.origin).host,
  );
  const serverLink = await old.peer.invite({ uses: 1 });
  const inUse = valueOf(parseInvite(serverLink));
  expect([inUse.hasPeople, inviteInfoOf(inUse).newServer]).toEqual([true, undefined]);
  const oldLink = await inviteBy(ada);
  const [ben, cleo] = await Promise.all([joinAs('Ben', oldLink), joinAs('Cleo', oldLink)]);
  const move = (app, link) => app.user.moveClub({ club: app.group(CLUB).ref, link });
  expect((await move(ada, fresh.link)).error.message).toBe(t.club.move.notPossible);
  expect(await old.put({ adminLink: old.link, inviteLink: fresh.link })).toBe(409);
  expect(await fresh.put({ adminLink: old.link, inviteLink: oldLink })).toBe(409);
  expect(await fresh.put({ adminLink: fresh.link, inviteLink: 'none' })).toBe(400);
  const isMoved = async () =>
    valueOf(ada.session.startScreen.readInvite({ link: await inviteBy(ada) })).isMovedClub;
  const offered = () =>
    ada.session.view().groups.flatMap(({ relayToFollow }) => relayToFollow ?? []);
  const choose = async (customUrls) =>
    valueOf(await ada.group('Committee').mailboxSetup.chooseRelays({ customUrls }));
  await ada.startGroup('Committee');
  await until(() => expect(ada.session.view().clubRelays).toHaveLength(1));
  await choose(ada.session.view().clubRelays[0]);
  expect(await isMoved()).toBeUndefined();
  await ben.quit();
  await cleo.say(CLUB, 'Ben lacks this');
  await hasFinal(ada, 'Ben lacks this');
  await ada.quit();
  await cleo.say(CLUB, 'Ada lacks this');
  await hasFinal(cleo, 'Ada lacks this');
  await old.peer.kill();
  // An earlier attempt has handed over an invite that nobody will answer.
  expect(await fresh.put({ adminLink: fresh.link, inviteLink: oldLink })).toBe(204);
  await until(async () => expect(await fresh.put({ adminLink: fresh.link })).toBe(204));

  await ada.start();
  await until(() => expect(ada.card(CLUB).clubMove).toBe('possible'));
  expect(offered()).toEqual([]);
  expect((await move(cleo, fresh.link)).error.message).toBe(t.club.move.notPossible);
  expect((await move(ada, old.link)).error.message).toBe(t.club.move.unreachable);
  valueOf(await move(ada, fresh.link));
  await ada.kill();
  await ada.start();
  await until(() => expect(fresh.state().move.inviteLink).not.toBe(oldLink));
  await fresh.peer.kill();
  const server = fresh.start();
  await until(() => expect(ada.card(CLUB).clubMove).toBeUndefined());

  const link = await inviteBy(ada);
  await ben.start();
  for (const app of [ben, cleo]) await app.session.startScreen.showInvite(link);
  await until(() => expect(cleo.group(CLUB).phase.forkedBy).toBeDefined());
  valueOf(await cleo.group(CLUB).opener.forkGroup({ how: 'follow' }));
  for (const app of [ada, ben, cleo]) {
    await hasFinal(app, 'Ada lacks this');
    expect(app.texts(CLUB)).toEqual(['Ben lacks this', 'Ada lacks this']);
    expect(app.people(CLUB)).toEqual(['Ada', 'Ben', 'Cleo', 'Server']);
    await until(() =>
      expect(app.status(CLUB).mailbox).toMatchObject({
        relays: [{ state: 'ok' }],
        fileServers: [fresh.origin],
      }),
    );
  }
  await server.until('the history', () => server.texts().includes('Ada lacks this'));
  expect(await fresh.put({ adminLink: fresh.link })).toBe(409);

  expect(await isMoved()).toBe(true);
  await until(() => expect(offered()).toEqual([ada.status(CLUB).mailbox.relays[0].url]));
  await choose(offered()[0]);
  await until(() =>
    expect(ada.status('Committee').mailbox).toMatchObject({
      relays: [{ state: 'ok' }],
      fileServers: [fresh.origin],
    }),
  );
  await until(() => expect(offered()).toEqual([]));
  const further = valueOf(
    await peerIn(ada, 'Committee').membership.makeInvite({ uses: 1, until: 0 }),
  );
  expect(
    valueOf(ada.session.startScreen.readInvite({ link: further.link })).isMovedClub,
  ).toBeUndefined();
}, 240_000);
