/** The search finds the messages of the archives whose files are on the device, and says which it has left out. */
import { type ArchivedMessage, archiveLines } from '../../../shared/archive/archive.ts';
import { sampleMessages } from '../../../shared/archive/testing/exports.ts';
import { asSpoiler } from '../../../shared/markup/spoilers.ts';
import { must } from '../../../shared/util/assert.ts';
import type { Peer } from '../../peer/assembly/peer.ts';
import { sendFile } from '../../peer/mailbox/scenarios/testing/blobs.ts';
import { finalAt, joinPeer, until, valueOf } from '../../peer/testing/peers.ts';
import { TestApp } from '../../user/devices/testing/apps.ts';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const said = (time: string, author: string, text: string): ArchivedMessage => ({
  time,
  author,
  text,
  hadAttachment: false,
});
const LAB = [
  said('2021-05-01 09:00', 'Zoë Quill', 'The quincetree is in bloom'),
  said('2023-05-01 09:00', 'Cy', `A quincetree again, and ${asSpoiler('a medlar')}`),
];

function bytesOf(messages: readonly ArchivedMessage[]): Buffer {
  return Buffer.from([...archiveLines({ title: 'Any', source: 'Slack', messages })].join(''));
}

/** Ada's app, in a group with Ben. */
async function lab() {
  const app = await TestApp.open('Ada');
  await app.startGroup('Lab', 1);
  const group = () => must(app.manager.list()[0]?.openGroup, 'the group is open');
  const ada = await group().peerHandle.whenRunning();
  const { peer: ben } = await joinPeer(2, ada);
  const folder = app.store.folderOf(app.manager.list()[0].ref);
  const search = (query: string) => group().archives.searchArchives({ query, limit: 5 });
  const found = (query: string) =>
    until(async () => {
      const { hits, isComplete, unsearched } = await search(query);
      expect([isComplete, unsearched.missing]).toEqual([true, 0]);
      return hits.map(({ archive }) => `${archive.title} ${archive.position}`);
    });
  const send = async (peer: Peer, title: string, bytes: Buffer, placement = {}) => {
    const message = await sendFile(peer, bytes, { name: `${title}.chat-archive.txt` }, placement);
    await until(async () =>
      expect(await group().queries.findMessages({ messages: [message] })).toHaveLength(1),
    );
    return message;
  };
  const holders = (word: string) =>
    readdirSync(folder).filter(
      (name) =>
        name.startsWith('view.db') && readFileSync(join(folder, name), 'latin1').includes(word),
    );
  return { ada, app, ben, folder, found, group, holders, search, send };
}

test('another member’s archives are searched with the conversation’s syntax, also after the view is rebuilt', async () => {
  const { app, ben, folder, found, search, send } = await lab();
  await send(ben, 'Lab', bytesOf(LAB), { topic: { name: 'Orchard' } });
  await send(ben, 'Choir', bytesOf([said('2022-05-01 09:00', 'Cy', 'Quince jam 美咲')]));
  const expected = {
    quince: ['Lab 1', 'Choir 0', 'Lab 0'],
    tree: ['Lab 1', 'Lab 0'],
    '"quince"': ['Choir 0'],
    咲: ['Choir 0'],
    'from:zoe': ['Lab 0'],
    'in:orch': ['Lab 1', 'Lab 0'],
    'quince after:2022-05-01 before:2023-05-01': ['Choir 0'],
    'quince has:picture': [],
    medlar: [],
  };
  for (const [query, hits] of Object.entries(expected))
    expect(await found(query), query).toEqual(hits);
  const hit = { author: 'Zoë Quill', text: LAB[0].text, marks: [[21, 26]] };
  expect((await search('bloom')).hits).toMatchObject([hit]);
  await app.quit();
  rmSync(join(folder, 'view.db'));
  await app.start();
  await until(async () => expect(await found('quince')).toEqual(expected.quince));
  const all = await app.session.listings.searchAllGroups({ query: 'bloom', limit: 5 });
  expect(all.messages).toMatchObject([{ ...hit, archive: { title: 'Lab', position: 0 } }]);
});

test('a hidden archive is not found, and a deleted one leaves the disk with its last copy', async () => {
  const { ada, ben, found, holders, send } = await lab();
  const filler = sampleMessages(3_000, 7);
  await send(ada, 'Before', bytesOf(filler));
  const bytes = bytesOf([...filler, ...LAB]);
  const [first, copy] = [await send(ben, 'Lab', bytes), await send(ben, 'Copy', bytes)];
  await send(ada, 'After', bytesOf(filler.slice(1)));
  expect(await found('bloom')).toHaveLength(1);
  await finalAt(ada, ben.messages.deleteMessage({ message: copy }));
  await until(async () => expect(await found('bloom')).toEqual(['Lab 3000']));
  const hiding = valueOf(await ada.messages.hideMessage({ message: first, isHidden: true }));
  expect(await found('bloom')).toEqual([]);
  await finalAt(ada, hiding);
  expect(await found('bloom')).toEqual([]);
  await finalAt(ada, ada.messages.hideMessage({ message: first, isHidden: false }));
  await until(async () => expect(await found('bloom')).toEqual(['Lab 3000']));
  expect(holders('uincetree')).not.toEqual([]);
  await finalAt(ada, ben.messages.deleteMessage({ message: first }));
  await until(() => expect(['uincetree', 'uill', 'bloom'].flatMap(holders)).toEqual([]));
  expect((await found('canoe 2995')).toSorted()).toEqual(['After 2994', 'Before 2995']);
});

test('the search says which archives it has left out', async () => {
  const { ada, ben, found, group, holders, search, send } = await lab();
  await send(
    ben,
    'Broken',
    Buffer.concat([bytesOf([said(LAB[0].time, 'Cy', 'A pomegranate')]), Buffer.from('junk\n')]),
  );
  const message = await send(ben, 'Lab', bytesOf(LAB));
  expect(await found('bloom')).toEqual(['Lab 0']);
  expect(holders('omegranate')).toEqual([]);
  await group().files.evictFile({ message, evenIfLastCopy: true });
  await ben.close();
  await until(() => expect(ada.status().established).toBe(false));
  await sendFile(ada, bytesOf(LAB.slice(1)), { name: 'Late.chat-archive.txt' });
  expect(await search('quince')).toEqual({
    hits: [],
    isComplete: true,
    unsearched: { missing: 1, pending: 1, refused: 1 },
  });
});

test('an index that was cut off is continued at the next start', async () => {
  const { app, ben, found, group, send } = await lab();
  const messages = sampleMessages(8_000, 7);
  const query = group().conversation.query;
  let slices = 0;
  Object.defineProperty(group().conversation, 'query', {
    value: (asked) =>
      asked.kind === 'index-archive' && ++slices > 2 ? Promise.resolve('outdated') : query(asked),
  });
  await send(ben, 'Lab', bytesOf(messages));
  await until(() => expect(slices).toBeGreaterThan(2));
  expect((await query({ kind: 'archives' })).archives[0].count).toBeGreaterThan(0);
  await app.kill();
  await app.start();
  expect([await found('"tent 0"'), await found('canoe 7993')]).toEqual([['Lab 0'], ['Lab 7993']]);
});
