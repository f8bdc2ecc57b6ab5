/** Blobs as blocks in IndexedDB, under the key `[id, index]`, for browsers without OPFS. A missing block reads as zeros. */
import { FILE_CHUNK_BYTES as BLOCK_BYTES } from '../../../../shared/files/chunks.ts';
import type { Blobs, OpenBlob } from './blobs.ts';
import { type LeasedDatabase, resultOf } from './indexed-db.ts';

type BlockKey = [id: string, index: number];

function blocksOf(id: string): IDBKeyRange {
  return IDBKeyRange.bound([id, 0], [id, Infinity]);
}

/** The indexes of the blocks that hold the bytes from `at` up to `end`. */
function indexesOf(at: number, end: number): number[] {
  const first = Math.floor(at / BLOCK_BYTES);
  const length = end > at ? Math.ceil(end / BLOCK_BYTES) - first : 0;
  return Array.from({ length }, (_, i) => first + i);
}

/** Copies the overlap of two ranges of a blob, which begin at these offsets. */
function copyOverlap(from: Uint8Array, fromAt: number, to: Uint8Array, toAt: number): void {
  const overlap = from.subarray(Math.max(0, toAt - fromAt), toAt + to.length - fromAt);
  if (overlap.length > 0) to.set(overlap, Math.max(0, fromAt - toAt));
}

/** Replaces a block, inside the transaction of `store`. */
function updateBlock(
  store: IDBObjectStore,
  key: BlockKey,
  next: (old: Uint8Array) => Uint8Array,
): void {
  const request = store.get(key) as IDBRequest<Uint8Array | undefined>;
  request.addEventListener('success', () => {
    store.put(next(request.result ?? new Uint8Array(0)), key);
  });
}

function openBlob(db: LeasedDatabase, id: string): OpenBlob {
  async function size(): Promise<number> {
    const last = await db.read('blocks', (store) =>
      resultOf(store.openCursor(blocksOf(id), 'prev')),
    );
    if (last === null) return 0;
    return (last.key as BlockKey)[1] * BLOCK_BYTES + (last.value as Uint8Array).length;
  }
  return {
    size,
    async read(into, at) {
      const part = into.subarray(0, Math.max(0, (await size()) - at)).fill(0);
      for (const index of indexesOf(at, at + part.length)) {
        const block: unknown = await db.read('blocks', (store) => resultOf(store.get([id, index])));
        if (block instanceof Uint8Array) copyOverlap(block, index * BLOCK_BYTES, part, at);
      }
      return part.length;
    },
    write: (bytes, at) =>
      db.write('blocks', (store) => {
        for (const index of indexesOf(at, at + bytes.length)) {
          const start = index * BLOCK_BYTES;
          updateBlock(store, [id, index], (old) => {
            const length = Math.min(BLOCK_BYTES, at + bytes.length - start);
            const block = new Uint8Array(Math.max(old.length, length));
            block.set(old);
            copyOverlap(bytes, at, block, start);
            return block;
          });
        }
      }),
    sync: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
}

export function indexedDbBlobs(db: LeasedDatabase): Blobs {
  return {
    open: async (id) => openBlob(db, id),
    remove: (id) => db.write('blocks', (store) => void store.delete(blocksOf(id))),
    async ids() {
      const keys = (await db.read('blocks', (store) => resultOf(store.getAllKeys()))) as BlockKey[];
      return [...new Set(keys.map(([id]) => id))];
    },
  };
}
