/** `Files` on node:fs. */
import * as fs from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Files, OpenFile, OpenMode } from '../peer/platform/files.ts';
import { removeAbandonedParts, writeFileAtomically } from './fs/atomic-write.ts';
import { documents } from './fs/json-documents.ts';
import { makePrivateFolder } from './fs/private-folder.ts';
import { retryWhileBusy } from './fs/retry-busy.ts';
import { TemporaryCopyFolder } from './fs/temporary-copies.ts';
import { userFolder } from './fs/user-folder.ts';

const FILE_MODE = 0o600;
const FOLDER_MODE = 0o700;
const FLAGS = { read: 'r', update: 'r+', create: 'wx', append: 'a' } as const;

async function openFile(path: string, mode: OpenMode): Promise<OpenFile> {
  const file = await fs.open(path, FLAGS[mode], FILE_MODE);
  return {
    read: async (into, at) => (await file.read(into, 0, into.length, at)).bytesRead,
    write: async (bytes, at) => void (await file.write(bytes, 0, bytes.length, at)),
    append: (bytes) => file.appendFile(bytes),
    size: async () => (await file.stat()).size,
    sync: () => file.sync(),
    close: () => file.close(),
  };
}

export const files: Files = {
  join,
  userFolder: () => userFolder(),

  open: openFile,
  read: (path) => fs.readFile(path),
  readText: (path) => fs.readFile(path, 'utf8'),
  write: (path, bytes) => fs.writeFile(path, bytes, { mode: FILE_MODE }),
  async writeAtomically(path, text) {
    await writeFileAtomically(path, [text]);
    // What a crash has left may hold a key that is erased by now.
    await removeAbandonedParts(dirname(path), (await fs.stat(path)).mtimeMs);
  },
  async stat(path) {
    const { ctimeMs, ino, mtimeMs, size } = await fs.stat(path);
    return { size, modifiedAt: mtimeMs, version: `${ino} ${size} ${ctimeMs}` };
  },
  touch: (path, at) => fs.utimes(path, at / 1_000, at / 1_000),
  rename: (from, to) => retryWhileBusy(() => fs.rename(from, to)),
  remove: (path) => retryWhileBusy(() => fs.rm(path, { force: true })),

  async list(folder) {
    const entries = await fs.readdir(folder, { withFileTypes: true });
    return entries.map((entry) => ({ name: entry.name, isFolder: entry.isDirectory() }));
  },
  async makeFolder(folder, { parents }) {
    await fs.mkdir(folder, { recursive: parents, mode: FOLDER_MODE });
  },
  async makeSecretFolder(folder) {
    makePrivateFolder(folder);
    await fs.chmod(folder, FOLDER_MODE);
  },
  removeFolder: (folder) => retryWhileBusy(() => fs.rm(folder, { recursive: true, force: true })),
  async freeBytes(folder) {
    const { bavail, bsize } = await fs.statfs(folder);
    return bavail * bsize;
  },
  reserveBytes: 1024 ** 3,

  documents,
  temporaryCopies: (folder) => new TemporaryCopyFolder(folder),
};
