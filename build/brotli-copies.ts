/** Brotli's highest quality saves a tenth, but takes seconds. So the build compresses the first load for main/platform/pages/page-files.ts. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';

const BROTLI = { params: { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY } };

/** Writes `NAME.br` beside each of these files. */
export async function writeBrotliCopies(folder: string, names: readonly string[]): Promise<void> {
  const writeCopy = async (path: string): Promise<void> =>
    writeFile(`${path}.br`, await promisify(brotliCompress)(await readFile(path), BROTLI));
  await Promise.all(names.map((name) => writeCopy(join(folder, name))));
}
