/** Tests the catalogues as a browser shows them. */
import { german } from './de.ts';
import { DEVICE_WORDING, reworded } from './device-wording.ts';
import { english } from './en.ts';
import { expect, test } from 'vitest';

const en = reworded(english, DEVICE_WORDING.en);
const de = reworded(german, DEVICE_WORDING.de);

function stringsIn(part: unknown): readonly string[] {
  if (typeof part === 'string') return [part];
  return typeof part === 'object' && part !== null ? Object.values(part).flatMap(stringsIn) : [];
}

test('no text calls the user’s device a computer', () => {
  const own = /\b(this|your|diese[mnrs]|dein(e[mns])?) computer/i;
  expect(stringsIn([english, german]).some((text) => own.test(text))).toBe(true);
  expect(stringsIn([en, de]).filter((text) => own.test(text))).toEqual([]);
});

test('German articles and pronouns follow the noun', () => {
  expect([de.settings.computer, de.files.free, de.people.leadsHint]).toEqual([
    'Dieses Gerät',
    'Von diesem Gerät entfernen',
    'Dieses Gerät ordnet die Nachrichten. Ist es weg, übernimmt das von selbst ein anderes.',
  ]);
});

test('a function’s text is reworded, but never a name in it', () => {
  expect(en.states.diverged.long(7)).toContain('this device');
  expect(en.composer.writeTo('Fix this computer')).toContain('Fix this computer');
});
