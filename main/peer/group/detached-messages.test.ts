import { idOf } from '../../../shared/protocol/testing/entries.ts';
import { DELETION, encodeValue, MEMBER_NAME, TEXT } from '../../../shared/record/record-types.ts';
import { deletedIdIn, isErased } from '../../../shared/record/record.ts';
import { createIdentity } from '../keys/identity.ts';
import { Author } from '../storage/testing/conversation.ts';
import { SILENT, temporaryFolder } from '../testing/peers.ts';
import { DETACHED_FILE } from '../data-folder/detached-file.ts';
import { DETACHED_MAX, DetachedMessages } from './detached-messages.ts';
import { StateWriter } from '../../util/state-writer.ts';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const GROUP = new Uint8Array(16);
const GAP = idOf(1);
const newAuthor = () => new Author(GROUP, createIdentity(), { last: GAP });
const say = (author, text) => author.write(TEXT, Buffer.from(text));
const idsOf = (messages) => messages.map(({ id }) => id);

function open({
  folder = temporaryFolder(),
  logged = [],
  stranger = '',
  writer = StateWriter.withoutRetries(SILENT),
} = {}) {
  const [fed, added, status] = [[], [], { progress: null }];
  const detached = new DetachedMessages({
    folder,
    logger: SILENT,
    writer,
    runner: {
      queueAndSchedule: ({ mail }) => fed.push(idsOf(mail.messages)),
      schedule: () => undefined,
      pendingMessage: () => undefined,
      get isCaughtUp() {
        return status.progress === null;
      },
    },
    group: {
      self: '',
      isWithheld: () => false,
      personOf: (key) => key,
      roster: { isAuthorised: (key) => key !== stranger },
    },
    erasures: {
      apply: ({ body }) => detached.erase(deletedIdIn(body)),
      erased: (message) => message,
    },
    store: {
      findIds: async (ids) => ids.filter((id) => logged.includes(id)),
    },
    onAdded: (message) => added.push(message),
  });
  onTestFinished(() => detached.close());
  return { added, detached, fed, file: join(folder, DETACHED_FILE), folder, status };
}

test('keeps members’ messages and all control records across a restart, even after a torn write', async () => {
  const [ada, eve] = [newAuthor(), newAuthor()];
  const [text, name] = [say(ada, 'Hello'), eve.write(MEMBER_NAME, Buffer.from('Eve'))];
  const first = open({ stranger: eve.key });
  first.detached.add([text, say(eve, 'Spam'), name, text]);
  expect(idsOf(first.added)).toEqual(idsOf([name, text]));
  await first.detached.close();
  appendFileSync(first.file, Buffer.from([1, 2, 3, 4, 0, 0, 0, 99, 5]));
  const second = open(first);
  expect(idsOf(await second.detached.load([]))).toEqual(idsOf([name, text]));
  second.detached.add([say(ada, 'Again')]);
  await second.detached.close();
  expect(await open(first).detached.load([])).toHaveLength(3);
});

test('a failed write is listed, and its retry stores the message', async () => {
  const [folder, writer] = [join(temporaryFolder(), 'missing'), new StateWriter(SILENT)];
  const { detached, file } = open({ folder, writer });
  detached.add([say(newAuthor(), 'Hello')]);
  await detached.flush();
  expect(writer.unsaved).toMatchObject([{ path: file }]);
  mkdirSync(folder);
  await writer.close();
  expect(await open({ folder }).detached.load([])).toHaveLength(1);
});

test.for(['before', 'after'])(
  'only the author’s deletion erases a text from the disk, %s it arrives',
  async (when) => {
    const [ada, eve] = [newAuthor(), newAuthor()];
    const [secret, kept] = [say(ada, 'my secret'), say(ada, 'my answer')];
    const deletions = [
      ada.write(DELETION, encodeValue(DELETION, { message: secret.id })),
      ...[secret, kept].map(({ id }) =>
        eve.write(DELETION, encodeValue(DELETION, { message: id })),
      ),
    ];
    const { detached, file } = open();
    for (const batch of when === 'before'
      ? [deletions, [secret, kept]]
      : [[secret, kept], deletions]) {
      detached.add(batch);
      await detached.flush();
    }
    expect(readFileSync(file, 'latin1').match(/my (secret|answer)/g)).toEqual(['my answer']);
    expect(isErased(detached.get(secret.id).body)).toBe(true);
  },
);

test('feeds a chain to the replica once its predecessor is there and no catch-up runs, and then drops it', async () => {
  const ada = newAuthor();
  const [a, b, , d] = ['a', 'b', 'c', 'd'].map((text) => say(ada, text));
  const { detached, fed, file, status } = open();
  detached.add([d, b, a]);
  status.progress = { at: 1, target: 9 };
  detached.apply({ id: GAP }, { stage: 'pending' });
  detached.afterTurn();
  expect(fed).toEqual([]);
  status.progress = null;
  detached.afterTurn();
  expect(fed).toEqual([[a.id, b.id]]);
  for (const { id } of [a, b, d]) detached.apply({ id }, { stage: 'pending' });
  detached.afterTurn();
  await detached.flush();
  expect([fed.length, detached.all(), existsSync(file)]).toEqual([1, [], false]);
});

test('a start drops what the log has got since, and attaches what follows it', async () => {
  const ada = newAuthor();
  const [a, b] = [say(ada, 'a'), say(ada, 'b')];
  const first = open();
  first.detached.add([a, b]);
  await first.detached.close();
  const { detached, fed } = open({ folder: first.folder, logged: [a.id] });
  expect(idsOf(await detached.load([]))).toEqual([b.id]);
  detached.afterTurn();
  expect(fed).toEqual([[b.id]]);
});

test('a message that becomes final during the lookup is not added', async () => {
  const text = say(newAuthor(), 'a');
  const { added, detached } = open();
  const adding = detached.addUnlessLogged([text]);
  detached.apply({ id: text.id }, { stage: 'pending' });
  await adding;
  expect(added).toEqual([]);
});

test('evicts the oldest messages beyond the limit, but no control record', () => {
  const ada = newAuthor();
  const [text, name] = [
    say(ada, 'a'),
    { ...ada.write(MEMBER_NAME, Buffer.from('Ada')), sentAt: 0 },
  ];
  const many = Array.from({ length: DETACHED_MAX + 2 }, (_, i) => ({
    ...text,
    id: idOf(i + 2),
    sentAt: i + 1,
  }));
  const { detached } = open();
  detached.add([name, ...many.toReversed()]);
  expect([name, ...many.slice(0, 3)].map(({ id }) => detached.has(id))).toEqual([
    true,
    false,
    false,
    true,
  ]);
});
