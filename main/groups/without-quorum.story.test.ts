/** Deletions and hidings take effect everywhere before they are final. */
import { must } from '../../shared/util/assert.ts';
import { exportAs } from '../cli/commands/export.ts';
import { verifyFile } from '../cli/commands/verify.ts';
import { plainTextOf } from '../export/plain-text.ts';
import { openPeer } from '../peer/assembly/peer.ts';
import {
  finalAt,
  joinPeer,
  NO_INVITES,
  SILENT,
  startPeer,
  temporaryFolder,
  until,
  valueOf,
} from '../peer/testing/peers.ts';
import { openSettingsStore } from './settings/settings-store.ts';
import { createGroupFixture } from './testing/group-fixture.ts';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';

function appAt(root: string) {
  const store = openSettingsStore(root, SILENT);
  const { manager, controller } = createGroupFixture(
    (options, onEvent) => openPeer({ ...options, inviteStore: NO_INVITES }, onEvent),
    store,
  );
  const close = async (): Promise<void> => {
    await manager.shutDown();
    store.flush();
  };
  onTestFinished(close);
  return { close, store, manager, controller };
}

/**
 * The founder's app in a group of two, with a message, an edit of it and a reply. The other member then goes offline.
 */
async function leftAlone(writer: 'Ada' | 'Ben' = 'Ada') {
  const root = temporaryFolder();
  const { close, store, manager, controller } = appAt(root);
  await controller.startScreen.startGroup({
    id: 1,
    name: 'Ada',
    host: '127.0.0.1',
    port: 0,
    groupName: 'Lab',
  });
  const ref = controller.selected ?? '';
  const ada = await until(() => must(manager.get(ref)?.openGroup, 'the group is open'));
  const node = await ada.peerHandle.whenRunning();
  const { data: benData, peer: ben } = await joinPeer(2, node);
  const { messages } = writer === 'Ada' ? node : ben;
  const message = await finalAt(node, messages.sendText({ text: 'under the quincetree' }));
  await finalAt(node, messages.editMessage({ message, text: 'under the quincebush' }));
  await finalAt(node, node.messages.sendText({ text: 'Which quince?', replyTo: message }));
  const found = async (query: string): Promise<readonly string[]> => {
    const { hits } = await ada.queries.search({ query, before: null, limit: 10 });
    return hits.map(({ row }) => (row.kind === 'text' ? row.text : row.kind));
  };
  await until(async () => expect(await found('quince')).toHaveLength(2));
  const [row] = await ada.queries.findMessages({ messages: [message] });
  await ben.close();
  await until(() => expect(node.status().established).toBe(false));
  const exported = async (): Promise<string> =>
    text(plainTextOf(valueOf(await ada.queries.exportSource('Lab', () => undefined))));
  const folder = store.folderOf(ref);
  const settings = (): string => readFileSync(join(root, 'user.db'), 'utf8');
  return {
    benData,
    store,
    ref,
    root,
    settings,
    controller,
    close,
    exported,
    folder,
    found,
    message,
    node,
    number: `#${row?.seq}`,
  };
}

const SECRET = /quince(tree|bush)/;

test('a deletion that is not final takes the text out of search, exports and all files', async () => {
  const { close, exported, folder, found, message, node, number } = await leftAlone();
  const deletion = valueOf(await node.messages.deleteMessage({ message }));
  expect(await found('quince')).toEqual(['Which quince?']);
  expect(await found(number)).toEqual(['erased']);
  expect(await exported()).not.toMatch(SECRET);
  expect(node.history.pending().map(({ id }) => id)).toContain(deletion);
  await close();
  const files = readdirSync(folder, { withFileTypes: true }).filter((one) => one.isFile());
  expect(files.map(({ name }) => name)).toContain('view.db');
  const holding = files.filter(({ name }) =>
    SECRET.test(readFileSync(join(folder, name), 'latin1')),
  );
  expect(holding).toEqual([]);
});

test('an admin’s deletion takes the text out of search and exports at once, and out of all files once it is final', async () => {
  const { benData, close, exported, folder, found, message, node } = await leftAlone('Ben');
  const holders = (): readonly string[] =>
    readdirSync(folder, { withFileTypes: true })
      .filter((one) => one.isFile() && SECRET.test(readFileSync(join(folder, one.name), 'latin1')))
      .map(({ name }) => name);
  const deletion = valueOf(await node.messages.deleteMessage({ message }));
  expect(await found('quince')).toEqual(['Which quince?']);
  expect(await exported()).toContain('Deleted by Ada.');
  expect(await exported()).not.toMatch(SECRET);
  expect(await node.history.isErased(message)).toBe(false);
  await startPeer(2, { data: benData });
  await finalAt(node, deletion);
  await until(() => expect(holders()).toEqual([]));
  expect(await exported()).toContain('Deleted by Ada.');
  await close();
  // The command builds its rows from the tombstone.
  const [page, json] = ['Lab.html', 'Lab.json'].map((name) => join(temporaryFolder(), name));
  for (const file of [page, json])
    expect(await exportAs([file, '--data', folder])).toMatchObject({ code: 0 });
  expect(readFileSync(page, 'utf8')).toContain('Deleted by Ada.');
  expect(await verifyFile(json)).toMatchObject({ code: 0 });
});

test('the window’s copy of a pending text goes with its deletion', async () => {
  const { controller, node, ref: group } = await leftAlone();
  const shown = async () => JSON.stringify((await controller.getSnapshot({ group })).pending);
  const message = valueOf(await node.messages.sendText({ text: 'a passing thought' }));
  expect(await shown()).toContain('a passing thought');
  valueOf(await node.messages.deleteMessage({ message }));
  expect(await shown()).not.toContain('a passing thought');
});

test('a projection that missed such a deletion applies it at the next start', async () => {
  const { close, folder, message, ref, root } = await leftAlone();
  await close();
  const { peer } = await startPeer(1, { data: folder });
  valueOf(await peer.messages.deleteMessage({ message }));
  await peer.close();
  const view = (): string => readFileSync(join(folder, 'view.db'), 'latin1');
  expect(view()).toMatch(SECRET);
  const again = appAt(root);
  await again.manager.openAll();
  await until(() => expect(again.manager.get(ref)?.phase.kind).toBe('open'));
  await again.close();
  expect(view()).not.toMatch(SECRET);
});

test('a deletion removes the drafts that edit its message, in every topic', async () => {
  const { store, message, node, ref: group, settings, controller } = await leftAlone();
  const waiting = valueOf(await node.messages.sendText({ text: 'not final' }));
  const edit = (of: string, typed: string) =>
    ({ kind: 'edit', message: of, text: '', typed }) as const;
  const [trip, food] = ['aa'.repeat(8), 'bb'.repeat(8)];
  controller.drafts.saveDraftTarget({
    group,
    draftTarget: edit(message, 'under the quincetree!'),
  });
  controller.drafts.saveDraftTarget({
    group,
    draftTarget: edit(message, 'under the quincebush!'),
    topic: trip,
  });
  controller.drafts.saveDraftTarget({
    group,
    draftTarget: edit(waiting, 'still not final'),
    topic: food,
  });
  controller.drafts.saveDraft({ group, text: 'a new message' });
  store.flush();
  expect(settings()).toMatch(SECRET);
  valueOf(await node.messages.deleteMessage({ message }));
  await until(() => expect(settings()).not.toMatch(SECRET));
  expect(settings()).toContain('still not final');
  valueOf(await node.messages.deleteMessage({ message: waiting }));
  await until(() => expect(settings()).not.toContain('still not final'));
  // A draft left by a crash is removed before the renderer gets it.
  store.saveDraftTarget(group, edit(message, 'under the quincetree!'));
  expect(await controller.getSnapshot({ group })).toMatchObject({
    draftTarget: null,
    draft: 'a new message',
  });
});

test('a hiding that is not final keeps the text out of search and exports until it is undone', async () => {
  const { close, exported, folder, found, message, node, number } = await leftAlone();
  for (const isHidden of [true, false, true]) {
    valueOf(await node.messages.hideMessage({ message, isHidden }));
    const shown = isHidden ? [] : ['under the quincebush'];
    expect(await found('quince')).toEqual(['Which quince?', ...shown]);
    expect(await found(number)).toEqual(isHidden ? ['hidden'] : shown);
    expect(SECRET.test(await exported())).toBe(!isHidden);
  }
  await close();
  const file = join(temporaryFolder(), 'Lab.html');
  expect(await exportAs([file, '--data', folder])).toMatchObject({ code: 0 });
  expect(readFileSync(file, 'utf8')).toContain('Which quince?');
  expect(readFileSync(file, 'utf8')).not.toMatch(SECRET);
});
