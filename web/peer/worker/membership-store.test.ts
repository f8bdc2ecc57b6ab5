import { expect, onTestFinished, test, vi } from 'vitest';
import { hexOf } from '../../../main/util/bytes.ts';
import { createIdentity, identityFromPrivateKey } from '../../../main/peer/keys/identity.ts';
import { Author } from '../../../main/peer/storage/testing/conversation.ts';
import { stored, testGroup } from '../../../main/peer/keys/testing/groups.ts';
import { temporaryFolder } from '../../../main/peer/testing/peers.ts';
import { openLocalStore } from '../../../main/peer/storage/testing/local-store.ts';
import { idOf, messageOf } from '../../../shared/protocol/testing/entries.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import {
  ADMIN_DELETION,
  DELETION,
  encodeValue,
  FILE,
  TEXT,
} from '../../../shared/record/record-types.ts';
import { isErased } from '../../../shared/record/record.ts';
import { HEALTHY } from '../../../shared/recovery/recovery.ts';
import { TAPS_REMEMBERED } from '../../../shared/taps.ts';
import { crypto } from '../platform/crypto.ts';
import type { TreeNode } from '../platform/storage/file-tree.ts';
import { withMembershipBackup } from './membership-store.ts';

const privateKey = new Uint8Array(32).fill(7);
const author = hexOf(crypto.signingKey(privateKey).publicKey);
const METADATA = {
  selfId: 5,
  privateKey,
  name: 'Ben',
  host: '',
  port: 1,
  usesNatTraversal: false,
  createdAt: 1,
};
const GROUP = stored(testGroup);
const epoch = { number: 3, leader: 1 };

const own = (n: number, type = TEXT): Message => ({
  ...messageOf(n, 1),
  author,
  body: Uint8Array.of(type),
});
const entry = (message: Message, seq: number): Entry => ({
  ...message,
  kind: 'message',
  seq,
  epoch,
  hash: new Uint8Array(32),
});

/** A browser whose log is empty at each `load`. */
async function browser({ isAdmitted = true } = {}) {
  const nodes = new Map<string, TreeNode>();
  const saved = vi.fn(() => Promise.resolve());
  const tree = {
    get: (path) => nodes.get(path) ?? null,
    set: (path, node) => void nodes.set(path, node),
    saved,
  };
  const handlers = { persisted: vi.fn(), failed: vi.fn() };
  async function load() {
    const folder = temporaryFolder();
    const open = withMembershipBackup(
      (options) => openLocalStore({ ...options, folder }),
      tree,
      'membership',
    );
    const opened = await open({ folder: '/g', tail: { entries: 9, bytes: 999 }, handlers });
    if (!opened.ok) throw new Error(opened.error.message);
    onTestFinished(() => opened.value.close());
    return opened.value;
  }
  const store = await load();
  await store.saveMetadata(METADATA);
  if (isAdmitted) await store.saveGroup(GROUP, null);
  const write = (...ops) => store.write({ number: 1, ops, urgent: true });
  return { ...handlers, load, nodes, saved, store, write };
}

test('restores the key, the promise, own files, and own messages that are not final', async () => {
  const { load, store, write } = await browser();
  const [final, file, cut, pending] = [own(1), own(2, FILE), own(3), own(4)];
  write({
    kind: 'add-pending',
    messages: [final, file, cut, pending, messageOf(5, 2)],
    at: 'back',
  });
  write({ kind: 'append', entries: [entry(final, 1), entry(file, 2), entry(cut, 3)] });
  write({ kind: 'cut', after: 2 }, { kind: 'append', entries: [entry(messageOf(5, 2), 3)] });
  write({ kind: 'commit', seq: 3 }, { kind: 'promise', epoch }, { kind: 'last-own', id: idOf(4) });
  await store.close();
  expect((await load()).stored).toMatchObject({
    metadata: METADATA,
    group: GROUP,
    durable: { commitIndex: 0, promised: epoch, lastOwn: idOf(4), pending: [file, cut, pending] },
  });
});

test('keeps only the tombstones of own messages that the user or an admin has deleted', async () => {
  const { load, store, write } = await browser();
  const [self, admin] = [identityFromPrivateKey(privateKey), createIdentity()].map(
    (identity) => new Author(GROUP.id, identity),
  );
  const texts = ['one', 'two', 'kept'].map((text) => self.write(TEXT, Buffer.from(text)));
  const deletion = self.write(DELETION, encodeValue(DELETION, { message: texts[0].id }));
  write({ kind: 'add-pending', messages: [...texts, deletion], at: 'back' });
  const content = encodeValue(ADMIN_DELETION, {
    message: texts[1].id,
    by: admin.key,
    additions: [],
  });
  store.erase(admin.write(ADMIN_DELETION, content));
  await store.findIds([]);
  const { pending } = (await load()).stored.durable;
  expect(pending.map(({ body }) => isErased(body))).toEqual([true, true, false, false]);
});

test('restores the receipts of the latest taps, whose messages are gone with the log', async () => {
  const { load, store, write } = await browser();
  const receipts = Array.from({ length: TAPS_REMEMBERED + 1 }, (_, n) => ({
    tap: `tap-${n}`,
    message: idOf(n),
  }));
  write(...receipts.map((receipt) => ({ kind: 'tap', receipt })));
  await store.close();
  expect((await load()).stored.taps).toEqual(receipts.slice(1));
});

test('restores the key of a browser that still waits for its admission', async () => {
  const { load, store } = await browser({ isAdmitted: false });
  await store.close();
  expect((await load()).stored).toEqual({
    metadata: METADATA,
    group: null,
    durable: null,
    recovery: HEALTHY,
  });
});

test('the metadata keep the keys that released versions have stored', async () => {
  const { nodes, store } = await browser();
  await store.close();
  const { usesNatTraversal: anywhere, ...others } = METADATA;
  expect(nodes.get('/g/membership').value.metadata).toEqual({ ...others, anywhere });
});

test('acknowledges a message only once the membership is on disk, and forgets a refused one', async () => {
  const { failed, load, persisted, saved, store, write } = await browser();
  saved.mockRejectedValueOnce(new Error('QuotaExceededError'));
  write({ kind: 'add-pending', messages: [own(1)], at: 'back' });
  await store.close();
  expect(failed.mock.calls).toMatchObject([[{ code: 'DISK' }]]);
  expect(persisted).not.toHaveBeenCalled();
  expect((await load()).stored.durable?.pending).toEqual([]);
});
