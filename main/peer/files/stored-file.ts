/** Reads an attachment straight from a data folder, whether or not a peer has the folder open. It changes nothing there. */
import { files } from '#platform/files';
import type { Attachment } from '../../../shared/files/attachment.ts';
import { FILE_CHUNK_BYTES } from '../../../shared/files/chunks.ts';
import { type CompleteFile, UnreadableFileError } from './complete-file.ts';
import { BLOB_FOLDER } from './file-sharing.ts';
import { hashChunks, isManifestOf, isValidChunk, readChunkAt } from './integrity.ts';
import { COMPLETE_SUFFIX } from './blob-store.ts';

/** Null unless the folder has the whole file. A read ends at the end of its chunk, and throws if that is damaged. */
export async function openStoredFile(
  data: string,
  { digest, size }: Pick<Attachment, 'digest' | 'size'>,
): Promise<CompleteFile | null> {
  const path = files.join(data, BLOB_FOLDER, digest);
  const chunkDigests = await manifestAt(path, digest, size).catch(() => null);
  if (chunkDigests === null) return null;
  const read = async (from: number, length: number): Promise<Uint8Array> => {
    if (from >= size) return new Uint8Array(0);
    const chunkIndex = Math.floor(from / FILE_CHUNK_BYTES);
    const chunk = await readChunkAt(path, size, chunkIndex);
    if (!(await isValidChunk({ size, chunkDigests }, chunkIndex, chunk)))
      throw new UnreadableFileError('damaged');
    return chunk.subarray(from % FILE_CHUNK_BYTES).subarray(0, length);
  };
  return { size, read };
}

/** A damaged manifest is rebuilt from the blob. Throws if there is none, as for a partial blob. An empty file needs neither. */
async function manifestAt(path: string, digest: string, size: number): Promise<Uint8Array | null> {
  const stored = size === 0 ? new Uint8Array(0) : await files.read(path + COMPLETE_SUFFIX);
  if (isManifestOf(digest, { size, chunkDigests: stored })) return stored;
  if ((await files.stat(path)).size < size) return null;
  const chunkDigests = await hashChunks(path, size);
  return isManifestOf(digest, { size, chunkDigests }) ? chunkDigests : null;
}
