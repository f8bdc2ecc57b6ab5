/** Reads text files. Editors save them as UTF-8 with or without a byte order mark, or as UTF-16 in either byte order. */
import { readFileSync } from 'node:fs';
import { TextDecoder } from 'node:util';

/** The content of a UTF-8 file; empty if it is missing or unreadable. */
export function readTextOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** The encoding that a byte order mark names; null without one. */
export function encodingFromBom([a, b, c]: Uint8Array): string | null {
  if (a === 0xef && b === 0xbb && c === 0xbf) return 'utf-8';
  if (a === 0xff && b === 0xfe) return 'utf-16le';
  return a === 0xfe && b === 0xff ? 'utf-16be' : null;
}

/**
 * Decodes a JSON file and drops the byte order mark. JSON begins with ASCII, so a zero in the first two bytes means
 * UTF-16.
 */
export function decodeJsonText(bytes: Uint8Array): string {
  const unmarked = bytes[0] === 0 ? 'utf-16be' : bytes[1] === 0 ? 'utf-16le' : 'utf-8';
  return new TextDecoder(encodingFromBom(bytes) ?? unmarked).decode(bytes);
}
