/**
 * Encodings of the control records about file servers (docs/file-servers.md).
 *
 *     file servers   count 1 · (length 1 · URL) …
 *     blob pointer   message 16 · count 1 · SHA-256 of a part 32 …
 */
import { DIGEST_BYTES, FILE_CHUNK_BYTES } from '../files/chunks.ts';
import type { MessageId } from '../model.ts';
import { type ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { readText } from '../protocol/wire/entry-codec.ts';
import { encodeRelayChoice } from './mailbox.ts';

export const FILE_SERVERS_MAX = 4;
/** The largest file that goes through file servers. A larger one can only be transferred over a connection between peers. */
export const MAILED_FILE_BYTES_MAX = 100 * FILE_CHUNK_BYTES;
const URL_BYTES_MAX = 200;
/** A file server's URL must be a bare origin, because the Blossom protocol's endpoints are at the root of a domain. */
const SERVER_URL = /^https?:\/\/([a-z0-9.-]+|\[[0-9a-f:.]+\])(?::\d{1,5})?$/;

/** An admin's choice of file servers. With an empty list the group uses none. */
export interface FileServerChoice {
  readonly servers: readonly string[];
}

/** Identifies the encrypted blob that holds a message's file on the file servers. It holds no secret, and any member may write one. */
export interface BlobPointer {
  /** The message with the file, or the record that sets a picture. */
  readonly target: MessageId;
  /** The SHA-256 of each part, hex. */
  readonly parts: readonly string[];
}

/** Checks the form only. The SSRF guard decides at each request whether a server may be contacted. */
export function isFileServerUrl(url: string): boolean {
  return url.length <= URL_BYTES_MAX && SERVER_URL.test(url);
}

/** An origin is often written with a trailing slash, which the record does not allow. */
export function normalizeFileServerUrl(text: string): string {
  return text.trim().replace(/\/$/, '');
}

export function encodeFileServerChoice({ servers }: FileServerChoice): Uint8Array {
  return encodeRelayChoice({ relays: servers });
}

/** Null if malformed. */
export function decodeFileServerChoice(content: Uint8Array): FileServerChoice | null {
  return decodeWhole(content, (r) => {
    const servers = Array.from({ length: r.u8() }, () => readText(r, r.u8(), URL_BYTES_MAX));
    if (servers.length > FILE_SERVERS_MAX || new Set(servers).size < servers.length)
      r.fail('too many servers');
    if (!servers.every(isFileServerUrl)) r.fail('malformed URL');
    return { servers };
  });
}

export function writePartHashes(w: ByteWriter, parts: readonly string[]): void {
  w.u8(parts.length);
  for (const part of parts) w.key(part);
}

export function readPartHashes(r: ByteReader, max: number): readonly string[] {
  const length = r.count(r.u8(), DIGEST_BYTES);
  if (length === 0 || length > max) r.fail('wrong number of parts');
  return Array.from({ length }, () => r.key());
}

export function encodeBlobPointer({ parts, target }: BlobPointer): Uint8Array {
  const w = new ByteWriter();
  w.uuid(target);
  writePartHashes(w, parts);
  return w.take();
}

/** Null if malformed. */
export function decodeBlobPointer(content: Uint8Array): BlobPointer | null {
  return decodeWhole(content, (r) => ({
    target: r.uuid(),
    parts: readPartHashes(r, MAILED_FILE_BYTES_MAX / FILE_CHUNK_BYTES),
  }));
}
