/** Lets an export read the current pictures of a group and its members. */
import { files } from '#platform/files';
import { fileDigest } from '../../../shared/files/chunks.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { personKeyOf } from '../../../shared/persons.ts';
import { PICTURE_BYTES_MAX } from '../../../shared/record/group-info-limits.ts';
import type { PictureFile } from '../../../shared/record/group-info.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { hexOf } from '../../util/bytes.ts';
import type { CompleteFile } from './complete-file.ts';
import { BLOB_FOLDER } from './file-sharing.ts';
import { readChunkAt } from './integrity.ts';
import { sha256 } from '../keys/identity.ts';

/** A picture reader for each person, and under null for the group. A reader resolves with null if the file is not on this disk. */
export type PictureReaders = ReadonlyMap<PersonKey | null, () => Promise<Uint8Array | null>>;

/** Readers for the pictures of a running peer. */
export function pictureReadersOf(
  status: Pick<PeerStatus, 'members' | 'picture'>,
  completeFileOf: (message: string) => CompleteFile | null,
): PictureReaders {
  const readers = new Map<PersonKey | null, () => Promise<Uint8Array | null>>();
  const add = (owner: PersonKey | null, picture: PeerStatus['picture']): void => {
    if (picture === undefined) return;
    readers.set(
      owner,
      async () => completeFileOf(picture.message)?.read(0, PICTURE_BYTES_MAX + 1) ?? null,
    );
  };
  add(null, status.picture);
  for (const member of status.members) add(personKeyOf(member), member.picture);
  return readers;
}

/** Reads a picture (always one chunk) from a data folder, even while a peer has the folder open. */
export async function readStoredPicture(
  data: string,
  { digest, size }: PictureFile,
): Promise<Uint8Array | null> {
  const bytes = await readChunkAt(files.join(data, BLOB_FOLDER, digest), size, 0);
  return hexOf(fileDigest(sha256, size, sha256(bytes))) === digest ? bytes : null;
}
