import { files } from '#platform/files';
import { idOf, keyOf } from '../../../shared/protocol/testing/entries.ts';
import { SILENT, temporaryFolder } from '../testing/peers.ts';
import { MailStore } from './mail-store.ts';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';

const GROUP = new Uint8Array(16);

async function loaded(text) {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'mailbox.json'), text);
  return { folder, store: await MailStore.load(folder, GROUP, SILENT) };
}

test('the file of an older version keeps its choices, and its relays are read anew', async () => {
  const known = { letterAt: 7, commit: 3, seen: 3, heads: [], refillAt: 0, welcomedAt: 0 };
  const { folder, store } = await loaded(
    JSON.stringify({
      isOut: true,
      chosen: [],
      group: '0'.repeat(32),
      checkpoint: null,
      seen: 0,
      own: [],
      cursors: { relay: { at: 9e11, keys: [keyOf(2).slice(0, 8)] } },
      members: { [keyOf(2)]: { ...known, hasConnected: false } },
      posted: [
        [idOf(1), 5],
        [4, 5],
      ],
      receipt: 'none',
      leftOutAt: 0,
      refill: { day: 0, bytes: 0 },
      withoutQuorumSince: null,
      joining: null,
      fork: '',
      hasAnnouncedFork: false,
    }),
  );
  expect(store.data).toMatchObject({
    isOut: true,
    members: { [keyOf(2)]: { hasJoined: true, coveredTo: 3 } },
    deposits: [{ relay: null, ids: [idOf(1)], seqRanges: [[4, 4]] }],
  });
  const { cursors } = store.machine;
  cursors.watch({
    relays: ['relay'],
    authors: [keyOf(2)],
    tags: [],
    invites: [],
    endedInvites: [],
    welcome: null,
  });
  expect(cursors.unread('relay', keyOf(2), 9e11)).toEqual([[0, Infinity]]);
  store.scheduleSave();
  await store.save();
  expect((await MailStore.load(folder, GROUP, SILENT)).data).toEqual(store.data);
  // Released versions read these keys.
  expect(JSON.parse(readFileSync(join(folder, 'mailbox.json'), 'utf8'))).toMatchObject({
    seen: 0,
    members: { [keyOf(2)]: { isIn: true, seen: 3, heads: [], knows: [] } },
    deposits: [{ runs: [[4, 4]] }],
  });
});

test('a damaged file is set aside and reported', async () => {
  const { folder, store } = await loaded('{"isOut":tr');
  expect(store.damage).toMatchObject({ code: 'DAMAGED', about: 'mailbox.json' });
  expect(readFileSync(join(folder, 'mailbox.json.damaged'), 'utf8')).toBe('{"isOut":tr');
});

test('a damaged file is replaced also where it is no document, as in a browser', async () => {
  const read = vi.spyOn(files.documents, 'read').mockReturnValue(null);
  onTestFinished(() => read.mockRestore());
  const { folder, store } = await loaded('first');
  const path = join(folder, 'mailbox.json');
  expect(store.damage).not.toBeNull();
  // A crash before the first write does not make it a missing one.
  expect((await MailStore.load(folder, GROUP, SILENT)).damage).not.toBeNull();
  store.scheduleSave();
  await store.save();
  expect((await MailStore.load(folder, GROUP, SILENT)).damage).toBeNull();
  writeFileSync(path, 'second');
  await MailStore.load(folder, GROUP, SILENT);
  const kept = ['damaged', 'damaged.2'].map((end) => readFileSync(`${path}.${end}`, 'utf8'));
  expect(kept).toEqual(['first', 'second']);
});

test('an unreadable file stays, and is not written', async () => {
  const read = vi.spyOn(files, 'readText').mockRejectedValue(new Error('EIO'));
  onTestFinished(() => read.mockRestore());
  const { folder, store } = await loaded('unread');
  store.scheduleSave();
  await store.save();
  expect(store.damage).not.toBeNull();
  expect(readFileSync(join(folder, 'mailbox.json'), 'utf8')).toBe('unread');
});

test('a closed store has saved its changes, and saves no later one', async () => {
  const folder = temporaryFolder();
  const store = await MailStore.load(folder, GROUP, SILENT);
  store.updateSettings({ isOut: true });
  await store.close();
  store.updateSettings({ isOut: false });
  await store.save();
  expect((await MailStore.load(folder, GROUP, SILENT)).data.isOut).toBe(true);
});
