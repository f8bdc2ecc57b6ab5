/** The ZIP format: what it holds, what its page does with each file, and that it streams. */
import { FILE_CHUNK_BYTES } from '../../shared/files/chunks.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { ExportSource } from '../view/export-source.ts';
import { markupToHtml } from './html.ts';
import { unzipped } from './testing/unzipped.ts';
import { zipOf } from './zip-file.ts';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';

/** A lossless WebP picture of one pixel. */
const WEBP = Buffer.from('UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64');
const WEBM = Buffer.from('\x1a\x45\xdf\xa3 and so on', 'latin1');

interface Sent {
  readonly name?: string;
  /** Absent if the file is missing. */
  readonly bytes?: Uint8Array;
  readonly media?: string;
  readonly text?: string;
  readonly reducedPicture?: Uint8Array;
}

function zipFor(sent: readonly Sent[], open?: ExportSource['files']['open']) {
  const rows = sent.map(({ bytes, media = 'file', name, text = '', ...rest }, i) => {
    const digest = Buffer.from(bytes ?? []).toString('hex');
    const file = { digest, size: bytes?.length ?? 9, name, media, thumbnail: new Uint8Array(0) };
    const row = { kind: 'text', id: String(i), seq: i + 1, author: 'ada', writtenAt: 0, text };
    return { ...row, ...rest, ...(name !== undefined && { file }) };
  });
  const stored = async (id: string) => {
    const { bytes } = sent[Number(id)];
    return {
      size: bytes.length,
      read: async (from, length) => bytes.subarray(from, from + length),
    };
  };
  const source = {
    title: 'Lake',
    names: new Map(),
    rowCount: rows.length,
    readRows: async (from, limit) => rows.slice(from - 1, from - 1 + limit),
    files: { open: open ?? stored, hold: null },
  };
  const included = new Set(rows.filter((_, i) => sent[i].bytes).map(({ id }) => id));
  return zipOf(source, { included, totalBytes: 0, onProgress: () => undefined });
}

async function exported(...sent: readonly Sent[]) {
  const { 'index.html': page, ...files } = await unzipped(await buffer(zipFor(sent)));
  return { page: page.toString(), files };
}

test('pictures are shown and media played by their content, and all else is a link', async () => {
  const script = Buffer.from('<svg><script>alert(1)</script></svg>');
  const { files, page } = await exported(
    { name: 'See #1 50%.webp', bytes: WEBP },
    { name: 'voice.webm', bytes: WEBM, media: 'sound' },
    { name: 'film.webm', bytes: WEBM, media: 'video' },
    { name: 'drawing.png', bytes: script, media: 'picture' },
    { name: 'drawing.svg', bytes: WEBP, media: 'picture' },
    { name: '"><script>.html', bytes: script },
    { name: 'empty', bytes: Buffer.alloc(0) },
    { name: 'film.webm', bytes: WEBM, media: 'video' },
  );
  expect(files).toEqual({
    'files/See #1 50%.webp': WEBP,
    'files/voice.webm': WEBM,
    'files/film.webm': WEBM,
    'files/drawing.png': script,
    'files/drawing.svg': WEBP,
    'files/___script_.html': script,
    'files/empty': Buffer.alloc(0),
  });
  const embedded = page.matchAll(/<(\w+) [^>]*src="([^"]*)"/g);
  expect(Array.from(embedded, ([, tag, url]) => `${tag} ${url}`)).toEqual([
    'img files/See%20%231%2050%25.webp',
    'audio files/voice.webm',
    'video files/film.webm',
    'video files/film.webm',
  ]);
  const linked = Array.from(page.matchAll(/href="(files[^"]*)"/g), ([, url]) =>
    decodeURIComponent(url),
  );
  expect(new Set(linked)).toEqual(new Set(Object.keys(files)));
  expect(page).not.toContain('<script');
});

test('a missing file is marked, and a reduced picture stands in for its original', async () => {
  const { files, page } = await exported(
    { name: 'plan.pdf' },
    { name: 'lake.jpg', media: 'picture', reducedPicture: WEBP },
    { name: 'here.webp', bytes: WEBP, reducedPicture: WEBP },
  );
  expect(Object.keys(files)).toEqual(['files/lake (smaller copy).webp', 'files/here.webp']);
  const [, plan, lake, here] = page.split('<article');
  expect(plan).toContain(t.exported.missing);
  expect(lake).toContain(t.exported.reduced);
  expect(lake).toContain('src="files/lake%20(smaller%20copy).webp"');
  expect(here).not.toContain('class="missing"');
});

test('headings and tasks are shown as in the app', () => {
  expect(markupToHtml({ text: '## <Plan>\n- [ ] boats\n- [x] oars' })).toBe(
    '<h3 dir="auto">&lt;Plan&gt;</h3><p>☐ boats</p><p>☑ oars</p>',
  );
});

test('formulas are MathML with one style sheet, and their text stays text', async () => {
  const { page } = await exported(
    { text: String.raw`so $\frac{a}{\text{<img>}}$ holds` },
    { text: String.raw`$$\overline{x}$$` },
    { text: String.raw`no $\def\a{b}\a$ macros` },
  );
  expect(page).toContain('<mfrac><mi>a</mi><mtext>&lt;img&gt;</mtext></mfrac>');
  expect(page.match(/<math/g)).toHaveLength(2);
  expect(page.match(/@font-face[^}]*url\('data:font/g)).toHaveLength(1);
  expect(page).toContain(String.raw`<code dir="ltr">$\def\a{b}\a$</code>`);
  expect((await exported({ text: 'plain' })).page).not.toContain('@font-face');
});

test('a file is read no faster than the ZIP file is written', async () => {
  const chunk = new Uint8Array(FILE_CHUNK_BYTES);
  let [read, written, lead] = [0, 0, 0];
  const open = async () => ({
    size: 40 * chunk.length,
    read: async (_, length) => ((read += length), chunk.subarray(0, length)),
  });
  for await (const { length } of zipFor([{ name: 'big', bytes: WEBM }], open)) {
    for (let turn = 0; turn < 5; turn++) await new Promise(setImmediate);
    written += length;
    lead = Math.max(lead, read - written);
  }
  expect(written).toBeGreaterThan(40 * chunk.length);
  expect(lead).toBeLessThan(8 * chunk.length);
});

test('a file that breaks off fails the stream', async () => {
  const open = async () => ({
    size: 3 * FILE_CHUNK_BYTES,
    read: async (from, length) => new Uint8Array(from < FILE_CHUNK_BYTES ? length : 0),
  });
  await expect(buffer(zipFor([{ name: 'big', bytes: WEBM }], open))).rejects.toMatchObject({
    reason: 'incomplete',
  });
});
