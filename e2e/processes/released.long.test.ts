/** Released peers stay in a group with current ones, and pass over what they don't know. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sendPhoto } from '../../main/peer/mailbox/scenarios/testing/photos.ts';
import { World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import {
  finalAt,
  linkOf,
  startPeer,
  startVoter,
  until,
  valueOf,
} from '../../main/peer/testing/peers.ts';
import { OWN_FEATURES } from '../../shared/features.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { REDUCED_PICTURE } from '../../shared/record/record-types.ts';
import { historyViolations } from './cluster.ts';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';
import { cliPath } from './peer-process.ts';
import { type Release, released, RELEASES } from './releases.ts';

const firstRelease = released('e07d30d');

/** Every running peer sends a text, and all of them become final everywhere. */
async function allTalk(topic: string): Promise<void> {
  await Promise.all(group.running().map((peer, at) => sendAndCommitOnAll(peer, `${topic} ${at}`)));
}

test('all releases join one group, admit newer peers, lead in turn, come back, and are upgraded', async () => {
  const founder = 100;
  /** 5cbec3fa does not take over in its first hour, so it gets the lowest id, and leads in a test of its own. */
  const idOf = (release: Release): number =>
    release === '5cbec3fa' ? 1 : 50 + RELEASES.indexOf(release);
  const startAll = (asReleased: boolean) =>
    Promise.all(
      RELEASES.map((release) =>
        group.startPeer(idOf(release), [], asReleased ? released(release) : {}),
      ),
    );
  const first = await group.startPeer(founder);
  const older = await startAll(true);
  // They keep the quorum while the leaders are killed.
  const newer = await Promise.all(
    older.map(
      async (admitter, at) =>
        (await startVoter(2 + at, { inviteLink: await admitter.invite() })).peer,
    ),
  );
  await group.allStatus(
    'all have a vote',
    ({ lists }) => lists.length === 1 && lists[0].length === 1 + 2 * older.length,
  );

  // 5cbec3fa refuses every takeover in the first hour. So a lower peer that wins an election on a busy machine stays, and the order is open.
  const waiting = new Set([founder, ...RELEASES.map(idOf).filter((id) => id > 1)]);
  while (waiting.size > 0) {
    const { leader: id } = await group
      .peer(1)
      .statusWhere(
        'a release leads',
        ({ established, leader }) => established && waiting.has(leader),
      );
    waiting.delete(id);
    await group.allStatus(`${id} leads`, ({ established, leader }) => established && leader === id);
    const sent = newer.map(async (peer) =>
      finalAt(peer, peer.messages.sendText({ text: `to ${id}` })),
    );
    await group.allFinal(await Promise.all(sent));
    await allTalk(`under ${id}`);
    await group.peer(id).kill();
  }
  await allTalk('under a newer peer');
  await group.peer(1).kill();

  const back = await startAll(true);
  await allTalk('back');
  const question = await back[0].say({ cmd: 'send', text: 'who comes along?' });
  await group.allFinal([question]);
  const react = { cmd: 'react', message: question, emoji: '👍', on: true };
  await group.allFinal(await Promise.all(back.map((peer) => peer.say(react))));
  await Promise.all(back.map((peer) => peer.quit()));

  const upgraded = await startAll(false);
  for (const [at, peer] of upgraded.entries()) {
    const { hash, seq } = back[at].final.at(-1);
    expect((await peer.event('ready')).commit, RELEASES[at]).toBeGreaterThanOrEqual(seq);
    const { entries } = await peer.ask({ cmd: 'history', from: 1, limit: 500 });
    expect(entries[seq - 1], RELEASES[at]).toMatchObject({ hash });
    expect(entries.flatMap(({ text }) => text ?? [])).toEqual(
      expect.arrayContaining([...first.texts(), ...back[at].texts()]),
    );
  }
  await allTalk('upgraded');
  expect(
    historyViolations([first, ...older, ...back, ...upgraded].map(({ final }) => final)),
  ).toEqual([]);
});

test('all releases join with a link that says who is in the group, and pass over a reduced picture and its deletion', async () => {
  const world = await World.create();
  const ada = await world.person(100, 'Ada Lovelace').startAndRead();
  await until(() => expect(ada.status().mailbox?.state).toBe('on'));
  const message = await sendPhoto(ada, 'the hut');
  await finalAt(ada, ada.messages.sendText({ text: 'look' }));
  const entries = await ada.history.entries(1, 100);
  const reduced = entries.find(({ body }) => body[0] === REDUCED_PICTURE);
  await startVoter(99, { inviteLink: await linkOf(ada), name: 'Zoë' });
  const { link } = valueOf(await ada.membership.makeInvite({ until: 0, uses: RELEASES.length }));
  expect(link).toContain('&people=2,Ada,Zo%C3%AB&');
  const older = await Promise.all(
    RELEASES.map((release, at) =>
      group.startPeer(1 + at, [], { ...released(release), joinBy: ['--invite', link] }),
    ),
  );
  for (const peer of older) {
    await peer.until('the text', () => peer.texts().includes('look'));
    expect(peer.final.find(({ seq }) => seq === reduced?.seq)).toMatchObject({ text: null });
  }
  await finalAt(ada, ada.messages.deleteMessage({ message }));
  await until(async () => expect(await ada.history.isErased(reduced?.id ?? '')).toBe(true));
  await allTalk('gone');
});

test('the older version shows a text without its preview, and no row when the preview is hidden', async () => {
  const newer = await group.startPeer(1);
  // It reads the invitations of an app with a site, too.
  const invitation = invitationPageUrl('https://a.example', await newer.invite());
  const older = await group.startPeer(2, ['--invite', invitation], firstRelease);
  // While peer 2 takes the lead there is no quorum, and a preview would be refused.
  await group.settled();
  const address = 'https://a.example';
  await sendAndCommitOnAll(newer, address);
  const [text] = newer.final.filter((entry) => entry.text === address);
  newer.send({ cmd: 'preview', message: text?.message, address, title: 'A page', ref: 'added' });
  const { message } = await newer.event('accepted', ({ ref }) => ref === 'added');
  newer.send({ cmd: 'hide', message: text?.message, ref: 'hidden' });
  await newer.event('accepted', ({ ref }) => ref === 'hidden');
  await sendAndCommitOnAll(newer, 'look at that');
  const preview = older.final.find((entry) => entry.message === message);
  expect(preview).toMatchObject({ kind: 'message', text: null });
  expect(older.texts()).toEqual([address, 'look at that']);
  // Without a quorum the older version would show such a row, so the text is sent alone.
  await older.kill();
  await newer.statusWhere('no quorum', ({ established }) => !established);
  newer.send({ cmd: 'preview', message: text?.message, address, title: 'A page', ref: 'alone' });
  expect(await newer.event('error', ({ ref }) => ref === 'alone')).toMatchObject({
    code: 'BAD_COMMAND',
  });
});

test('the older version shows a topic’s messages, and its export of a list verifies', async () => {
  const newer = await group.startPeer(1);
  const older = await group.startPeer(2, [], firstRelease);
  const message = await newer.say({
    cmd: 'list',
    look: 'task',
    text: 'Who drives?',
    topic: 'Trip',
  });
  await newer.say({ cmd: 'pick', message });
  await group.allFinal([await newer.say({ cmd: 'send', text: 'I do', topic: 'Trip' })]);
  expect(older.texts()).toEqual(['I do']);
  await sendAndCommitOnAll(older, 'thank you');
  // An export of that version has the fields of these events.
  await newer.quit();
  const file = join(group.home, 'export.json');
  const run = (...args: string[]) =>
    spawnSync(process.execPath, [cliPath, ...args], { encoding: 'utf8' });
  expect(run('export', file, '--data', group.dataOf(1)).status).toBe(0);
  const asOlder = readFileSync(file, 'utf8').replaceAll(
    /^\{"seq":(\d+),.*?(,"after":.*)$/gm,
    (line, seq: string, rest: string) => {
      const { event: _, ...fields } = older.final.find((entry) => entry.seq === Number(seq)) ?? {
        event: null,
      };
      return 'seq' in fields ? JSON.stringify(fields).slice(0, -1) + rest : line;
    },
  );
  expect(asOlder).not.toContain('Who drives?');
  writeFileSync(file, asOlder);
  expect(run('verify', file)).toMatchObject({ status: 0 });
});

test('the features record of a later version is invisible to users of an older app', async () => {
  const older = await group.startPeer(1, [], firstRelease);
  const features = OWN_FEATURES | (1 << 26);
  const { peer: later } = await startPeer(2, { inviteLink: await older.invite(), features });
  const { key } = later.status();
  const isRecord = (event: object): boolean =>
    'author' in event && event.author === key && !('belonging' in event || 'memberName' in event);
  const record = await older.until('the record', () => older.final.find(isRecord));
  expect(record).toMatchObject({ kind: 'message', text: null });
  await sendAndCommitOnAll(older, 'hello');
  await later.messages.sendText({ text: 'good morning' });
  await older.until('the answer', () => older.texts().includes('good morning'));
  expect(older.texts()).toEqual(['hello', 'good morning']);
  // Without a quorum the older app would show a row for it.
  expect(older.events.filter(({ event }) => event === 'provisional')).toEqual([]);
  await later.stop();
  await older.quit();
  const again = await group.startPeer(1, [], firstRelease);
  await sendAndCommitOnAll(again, 'all is here');
});

test('a released app stores and forwards a note between two who are not online together', async () => {
  const older = await group.startPeer(3, [], released('5cbec3fa'));
  const ada = await startVoter(1, { inviteLink: await older.invite() });
  const ben = await startVoter(2, { inviteLink: await older.invite() });
  const to = [ben.peer.status().key];
  await ben.peer.stop();
  const id = valueOf(await ada.peer.notes.write('direct', Uint8Array.of(7), { to }));
  await until(() => expect(older.final.map(({ message }) => message)).toContain(id));
  await ada.peer.stop();

  const { peer } = await startPeer(2, { data: ben.data });
  await until(async () => expect(await peer.notes.read('direct')).toMatchObject([{ id }]));
  expect(older.texts()).toEqual([]);
});

// Peers of 5cbec3fa refuse a new higher-id candidate for an hour in every group; current peers do not.
test.each([
  { older: [1], leader: 1 },
  { older: [3], leader: 2 },
])(
  'where peer $older is of 5cbec3fa, peer $leader leads in one epoch, until it is killed',
  async ({ leader, older }) => {
    for (const id of [1, 2, 3]) {
      await group.startPeer(id, [], older.includes(id) ? released('5cbec3fa') : {});
      await group.allStatus(
        `${id} voters`,
        ({ established, voters }) => established && voters.length === id,
      );
    }
    await group.allStatus(
      `all follow ${leader}`,
      (status) => status.established && status.leader === leader,
    );
    const { epoch } = await group.peer(leader).status();
    for (let round = 0; round < 30; round++)
      await sendAndCommitOnAll(group.peer(1 + (round % 3)), `round ${round}`);
    for (const peer of group.running())
      expect(await peer.status()).toMatchObject({ epoch, leader });
    await group.peer(leader).kill();
    await allTalk('who leads now?');
  },
);
