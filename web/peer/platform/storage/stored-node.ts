/**
 * The form of a tree's node in IndexedDB. Chromium keeps a replaced value in its LevelDB until some later compaction, but deletes the file
 * of a replaced `Blob` at once. So a document with a user's text is stored as a `Blob`.
 */
import { replaceBytes, reviveBytes } from '../../json-bytes.ts';
import type { TreeNode } from './file-tree.ts';

export type StoredNode = TreeNode | Blob;

export function erasableForm(node: TreeNode): StoredNode {
  const holdsText = node.kind === 'document' && node.holdsText === true;
  return holdsText ? new Blob([JSON.stringify(node, replaceBytes)]) : node;
}

/** Null if the browser has lost the file of a `Blob`, as Safari is reported to do. */
export async function nodeIn(stored: StoredNode): Promise<TreeNode | null> {
  if (!(stored instanceof Blob)) return stored;
  try {
    return JSON.parse(await stored.text(), reviveBytes) as TreeNode;
  } catch {
    return null;
  }
}
