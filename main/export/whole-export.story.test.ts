/** A ZIP export of real peers: what it fetches, what it names, and what a cancelled one leaves. */
import { FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import { t } from '../../shared/i18n/texts.ts';
import { must } from '../../shared/util/assert.ts';
import { ok } from '../../shared/util/result.ts';
import { exportAs } from '../cli/commands/export.ts';
import { openSettingsStore } from '../groups/settings/settings-store.ts';
import { createGroupFixture } from '../groups/testing/group-fixture.ts';
import { openPeer, type Peer } from '../peer/assembly/peer.ts';
import {
  finalAt,
  joinPeer,
  NO_INVITES,
  SILENT,
  startPeer,
  temporaryFolder,
  until,
} from '../peer/testing/peers.ts';
import { writeFileAtomically } from '../platform/fs/atomic-write.ts';
import { ExportRunner } from './export-task.ts';
import { exportGroup } from './group-source.ts';
import { unzipped } from './testing/unzipped.ts';
import { saveWholeExport } from './whole-export.ts';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

async function send(peer: Peer, name: string, content = name): Promise<string> {
  const intake = must(await peer.files.startImport(), 'the group is open');
  const bytes = Buffer.from(content);
  for (let at = 0; at < bytes.length; at += FILE_CHUNK_BYTES)
    await intake.add(bytes.subarray(at, at + FILE_CHUNK_BYTES));
  const file = { media: 'file', width: 0, height: 0, thumbnail: new Uint8Array(0) } as const;
  const sent = { ...file, name, size: bytes.length, digest: await intake.end() };
  return finalAt(peer, peer.messages.sendFile(sent, { text: '' }));
}

/** Flips a bit in the last chunk of a stored file. */
function damage(data: string, peer: Peer, message: string): void {
  const path = join(data, 'files.noindex', peer.files.stateOf(message).digest);
  const bytes = readFileSync(path);
  bytes[bytes.length - 1] ^= 1;
  writeFileSync(path, bytes);
}

async function contentsOf(path: string) {
  const { 'index.html': page, ...files } = await unzipped(readFileSync(path));
  const texts = Object.entries(files).map(([name, bytes]) => [name, bytes.toString()]);
  return { page: page.toString(), files: Object.fromEntries(texts) };
}

/** Ada's app, in a group with Ben. */
async function lab() {
  const store = openSettingsStore(temporaryFolder(), SILENT);
  const { manager, controller } = createGroupFixture(
    (options, onEvent) => openPeer({ ...options, inviteStore: NO_INVITES }, onEvent),
    store,
  );
  onTestFinished(async () => {
    await manager.shutDown();
    store.flush();
  });
  const form = { id: 1, name: 'Ada', host: '127.0.0.1', port: 0, groupName: 'Lab' };
  await controller.startScreen.startGroup(form);
  const ref = controller.selected ?? '';
  const open = await until(() => must(manager.get(ref)?.openGroup, 'the group is open'));
  const ada = await open.peerHandle.whenRunning();
  const ben = await joinPeer(2, ada);
  const [folder, target, runner] = [store.folderOf(ref), temporaryFolder(), new ExportRunner()];
  const path = join(target, 'Lab.zip');
  return {
    ada,
    ben,
    folder,
    target,
    path,
    /** Ben sends a file, and Ada gets it. */
    receive: async (name: string, content?: string): Promise<string> => {
      const message = await finalAt(ada, await send(ben.peer, name, content));
      const isHere = () => open.files.completeFile(message) !== null;
      await until(async () =>
        expect([await open.queries.fileOf(message), isHere()]).toEqual([expect.anything(), true]),
      );
      return message;
    },
    start: (onWriting = (): unknown => undefined) =>
      runner.run(ref, (task) =>
        exportGroup({ session: manager.get(ref), folder }, task, (source) =>
          saveWholeExport(source, task, async (chunks) => {
            onWriting();
            await writeFileAtomically(path, chunks);
            return ok(path);
          }),
        ),
      ),
    choose: (choice) => runner.choose(ref, choice),
    untilProgress: (progress) =>
      until(() => expect(runner.progressOf(ref)).toMatchObject(progress)),
  };
}

test('an export fetches evicted and damaged files, and omits deleted and hidden ones', async () => {
  const { ada, ben, folder, path, receive, start } = await lab();
  const long = 'x'.repeat(FILE_CHUNK_BYTES + 9);
  await ada.files.evict(await receive('evicted.txt'), true);
  damage(folder, ada, await receive('damaged.txt', long));
  await finalAt(ada, ben.peer.messages.deleteMessage({ message: await receive('deleted.txt') }));
  await finalAt(
    ada,
    ada.messages.hideMessage({ message: await receive('hidden.txt'), isHidden: true }),
  );
  await receive('Trip.chat-archive.txt');
  expect(await start()).toEqual(ok(path));
  const { files, page } = await contentsOf(path);
  expect(files).toEqual({
    'files/evicted.txt': 'evicted.txt',
    'files/damaged.txt': long,
    'files/Trip.chat-archive.txt': 'Trip.chat-archive.txt',
  });
  expect(page).not.toMatch(/deleted\.txt|hidden\.txt|class="missing"/);
});

test('it names what nobody online has, saves without it, and gets it at another try', async () => {
  const { ada, ben, choose, path, receive, start, target, untilProgress } = await lab();
  await receive('here.txt');
  const away = await receive('away.txt');
  await ada.files.evict(away, true);
  await ben.peer.close();
  const question = { step: 'asking', count: 1, missing: [{ name: 'away.txt' }], canRetry: true };

  const first = start();
  await untilProgress(question);
  expect(readdirSync(target)).toEqual([]);
  choose('save-anyway');
  expect(await first).toEqual(ok(path));
  const { files, page } = await contentsOf(path);
  expect(Object.keys(files)).toEqual(['files/here.txt']);
  expect(page.split('away.txt')[1]).toContain(t.exported.missing);
  expect(ada.files.stateOf(away)).toMatchObject({ isWanted: false, isHeldBack: true });

  const second = start();
  await untilProgress({ step: 'fetching' });
  choose('skip');
  await untilProgress(question);
  await startPeer(2, { data: ben.data });
  choose('retry');
  expect(await second).toEqual(ok(path));
  expect((await contentsOf(path)).files['files/away.txt']).toBe('away.txt');
});

test('a cancelled export keeps the earlier file, at each step', async () => {
  const { ada, ben, choose, path, receive, start, target, untilProgress } = await lab();
  const message = await receive('plan.txt');
  writeFileSync(path, 'earlier');
  expect(await start(() => choose('cancel'))).toEqual(ok(null));
  await ada.files.evict(message, true);
  await ben.peer.close();
  for (const step of ['fetching', 'asking']) {
    const running = start();
    await untilProgress({ step });
    choose('cancel');
    expect(await running).toEqual(ok(null));
    expect(ada.files.stateOf(message).isWanted).toBe(false);
  }
  expect([readdirSync(target), readFileSync(path, 'utf8')]).toEqual([['Lab.zip'], 'earlier']);
});

test('the command exports a closed folder, and names the file that is damaged there', async () => {
  const { data, peer } = await startPeer(1);
  await send(peer, 'whole.txt');
  await send(peer, 'empty.txt', '');
  damage(data, peer, await send(peer, 'damaged.txt', 'x'.repeat(FILE_CHUNK_BYTES + 9)));
  await peer.close();
  const path = join(temporaryFolder(), 'chat.ZIP');
  const { code, note } = await exportAs([path, '--data', data]);
  expect([code, note?.match(/\w+\.txt/g)]).toEqual([0, ['damaged.txt']]);
  expect((await contentsOf(path)).files).toEqual({
    'files/whole.txt': 'whole.txt',
    'files/empty.txt': '',
  });
});
