/** Forward compatibility: how the first release handles previews, topics, lists and unknown features. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sendPhoto } from '../../main/peer/mailbox/scenarios/testing/photos.ts';
import { World } from '../../main/peer/mailbox/scenarios/testing/world.ts';
import { openPeer, type Peer } from '../../main/peer/assembly/peer.ts';
import { finalAt, linkOf, until, temporaryFolder } from '../../main/peer/testing/peers.ts';
import { createLogger } from '../../main/platform/logger.ts';
import { OWN_FEATURES } from '../../shared/features.ts';
import { invitationPageUrl } from '../../shared/invites/link.ts';
import { REDUCED_PICTURE } from '../../shared/record/record-types.ts';
import { ok } from '../../shared/util/result.ts';
import { group, sendAndCommitOnAll } from './fixtures/released.ts';
import { cliPath } from './peer-process.ts';
import { released, RELEASES } from './releases.ts';

const firstRelease = released('e07d30d');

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

/** An in-process peer of a future version, with a feature that no current app supports. */
async function openLaterPeer(id: number, inviteLink: string): Promise<Peer> {
  const opened = await openPeer(
    {
      data: temporaryFolder(),
      id,
      host: '127.0.0.1',
      port: 0,
      seeds: [],
      inviteLink,
      code: null,
      name: null,
      features: OWN_FEATURES | (1 << 20),
      inviteStore: { put: () => Promise.resolve(ok(null)), newest: () => Promise.resolve([]) },
      logger: createLogger({ level: 'error', write: () => {} }),
    },
    () => {},
  );
  if (!opened.ok) throw new Error(opened.error.message);
  return opened.value;
}

test('the features record of a later version is invisible to users of an older app', async () => {
  const older = await group.startPeer(1, [], firstRelease);
  const later = await openLaterPeer(2, await older.invite());
  try {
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
  } finally {
    await later.stop();
  }
  await older.quit();
  const again = await group.startPeer(1, [], firstRelease);
  await sendAndCommitOnAll(again, 'all is here');
});

test.each(RELEASES)(
  'a peer of %s joins with a link that says who is in the group',
  async (release) => {
    const ada = await group.startPeer(1, ['--name', 'Ada Lovelace']);
    await group.startPeer(2, ['--name', 'Zoë']);
    await sendAndCommitOnAll(ada, 'who else?');
    const link = await ada.invite();
    expect(link).toContain('&people=2,Ada,Zo%C3%AB&');
    await sendAndCommitOnAll(await group.startPeer(3, ['--invite', link], released(release)), 'me');
  },
);

test.each(RELEASES)('%s passes over a reduced picture, and over its deletion', async (release) => {
  const world = await World.create();
  const ada = await world.person(2, 'Ada').startAndRead();
  await until(() => expect(ada.status().mailbox?.state).toBe('on'));
  const message = await sendPhoto(ada, 'the hut');
  await finalAt(ada, ada.messages.sendText({ text: 'look' }));
  const entries = await ada.history.entries(1, 100);
  const reduced = entries.find(({ body }) => body[0] === REDUCED_PICTURE);
  const older = await group.startPeer(1, ['--invite', await linkOf(ada)], {
    ...released(release),
    joinBy: [],
  });
  await older.until('the text', () => older.texts().includes('look'));
  expect(older.final.find(({ seq }) => seq === reduced?.seq)).toMatchObject({ text: null });
  await finalAt(ada, ada.messages.deleteMessage({ message }));
  await until(async () => expect(await ada.history.isErased(reduced?.id ?? '')).toBe(true));
  await ada.messages.sendText({ text: 'gone' });
  await older.until('the later text', () => older.texts().includes('gone'));
});
