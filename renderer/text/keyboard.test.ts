/** Tests that shortcuts are independent of the keyboard layout. */
import { expect, test } from 'vitest';
import { chordOf, entersText, keyLabelsOf } from './keyboard.ts';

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

test.each([
  ['French', 'Mod+-', { ...ctrl, key: '-', code: 'Digit6' }],
  ['French', 'Mod+6', { ...ctrl, shiftKey: true, key: '6', code: 'Digit6' }],
  ['French', 'Mod+0', { ...ctrl, key: 'à', code: 'Digit0' }],
  ['French', 'Mod+,', { ...ctrl, key: ',', code: 'KeyM' }],
  ['French', 'Mod+?', { ...ctrl, shiftKey: true, key: '?', code: 'KeyM' }],
  ['French', 'Mod+;', { ...ctrl, key: ';', code: 'Comma' }],
  ['Bépo', 'Mod+/', { ...ctrl, key: '/', code: 'Digit9' }],
  ['Dvorak', 'Mod+,', { ...ctrl, key: ',', code: 'KeyW' }],
  ['Turkish', 'Mod+I', { ...ctrl, key: 'ı', code: 'KeyI' }],
  ['Russian', 'Mod+,', { ...ctrl, key: 'б', code: 'Comma' }],
  ['Russian', 'Mod+C', { ...ctrl, key: 'с', code: 'KeyC' }],
  ['Arabic', 'Mod+B', { ...ctrl, key: 'لا', code: 'KeyB' }],
  ['Arabic', 'Mod+Shift+L', { ...ctrl, shiftKey: true, key: '/', code: 'KeyL' }],
  ['Persian', 'Mod+1', { ...ctrl, key: '۱', code: 'Digit1' }],
  ['Thai', 'Mod+3', { ...ctrl, shiftKey: true, key: '๒', code: 'Digit3' }],
  ['US', 'Mod+Plus', { ...ctrl, shiftKey: true, key: '+', code: 'Equal' }],
])('a %s layout has %s', (_layout, chord, pressed) => {
  expect(chordOf(pressed, false)).toBe(chord);
});

test.each([
  ['Russian paste', true, { ...ctrl, key: 'м', code: 'KeyV' }],
  ['Shift+Insert', true, { ...shift, key: 'Insert', code: 'Insert' }],
  ['an Arabic ligature', true, { ...none, key: 'لا', code: 'KeyB' }],
  ['AltGr+A', true, { ...ctrl, altKey: true, isAltGraph: true, key: 'ą', code: 'KeyA' }],
  ['Option+L', true, { ...none, altKey: true, isMac: true, key: '@', code: 'KeyL' }],
  ['Option+E', true, { ...none, altKey: true, isMac: true, key: 'Dead', code: 'KeyE' }],
  ['Alt+F', false, { ...none, altKey: true, key: 'f', code: 'KeyF' }],
  ['Russian copy', false, { ...ctrl, key: 'с', code: 'KeyC' }],
  ['Space', false, { ...none, key: ' ', code: 'Space' }],
  ['F6', false, { ...none, key: 'F6', code: 'F6' }],
])('%s enters text: %s', (_name, expected, { isAltGraph = false, isMac = false, ...pressed }) => {
  expect(entersText({ ...pressed, getModifierState: () => isAltGraph }, isMac)).toBe(expected);
});

test('chords follow the platform’s modifiers and key labels', () => {
  expect(chordOf({ ...none, metaKey: true, key: 'f', code: 'KeyF' }, true)).toBe('Mod+F');
  expect(keyLabelsOf('Mod+Shift+M', true)).toEqual(['⌘', '⇧', 'M']);
  expect(keyLabelsOf('Mod+Plus', false)).toEqual(['Ctrl', '+']);
});
