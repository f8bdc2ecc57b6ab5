/** The part of make-fixtures.ts that freezes a restore, a conflict, a repair, a moved club and weekly backups. It runs under Vitest. */
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createRecoveryWords } from '../../main/user/recovery/recovery-file.ts';
import { TestApp } from '../../main/user/devices/testing/apps.ts';
import { temporaryFolder, valueOf } from '../../main/peer/testing/peers.ts';
import { pack } from '../../main/platform/testing/tarballs.ts';
import { must } from '../../shared/util/assert.ts';
import { DAY_MS, HOUR_MS } from '../../shared/util/durations.ts';
import { clockAhead } from './clock-skew.ts';
import type { Cluster } from './cluster.ts';
import { backUp, restore } from './fixtures/backup.ts';
import { CLUB, hasFinal, inviteBy, joinAs, moveClub, newServer } from './fixtures/club-move.ts';
import { reads } from './fixtures/mailbox.ts';
import { ADA, BEN, CLEO, commit, groupWith, numbered, reopen } from './fixtures/restore.ts';
import { weeklyBackupsOf } from './fixtures/weekly-backups.ts';

const release = must(process.env['LOCKSTEP_FROZEN'], 'make-fixtures.ts names the release');

function freeze(kind: string, folder: string, at = Date.now()): void {
  writeFileSync(join(folder, 'frozen-at.txt'), new Date(at).toISOString());
  pack(folder, new URL(`testdata/${release}-${kind}.tar.gz`, import.meta.url));
}

async function freezeGroup(kind: string, group: Cluster, at?: number): Promise<void> {
  await Promise.all(group.running().map((peer) => peer.quit()));
  const folder = temporaryFolder();
  for (const id of group.peers.keys())
    cpSync(group.dataOf(id), join(folder, `peer-${id}`), { recursive: true });
  freeze(kind, folder, at);
}

/** Ada is restored, and has met Ben. Both lack what only Cleo has. */
async function restoredWithout(missed: readonly string[]): Promise<Cluster> {
  const group = await groupWith([BEN, CLEO]);
  await backUp(group, ADA);
  await group.peer(BEN).kill();
  await commit(group, CLEO, missed);
  await restore(group, ADA);
  await reopen(group, ADA, BEN);
  await group.peer(ADA).statusWhere('only Cleo is awaited', ({ awaited }) => awaited?.length === 1);
  return group;
}

test('a restored folder that has one answer, and waits for another', async () => {
  const group = await restoredWithout(['missed']);
  await group.peer(ADA).say({ cmd: 'send', text: 'meanwhile' });
  await reads(group.peer(BEN), 'meanwhile');
  await freezeGroup('waiting', group);
});

/** After a day a restored voter stops waiting for the missing answers. */
const GIVEN_UP_MS = DAY_MS + HOUR_MS;

/** Ada and Ben have made `kept` final in the place of `lost`, so Cleo has stopped. Only she still runs. */
async function stoppedWith(lost: readonly string[], kept: readonly string[]): Promise<Cluster> {
  const group = await restoredWithout(lost);
  await Promise.all(group.running().map((peer) => peer.quit()));
  const later = { joinBy: [], env: clockAhead(GIVEN_UP_MS) };
  for (const id of [ADA, BEN]) await group.startPeer(id, [], later);
  await commit(group, BEN, kept);
  const cleo = await group.startPeer(CLEO, [], later);
  await cleo.statusWhere('it has stopped', ({ diverged }) => diverged);
  await Promise.all([ADA, BEN].map((id) => group.peer(id).quit()));
  return group;
}

test('a folder with a conflict, and a text that was written since', async () => {
  const group = await stoppedWith(['lost'], ['kept']);
  await group.peer(CLEO).say({ cmd: 'send', text: 'while stopped' });
  await freezeGroup('conflict', group, Date.now() + GIVEN_UP_MS);
});

test('a folder in repair, after the first of several cuts', async () => {
  const group = await stoppedWith(numbered('lost', 50), numbered('kept', 60));
  const cleo = group.peer(CLEO);
  cleo.send({ cmd: 'use-group-order' });
  await cleo.statusWhere('its log is cut', ({ isRepaired }) => isRepaired === true);
  await freezeGroup('repair', group, Date.now() + GIVEN_UP_MS);
});

test('a moved club: its new server, the admin’s app, and one that has not followed yet', async () => {
  const [old, fresh] = await Promise.all([newServer(), newServer()]);
  const ada = await joinAs('Ada', old.link);
  const ben = await joinAs('Ben', await inviteBy(ada));
  await ben.say(CLUB, 'Before the move');
  for (const app of [ada, ben]) await hasFinal(app, 'Before the move');
  for (const app of [ada, ben]) await app.quit();
  await old.peer.kill();
  await ada.start();
  await moveClub(ada, fresh);
  await ada.say(CLUB, 'After the move');
  await fresh.peer.until('the text', () => fresh.peer.texts().includes('After the move'));
  const link = await inviteBy(ada);
  await ada.quit();
  await fresh.peer.quit();

  const folder = temporaryFolder();
  const sources = { ada: ada.root, ben: ben.root, club: join(fresh.home, 'club') };
  for (const [name, source] of Object.entries(sources))
    cpSync(source, join(folder, name), { recursive: true });
  const told = { origin: fresh.origin, adminLink: fresh.link, link };
  writeFileSync(join(folder, 'told.json'), `${JSON.stringify(told, null, 2)}\n`);
  freeze('moved', folder);
});

test('the plan of weekly backups that have made three files', async () => {
  const ada = await TestApp.open('Ada');
  await ada.startGroup('Diary');
  await ada.quit();
  const [drive, words, now] = [temporaryFolder(), createRecoveryWords().join(' '), Date.now()];
  const weekly = weeklyBackupsOf(ada);
  valueOf(await weekly.start({ folder: drive, words, omitsFiles: true }, now - 14 * DAY_MS));
  for (const time of [now - 7 * DAY_MS, now]) await weekly.check(time);
  const names = readdirSync(drive).toSorted();
  expect(names).toHaveLength(3);

  const folder = temporaryFolder();
  cpSync(join(ada.root, 'backup.json'), join(folder, 'backup.json'));
  const told = { drive, words, names, madeAt: now };
  writeFileSync(join(folder, 'told.json'), `${JSON.stringify(told, null, 2)}\n`);
  pack(folder, new URL(`testdata/${release}-weekly.tar.gz`, import.meta.url));
});
