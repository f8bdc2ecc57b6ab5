/** Released and current peers that never connect to each other: all goes by mail, or through a club's server. */
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { finalTexts, urlsOf, World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { temporaryFolder, until } from '../../main/peer/testing/peers.ts';
import { APP_FOUNDER_ID } from '../../shared/model.ts';
import { ProxyNetwork } from './chaos-proxy.ts';
import { Cluster, historyViolations } from './cluster.ts';
import { backUp, restore } from './fixtures/backup.ts';
import { CLUB, hasFinal, joinAs, moveClub, newServer } from './fixtures/club-move.ts';
import { MAIL_ONLY } from './fixtures/frozen-mailbox.ts';
import { leaves, mailboxOf, reads, twoRelays } from './fixtures/mailbox.ts';
import { injectWait } from './injected-wait.ts';
import type { PeerProcess } from './peer-process.ts';
import { type Release, released, releasesSince } from './releases.ts';

const MAIL_RELEASES = releasesSince('74bf3fa6');
const [ADA, BEN, CLEO, NEWER, OLDER] = [APP_FOUNDER_ID, 4, 3, 2, 1];

// The releases declare it in the same words.
injectWait('MISSING_MS', 100);

/** Waits until this text is final. Its hash covers all earlier entries. */
async function numberOf(peer: PeerProcess, text: string): Promise<{ hash: string; seq: number }> {
  const { hash, seq } = await peer.until(`“${text}” is final`, () =>
    peer.final.find((entry) => entry.text === text),
  );
  return { hash, seq };
}

/** A group with two relays, whose peers dial proxies that lead nowhere. */
async function groupApart(ids: readonly number[]): Promise<Cluster> {
  const network = Object.assign(await ProxyNetwork.open(ids), { listening: () => undefined });
  const group = new Cluster(
    (await twoRelays()).flatMap(({ url }) => ['--mailbox', url]),
    network,
  );
  onTestFinished(async () => {
    await group.close();
    await network.close();
  });
  return group;
}

/** Like `Promise.all`, but nothing outlives the test. */
async function sideBySide<Case>(cases: readonly Case[], run: (one: Case) => Promise<unknown>) {
  const runs = cases.map(run);
  await Promise.allSettled(runs);
  await Promise.all(runs);
}

test('a newer peer admits all releases by mail, and texts go both ways', async () => {
  const ids = MAIL_RELEASES.map((_, at) => 2 + at);
  const group = await groupApart([1, ...ids]);
  const founder = await group.startPeer(1, ['--group-name', 'Lake weekend']);
  await founder.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
  await group.allFinal([await founder.say({ cmd: 'send', text: 'before' })]);
  const joinBy = ['--invite', await founder.invite({ uses: ids.length })];
  await founder.quit();

  const guests = ids.map((id, at) => {
    const guest = group.spawnPeer(id, [], { ...released(MAIL_RELEASES[at]), joinBy });
    group.peers.set(id, guest);
    return guest;
  });
  await group.allStatus('the request waits', (s) => mailboxOf(s)?.isRequestPosted === true);
  const ada = await group.startPeer(1);
  await ada.statusWhere('all are admitted', ({ members }) => members.length === 1 + ids.length);
  await ada.say({ cmd: 'send', text: 'welcome' });
  await sideBySide(guests, async (guest) => {
    await numberOf(guest, 'welcome');
    expect(guest.texts().slice(0, 2)).toEqual(['before', 'welcome']);
    await guest.say({ cmd: 'send', text: `thanks from ${guest.pid}` });
    await reads(ada, `thanks from ${guest.pid}`);
  });
  expect((await ada.status()).peers.filter(({ connected }) => connected)).toEqual([]);
  expect(historyViolations([founder, ada, ...guests].map(({ final }) => final))).toEqual([]);
});

// The release has to be the only voter, whose signature makes the texts final. So each has a group of its own.
test('each release admits a newer peer by mail, and texts go both ways', async () => {
  await sideBySide(MAIL_RELEASES, async (release) => {
    const [world, group] = [await World.create(), new Cluster()];
    onTestFinished(() => group.close());
    const args = urlsOf(world.relays).flatMap((url) => ['--mailbox', url]);
    const ada = await group.startPeer(1, args, released(release));
    await ada.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
    await group.allFinal([await ada.say({ cmd: 'send', text: 'before' })]);
    const inviteLink = await ada.invite({ uses: 1 });
    const ben = await world
      .person(2, 'Ben')
      .start({ inviteLink, createTransport: MAIL_ONLY.createTransport });
    await ada.statusWhere('admitted', ({ members }) => members.length === 2);
    await ada.say({ cmd: 'send', text: 'welcome' });
    await until(async () => expect(await finalTexts(ben), release).toEqual(['before', 'welcome']));
    await ben.messages.sendText({ text: 'thanks' });
    await reads(ada, 'thanks');
  });
});

test(
  'peers of 93946768 and 28ed89e6 stay through a restore, a handover and a takeover; the older learns of its removal',
  { timeout: 400_000 },
  async () => {
    const guests = [BEN, CLEO, NEWER, OLDER];
    const group = await groupApart([ADA, ...guests]);
    const [older, newer] = [released('93946768'), released('28ed89e6')];
    const optionsOf = (id: number, joinBy: readonly string[]) => ({
      ...(id === OLDER && older),
      ...(id === NEWER && newer),
      joinBy,
    });
    const open = (id: number, joinBy: readonly string[] = []) =>
      group.startPeer(id, [], optionsOf(id, joinBy));
    const keyOf = async (id: number) => (await group.peer(id).event('ready')).key;

    /** The released peers follow the running peer's fork, the newer one unasked, and all get the same numbers. */
    async function comeAlongWith(id: number): Promise<void> {
      const [question, answer] = [`who follows ${id}?`, `I follow ${id}`];
      const forker = group.peer(id);
      await forker.statusWhere('it alone votes', ({ voters }) => voters.join() === String(id));
      await leaves(forker, question);
      const [asked, unasked] = await Promise.all([open(OLDER), open(NEWER)]);
      expect(await asked.event('gone-on')).toMatchObject({ by: await keyOf(id), isHere: false });
      asked.send({ cmd: 'come-along' });
      await reads(asked, question);
      expect(await numberOf(unasked, question)).toEqual(await numberOf(forker, question));
      await Promise.all([leaves(asked, answer), leaves(unasked, `so do I, ${id}`)]);
      // At a second fork the release cuts its log back to the first one, and so needs this visit's refill.
      const number = await numberOf(await open(id), answer);
      await numberOf(group.peer(id), `so do I, ${id}`);
      await group.peer(id).quit();
      expect(await numberOf(await open(OLDER), answer)).toEqual(number);
      await group.peer(OLDER).quit();
    }

    let ada = await open(ADA);
    await ada.statusWhere('the mailbox is on', (status) => mailboxOf(status)?.state === 'on');
    const invite = ['--invite', await ada.invite()];
    await sideBySide(guests, async (id) => {
      const guest = await open(id, invite);
      await guest.say({ cmd: 'send', text: `hello from ${id}` });
      await numberOf(ada, `hello from ${id}`);
    });
    await backUp(group, ADA);
    await ada.say({ cmd: 'send', text: 'after the backup' });
    const lost = await numberOf(group.peer(OLDER), 'after the backup');
    await Promise.all(group.running().map((peer) => peer.quit()));
    await restore(group, ADA);
    ada = await open(ADA);
    expect(await numberOf(ada, 'after the backup')).toEqual(lost);
    await leaves(ada, 'restored');
    expect(ada.texts()).not.toContain('restored');
    await sideBySide(guests, async (id) => {
      await reads(await open(id), 'restored');
      await leaves(group.peer(id), `${id} is still here`);
    });

    ada = await open(ADA);
    for (const id of guests) await numberOf(ada, `${id} is still here`);
    await ada.say({ cmd: 'admin', member: await keyOf(BEN) });
    ada.send({ cmd: 'leave' });
    await ada.ended();
    await open(BEN);
    await comeAlongWith(BEN);

    const ben = await open(BEN);
    await ben.say({ cmd: 'admin', member: await keyOf(CLEO) });
    await leaves(ben, 'Cleo is an admin');
    let cleo = await open(CLEO);
    await numberOf(cleo, 'Cleo is an admin');
    cleo.send({ cmd: 'go-on' });
    await comeAlongWith(CLEO);

    cleo = await open(CLEO);
    await group.allFinal([await cleo.say({ cmd: 'remove', member: await keyOf(OLDER) })]);
    await cleo.quit();
    const removed = group.spawnPeer(OLDER, [], optionsOf(OLDER, []));
    group.peers.set(OLDER, removed);
    await removed.event('error', ({ code }) => code === 'REMOVED');
    expect(await removed.ended()).toMatchObject({ code: 1 });
  },
);

/** A copy of the release's program with an empty page beside it, without which `--serve` does not start. */
function withPage(release: Release): { readonly program: string } {
  const folder = temporaryFolder();
  cpSync(dirname(released(release).program), join(folder, 'server'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  const modules = fileURLToPath(new URL('../../node_modules', import.meta.url));
  symlinkSync(modules, join(folder, 'node_modules'));
  mkdirSync(join(folder, 'web'));
  writeFileSync(join(folder, 'web', 'index.html'), '');
  return { program: join(folder, 'server', 'cli.js') };
}

test('a newer app moves its club to the server of each release', async () => {
  await sideBySide(releasesSince('36bebdaa5'), async (release) => {
    const [old, fresh] = await Promise.all([newServer(), newServer(withPage(release))]);
    const ada = await joinAs('Ada', old.link);
    await ada.say(CLUB, 'Before the move');
    await hasFinal(ada, 'Before the move');
    await old.peer.kill();
    await moveClub(ada, fresh);
    await fresh.peer.until('the history', () => fresh.peer.texts().includes('Before the move'));
  });
});

test.each(releasesSince('36bebdaa5'))(
  'a newer server answers the requests of an app of %s, and joins its group',
  async (release) => {
    const group = new Cluster();
    onTestFinished(() => group.close());
    const [fresh, ada] = await Promise.all([
      newServer(),
      group.startPeer(1, [], released(release)),
    ]);
    await ada.say({ cmd: 'send', text: 'Before the move' });
    const [adminLink, inviteLink] = [fresh.link, await ada.invite({ uses: 1 })];
    expect(await fresh.put({ adminLink })).toBe(204);
    expect(await fresh.put({ adminLink, inviteLink })).toBe(204);
    await fresh.peer.until('the history', () => fresh.peer.texts().includes('Before the move'));
    // The app repeats its request until it sees the server, and gives up at a 409.
    expect(await fresh.put({ adminLink, inviteLink })).toBe(204);
    await until(async () => expect(await fresh.put({ adminLink })).toBe(409));
  },
);
