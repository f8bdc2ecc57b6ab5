import { expect, test } from 'vitest';
import { FileTree } from './file-tree.ts';

/** A database whose store `tree` is this map. */
function databaseOf(stored) {
  const request = (result) => ({
    result,
    addEventListener: (name, run) => name === 'success' && run(),
  });
  const store = {
    getAllKeys: () => request([...stored.keys()]),
    getAll: () => request([...stored.values()]),
    put: (node, path) => stored.set(path, node),
    delete: (path) => stored.delete(path),
  };
  return { read: async (_, work) => work(store), write: async (_, work) => work(store) };
}

const mirrorOf = (nodes) => ({ read: () => nodes, replace: () => {}, write: () => {} });
const draft = { kind: 'document', value: { body: Uint8Array.of(1, 2) }, holdsText: true };

test.each([
  ['with a mirror', true],
  ['without one', false],
])(
  'a document with text is read again, and is a Blob only with a mirror: %s',
  async (_, hasMirror) => {
    const stored = new Map();
    const tree = await FileTree.load(databaseOf(stored));
    if (hasMirror) tree.mirrorTo(mirrorOf(new Map()));
    tree.set('/draft', draft);
    await tree.saved();
    expect(stored.get('/draft') instanceof Blob).toBe(hasMirror);
    expect((await FileTree.load(databaseOf(stored))).get('/draft')).toEqual(draft);
  },
);

test('a Blob that the browser has lost comes back from the mirror, and is stored again', async () => {
  const lost = Object.assign(new Blob(), { text: () => Promise.reject(new Error('NotFound')) });
  const stored = new Map([['/draft', lost]]);
  const tree = await FileTree.load(databaseOf(stored));
  tree.mirrorTo(mirrorOf(new Map([['/draft', draft]])));
  await tree.saved();
  expect((await FileTree.load(databaseOf(stored))).get('/draft')).toEqual(draft);
});
