/**
 * What released versions have stored opens whole, and goes on working: backups, and the part that needs a process.
 * released-data.story.test.ts has the rest.
 */
import { createHash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { completeRestore } from '../../main/backup/complete-restore.ts';
import { restoreBackupFile } from '../../main/backup/restore-backup.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { createRelayPool } from '../../main/peer/mailbox/nostr/pool.ts';
import { expectFile } from '../../main/peer/mailbox/scenarios/testing/blobs.ts';
import { atStoredPorts } from '../../main/peer/network/testing/stored-ports.ts';
import {
  copyOfFolder,
  SILENT,
  temporaryFolder,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { webSockets } from '../../main/platform/websocket.ts';
import { dial, letterOf, tokenOf } from '../../main/server/testing/store-clients.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { mailOnlyTransport } from '../../web/peer/worker/mail-only-transport.ts';
import { freePort } from '../free-port.ts';
import { ProxyNetwork } from './chaos-proxy.ts';
import { clockAhead } from './clock-skew.ts';
import { Cluster } from './cluster.ts';
import { CLUB, hasFinal } from './fixtures/club-move.ts';
import { setClockAfter } from './fixtures/frozen-mailbox.ts';
import { ADA, agreedTexts, BEN, CLEO, numbered } from './fixtures/restore.ts';
import { weeklyBackupsOf } from './fixtures/weekly-backups.ts';
import { PeerProcess } from './peer-process.ts';
import { frozenData, type Release, releasesSince, toldIn } from './releases.ts';

test.each(releasesSince('28ed89e6'))(
  'a backup file of %s brings back groups, file, settings and draft, and the chat goes on',
  async (release) => {
    const frozen = frozenData(release, 'backup');
    const read = (name: string): string => readFileSync(join(frozen, name), 'utf8');
    const root = temporaryFolder();
    valueOf(
      await restoreBackupFile({ root, file: join(frozen, 'backup'), words: read('words.txt') }),
    );
    expect(completeRestore(root, SILENT)).toEqual([]);

    const given = { createTransport: atStoredPorts() };
    const ada = await TestApp.open('Ada', given, root);
    await until(() => {
      expect(ada.groupNames).toEqual(['Choir', 'Diary']);
      expect(ada.texts('Choir')).toEqual(['We sing on Friday.']);
      expect(ada.texts('Diary')).toContain('Learn the alto part.');
    });
    const diary = ada.group('Diary').peerHandle.newestInstance;
    await expectFile(diary, read('message.txt'), Buffer.from('North along the shore.\n'));
    expect(ada.session.view().settings.theme).toBe('dark');
    expect(ada.session.drafts.textOf(ada.group('Choir').ref, undefined)).toBe('Shall I bring');

    const ben = await TestApp.open('Ben', given, join(frozen, 'ben'));
    await until(() => expect(ada.texts('Choir')).toContain('At seven.'));
    await ada.say('Choir', 'I am back.');
    await ada.untilSettled('Choir');
    await until(() =>
      expect(ben.texts('Choir')).toEqual(['We sing on Friday.', 'At seven.', 'I am back.']),
    );
  },
);

test.each(releasesSince('72161344e'))(
  'a backup file of %s brings back the tables that have no file of their own',
  async (release) => {
    const frozen = frozenData(release, 'threads');
    const { failedJobs, words } = toldIn(frozen);
    const root = temporaryFolder();
    valueOf(await restoreBackupFile({ root, file: join(frozen, 'backup'), words }));
    expect(completeRestore(root, SILENT)).toEqual([]);
    const ada = await TestApp.open('Ada', { createTransport: atStoredPorts() }, root);
    await until(() => expect(ada.user.view().failedJobs).toEqual(failedJobs));
  },
);

test.each(releasesSince('72161344e'))(
  'a hook of %s keeps its URL, name and topic, and its text is unchanged',
  async (release) => {
    const home = copyOfFolder(frozenData(release, 'hook'));
    const { entry, path } = toldIn(home);
    const pages = `127.0.0.1:${await freePort()}`;
    const args = ['--json', '--data', join(home, 'program'), '--port', '0', '--pages', pages];
    const peer = new PeerProcess({ home, args });
    onTestFinished(async () => void (await peer.kill()));
    await peer.event('ready');
    const body = JSON.stringify({ text: 'Fixed' });
    expect((await fetch(`http://${pages}${path}`, { method: 'POST', body })).status).toBe(200);
    await peer.until('the text', () => peer.texts().includes('Fixed'));
    const { entries } = await peer.ask({ cmd: 'history' });
    expect(entries.filter(({ text }) => text !== null)).toMatchObject([
      { program: 'CI', text: entry.text, topic: entry.topic },
      { program: 'CI', text: 'Fixed', topic: entry.topic },
    ]);
  },
);

test.each(releasesSince('36bebdaa5'))(
  'the weekly backups of %s go on when due, under the same words, and replace the oldest file',
  async (release) => {
    const frozen = frozenData(release, 'weekly');
    const read = (name: string): string => readFileSync(join(frozen, name), 'utf8');
    const { drive, madeAt, names, words } = JSON.parse(read('told.json'));
    const [folder, root] = [temporaryFolder(), temporaryFolder()];
    for (const name of names) writeFileSync(join(folder, name), '');
    writeFileSync(join(root, 'backup.json'), read('backup.json').replace(drive, folder));
    const ada = await TestApp.open('Ada', {}, root);
    await ada.startGroup('Diary');
    await ada.quit();

    const weekly = weeklyBackupsOf(ada);
    expect(weekly.status).toMatchObject({ madeAt, weekly: { folder, problem: null } });
    await weekly.check(madeAt + 6 * DAY_MS);
    expect(readdirSync(folder).toSorted()).toEqual(names);
    await weekly.check(madeAt + 7 * DAY_MS);
    const kept = readdirSync(folder).toSorted();
    expect(kept).toEqual([...names.slice(1), expect.any(String)]);
    valueOf(
      await restoreBackupFile({ root: temporaryFolder(), file: join(folder, kept[2]), words }),
    );
  },
);

/** A frozen peer's port came from the system. If any socket has it now, the peer takes another, and its links name that one. */
const withoutSeedPort = (link: string): string => link.replace(/(&seed=[^&]+):\d+/, '$1');

test.each(releasesSince('28ed89e6'))(
  'a club server of %s keeps its pass, history, mail and blob, and its admin link admits',
  async (release) => {
    const home = copyOfFolder(frozenData(release, 'server'));
    const told = JSON.parse(readFileSync(join(home, 'told.json'), 'utf8'));
    const today = Date.now();
    setClockAfter(home, HOUR_MS);
    // With `--pages` it neither binds nor dials the port of its origin.
    const port = String(await freePort());
    const args = ['--json', '--data', join(home, 'club'), '--serve', told.origin, '--pages', port];
    const peer = new PeerProcess({ home, args, env: clockAhead(Date.now() - today) });
    onTestFinished(async () => void (await peer.kill()));
    expect(withoutSeedPort((await peer.event('admin-invite')).link)).toBe(
      withoutSeedPort(told.link),
    );
    peer.send({ cmd: 'history', limit: 100 });
    const { hash, seq, text } = told.entry;
    expect((await peer.event('history')).entries).toContainEqual(
      expect.objectContaining({ hash, seq, text }),
    );

    const origin = `http://127.0.0.1:${port}`;
    const { ask, socket } = await dial({ origin, pass: told.pass });
    const served: unknown[] = [];
    socket.on('message', (data: Buffer) => served.push(JSON.parse(data.toString())[2]));
    await ask('REQ', 'q', { authors: [told.letters[0].pubkey] });
    expect(served).toEqual(expect.arrayContaining(told.letters));
    expect((await ask('EVENT', letterOf()))[2]).toBe(true);

    const url = `${origin}/${told.blob}`;
    const bytes = await (await fetch(url)).bytes();
    expect(createHash('sha256').update(bytes).digest('hex')).toBe(told.blob);
    // Only relay.db knows who may delete it.
    const authorization = tokenOf({ t: 'delete', x: told.blob, pass: told.pass });
    await fetch(url, { method: 'DELETE', headers: { authorization } });
    expect((await fetch(url)).status).toBe(404);

    const ada = await openApp('Ada', temporaryFolder(), Number(port));
    const form = { id: null, name: 'Ada', host: '127.0.0.1', port: 0, seed: '', code: '' };
    valueOf(await ada.session.startScreen.joinGroup({ ...form, inviteLink: told.link }));
    await peer.statusWhere('Ada is an admin', ({ members }) =>
      members.some(({ admin, name }) => name === 'Ada' && admin),
    );
  },
);

/** Opens an app for which every club server is at `port`. The lost server's pass is refused there. */
function openApp(name: string, root: string, port: number): Promise<TestApp> {
  const pool = createRelayPool({
    allowed: /^ws:\/\/127\.0\.0\.1:/,
    logger: SILENT,
    webSockets: {
      connect: (url, ...rest) => webSockets.connect(url.replace(/:\d+/, `:${port}`), ...rest),
    },
  });
  onTestFinished(() => pool.close());
  const mailbox = { relays: () => Promise.resolve(pool) };
  return TestApp.open(name, { mailbox, createTransport: mailOnlyTransport }, root);
}

test.each(releasesSince('36bebdaa5'))(
  'a club that %s has moved opens, its server stays taken, and a member who was away follows',
  async (release) => {
    const home = copyOfFolder(frozenData(release, 'moved'));
    const { adminLink, link, origin } = JSON.parse(readFileSync(join(home, 'told.json'), 'utf8'));
    const today = Date.now();
    setClockAfter(home, HOUR_MS);
    const port = await freePort();
    const ports = ['--pages', String(port), '--port', String(await freePort())];
    const args = ['--json', '--data', join(home, 'club'), '--serve', origin, ...ports];
    const server = new PeerProcess({ home, args, env: clockAhead(Date.now() - today) });
    onTestFinished(async () => void (await server.kill()));
    await server.event('ready');
    const { entries } = await server.ask({ cmd: 'history', limit: 100 });
    expect(entries.flatMap(({ text }) => text ?? [])).toEqual([
      'Before the move',
      'After the move',
    ]);
    const request = { method: 'PUT', body: JSON.stringify({ adminLink }) };
    expect((await fetch(`http://127.0.0.1:${port}/move`, request)).status).toBe(409);

    const ada = await openApp('Ada', join(home, 'ada'), port);
    const ben = await openApp('Ben', join(home, 'ben'), port);
    await until(() => expect(ben.texts(CLUB)).toEqual(['Before the move']));
    await ben.session.startScreen.showInvite(link);
    await hasFinal(ben, 'After the move');
    await ben.say(CLUB, 'Found you');
    for (const app of [ada, ben]) {
      await hasFinal(app, 'Found you');
      expect(app.texts(CLUB)).toEqual(['Before the move', 'After the move', 'Found you']);
      expect(app.people(CLUB)).toEqual(['Ada', 'Ben', 'Server']);
      expect(app.card(CLUB).clubMove).toBeUndefined();
    }
    await server.until('the text', () => server.texts().includes('Found you'));
    expect(server.events.filter(({ event }) => event === 'admin-invite')).toEqual([]);
  },
);

/** The peers run an hour after the folders were frozen, and dial proxies in place of the stored ports. */
async function frozenGroup(release: Release, kind: string) {
  const frozen = frozenData(release, kind);
  const network = await ProxyNetwork.open([ADA, BEN, CLEO]);
  const group = new Cluster([], network);
  onTestFinished(async () => {
    await group.close();
    await network.close();
  });
  cpSync(frozen, group.home, { recursive: true });
  const frozenAt = Date.parse(readFileSync(join(frozen, 'frozen-at.txt'), 'utf8'));
  const env = clockAhead(frozenAt + HOUR_MS - Date.now());
  const start = (id: number) => group.startPeer(id, [], { joinBy: [], env });
  return { group, start };
}

test.each(releasesSince('36bebdaa5'))(
  'a restored folder of %s keeps the answer that it has, and the missing one confirms it',
  async (release) => {
    const { group, start } = await frozenGroup(release, 'waiting');
    const ada = await start(ADA);
    const { awaited, established, members, stale } = await ada.status();
    expect({ awaited, established, stale }).toEqual({
      awaited: [members.find(({ id }) => id === CLEO).key],
      established: false,
      stale: true,
    });

    await start(CLEO);
    expect(await agreedTexts(group)).toEqual(['missed', 'meanwhile']);
    expect(await ada.status()).not.toHaveProperty('stale');
    await start(BEN);
    expect(await agreedTexts(group)).toEqual(['missed', 'meanwhile']);
  },
);

test.each(releasesSince('36bebdaa5'))(
  'a repair of %s that needs further cuts ends without another command',
  async (release) => {
    const { group, start } = await frozenGroup(release, 'repair');
    await Promise.all([start(ADA), start(BEN)]);
    const cleo = await start(CLEO);
    await cleo.until('it has the group’s order', () => cleo.texts().includes('kept 0'));
    expect(await agreedTexts(group)).toEqual([...numbered('kept', 60), ...numbered('lost', 50)]);
  },
);

test.each(releasesSince('cff1efbd2'))(
  'a peer of %s whose history differs still says so when it is alone, and one command repairs it',
  async (release) => {
    const { group, start } = await frozenGroup(release, 'conflict');
    const cleo = await start(CLEO);
    expect(await cleo.status()).toMatchObject({ diverged: true, pending: 1 });
    await Promise.all([start(ADA), start(BEN)]);
    cleo.send({ cmd: 'use-group-order' });
    await cleo.until('it has the group’s order', () => cleo.texts().includes('kept'));
    expect(await agreedTexts(group)).toEqual(['kept', 'lost', 'while stopped']);
  },
);

test('a member that 28ed89e6 has stopped is repaired, and stays an admin', async () => {
  const { group, start } = await frozenGroup('28ed89e6', 'stopped');
  const [ada, ben] = await Promise.all([start(ADA), start(BEN)]);
  await ben.event('error', ({ code }) => code === 'DIVERGED');
  await ben.statusWhere('it has stopped', ({ diverged }) => diverged);
  ben.send({ cmd: 'use-group-order' });
  await ben.until('it has the group’s order', () => ben.texts().includes('kept 0'));
  expect(await agreedTexts(group)).toEqual([...numbered('kept', 5), 'lost', 'while stopped']);
  expect((await ada.status()).members.map(({ admin }) => admin)).toEqual([true, true]);
});
