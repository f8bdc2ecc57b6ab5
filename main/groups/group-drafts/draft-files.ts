/**
 * Stores draft attachments in the group's `drafts` folder: `KEY.json` holds a file's metadata, and `KEY` its bytes.
 * They are removed when the file is sent or detached, and with the group's folder.
 */
import { files } from '#platform/files';
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import {
  type DraftFile,
  draftFile,
  type StoredDraftFile,
} from '../../../shared/ipc/draft-files.ts';
import type { Handlers, SYSTEM_REQUESTS } from '../../../shared/ipc/requests.ts';
import type { SettingsStore } from '../settings/settings-store.ts';
import * as v from 'valibot';

const schema = v.object(draftFile);

type DraftFileHandlers = Pick<
  Handlers<typeof SYSTEM_REQUESTS>,
  'addToDraftFile' | 'dropDraftFile' | 'getDraftFiles' | 'saveDraftFile' | 'readDraftFile'
>;

export function createDraftFiles(
  groups: Pick<SettingsStore, 'folderOf' | 'group' | 'groups'>,
): DraftFileHandlers {
  let queue: Promise<unknown> = Promise.resolve();

  /** Serialises requests. Returns `fallback` for an unknown group, and on any disk error. */
  function enqueue<Value>(
    ref: GroupRef,
    fallback: Value,
    work: (folder: string) => Promise<Value>,
  ): Promise<Value> {
    const folder = files.join(groups.folderOf(ref), 'drafts');
    const done = queue
      .then(() => (groups.group(ref) === null ? fallback : work(folder)))
      .catch(() => fallback);
    queue = done;
    return done;
  }

  return {
    saveDraftFile: ({ group, ...file }) =>
      enqueue(group, false, (folder) => writeMetadata(folder, file)),
    addToDraftFile: ({ bytes, group, key }) =>
      enqueue(group, false, (folder) => append(folder, key, bytes)),
    readDraftFile: ({ at, group, key }) =>
      enqueue(group, null, (folder) => readPiece(files.join(folder, String(key)), at)),
    dropDraftFile: ({ group, key }) =>
      enqueue(group, null, async (folder) => {
        for (const name of [`${key}.json`, String(key)]) await remove(files.join(folder, name));
        return null;
      }),
    getDraftFiles: async () => {
      const lists = groups
        .groups()
        .map(({ ref }) => enqueue(ref, [], (folder) => listAndCleanUp(folder, ref)));
      return (await Promise.all(lists)).flat().sort((a, b) => a.key - b.key);
    },
  };
}

async function writeMetadata(folder: string, file: DraftFile): Promise<boolean> {
  // Not recursive, which would recreate the folder of a group that is being deleted.
  await files.makeFolder(folder, { parents: false }).catch(() => undefined);
  await files.writeAtomically(files.join(folder, `${file.key}.json`), JSON.stringify(file));
  return true;
}

async function readMetadata(folder: string, key: number): Promise<DraftFile> {
  const text = await files.readText(files.join(folder, `${key}.json`));
  return v.parse(schema, JSON.parse(text));
}

async function append(folder: string, key: number, bytes: Uint8Array): Promise<boolean> {
  const { size } = await readMetadata(folder, key);
  const free = await files.freeBytes(folder);
  const file = await files.open(files.join(folder, String(key)), 'append');
  try {
    const missing = size - (await file.size());
    if (bytes.length > missing || free - missing < files.reserveBytes) return false;
    await file.append(bytes);
    if (bytes.length === missing) await file.sync();
    return true;
  } finally {
    await file.close();
  }
}

async function readPiece(path: string, at: number): Promise<Uint8Array | null> {
  const file = await files.open(path, 'read');
  try {
    const piece = new Uint8Array(FILE_CHUNK_BYTES);
    return piece.slice(0, await file.read(piece, at));
  } finally {
    await file.close();
  }
}

/** Also removes what a crash has left: partial copies, and bytes without readable metadata. */
async function listAndCleanUp(folder: string, ref: GroupRef): Promise<StoredDraftFile[]> {
  const names = (await files.list(folder)).map(({ name }) => name);
  const stored: StoredDraftFile[] = [];
  for (const name of names.filter((candidate) => /^\d+\.json$/.test(candidate))) {
    const key = Number.parseInt(name);
    const file = await readMetadata(folder, key).catch(() => null);
    const { size } = await files.stat(files.join(folder, String(key))).catch(() => ({ size: 0 }));
    if (file !== null) stored.push({ ...file, group: ref, isWhole: size === file.size });
  }
  const kept = new Set(
    stored.flatMap(({ isWhole, key }) => [`${key}.json`, ...(isWhole ? [String(key)] : [])]),
  );
  for (const name of names.filter((candidate) => !kept.has(candidate)))
    await remove(files.join(folder, name));
  return stored;
}

/** A best-effort delete. A file that another program has locked stays until the next start. */
async function remove(path: string): Promise<void> {
  await files.remove(path).catch(() => undefined);
}
