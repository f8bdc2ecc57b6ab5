/** Unsigned records, for tests that do not check authorship. */
import type { RecordType } from '../declaration.ts';
import { encodeValue, TEXT } from '../record-types.ts';
import { encodeRecord, SALT_BYTES, SIGNATURE_BYTES } from '../record.ts';

export function unsigned(type: number, content: Uint8Array): Uint8Array {
  const signature = new Uint8Array(SIGNATURE_BYTES);
  const draft = { type, salt: new Uint8Array(SALT_BYTES), content };
  return encodeRecord(draft, { leafIndex: 0, path: new Uint8Array(0), signature });
}

export function unsignedWith<Value>(type: RecordType<Value>, value: NoInfer<Value>): Uint8Array {
  return unsigned(type, encodeValue(type, value));
}

export function unsignedText(content: Uint8Array): Uint8Array {
  return unsigned(TEXT, content);
}
