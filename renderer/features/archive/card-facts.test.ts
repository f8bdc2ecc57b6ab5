import { expect, test } from 'vitest';
import { archiveLines } from '../../../shared/archive/archive.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { readCardFacts } from './card-facts.ts';

function factsOf(text: string) {
  const bytes = new TextEncoder().encode(text);
  return readCardFacts(
    async ({ at, length }) => bytes.subarray(at, at + length),
    'm1',
    bytes.length,
  );
}

const messages = ['2019-05-20 10:00', '2024-03-15 10:00'].map((time) => ({
  time,
  author: 'Ada',
  text: 'Hi',
  hadAttachment: false,
}));
const archive = [...archiveLines({ title: 'Lake', source: 'WhatsApp', messages })].join('');

test.each([
  ['with', archive],
  ['without', archive.replace(/^Dates.*\n/m, '')],
])('the card of an archive %s dates in its head has its count and its dates', async (_, text) => {
  expect(await factsOf(text)).toEqual({
    count: t.archive.count(2),
    span: expect.stringMatching(/May.*2019.*March.*2024/),
  });
});

test('a file that only has the name of an archive has no facts', async () => {
  expect(await factsOf('Messages: 5\n\n')).toBeNull();
});
