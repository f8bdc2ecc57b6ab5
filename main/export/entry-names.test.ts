import { EntryNames } from './entry-names.ts';
import fc from 'fast-check';
import { expect, test } from 'vitest';

function namesFor(sent: readonly string[]): string[] {
  const names = new EntryNames();
  return sent.map((name) => names.add(name));
}

test.each([
  ['Отчёт 写真 🛶.pdf', 'Отчёт 写真 🛶.pdf'],
  ['a:b?.txt', 'a_b_.txt'],
  ['..', '_'],
  ['../../up.txt', '_...up.txt'],
  ['._photo.jpg', '__photo.jpg'],
  ['con.txt', '_con.txt'],
  ['COM¹ .tar.gz', '_COM¹ .tar.gz'],
  ['end. ', 'end'],
  [`${'a'.repeat(116)}.exe_harmless_document`, `${'a'.repeat(116)}_exe`],
  [`${'é'.repeat(120)}.jpeg`, `${'é'.repeat(60)}.jpeg`],
])('%s is packed as %s', (sent, packed) => {
  expect(namesFor([sent])).toEqual([packed]);
});

test('names that a file system would confuse are numbered', () => {
  expect(namesFor(['é.jpg', 'É (2).jpg', 'e\u0301.JPG', 'é\u200d.jpg', 'ß', 'SS'])).toEqual([
    'é.jpg',
    'É (2).jpg',
    'é (3).JPG',
    'é\u200d (4).jpg',
    'ß',
    'SS (2)',
  ]);
});

test('any names become distinct and portable', () => {
  const pieces = ['a', 'A', '.', ' ', ' (2)', 'nul', '/', '\\', ':', '\0', 'ü'.repeat(70), '.txt'];
  const name = fc.array(fc.constantFrom(...pieces), { maxLength: 5 }).map((all) => all.join(''));
  fc.assert(
    fc.property(fc.array(name, { maxLength: 30 }), (sent) => {
      const packed = namesFor(sent);
      expect(new Set(packed.map((one) => one.toLowerCase())).size).toBe(sent.length);
      for (const one of packed) {
        expect(one).not.toMatch(/^$|^\.|[. ]$|[/\\:\p{Cc}]|^nul *(?:\.|$)/u);
        expect(Buffer.byteLength(one)).toBeLessThan(200);
      }
    }),
  );
});
