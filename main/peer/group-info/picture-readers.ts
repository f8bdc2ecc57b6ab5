/** Lets an export read the current pictures of a group and its members. */
import { files } from '#platform/files';
import { fileDigest } from '../../../shared/files/chunks.ts';
import { PICTURE_BYTES_MAX } from '../../../shared/group-info/limits.ts';
import type { PictureFile } from '../../../shared/group-info/records.ts';
import type { PeerStatus, PersonKey } from '../../../shared/model.ts';
import { hexOf } from '../bytes.ts';
import type { CompleteFile } from '../files/complete-file.ts';
import { BLOB_FOLDER } from '../files/file-sharing.ts';
import { readChunkAt } from '../files/integrity.ts';
import { sha256 } from '../keys/identity.ts';

/** By person, null being the group. A reader resolves with null if the file is not on this disk. */
export type PictureReaders = ReadonlyMap<PersonKey | null, () => Promise<Uint8Array | null>>;

/** From a running peer. */
export function pictureReadersOf(
  status: Pick<PeerStatus, 'members' | 'picture'>,
  whole: (message: string) => CompleteFile | null,
): PictureReaders {
  const readers = new Map<PersonKey | null, () => Promise<Uint8Array | null>>();
  const add = (of: PersonKey | null, picture: PeerStatus['picture']): void => {
    if (picture === undefined) return;
    readers.set(of, async () => whole(picture.message)?.read(0, PICTURE_BYTES_MAX + 1) ?? null);
  };
  add(null, status.picture);
  for (const { key, person = key, picture } of status.members) add(person, picture);
  return readers;
}

/** From a data folder, which a running peer may hold. A picture has one chunk. */
export async function readStoredPicture(
  data: string,
  { digest, size }: PictureFile,
): Promise<Uint8Array | null> {
  const bytes = await readChunkAt(files.join(data, BLOB_FOLDER, digest), size, 0);
  return hexOf(fileDigest(sha256, size, sha256(bytes))) === digest ? bytes : null;
}
