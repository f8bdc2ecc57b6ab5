/** `Rows` in a browser: each is a document of the file tree, which stores the changes of one task in one transaction, and mirrors them. */
import type { Row, RowChange, Rows } from '../../../main/peer/platform/rows.ts';
import { TEXT_TABLES } from '../../../main/groups/store/text-tables.ts';
import { files } from './files.ts';
import { mounted } from './storage/mount.ts';

function folderOfRows(folder: string): string {
  return files.join(folder, 'user');
}

/** JSON without a slash. */
function nameOf(table: string, key: string): string {
  return JSON.stringify([table, key]).replaceAll('/', String.raw`\u002f`);
}

function commit(folder: string, changes: readonly RowChange[]): boolean {
  const [{ tree }, parent] = [mounted(), folderOfRows(folder)];
  if (tree.get(parent) === null) return false;
  for (const [table, key, value] of changes) {
    const path = `${parent}/${nameOf(table, key)}`;
    if (value === null) tree.remove(path);
    else tree.set(path, { kind: 'document', value, holdsText: TEXT_TABLES.has(table) });
  }
  return true;
}

export const rows: Rows = {
  read(folder) {
    const [{ tree }, parent] = [mounted(), folderOfRows(folder)];
    if (tree.get(parent) === null) return null;
    const rowOf = ({ name }: { name: string }): Row => [
      ...(JSON.parse(name) as [table: string, key: string]),
      files.documents.read(`${parent}/${name}`) ?? '',
    ];
    return { rows: tree.list(parent).map(rowOf), damage: null };
  },
  commit,
  rewrite(folder, all) {
    const { tree } = mounted();
    tree.remove(folderOfRows(folder));
    tree.set(folderOfRows(folder), { kind: 'folder' });
    commit(folder, all);
  },
  whenDurable: () => files.documents.whenDurable(),
};
