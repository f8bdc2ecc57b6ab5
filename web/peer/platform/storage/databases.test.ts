import { expect, test, vi } from 'vitest';
import { sql } from '../sql.ts';
import { workers } from '../workers.ts';
import { Databases } from './databases.ts';
import { FileTree } from './file-tree.ts';
import { mounted } from './mount.ts';

vi.mock('@sqlite.org/sqlite-wasm', () => ({}));
vi.mock('./mount.ts', () => ({ mounted: vi.fn() }));
vi.mock('../runtime.ts', () => ({ runtime: { setImmediate: (task) => task() } }));
vi.mock('../../../../main/peer/storage/storage-server.ts', () => ({
  serveStorage: ({ close }) => close(),
}));
vi.mock('../../../../main/view/view-server.ts', () => ({}));

const SAFARI_HANDLES_MAX = 252;
const FOLDERS = Array.from({ length: 40 }, (_, index) => `/groups/${index}`);

/** The storage of a page that was killed, so that each database still has its WAL. */
function mountStored(capacity: number) {
  const tree = new FileTree({ write: vi.fn() }, new Map());
  const names = new Set<string>();
  for (const folder of FOLDERS) {
    tree.makeFolders(folder);
    for (const name of ['lockstep.db', 'view.db']) {
      const { id } = tree.create(`${folder}/${name}`, 'database');
      names.add(`/${id}`).add(`/${id}-wal`);
    }
  }
  const pool = {
    getCapacity: () => capacity,
    getFileCount: () => names.size,
    getFileNames: () => [...names],
    unlink: (name) => names.delete(name),
    reduceCapacity: async (count) => {
      capacity -= count;
      return count;
    },
    reserveMinimumCapacity: async (count) => {
      capacity = Math.min(Math.max(capacity, count), SAFARI_HANDLES_MAX);
      if (count > capacity) throw new Error('Invalid platform file handle');
    },
  };
  vi.mocked(mounted).mockReturnValue({ tree, databases: new Databases({}, pool) });
  return pool;
}

test.each([164, SAFARI_HANDLES_MAX])(
  'a pool of %i files ends with four a group, and four spare ones',
  async (capacity) => {
    const pool = mountStored(capacity);
    for (const folder of ['/groups/new', '/groups/newer', ...FOLDERS]) {
      await workers.startStorage(folder);
    }
    expect(pool.getCapacity()).toBe(42 * 4 + 4);
  },
);

test('a removed view frees its files before the file tree is saved', () => {
  const pool = mountStored(164);
  for (const folder of FOLDERS) sql.remove(folder, 'view.db');
  expect(pool.getFileCount()).toBe(80);
});
