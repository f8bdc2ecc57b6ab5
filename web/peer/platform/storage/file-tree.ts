/**
 * The names of all folders, files, databases and documents: in memory for synchronous access, and written behind to
 * IndexedDB and a mirror. Changes made in one task are stored in one transaction. Content is stored under ids, because OPFS cannot
 * rename a folder, and plain http has no OPFS.
 */
import type { FolderEntry } from '../../../../main/peer/platform/files.ts';
import { crypto } from '../crypto.ts';
import { type LeasedDatabase, resultOf } from './indexed-db.ts';
import { erasableForm, nodeIn, type StoredNode } from './stored-node.ts';

/** A node whose content lies outside the tree. */
export interface FileNode {
  readonly kind: 'blob' | 'database';
  readonly id: string;
  modifiedAt: number;
  /** Counts writes, so that a reader notices a change. */
  writes: number;
}

export type TreeNode =
  | { readonly kind: 'folder' }
  /** `holdsText`: the value has something that the user has typed, which must stay in no file once it is replaced. */
  | { readonly kind: 'document'; readonly value: unknown; readonly holdsText?: boolean }
  | FileNode;

/** A null node removes the path. */
export type TreeChange = readonly [path: string, node: TreeNode | null];

/** See tree-mirror.ts. */
interface Mirror {
  readonly read: () => ReadonlyMap<string, TreeNode>;
  readonly replace: (nodes: ReadonlyMap<string, TreeNode>) => void;
  readonly write: (changes: readonly TreeChange[]) => void;
}

export function fileError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code });
}

/** Paths are absolute and normalised. The root folder is the empty string. */
function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}

export class FileTree {
  /** Called when no persisted path refers to this content any more. */
  onUnlinked: (node: FileNode) => void = () => undefined;
  /** Called when saves begin to fail, and when they succeed again. Writers of documents don't await the save, so they see no error. */
  onSavingChanged: () => void = () => undefined;
  readonly #db: LeasedDatabase;
  readonly #nodes: Map<string, TreeNode>;
  /** The paths whose nodes IndexedDB could not read. */
  readonly #unread: string[] = [];
  /** The paths whose nodes differ from the stored ones. */
  readonly #dirty = new Set<string>();
  readonly #unlinked: FileNode[] = [];
  #mirror: Mirror | null = null;
  /** The latest transaction. */
  #saving: Promise<void> = Promise.resolve();
  /** True while a save is queued; new changes join it. */
  #isCollecting = false;
  #isFailing = false;

  private constructor(db: LeasedDatabase, nodes: Map<string, TreeNode>) {
    this.#db = db;
    this.#nodes = nodes;
  }

  static async load(db: LeasedDatabase): Promise<FileTree> {
    const [paths, stored] = await db.read('tree', (store) =>
      Promise.all([resultOf(store.getAllKeys()), resultOf(store.getAll())]),
    );
    const nodes = await Promise.all((stored as StoredNode[]).map(nodeIn));
    const tree = new FileTree(db, new Map());
    for (const [index, path] of (paths as string[]).entries()) {
      const node = nodes[index];
      if (node) tree.#nodes.set(path, node);
      else tree.#unread.push(path);
    }
    return tree;
  }

  /** Replaces all nodes. */
  restore(nodes: ReadonlyMap<string, TreeNode>): void {
    for (const path of [...this.#nodes.keys(), ...nodes.keys()]) this.#changed(path);
    this.#nodes.clear();
    for (const [path, node] of nodes) this.#nodes.set(path, node);
  }

  /** Takes the unread nodes from the mirror, and brings it up to date. From then on a change counts as saved only when both stores have it. */
  mirrorTo(mirror: Mirror): void {
    const mirrored = this.#unread.length > 0 ? mirror.read() : null;
    for (const path of this.#unread) {
      const node = mirrored?.get(path);
      if (node !== undefined) this.#nodes.set(path, node);
      this.#changed(path);
    }
    mirror.replace(this.#nodes);
    this.#mirror = mirror;
  }

  get(path: string): TreeNode | null {
    return this.#nodes.get(path) ?? null;
  }

  /** Throws ENOENT unless the path names a blob or a database. */
  file(path: string): FileNode {
    const node = this.get(path);
    if (node === null || !('id' in node)) throw fileError('ENOENT', path);
    return node;
  }

  /** The ids of all content of one kind below a folder. */
  ids(kind: FileNode['kind'], root = ''): ReadonlySet<string> {
    return new Set(this.#subtree(root).flatMap(([, node]) => (node.kind === kind ? node.id : [])));
  }

  /** Whether there is a document anywhere below a folder. */
  hasDocuments(root: string): boolean {
    return this.#subtree(root).some(([, node]) => node.kind === 'document');
  }

  list(folder: string): FolderEntry[] {
    this.#requireFolder(folder);
    return [...this.#nodes]
      .filter(([path]) => parentOf(path) === folder)
      .map(([path, { kind }]) => ({
        name: path.slice(folder.length + 1),
        isFolder: kind === 'folder',
      }));
  }

  newNode(kind: FileNode['kind']): FileNode {
    return { kind, id: crypto.randomUuid(), modifiedAt: Date.now(), writes: 0 };
  }

  create(path: string, kind: FileNode['kind']): FileNode {
    const node = this.newNode(kind);
    this.set(path, node);
    return node;
  }

  /** Updates the node in memory only. Storing it would cost a transaction for each chunk of a file. */
  trackWrite(node: FileNode): void {
    node.writes += 1;
    node.modifiedAt = Date.now();
  }

  set(path: string, node: TreeNode): void {
    this.#requireFolder(parentOf(path));
    const before = this.get(path);
    if (before !== null && before !== node && 'id' in before) this.#unlinked.push(before);
    this.#nodes.set(path, node);
    this.#changed(path);
  }

  makeFolders(folder: string): void {
    if (folder === '' || this.get(folder) !== null) return;
    this.makeFolders(parentOf(folder));
    this.set(folder, { kind: 'folder' });
  }

  rename(from: string, to: string): void {
    if (this.get(from) === null) throw fileError('ENOENT', from);
    for (const [path, node] of this.#subtree(from)) {
      this.set(to + path.slice(from.length), node);
      this.#nodes.delete(path);
      this.#changed(path);
    }
  }

  /** Recursive. A missing path is no error. */
  remove(root: string): void {
    for (const [path, node] of this.#subtree(root)) {
      if ('id' in node) this.#unlinked.push(node);
      this.#nodes.delete(path);
      this.#changed(path);
    }
  }

  /** Removes the names of all blobs but these. */
  retainBlobs(ids: ReadonlySet<string>): void {
    for (const [path, node] of this.#nodes) {
      if (node.kind !== 'blob' || ids.has(node.id)) continue;
      this.#nodes.delete(path);
      this.#changed(path);
    }
  }

  /** Resolves when all changes so far are on disk. If it rejects, the next transaction tries them again. */
  saved(): Promise<void> {
    if (this.#dirty.size > 0) this.#schedule();
    return this.#saving;
  }

  /** Parents come before their children. */
  #subtree(root: string): [string, TreeNode][] {
    const node = this.get(root);
    if (node !== null && node.kind !== 'folder') return [[root, node]];
    return [...this.#nodes]
      .filter(([path]) => path === root || path.startsWith(`${root}/`))
      .sort(([a], [b]) => a.length - b.length);
  }

  #requireFolder(path: string): void {
    if (path !== '' && this.get(path)?.kind !== 'folder') throw fileError('ENOENT', path);
  }

  #changed(path: string): void {
    this.#dirty.add(path);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isCollecting) return;
    this.#isCollecting = true;
    const save = (): Promise<void> => this.#save();
    this.#saving = this.#saving.then(save, save);
    // Avoids an unhandled rejection. Callers of `saved` still get the error.
    this.#saving.catch(() => undefined);
  }

  async #save(): Promise<void> {
    this.#isCollecting = false;
    const changes = [...this.#dirty].map((path) => [path, this.get(path)] as const);
    const unlinked = this.#unlinked.splice(0);
    this.#dirty.clear();
    try {
      await this.#write(changes);
    } catch (error) {
      for (const [path] of changes) this.#dirty.add(path);
      this.#unlinked.push(...unlinked);
      if (!this.#isFailing) this.onSavingChanged();
      this.#isFailing = true;
      throw error;
    }
    if (this.#isFailing) this.onSavingChanged();
    this.#isFailing = false;
    for (const node of unlinked) this.onUnlinked(node);
  }

  /** Writes to each store even if the other fails, since either may be the one that survives. */
  async #write(changes: readonly TreeChange[]): Promise<void> {
    try {
      this.#mirror?.write(changes);
    } finally {
      await this.#db.write('tree', (store) => {
        for (const [path, node] of changes) {
          if (node === null) store.delete(path);
          // A `Blob` needs the mirror behind it. Private tabs of Safari, which have no mirror, also refuse one.
          else store.put(this.#mirror === null ? node : erasableForm(node), path);
        }
      });
    }
  }
}
