/** Unsigned records, for tests that do not check authorship. */
import { TEXT } from '../record-types.ts';
import { encodeRecord, SALT_BYTES, SIGNATURE_BYTES } from '../record.ts';

export function unsigned(type: number, content: Uint8Array): Uint8Array {
  const signature = new Uint8Array(SIGNATURE_BYTES);
  const draft = { type, salt: new Uint8Array(SALT_BYTES), content };
  return encodeRecord(draft, { leafIndex: 0, path: new Uint8Array(0), signature });
}

export function unsignedText(content: Uint8Array): Uint8Array {
  return unsigned(TEXT, content);
}
