import { verifiedPayloadOf } from '../../../shared/record/payload.ts';
import { DELETION, encodeValue, TEXT } from '../../../shared/record/record-types.ts';
import { createIdentity } from '../keys/identity.ts';
import { testGroup } from '../keys/testing/groups.ts';
import { Author } from '../storage/testing/conversation.ts';
import { RecordVerifier } from './verification.ts';
import { expect, test } from 'vitest';

test('a record forged in an author’s name is marked as unsigned, and deletes nothing', () => {
  const { id } = testGroup;
  const ada = new Author(id, createIdentity());
  const text = ada.write(TEXT, Buffer.from('genuine'));
  const mallory = new Author(id, createIdentity(), { name: ada.key, last: text.id });
  const forged = [
    mallory.write(TEXT, Buffer.from('forged')),
    mallory.write(DELETION, encodeValue(DELETION, { message: text.id })),
  ];
  const signatures = new RecordVerifier(id);
  const said = [text, ...forged].map((message) =>
    verifiedPayloadOf(message, (each) => signatures.isSignedByAuthor(each)),
  );
  expect(said).toEqual([
    { kind: 'text', text: 'genuine' },
    { kind: 'text', text: 'forged', mayBeForged: true },
    { kind: 'opaque' },
  ]);
});
