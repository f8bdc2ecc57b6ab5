/** Encodes a message in the shortest record type that can hold it. */
import type { Text } from '../../../shared/record/contents.ts';
import type { NewList } from '../../../shared/record/list.ts';
import * as types from '../../../shared/record/record-types.ts';
import { type EncodedRecord, plainTextRecordOf, recordOf } from '../record/encoded-record.ts';

type Optional<Fields> = { readonly [Name in keyof Fields]?: Fields[Name] | undefined };

/** A list can't stay in a thread. */
export type NewMessage = Pick<Text, 'text'> &
  Optional<Omit<Text, 'isThreadOnly' | 'list' | 'text'> & { isThreadOnly: boolean; list: NewList }>;

export function messageRecordOf(message: NewMessage): EncodedRecord {
  const { file, isThreadOnly, list, mentions, program, replyTo, text, thread, writtenIn } = message;
  // An encoder treats an undefined field like a missing one.
  const value = message as Omit<Text, 'list'>;
  const isPlaced = (writtenIn ?? thread ?? program) !== undefined;
  const staysInThread = thread !== undefined && isThreadOnly === true;
  if (list !== undefined)
    return recordOf(isPlaced ? types.PLACED_LIST : types.LIST, { ...value, list });
  if (file !== undefined) {
    const placed = staysInThread ? types.THREAD_FILE : types.PLACED_FILE;
    return recordOf(isPlaced ? placed : types.FILE, { ...value, file });
  }
  if (isPlaced) return recordOf(staysInThread ? types.THREAD_TEXT : types.PLACED_TEXT, value);
  if ((replyTo ?? mentions) === undefined) return plainTextRecordOf(text);
  return recordOf(types.TEXT_WITH_REFERENCES, value);
}
