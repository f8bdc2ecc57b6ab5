/** Case and diacritic folding across scripts. */
import { foldCaseAndDiacritics } from './fold-case.ts';
import { expect, test } from 'vitest';

test.each([
  ['Turkish', 'İrem ISPARTA ışık', 'irem isparta isik'],
  ['German', 'Größe GROSSE große', 'grosse grosse grosse'],
  ['Polish', 'Łódź żółw', 'lodz zolw'],
  ['Danish', 'Søren Ærø', 'soren aero'],
  ['Greek', 'ΟΔΥΣΣΕΎΣ Οδυσσεύς', 'οδυσσευσ οδυσσευσ'],
  ['Ukrainian', 'Ґанок їжак', 'ганок іжак'],
  ['Hebrew', 'שָׁלוֹם', 'שלום'],
  ['Arabic', 'سَارَة الســلام', 'ساره السلام'],
  ['Persian', '\u06a9تابخان\u06c0 \u06cc\u06a9شنبه', '\u0643تابخانه \u064a\u0643شنبه'],
  ['digits', '۱۸:۳۰ ١٨ १८', '18:30 18 18'],
  ['Vietnamese', 'Đặng Nguyễn', 'dang nguyen'],
  ['letters of full width', 'Ａｄａ', 'ada'],
  ['letters made for formulas', '𝐀𝐝𝐚 ℌ', 'ada h'],
  ['a soft hyphen', 'Donau\u00addampf', 'donaudampf'],
])('%s', (_language, written, plain) => {
  expect(foldCaseAndDiacritics(written)).toBe(plain);
});

test.each([
  ['Japanese', 'パパ', 'ハハ'],
  ['Japanese', 'がき', 'かき'],
  ['Hindi', 'दिन', 'दीन'],
  ['Thai', 'ป่า', 'ป้า'],
  ['Korean', '강', '가'],
])('%s: %s is not %s', (_language, one, other) => {
  expect(foldCaseAndDiacritics(one)).not.toBe(foldCaseAndDiacritics(other));
});

test('composed and decomposed accents fold alike', () => {
  expect(foldCaseAndDiacritics('e\u0301')).toBe(foldCaseAndDiacritics('é'));
});
