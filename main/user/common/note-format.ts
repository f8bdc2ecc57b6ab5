/** The content of a note is JSON. Unknown kinds and fields are ignored, so that later versions can add some. */
import { decodeUtf8, encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import * as v from 'valibot';

export function encodeNote(content: object): Uint8Array {
  return encodeUtf8(JSON.stringify(content));
}

/** Null if the note is malformed, or of a kind that this version does not know. */
export function decodeNote<Content>(
  schema: v.GenericSchema<unknown, Content>,
  bytes: Uint8Array,
): Content | null {
  try {
    return v.parse(schema, JSON.parse(decodeUtf8(bytes) ?? ''));
  } catch {
    return null;
  }
}
