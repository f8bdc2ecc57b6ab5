/** Storage of draft attachments. */
import type { GroupSettings } from '../settings/settings-schema.ts';
import { createDraftFiles } from './draft-files.ts';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';

const group = 'club';
const photo = { group, key: 10, name: 'a.jpg', type: '', size: 3, isUnchanged: false, wave: null };

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'lockstep-draft-files-'));
  mkdirSync(join(root, group));
});

afterEach(() => rmSync(root, { recursive: true }));

function start() {
  const record = { ref: group } as GroupSettings;
  return createDraftFiles({
    folderOf: (ref) => join(root, ref),
    group: (ref) => (ref === group ? record : null),
    groups: () => [record],
  });
}

const names = () => readdirSync(join(root, group, 'drafts')).toSorted();

test('attachments are restored in order with their bytes, and dropping them leaves no files', async () => {
  const files = start();
  const voice = { ...photo, key: 9, size: 0, topic: 'aa'.repeat(8), wave: [1, 2] };
  void files.saveDraftFile(photo);
  void files.saveDraftFile(voice);
  void files.addToDraftFile({ group, key: 10, bytes: Uint8Array.of(7, 8) });
  await files.addToDraftFile({ group, key: 10, bytes: Uint8Array.of(9) });
  const again = start();
  expect(await again.getDraftFiles({})).toEqual([
    { ...voice, isWhole: true },
    { ...photo, isWhole: true },
  ]);
  expect(await again.readDraftFile({ group, key: 10, at: 1 })).toEqual(Uint8Array.of(8, 9));
  for (const key of [9, 10]) await again.dropDraftFile({ group, key });
  expect(await again.addToDraftFile({ group, key: 10, bytes: Uint8Array.of(1) })).toBe(false);
  expect(names()).toEqual([]);
});

test('a partial copy retains only its name, and bytes without metadata are removed', async () => {
  const files = start();
  await files.saveDraftFile(photo);
  await files.addToDraftFile({ group, key: 10, bytes: Uint8Array.of(7) });
  for (const name of ['11', '11.json', '12']) writeFileSync(join(root, group, 'drafts', name), '{');
  expect(await start().getDraftFiles({})).toEqual([{ ...photo, isWhole: false }]);
  expect(names()).toEqual(['10.json']);
});

test('nothing is stored beyond the declared size, for an unknown group, or for one that was left', async () => {
  const files = start();
  await files.saveDraftFile(photo);
  expect(await files.addToDraftFile({ group, key: 10, bytes: new Uint8Array(4) })).toBe(false);
  mkdirSync(join(root, 'other'));
  expect(await files.saveDraftFile({ ...photo, group: 'other' })).toBe(false);
  rmSync(join(root, group), { recursive: true });
  expect(await files.saveDraftFile(photo)).toBe(false);
  expect(existsSync(join(root, group))).toBe(false);
});
