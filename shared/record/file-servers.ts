/** The values and limits of the control records about file servers (docs/file-servers.md). */
import { FILE_CHUNK_BYTES } from '../files/chunks.ts';
import type { ValueOf } from './declaration.ts';
import type { BLOB_POINTER, FILE_SERVERS } from './record-types.ts';

export const FILE_SERVERS_MAX = 4;
/** The largest file that goes through file servers. A larger one can only be transferred over a connection between peers. */
export const MAILED_FILE_BYTES_MAX = 100 * FILE_CHUNK_BYTES;
const URL_BYTES_MAX = 200;
/** A file server's URL must be a bare origin, because the Blossom protocol's endpoints are at the root of a domain. */
const SERVER_URL = /^https?:\/\/([a-z0-9.-]+|\[[0-9a-f:.]+\])(?::\d{1,5})?$/;

/** An admin's choice of file servers. With an empty list the group uses none. */
export type FileServerChoice = ValueOf<typeof FILE_SERVERS>;

/** Identifies the encrypted blob that holds a message's file on the file servers. It holds no secret, and any member may write one. */
export type BlobPointer = ValueOf<typeof BLOB_POINTER>;

/** Checks the form only. The SSRF guard decides at each request whether a server may be contacted. */
export function isFileServerUrl(url: string): boolean {
  return url.length <= URL_BYTES_MAX && SERVER_URL.test(url);
}

/** An origin is often written with a trailing slash, which the record does not allow. */
export function normalizeFileServerUrl(text: string): string {
  return text.trim().replace(/\/$/, '');
}
