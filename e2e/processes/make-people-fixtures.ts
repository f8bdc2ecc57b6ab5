/** The part of make-fixtures.ts that freezes a profile, invitations to groups, a lock-out and an inheritance. It runs under Vitest. */
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { meet, peerIn } from '../../main/user/direct/testing/chats.ts';
import {
  addable,
  answerInvitation,
  keyIn,
  open,
  peopleViewOf,
  placeOf,
  requestsOf,
  untilContacts,
} from '../../main/user/people/testing/people.ts';
import { finalAt, temporaryFolder, until, valueOf } from '../../main/peer/testing/peers.ts';
import { pack } from '../../main/platform/testing/tarballs.ts';
import { must } from '../../shared/util/assert.ts';

const release = must(process.env['LOCKSTEP_FROZEN'], 'make-fixtures.ts names the release');

const PICTURE = Buffer.from(
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==',
  'base64',
);

test('the apps of four people: Ben is back in the club, and invited back to the committee', async () => {
  const [ada, lost, cleo, ben] = await open('Ada', 'Ben', 'Cleo', 'Benjamin');
  await meet('Club', ada, lost, cleo, ben);
  await meet('Committee', ada, lost, cleo);
  await untilContacts(ada, ['Ben 2', 'Benjamin 1', 'Cleo 2']);

  /** A list with one seat. The phone that gets lost has it, and Cleo waits. */
  const signUp = async (group: string): Promise<string> => {
    const [first, second] = [peerIn(lost, group), peerIn(cleo, group)];
    const list = { text: 'Boat', isSingle: true, options: [{ label: 'Bow', seats: 1 }] };
    const message = await finalAt(first, first.messages.sendList({ ...list, style: 'list' }));
    for (const peer of [first, second])
      await finalAt(second, peer.lists.pick({ message, option: 1, isOn: true }));
    return message;
  };
  const lists = { Club: await signUp('Club'), Committee: await signUp('Committee') };
  const earlier = { Club: keyIn(lost, 'Club'), Committee: keyIn(lost, 'Committee') };
  const [inClub, inCommittee] = ['Club', 'Committee'].map((group) => placeOf(lost, group, ada));
  await lost.quit();

  const terms = { heir: placeOf(ben, 'Club', ada), passesRights: false };
  valueOf(await requestsOf(ada).lockOut({ people: [inClub], ...terms }));
  valueOf(await answerInvitation(ben, ['Club']));
  await until(() => expect(peopleViewOf(ada).sent).toEqual([]));
  valueOf(await requestsOf(ada).lockOut({ people: [inCommittee], ...terms }));

  valueOf(await requestsOf(ada).setProfileName({ name: 'Ada L.' }));
  valueOf(await requestsOf(ada).setProfilePicture({ bytes: PICTURE }));
  const people = await addable(cleo, ['Ada L.']);
  valueOf(await requestsOf(cleo).startGroupWith({ groupName: 'Chess', people }));

  const apps = [ada, cleo, ben];
  await until(() => {
    const invitedTo = apps.map((app) => peopleViewOf(app).invitations.map((one) => one.groupNames));
    expect(invitedTo).toEqual([[['Chess']], [], [['Committee']]]);
    for (const app of apps)
      expect(
        app.status('Club').members.filter(({ picture }) => picture?.isDownloaded),
      ).toHaveLength(1);
  });
  for (const app of apps) await app.untilSettled(...app.groupNames);
  await until(() => expect(new Set(apps.map((app) => app.status('Club').commit)).size).toBe(1));
  const entries = await peerIn(ada, 'Club').history.entries(1, 1_000);
  const hashes = entries.map(({ hash }) => Buffer.from(hash).toString('hex'));
  const picture = Buffer.from(must((await requestsOf(ada).getProfile()).picture, 'a picture'));

  const folder = temporaryFolder();
  for (const [name, app] of Object.entries({ ben, cleo, ada, lost })) {
    if (app !== lost) await app.quit();
    cpSync(app.root, join(folder, name), { recursive: true });
  }
  const told = { earlier, hashes, lists, picture: picture.toString('base64') };
  writeFileSync(join(folder, 'told.json'), `${JSON.stringify(told, null, 2)}\n`);
  writeFileSync(join(folder, 'frozen-at.txt'), new Date().toISOString());
  pack(folder, new URL(`testdata/${release}-people.tar.gz`, import.meta.url));
});
