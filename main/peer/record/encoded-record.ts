/** A record's type and content before it is signed. The outbox takes no other bytes, so content always matches its type. */
import { runtime } from '#platform/runtime';
import type { RecordType } from '../../../shared/record/declaration.ts';
import { encodeValue, TEXT } from '../../../shared/record/record-types.ts';

export interface EncodedRecord {
  readonly type: number;
  readonly content: Uint8Array;
  /** Null for a record that stays. If it is missing, the outbox asks its owner. */
  readonly expiresAt?: number | null | undefined;
  /** Exists only for the compiler. */
  readonly '~encoded': true;
}

export function recordOf<Value>(type: RecordType<Value>, value: NoInfer<Value>): EncodedRecord {
  return { type: type as number, content: encodeValue(type, value) } as EncodedRecord;
}

/** The same as `recordOf(TEXT, { text })`, in the host's pooled memory: plain texts are the hot path. */
export function plainTextRecordOf(text: string): EncodedRecord {
  return { type: TEXT as number, content: runtime.toUtf8(text) } as EncodedRecord;
}
