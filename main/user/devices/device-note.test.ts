/** The notes between a user's devices, at their limits. */
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { decodeNote, encodeNote } from '../common/note-format.ts';
import { deviceNote, notesWithOffers } from './device-note.ts';
import { expect, test } from 'vitest';
import { NOTE_BYTES_MAX } from '../../peer/note.ts';

test('the offers of 300 groups are split over notes that each fit, and all arrive', () => {
  const invite = `lockstep://device?ticket=${'x'.repeat(600)}`;
  const offers = Array.from({ length: 300 }, (_, n) => ({
    group: n.toString(16),
    invite,
    name: 'Ädä',
  }));
  const encoded = notesWithOffers(offers).map(encodeNote);
  expect(Math.max(...encoded.map(({ length }) => length))).toBeLessThanOrEqual(NOTE_BYTES_MAX);
  const notes = encoded.map((bytes) => decodeNote(deviceNote, bytes));
  expect(notes.flatMap((note) => (note?.kind === 'groups' ? note.groups : []))).toEqual(offers);
});

test.each([
  '',
  'null',
  '{"kind":"of a later version"}',
  '{"kind":"number","number":"<b>"}',
  '{"kind":"left","group":"../keys","keys":[]}',
  '{"kind":"hello","device":{"id":"__proto__","name":"","kind":"phone"}}',
])('%j is ignored', (text) => {
  expect(decodeNote(deviceNote, encodeUtf8(text))).toBeNull();
});

test('a field of a later version is skipped', () => {
  expect(decodeNote(deviceNote, encodeUtf8('{"kind":"done","more":1}'))).toEqual({ kind: 'done' });
});
