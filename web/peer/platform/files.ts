/** `Files` in a browser: names and small documents are in the file tree, and the files' bytes in the blob storage. */
import type {
  Files,
  JsonDocuments,
  OpenFile,
  OpenMode,
} from '../../../main/peer/platform/files.ts';
import { fileError, type FileNode, type FileTree } from './storage/file-tree.ts';
import { mounted } from './storage/mount.ts';

/** Free space to assume where the browser gives no estimate, as on plain http. A write beyond the real quota fails cleanly. */
const UNKNOWN_FREE_BYTES = 512 * 1024 ** 2;

function join(...segments: string[]): string {
  const names: string[] = [];
  for (const name of segments.join('/').split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}

function nodeFor(path: string, mode: OpenMode): FileNode {
  const { tree } = mounted();
  const exists = tree.get(path) !== null;
  if (mode === 'create' && exists) throw fileError('EEXIST', path);
  return exists || mode === 'read' || mode === 'update'
    ? tree.file(path)
    : tree.create(path, 'blob');
}

/** A copy of a closed database or of its WAL; null if the path names neither. */
function databaseBytes(path: string): Promise<Uint8Array> | Uint8Array | null {
  const { databases, tree } = mounted();
  const node = tree.get(path.replace(/-wal$/, ''));
  if (node?.kind !== 'database') return null;
  return path.endsWith('-wal') ? databases.walOf(node.id) : databases.bytesOf(node.id);
}

function readOnlyFile(path: string, bytes: Uint8Array): OpenFile {
  const refuse = (): Promise<never> => Promise.reject(fileError('EBADF', path));
  return {
    read(into, at) {
      const part = bytes.subarray(at, at + into.length);
      into.set(part);
      return Promise.resolve(part.length);
    },
    size: () => Promise.resolve(bytes.length),
    write: refuse,
    append: refuse,
    sync: refuse,
    close: () => Promise.resolve(),
  };
}

async function open(path: string, mode: OpenMode): Promise<OpenFile> {
  const copy = mode === 'read' ? databaseBytes(path) : null;
  if (copy !== null) return readOnlyFile(path, await copy);
  const { blobs, tree } = mounted();
  const node = nodeFor(path, mode);
  const blob = await blobs.open(node.id);
  const write = async (bytes: Uint8Array, at: number): Promise<void> => {
    await blob.write(bytes, at);
    tree.trackWrite(node);
  };
  return {
    ...blob,
    write,
    append: async (bytes) => write(bytes, await blob.size()),
    async sync() {
      await blob.sync();
      await tree.saved();
    },
  };
}

/** Runs `work` on a file, and then closes it. */
async function withFile<File extends Pick<OpenFile, 'close'>, Value>(
  opening: Promise<File>,
  work: (file: File) => Promise<Value>,
): Promise<Value> {
  const file = await opening;
  try {
    return await work(file);
  } finally {
    await file.close();
  }
}

function read(path: string): Promise<Uint8Array> {
  return withFile(open(path, 'read'), async (file) => {
    const bytes = new Uint8Array(await file.size());
    return bytes.subarray(0, await file.read(bytes, 0));
  });
}

/** The name points to the new bytes only once all of them are stored. */
async function replace(path: string, bytes: Uint8Array): Promise<void> {
  const { blobs, tree } = mounted();
  const node = tree.newNode('blob');
  await withFile(blobs.open(node.id), async (blob) => {
    await blob.write(bytes, 0);
    await blob.sync();
  });
  tree.set(path, node);
  await tree.saved();
}

/** Runs a synchronous change of the tree, and resolves when it is durable. */
async function change(work: (tree: FileTree) => void): Promise<void> {
  const { tree } = mounted();
  work(tree);
  await tree.saved();
}

/** A write is durable shortly after it returns: the worker delays its messages to the page until then. */
const documents: JsonDocuments = {
  makeFolder: (folder) => mounted().tree.makeFolders(folder),
  read(path) {
    const node = mounted().tree.get(path);
    return node?.kind === 'document' ? String(node.value) : null;
  },
  write: (path, value) => mounted().tree.set(path, { kind: 'document', value }),
  rename: (from, to) => mounted().tree.rename(from, to),
  remove: (path) => mounted().tree.remove(path),
  removeLeftover: () => undefined,
  whenDurable: () =>
    mounted()
      .tree.saved()
      .then(
        () => true,
        () => false,
      ),
};

export const files: Files = {
  join,
  userFolder: () => '/user',

  open,
  read,
  readText: async (path) => new TextDecoder().decode(await read(path)),
  write: replace,
  writeAtomically: (path, text) => replace(path, new TextEncoder().encode(text)),
  async stat(path) {
    const size = await withFile(open(path, 'read'), (file) => file.size());
    const { id, modifiedAt, writes } = mounted().tree.file(path);
    return { size, modifiedAt, version: `${id} ${writes}` };
  },
  touch: (path, modifiedAt) =>
    change((tree) => tree.set(path, Object.assign(tree.file(path), { modifiedAt }))),
  rename: (from, to) => change((tree) => tree.rename(from, to)),
  remove: (path) =>
    change((tree) => {
      if (tree.get(path)?.kind === 'folder') throw fileError('EISDIR', path);
      tree.remove(path);
    }),

  list: async (folder) => mounted().tree.list(folder),
  makeFolder: (folder, { parents }) =>
    change((tree) => {
      if (parents) tree.makeFolders(folder);
      else if (tree.get(folder) === null) tree.set(folder, { kind: 'folder' });
      else throw fileError('EEXIST', folder);
    }),
  makeSecretFolder: (folder) => change((tree) => tree.makeFolders(folder)),
  removeFolder: (folder) => change((tree) => tree.remove(folder)),
  async freeBytes() {
    const { quota, usage = 0 } = 'storage' in navigator ? await navigator.storage.estimate() : {};
    return quota === undefined ? UNKNOWN_FREE_BYTES : Math.max(0, quota - usage);
  },
  // Less than on the desktop, whose reserve of 1 GiB may exceed a browser's whole quota.
  reserveBytes: 64 * 1024 ** 2,

  documents,
  temporaryCopies: () => null,
};
