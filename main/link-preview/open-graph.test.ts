import { expect, test } from 'vitest';
import { readHead } from './open-graph.ts';

/** Encodes text by searching all one- and two-byte sequences for each character. */
function encoded(text, encoding) {
  const decoder = new TextDecoder(encoding);
  const table = new Map();
  for (let a = encoding.startsWith('windows') ? 0 : 0xff; a >= 0x80; a--) {
    for (let b = 0x40; b <= 0xfe; b++) table.set(decoder.decode(Uint8Array.of(a, b)), [a, b]);
  }
  for (let a = 0; a <= 0xff; a++) table.set(decoder.decode(Uint8Array.of(a)), [a]);
  return Uint8Array.from([...text].flatMap((character) => table.get(character)));
}

function read(page, type = 'text/html', host = 'a.example') {
  const bytes = typeof page === 'string' ? Buffer.from(page) : page;
  async function* body() {
    for (let at = 0; at < bytes.length; at += 501) yield bytes.subarray(at, at + 501);
  }
  return readHead({ address: new URL(`https://${host}/`), type, body: body() });
}

const SCRIPT = `<script charset="koi8-r">${'let a = "charset=big5";'.repeat(200)}</script>`;
const TITLES = [
  ['shift_jis', '湖のそばの小屋を予約する方法について'],
  ['euc-kr', '호숫가에 있는 오두막을 예약하는 방법'],
  ['gbk', '如何在我们的网站上预订湖边的小木屋'],
  ['windows-1251', 'Как забронировать домик у озера на выходные'],
  ['windows-1252', 'Größe und Lage der Hütte am See – für 20 €'],
  ['utf-8', 'Łąka i 小屋'],
];
const pageIn = (encoding, html) => (encoding === 'utf-8' ? html : encoded(html, encoding));

test.each(TITLES)('decodes %s when a meta tag declares it late', async (encoding, title) => {
  for (const meta of [
    `<meta charset="${encoding}">`,
    `<meta http-equiv="Content-Type" content="text/html; charset=${encoding}">`,
  ]) {
    const page = pageIn(encoding, `<head><title>${title}</title>${SCRIPT}${meta}</head>`);
    expect(await read(page)).toMatchObject({ title });
  }
});

test.each(TITLES)('detects %s when it is not declared', async (encoding, title) => {
  const page = pageIn(encoding, `<head>${SCRIPT}<title>${title}</title></head><body>`);
  expect(await read(page)).toMatchObject({ title });
});

test.each(['Größe', 'Café', 'España', 'Crème brûlée'])(
  'a short unlabelled title like %s stays Western',
  async (title) => {
    expect(await read(encoded(`<title>${title}</title>`, 'windows-1252'))).toMatchObject({ title });
  },
);

test.each([
  ['shift_jis', '日本語のページ', 'a.example'],
  ['windows-1251', 'Главная страница', 'a.example'],
  ['euc-kr', '한국어', 'example.kr'],
  ['windows-1250', 'Łąka', 'example.pl'],
])('a short unlabelled title in %s is guessed, too', async (encoding, title, host) => {
  const page = encoded(`<title>${title}</title>`, encoding);
  expect(await read(page, 'text/html', host)).toMatchObject({ title });
});

test('a byte order mark overrides the header, and the header overrides a meta tag', async () => {
  const page = '<meta charset="koi8-r"><title>Größe</title>';
  const type = 'text/html; charset=windows-1252';
  expect(await read(Buffer.from(`\ufeff${page}`, 'utf16le'), type)).toMatchObject({
    title: 'Größe',
  });
  expect(await read(`\ufeff${page}`, type)).toMatchObject({ title: 'Größe' });
  expect(await read(Buffer.from(page, 'latin1'), type)).toMatchObject({ title: 'Größe' });
});

test('reads tags in the body, but not the title of an SVG', async () => {
  const start = `<head></head><body><svg><title>Menu</title></svg>${'<p>word</p>'.repeat(5_000)}`;
  expect(await read(`${start}<title>Cabin</title>`)).toMatchObject({ title: 'Cabin' });
  const tags = '<meta property="og:title" content="Lake"><meta property="og:image" content="/a">';
  expect(await read(`<title>Site</title>${start}${tags}`)).toMatchObject({
    title: 'Lake',
    picture: '/a',
  });
});

test('falls back on Twitter card tags when Open Graph tags are missing', async () => {
  const twitter = '<meta name="twitter:title" content="T"><meta name="twitter:image" content="/t">';
  expect(await read(`<title>A</title>${twitter}`)).toEqual({ title: 'T', site: '', picture: '/t' });
  const both = `${twitter}<meta property="og:title" content="O"><meta property="og:image" content="">`;
  expect(await read(both)).toEqual({ title: 'O', site: '', picture: '/t' });
});

test("keeps the head's title if the body breaks off, and skips the body if the head has a sharing title", async () => {
  let partsRead = 0;
  async function* breaking(head) {
    yield Buffer.from(`<head>${head}</head><body>`);
    partsRead += 1;
    throw new Error('reset');
  }
  const from = (head) =>
    readHead({ address: new URL('https://a.example/'), type: '', body: breaking(head) });
  expect(await from('<meta property="og:title" content="O">')).toMatchObject({ title: 'O' });
  expect(partsRead).toBe(0);
  expect(await from('<title>A</title>')).toMatchObject({ title: 'A' });
});
