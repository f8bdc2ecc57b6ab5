/** A message has the same row while it is pending and once it is final. */
import { messageOf } from '../../shared/protocol/testing/entries.ts';
import { decodedMessageOf } from '../../shared/record/payload.ts';
import { EDIT, encodeValue, TEXT } from '../../shared/record/record-types.ts';
import { ERASED } from '../../shared/record/record.ts';
import { unsigned } from '../../shared/record/testing/unsigned.ts';
import { foldPending } from '../../shared/view/fold-pending.ts';
import { EMPTY_FOLD_STATE, foldEntries } from '../../shared/view/fold.ts';
import { story } from '../../shared/view/testing/log-builder.ts';
import { RecordVerifier } from '../peer/record/verification.ts';
import { expect, test } from 'vitest';

const signatures = new RecordVerifier(new Uint8Array(16));
const hasValidSignature = signatures.isSignedByAuthor.bind(signatures);
const nothing = new Uint8Array(32);
const edit = encodeValue(EDIT, { message: messageOf(9, 2).id, text: 'Mine!' });

test.each([
  ['a text without a signature', TEXT, nothing, ['text']],
  ['a deleted text', TEXT | ERASED, nothing, ['erased']],
  ['a kind of message that only a newer version knows', 31, nothing, ['unknown']],
  ['a change that only a newer version knows', 63, nothing, []],
  ['a deleted change', 63 | ERASED, nothing, []],
  ['a change without a signature', EDIT, edit, []],
  ['an act that only a newer version knows', 127, nothing, []],
])('%s', (_, type, content, kinds) => {
  const message = { ...messageOf(1, 2), body: unsigned(type, content) };
  const waiting = foldPending([decodedMessageOf(message, null, hasValidSignature)]);
  expect(waiting.rows.map(({ kind }) => kind)).toEqual(kinds);
  const { updates } = foldEntries(EMPTY_FOLD_STATE, story([1], message), hasValidSignature);
  // The first row is the founding of the group.
  const rows = updates.flatMap((change) => (change.kind === 'added' ? [change.row] : [])).slice(1);
  expect(rows.map(({ kind }) => kind)).toEqual(kinds);
});
