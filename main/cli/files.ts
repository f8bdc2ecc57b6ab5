/** Sends a file from a local path, and saves a message's file to a local path. */
import { open, rm, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { concatParts, type ByteSource, readRange } from '../../shared/files/bytes.ts';
import { FILE_BYTES_MAX, FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import { sanitizeFileName } from '../../shared/files/names.ts';
import { probe } from '../../shared/files/probe.ts';
import { stripMetadata } from '../../shared/files/strip-metadata.ts';
import { PICTURE_BYTES_MAX } from '../../shared/record/group-info-limits.ts';
import type { MessageId, SendOutcome } from '../../shared/model.ts';
import type { Tapped } from '../../shared/taps.ts';
import { err } from '../../shared/util/result.ts';
import { type CompleteFile, streamChunks } from '../peer/files/complete-file.ts';
import { BAD_PICTURE } from '../peer/group-info/info-commands.ts';
import type { MessagePlacement } from '../peer/commands/message-commands.ts';
import { badCommand, CLOSED_BEFORE_STORED, type Rejected } from '../peer/command-errors.ts';
import type { Peer } from '../peer/assembly/peer.ts';
import { quarantine } from '../platform/fs/quarantine.ts';
import { fileErrorCode } from '../util/file-error.ts';

/** The text and options that accompany a file. */
interface FileMessageOptions extends MessagePlacement, Tapped {
  readonly text: string;
  /** Do not strip location metadata from a photo or video. */
  readonly isUnchanged?: boolean;
  /** Reject a file that may still contain a location. */
  readonly isStrict?: boolean;
  /** Called before sending a file that may still contain a location. */
  readonly onWarning?: (message: string) => void;
}

const TOO_LARGE = badCommand('too-large', 'a file can have 4 GB at most');

/** Sends the file at this path, with an optional text. */
export function sendFileAt(
  peer: Peer,
  path: string,
  options: FileMessageOptions,
): Promise<SendOutcome> {
  return sendCopy(peer, path, options).catch((error: unknown) =>
    badCommand('write-failed', `this computer’s disk takes no copy of ${path}: ${String(error)}`),
  );
}

/** Throws if the copy cannot be written to disk. */
async function sendCopy(
  peer: Peer,
  path: string,
  { isStrict = false, isUnchanged = false, onWarning, ...options }: FileMessageOptions,
): Promise<SendOutcome> {
  const stats = await stat(path).catch((error: unknown) => fileErrorCode(error));
  if (stats === 'EACCES')
    return badCommand('read-failed', `the user who runs this peer may not read ${path}`);
  if (typeof stats !== 'object') return badCommand('read-failed', `there is no file ${path}`);
  if (!stats.isFile()) return badCommand('read-failed', `${path} is no file`);
  if (stats.size > FILE_BYTES_MAX) return TOO_LARGE;
  if ((await peer.files.hasRoom(stats.size)) === false)
    return badCommand('write-failed', `this computer’s disk has no room for ${path}`);
  const fileImport = await peer.files.startImport();
  if (fileImport === null) return err(CLOSED_BEFORE_STORED);
  const copied = await withFileSource(path, async (original) => {
    const { metadata, parts } = isUnchanged
      ? ({ metadata: 'none', parts: [[0, original.size]] } as const)
      : await stripMetadata(original);
    if (metadata === 'kept') {
      const warning = `${path} may tell where it was taken: not all of its metadata can be stripped`;
      if (isStrict) return badCommand('location-kept', warning);
      onWarning?.(warning);
    }
    const content = concatParts(original, parts);
    for (let at = 0; at < content.size; at += FILE_CHUNK_BYTES) {
      if (peer.outbox.rejectsCommands) return err(CLOSED_BEFORE_STORED);
      if (!(await fileImport.add(await readRange(content, at, FILE_CHUNK_BYTES)))) return TOO_LARGE;
    }
    return probe(content);
  }).catch((error: unknown) =>
    badCommand('read-failed', `${path} can’t be read: ${String(error)}`),
  );
  if ('error' in copied) {
    await fileImport.drop();
    return copied;
  }
  const { size } = fileImport;
  const digest = await fileImport.end();
  const name = sanitizeFileName(basename(path));
  const file = { digest, size, ...copied, name, thumbnail: new Uint8Array(0) };
  return peer.messages.sendFile(file, options);
}

/** Largest picture file that is read. It exceeds `PICTURE_BYTES_MAX` to leave room for metadata, which is stripped. */
const PICTURE_READ_MAX = 16 * PICTURE_BYTES_MAX;

/** Makes the file at this path the user's or the group's picture; null removes the picture. */
export async function setPictureFrom(
  peer: Peer,
  of: 'self' | 'group',
  path: string | null,
): Promise<SendOutcome> {
  if (path === null) return peer.info.setPicture({ of, bytes: null });
  const stats = await stat(path).catch(() => null);
  if (stats?.isFile() !== true) return badCommand('read-failed', `there is no file ${path}`);
  if (stats.size > PICTURE_READ_MAX) return badCommand('too-large', BAD_PICTURE);
  const bytes = await withFileSource(path, (source) => readRange(source, 0, source.size)).catch(
    String,
  );
  if (typeof bytes === 'string')
    return badCommand('read-failed', `${path} can’t be read: ${bytes}`);
  return peer.info.setPicture({ of, bytes });
}

async function withFileSource<T>(
  path: string,
  use: (source: ByteSource) => Promise<T>,
): Promise<T> {
  const file = await open(path);
  try {
    const { size } = await file.stat();
    const read: ByteSource['read'] = async (from, length) => {
      const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, from);
      if (bytesRead === 0 && from < size) throw new Error('it is shorter than its size says');
      return buffer.subarray(0, bytesRead);
    };
    return await use({ size, read });
  } finally {
    await file.close();
  }
}

/** Writes a message's file to a new path. Null on success. */
export async function saveFileTo(
  peer: Peer,
  messageId: MessageId,
  path: string,
): Promise<Rejected | null> {
  const state = peer.files.stateOf(messageId);
  if (state === null) return badCommand('wrong-kind', 'that message has no file');
  if (state.localBytes < state.size)
    return badCommand('file-incomplete', 'not all of that file is here yet');
  const file = await open(path, 'wx').catch((error: unknown) => String(error));
  if (typeof file === 'string') return badCommand('write-failed', file);
  try {
    const read: CompleteFile['read'] = (from, length) => peer.files.read(messageId, from, length);
    for await (const chunk of streamChunks({ size: state.size, read }))
      await file.appendFile(chunk);
    await quarantine(path);
    return null;
  } catch (error) {
    await rm(path, { force: true });
    return badCommand('write-failed', String(error));
  } finally {
    await file.close();
  }
}
