/** A document's write returns before the file tree is stored, so the writer has to be told how that ends. */
import type { StateWriter } from '../../../main/util/state-writer.ts';
import type { FileTree } from '../platform/storage/file-tree.ts';

/** The writer treats the whole tree as one file. */
export function watchLateWrites(tree: FileTree, writer: StateWriter): void {
  tree.onSavingChanged = () => void writer.writeAsync('/', () => tree.saved());
  // A save may have failed during the start.
  tree.onSavingChanged();
}
