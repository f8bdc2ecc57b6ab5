/** The acceptance suite for implementations of `Files`. */
import type { Files } from './files.ts';
import { beforeEach, describe, expect, test } from 'vitest';

const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);
const MISSING = { code: 'ENOENT' };

/** `newFolder` returns an existing, empty folder for each test. */
export function describeFilesContract(
  files: Files,
  newFolder: () => string | Promise<string>,
): void {
  let folder = '';
  const at = (...names: string[]): string => files.join(folder, ...names);
  const contentOf = async (name: string): Promise<number[]> => [...(await files.read(at(name)))];
  const namesIn = async (path: string): Promise<string[]> =>
    (await files.list(path)).map(({ name }) => name).sort();

  beforeEach(async () => {
    folder = await newFolder();
  });

  describe('files', () => {
    test('writes and reads at offsets, with zeros in a gap and a short read at the end', async () => {
      const created = await files.open(at('a'), 'create');
      await created.write(bytes(9, 4, 5).subarray(1), 3);
      await created.sync();
      await created.close();
      await created.close();
      const updated = await files.open(at('a'), 'update');
      await updated.write(bytes(1), 0);
      await updated.close();
      expect(await contentOf('a')).toEqual([1, 0, 0, 4, 5]);

      const file = await files.open(at('a'), 'read');
      const into = bytes(7, 7, 7, 7);
      expect(await file.read(into.subarray(1), 3)).toBe(2);
      expect(await file.read(into, 5)).toBe(0);
      await file.close();
      expect([...into]).toEqual([7, 4, 5, 7]);
    });

    test('append mode creates a file, and continues an existing one', async () => {
      for (const size of [0, 2]) {
        const file = await files.open(at('a'), 'append');
        expect(await file.size()).toBe(size);
        await file.append(bytes(size, 1));
        await file.close();
      }
      expect(await contentOf('a')).toEqual([0, 1, 2, 1]);
    });

    test('create mode rejects an existing file and leaves it unchanged', async () => {
      await files.write(at('a'), bytes(1));
      await expect(files.open(at('a'), 'create')).rejects.toMatchObject({ code: 'EEXIST' });
      expect(await contentOf('a')).toEqual([1]);
    });

    test('a missing path fails with ENOENT, except in a removal', async () => {
      await expect(files.open(at('a'), 'read')).rejects.toMatchObject(MISSING);
      await expect(files.open(at('a'), 'update')).rejects.toMatchObject(MISSING);
      await expect(files.read(at('a'))).rejects.toMatchObject(MISSING);
      await expect(files.stat(at('a'))).rejects.toMatchObject(MISSING);
      await expect(files.list(at('a'))).rejects.toMatchObject(MISSING);
      await expect(files.rename(at('a'), at('b'))).rejects.toMatchObject(MISSING);
      await expect(files.remove(at('a'))).resolves.toBeUndefined();
      await expect(files.removeFolder(at('a'))).resolves.toBeUndefined();
    });

    test('write and rename replace the whole file', async () => {
      await files.write(at('a'), bytes(1, 2, 3));
      await files.write(at('a'), bytes(4));
      await files.write(at('b'), bytes(5, 6));
      await files.rename(at('a'), at('b'));
      expect([await namesIn(folder), await contentOf('b')]).toEqual([['b'], [4]]);
    });

    test('a write in place changes the size and the version', async () => {
      await files.write(at('a'), bytes(1, 2, 3));
      const before = await files.stat(at('a'));
      expect((await files.stat(at('a'))).version).toBe(before.version);
      const file = await files.open(at('a'), 'update');
      await file.write(bytes(4), 3);
      await file.close();
      const after = await files.stat(at('a'));
      expect([before.size, after.size]).toEqual([3, 4]);
      expect(after.version).not.toBe(before.version);
    });

    test('touch sets the modification time unless it rejects', async () => {
      await files.write(at('a'), bytes());
      const { modifiedAt } = await files.stat(at('a'));
      const expected = await files.touch(at('a'), 1e12).then(
        () => 1e12,
        () => modifiedAt,
      );
      expect((await files.stat(at('a'))).modifiedAt).toBe(expected);
    });

    test('concurrent atomic writes leave one complete UTF-8 text and no temporary file', async () => {
      await Promise.all(['ä', 'abc'].map((text) => files.writeAtomically(at('a'), text)));
      expect(['ä', 'abc']).toContain(await files.readText(at('a')));
      expect(await namesIn(folder)).toEqual(['a']);
    });
  });

  describe('folders', () => {
    test('creates parents only on request', async () => {
      const nested = at('a', 'b');
      await expect(files.makeFolder(nested, { parents: false })).rejects.toMatchObject(MISSING);
      await files.makeFolder(nested, { parents: true });
      await files.makeFolder(nested, { parents: true });
      await files.makeSecretFolder(at('a', 'c', 'd'));
      expect(await namesIn(files.join(nested, '..'))).toEqual(['b', 'c']);
    });

    test('renames and removes a folder with its contents', async () => {
      await files.makeFolder(at('a'), { parents: false });
      await files.write(at('a', 'file'), bytes(1));
      await files.rename(at('a'), at('b'));
      expect(await files.list(folder)).toEqual([{ name: 'b', isFolder: true }]);
      expect(await files.list(at('b'))).toEqual([{ name: 'file', isFolder: false }]);
      await expect(files.remove(at('b'))).rejects.toBeInstanceOf(Error);
      await files.removeFolder(at('b'));
      expect(await files.list(folder)).toEqual([]);
    });

    test('reports free space', async () => {
      expect(await files.freeBytes(folder)).toBeGreaterThan(0);
    });
  });

  test('documents are written, replaced and renamed synchronously', async () => {
    const { documents } = files;
    const [first, second] = [at('a', 'b', 'first'), at('a', 'b', 'second')];
    documents.makeFolder(at('a', 'b'));
    expect(documents.read(first)).toBeNull();
    documents.write(first, '"a longer text"');
    documents.write(first, '"ä"');
    documents.removeLeftover(first);
    expect(await documents.whenDurable()).toBe(true);
    documents.rename(first, second);
    expect([documents.read(first), documents.read(second)]).toEqual([null, '"ä"']);
    for (const path of [first, second]) documents.remove(path);
    expect(documents.read(second)).toBeNull();
  });

  test('a temporary copy is created once, and removed by its digest', async ({ skip }) => {
    const copies = files.temporaryCopies(at('copies'));
    if (copies === null) return skip();
    await files.write(at('blob'), bytes(1, 2, 3));
    const blob = { path: at('blob'), size: 2 };
    const path = await copies.create('aa', blob, 'photo.jpg');
    const other = await copies.create('bb', blob, 'photo.jpg');
    expect(await copies.create('aa', { ...blob, path: at('missing') }, 'photo.jpg')).toBe(path);
    expect([path.endsWith('photo.jpg'), ...(await files.read(path))]).toEqual([true, 1, 2]);
    await copies.remove('aa');
    await expect(files.stat(path)).rejects.toMatchObject(MISSING);
    expect((await files.stat(other)).size).toBe(2);
    await copies.removeAll();
    expect(await namesIn(folder)).toEqual(['blob']);
  });
}
