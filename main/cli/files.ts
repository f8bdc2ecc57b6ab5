/** Files between this computer's disk and the group, by their paths. */
import { createReadStream } from 'node:fs';
import { open, rm, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { cleaned, CLEANED_BYTES_MAX, mayBePhoto } from '../../shared/files/cleaning.ts';
import { HEAD_BYTES, kindOf, mediaOf } from '../../shared/files/kinds.ts';
import { fileNameOf } from '../../shared/files/names.ts';
import { PIECE_BYTES } from '../../shared/files/pieces.ts';
import type { MessageId, SendOutcome } from '../../shared/model.ts';
import { markAsForeign } from '../files/marks.ts';
import { piecesOf, type WholeFile } from '../files/whole-file.ts';
import { badCommand } from '../node/own-messages.ts';
import type { Peer } from '../node/peer.ts';
import type { Context } from '../node/speech.ts';

/** What is said with a file. */
interface SaidWithFile extends Context {
  readonly text: string;
  /** A photo keeps what tells where it was taken. */
  readonly isUnchanged?: boolean;
}

/** Sends the file at this path, perhaps with a text. */
export async function sendFileAt(
  peer: Peer,
  path: string,
  said: SaidWithFile,
  ref: unknown,
): Promise<SendOutcome> {
  try {
    return await sendCopy(peer, path, said, ref);
  } catch (error) {
    return badCommand(`this computer’s disk takes no copy of ${path}: ${String(error)}`);
  }
}

/** The same; throws if the disk refuses the copy. */
async function sendCopy(
  peer: Peer,
  path: string,
  { isUnchanged = false, ...said }: SaidWithFile,
  ref: unknown,
): Promise<SendOutcome> {
  const facts = await stat(path).catch(() => null);
  if (facts === null) return badCommand(`there is no file ${path}`);
  if (!facts.isFile()) return badCommand(`${path} is no file`);
  if (!(await peer.files.hasRoom(facts.size))) {
    return badCommand(`this computer’s disk has no room for ${path}`);
  }
  const intake = await peer.files.take();
  if (intake === null) return badCommand('the group is not open yet');
  let head: Uint8Array | null = null;
  try {
    for await (const bytes of isUnchanged ? piecesAt(path) : cleanedPiecesAt(path, facts.size)) {
      head ??= bytes.slice(0, HEAD_BYTES);
      if (await intake.add(bytes)) continue;
      await intake.drop();
      return await badCommand('a file can have 4 GB at most');
    }
  } catch (error) {
    await intake.drop();
    return badCommand(`${path} can’t be read: ${String(error)}`);
  }
  const { size } = intake;
  const digest = await intake.end();
  const name = fileNameOf(basename(path));
  const media = mediaOf(head === null ? null : kindOf(head));
  const file = { digest, size, media, width: 0, height: 0, name, preview: new Uint8Array(0) };
  return peer.speech.sendFile(file, said, ref);
}

function piecesAt(path: string): AsyncIterable<Uint8Array> {
  return createReadStream(path, { highWaterMark: PIECE_BYTES }) as AsyncIterable<Uint8Array>;
}

/** The same of a photo without its place and camera, and of any other file as it is. */
export async function* cleanedPiecesAt(path: string, size: number): AsyncIterable<Uint8Array> {
  const photo: Uint8Array[] = [];
  let isPhoto: boolean | null = null;
  for await (const piece of piecesAt(path)) {
    isPhoto ??= size <= CLEANED_BYTES_MAX && mayBePhoto(piece);
    if (isPhoto) photo.push(piece);
    else yield piece;
  }
  const whole = Buffer.concat(photo);
  const sent = cleaned(whole) ?? whole;
  for (let at = 0; at < sent.length; at += PIECE_BYTES) yield sent.subarray(at, at + PIECE_BYTES);
}

/** Writes the file of a message to a new path. The answer says why it could not; null if it did. */
export async function saveFileTo(
  peer: Peer,
  message: MessageId,
  path: string,
): Promise<string | null> {
  const state = peer.files.stateOf(message);
  if (state === null) return 'that message has no file';
  if (state.here < state.size) return 'not all of that file is here yet';
  const file = await open(path, 'wx').catch((error: unknown) => String(error));
  if (typeof file === 'string') return file;
  try {
    const read: WholeFile['read'] = (from, length) => peer.files.read(message, from, length);
    for await (const piece of piecesOf({ size: state.size, read })) await file.appendFile(piece);
    await markAsForeign(path);
    return null;
  } catch (error) {
    await rm(path, { force: true });
    return String(error);
  } finally {
    await file.close();
  }
}
