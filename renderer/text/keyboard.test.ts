/** Tests that shortcuts are independent of the keyboard layout. */
import { expect, test } from 'vitest';
import { chordOf, keyLabelsOf } from './keyboard.ts';

const none = { altKey: false, ctrlKey: false, metaKey: false, shiftKey: false };
const ctrl = { ...none, ctrlKey: true };
const shift = { ...none, shiftKey: true };

test.each([
  ['Mod+F', { ...ctrl, key: 'f', code: 'KeyF' }],
  ['Mod+Shift+M', { ...ctrl, shiftKey: true, key: 'M', code: 'KeyM' }],
  ['Alt+Shift+Down', { ...shift, altKey: true, key: 'ArrowDown', code: 'ArrowDown' }],
  // US and German layouts.
  ['Mod+Plus', { ...ctrl, key: '=', code: 'Equal' }],
  ['Mod+Plus', { ...ctrl, key: '+', code: 'BracketRight' }],
  ['?', { ...shift, key: '?', code: 'Slash' }],
  ['Mod+/', { ...ctrl, shiftKey: true, key: '/', code: 'Digit7' }],
  // French and Russian layouts.
  ['Mod+1', { ...ctrl, key: '&', code: 'Digit1' }],
  ['Mod+F', { ...ctrl, key: 'а', code: 'KeyF' }],
  ['Other+F', { ...none, metaKey: true, key: 'f', code: 'KeyF' }],
])('%s', (chord, pressed) => {
  expect(chordOf(pressed, false)).toBe(chord);
});

test('chords follow the platform’s modifiers and key labels', () => {
  expect(chordOf({ ...none, metaKey: true, key: 'f', code: 'KeyF' }, true)).toBe('Mod+F');
  expect(keyLabelsOf('Mod+Shift+M', true)).toEqual(['⌘', '⇧', 'M']);
  expect(keyLabelsOf('Mod+Plus', false)).toEqual(['Ctrl', '+']);
});
