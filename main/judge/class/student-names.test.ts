import { expect, test } from 'vitest';
import { parseEntryName } from './student-names.ts';

test('the number of a homework is no student’s id in Canvas', () => {
  expect(parseEntryName('hw_3_12345_ada.mjs', false)).toBeNull();
  expect(parseEntryName('libo_4711_12345_peer-1.py', false)).toMatchObject({
    id: '4711',
    uploaded: 'peer.py',
  });
});
