/**
 * Handles the state that earlier releases left on iPhones. Their Safari tab stopped running its groups (it “retired”), and encoded
 * its memberships into the Home Screen icon's URL as a *parcel* of gzipped JSON.
 */
import * as v from 'valibot';
import { bytesOfBase64Url } from '../../../shared/util/base64.ts';
import { writeDetached } from '../../../main/peer/data-folder/detached-file.ts';
import type { OfferedParcel } from '../messages.ts';
import type { FileTree } from '../platform/storage/file-tree.ts';

const DATA = '/data';
const RETIRED = '/retired';
/** Limit on the decompressed size. */
const UNPACKED_BYTES_MAX = 4 * 1024 * 1024;

const PATH = v.pipe(v.string(), v.regex(/^\/data(\/[\w-][\w.-]*)+$/));
const MESSAGE = v.object({
  id: v.string(),
  author: v.string(),
  after: v.nullable(v.string()),
  sentAt: v.number(),
  body: v.instance(Uint8Array),
});
const PARCEL = v.object({
  /** The values of the file tree's documents, by path. */
  documents: v.record(PATH, v.unknown()),
  /** Each group's directory records, by its folder. */
  directories: v.record(PATH, v.array(MESSAGE)),
});
const BYTES = v.strictObject({ bytes: v.string() });

/** Whether this tab is retired and stays so. A retired tab still has all its data, so `resumes` only has to clear the marker. */
export async function staysRetired(tree: FileTree, resumes: boolean): Promise<boolean> {
  if (tree.get(RETIRED) === null) return false;
  if (!resumes) return true;
  tree.remove(RETIRED);
  await tree.saved();
  return false;
}

/** Imports a parcel at a Home Screen app's first start; later starts ignore it. False if the import fails. */
export async function importParcel(
  tree: FileTree,
  { parcel, until }: OfferedParcel,
): Promise<boolean> {
  if (tree.hasDocuments(DATA)) return true;
  const unpacked = Date.now() <= until ? await unpackParcel(parcel) : null;
  if (unpacked === null) return false;
  for (const [folder, records] of Object.entries(unpacked.directories)) {
    tree.makeFolders(folder);
    await writeDetached(folder, records);
  }
  // Write the documents last and in one transaction, so that an interrupted import leaves none and the next start repeats it.
  for (const [path, value] of Object.entries(unpacked.documents)) {
    tree.makeFolders(path.slice(0, path.lastIndexOf('/')));
    tree.set(path, { kind: 'document', value });
  }
  await tree.saved();
  return true;
}

/** Decodes a parcel; null if malformed. */
export async function unpackParcel(text: string): Promise<v.InferOutput<typeof PARCEL> | null> {
  let size = 0;
  const limit = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, next) {
      size += chunk.length;
      if (size > UNPACKED_BYTES_MAX) next.error(new RangeError('The parcel is too large'));
      else next.enqueue(chunk);
    },
  });
  try {
    const packed = new Blob([bytesOfBase64Url(text)]).stream();
    const unpacked = packed.pipeThrough(new DecompressionStream('gzip')).pipeThrough(limit);
    const json: unknown = JSON.parse(await new Response(unpacked).text(), (_, value: unknown) =>
      v.is(BYTES, value) ? bytesOfBase64Url(value.bytes) : value,
    );
    return v.parse(PARCEL, json);
  } catch {
    return null;
  }
}
