/** A club moves to a new `--serve`. Its members are apps in this process, which reach the servers only by mail. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { TestApp } from '../../main/groups/devices/testing/apps.ts';
import { peerIn } from '../../main/groups/direct/testing/chats.ts';
import { MailServerProvider } from '../../main/groups/mailbox/mail-server-provider.ts';
import { SILENT, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { t } from '../../shared/i18n/texts.ts';
import { MOVE_PATH } from '../../shared/mailbox/club-server.ts';
import { mailOnlyTransport } from '../../web/peer/worker/mail-only-transport.ts';
import { freePort } from '../free-port.ts';
import { PeerProcess } from './peer-process.ts';

const CLUB = 'Rowing club';
const allowed = /^(?:ws|http):\/\/127\.0\.0\.1:/;

async function newServer() {
  const [home, origin] = [temporaryFolder(), `http://127.0.0.1:${await freePort()}`];
  const args = ['--json', '--data', join(home, 'club'), '--serve', origin, '--group-name', CLUB];
  const start = () => {
    const peer = new PeerProcess({ home, args });
    onTestFinished(async () => void (await peer.kill()));
    return peer;
  };
  const put = async (request) =>
    (await fetch(origin + MOVE_PATH, { method: 'PUT', body: JSON.stringify(request) })).status;
  const peer = start();
  const state = () => JSON.parse(readFileSync(join(home, 'club', 'server', 'server.json'), 'utf8'));
  return { state, link: (await peer.event('admin-invite')).link, origin, peer, put, start };
}

async function joinAs(name, link) {
  const fileServers = { allowed, candidates: [] };
  const mailbox = new MailServerProvider({ allowed, candidates: [], fileServers, logger: SILENT });
  const app = await TestApp.open(name, { mailbox, createTransport: mailOnlyTransport });
  const form = { id: null, name, host: '127.0.0.1', port: 0, seed: '', code: '' };
  valueOf(await app.session.startScreen.joinGroup({ ...form, inviteLink: link }));
  await until(() => expect(app.status(CLUB).commit).toBeGreaterThan(0));
  return app;
}

const inviteBy = async (app) =>
  valueOf(await peerIn(app, CLUB).membership.makeInvite({ uses: 5, until: 0 })).link;
const hasFinal = (app, text) =>
  until(() =>
    expect(
      app
        .group(CLUB)
        .snapshot()
        .conversation.rows.map((row) => row.text),
    ).toContain(text),
  );

test('an interrupted move goes on, and members with less or more history follow', async () => {
  const [old, fresh] = await Promise.all([newServer(), newServer()]);
  const ada = await joinAs('Ada', old.link);
  expect(valueOf(ada.session.startScreen.readInvite(fresh)).newServer).toContain(
    new URL(fresh.origin).host,
  );
  const oldLink = await inviteBy(ada);
  const [ben, cleo] = await Promise.all([joinAs('Ben', oldLink), joinAs('Cleo', oldLink)]);
  const move = (app, link) => app.user.moveClub({ club: app.group(CLUB).ref, link });
  expect((await move(ada, fresh.link)).error.message).toBe(t.club.move.notPossible);
  expect(await old.put({ adminLink: old.link, inviteLink: fresh.link })).toBe(409);
  expect(await fresh.put({ adminLink: old.link, inviteLink: oldLink })).toBe(409);
  expect(await fresh.put({ adminLink: fresh.link, inviteLink: 'none' })).toBe(400);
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
}, 240_000);
