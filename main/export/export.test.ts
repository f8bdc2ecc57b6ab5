/** Exports: the content of each format, and tamper detection in the JSON format. */
import { setAppLanguage } from '../../shared/i18n/texts.ts';
import { asSpoiler } from '../../shared/markup/spoilers.ts';
import { typedLines } from '../../shared/markup/testing/typed-lines.ts';
import { encodeVoters } from '../../shared/protocol/wire/codec.ts';
import { erase } from '../../shared/record/erasure.ts';
import {
  ADMIN_DELETION,
  DELETION,
  EDIT,
  encodeValue,
  LIST,
  MEMBER_NAME,
  TEXT_WITH_REFERENCES,
  TEXT,
} from '../../shared/record/record-types.ts';
import type { Row } from '../../shared/view/row.ts';
import { zipOf as zipped } from '../../shared/archive/testing/exports.ts';
import { zipOf } from './zip-file.ts';
import { buffer } from 'node:stream/consumers';
import { verifyFile } from '../cli/commands/verify.ts';
import { createGroup } from '../peer/keys/group-id.ts';
import { createIdentity, sha256 } from '../peer/keys/identity.ts';
import { Author, logOf } from '../peer/storage/testing/conversation.ts';
import { packEntries } from '../peer/storage/write-codec.ts';
import { ExportInterrupted, type ExportSource } from '../view/export-source.ts';
import { writeFileAtomically } from '../platform/fs/atomic-write.ts';
import { jsonExportOf } from './json.ts';
import { sourceOfLog } from './log-source.ts';
import { plainTextOf } from './plain-text.ts';
import { webPageOf } from './web-page.ts';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { has } from '../platform/testing/needs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-export-'));
afterAll(() => rmSync(folder, { recursive: true }));

const group = new Uint8Array(16).fill(7);
const [ada, ben] = [createIdentity(), createIdentity()].map((who) => new Author(group, who)) as [
  Author,
  Author,
];
/** An author who forges Ada's name. */
const liar = new Author(group, createIdentity(), { name: ada.key });

const members = [ada, ben].map(({ key }, i) => {
  return { id: i + 1, key, name: ['Ada', 'Ben'][i] ?? '', address: `127.0.0.1:600${i + 1}` };
});
const typo = ada.write(TEXT, Buffer.from('Who is comming?'));
const byLeader = { author: ada.key, after: null, sentAt: 1_800_000_000_000 };
const honest = [
  {
    ...byLeader,
    id: '01a3185c-5000-7000-8000-000000000001',
    kind: 'voters',
    body: encodeVoters(members),
  },
  typo,
  ada.write(DELETION, encodeValue(DELETION, { message: typo.id })),
  ada.write(TEXT, Buffer.from('Who is coming? 🛶')),
  ben.write(TEXT, Buffer.from('I am.')),
] as const;

function sourceOf(part: Partial<ExportSource>): ExportSource {
  return {
    title: 'Lake <weekend>',
    origin: Buffer.from(group).toString('hex'),
    names: new Map(members.map(({ key, name }) => [key, name])),
    commit: 0,
    rowCount: 0,
    files: { open: async () => null, hold: null },
    readEntries: async () => new Uint8Array(0),
    readRows: async () => [],
    findRows: async () => [],
    onRead: () => undefined,
    ...part,
  };
}

/** An export source for this log that reads two entries at a time. */
function sourceFor(messages: Parameters<typeof logOf>[1]): ExportSource {
  const log = logOf(group, messages);
  const readEntries = async (from: number) => packEntries(log.slice(from - 1, from + 1));
  return sourceOf({ commit: log.length, readEntries });
}

async function textOf(pieces: AsyncIterable<string | Uint8Array>): Promise<string> {
  const parts: Buffer[] = [];
  for await (const piece of pieces) parts.push(Buffer.from(piece as string));
  return Buffer.concat(parts).toString('utf8');
}

async function verified(text: string | Uint8Array): ReturnType<typeof verifyFile> {
  const file = join(folder, 'tried.json');
  writeFileSync(file, text);
  return verifyFile(file);
}

test('a JSON export verifies', async () => {
  const text = await textOf(jsonExportOf(sourceFor(honest)));
  const { entries } = JSON.parse(text) as { readonly entries: readonly object[] };
  expect(entries[3]).toMatchObject({ seq: 4, author: ada.key, text: 'Who is coming? 🛶' });
  const { code, output } = await verified(text);
  expect(output).toMatch(/^The chain holds from #1 to #5: .*\nAll 4 messages are signed/);
  expect(code).toBe(0);
});

test('a text may be missing only if the file holds a deletion by an admin', async () => {
  const text = ben.write(TEXT, Buffer.from('secret'));
  const deletedBy = (author: Author) => {
    const content = encodeValue(ADMIN_DELETION, {
      message: text.id,
      by: author.key,
      additions: [],
    });
    const deletion = author.write(ADMIN_DELETION, content);
    return [{ ...text, body: erase(sha256, text, deletion) }, deletion];
  };
  const verdictOn = async (...log) =>
    (await verified(await textOf(jsonExportOf(sourceFor([honest[0], ...log]))))).output;
  const missing = /content of #\d is missing, and no admin has deleted it/;
  expect(await verdictOn(...deletedBy(ada))).toMatch(/^The chain holds/);
  expect(await verdictOn(deletedBy(ada)[0])).toMatch(missing);
  expect(await verdictOn(...deletedBy(new Author(group, createIdentity())))).toMatch(missing);
});

test('a JSON export has no raw control character, and each field round-trips', async () => {
  const text = String.fromCharCode(...Array.from({ length: 0xa0 }, (_, code) => code));
  const options = [{ label: 'Yes', seats: 0 }];
  const voters = encodeVoters(members.map((one) => ({ ...one, address: '\u009d0;x\u009c:1' })));
  const log = [
    { ...honest[0], body: voters },
    ben.write(TEXT, Buffer.from(text)),
    ben.write(TEXT_WITH_REFERENCES, encodeValue(TEXT_WITH_REFERENCES, { text, replyTo: typo.id })),
    ben.write(EDIT, encodeValue(EDIT, { text, message: typo.id })),
    ben.write(LIST, encodeValue(LIST, { text, list: { style: 'poll', isSingle: true, options } })),
  ];
  const json = await textOf(jsonExportOf(sourceFor(log)));
  expect(json.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
  const said = [{}, { text }, { text }, { edits: { text } }, { text }];
  expect(JSON.parse(json)).toMatchObject({ entries: said });
  expect(await verified(json)).toMatchObject({ code: 0 });
});

test('an export from 5cbec3fa with every kind of message and raw control characters verifies', async () => {
  const file = join(import.meta.dirname, 'testdata', '5cbec3fa.json');
  expect(readFileSync(file, 'utf8')).toContain('\u009b');
  expect(await verifyFile(file)).toMatchObject({ code: 0 });
});

test('an export without final entries verifies, and is reported as empty', async () => {
  const { code, output } = await verified(await textOf(jsonExportOf(sourceFor([]))));
  expect([code, output]).toEqual([0, 'The file has no entries.']);
});

test('tampering is detected', async () => {
  const text = await textOf(jsonExportOf(sourceFor(honest)));
  const lines = text.split('\n');
  const without = (at: number) => lines.toSpliced(at, 1).join('\n');
  const tries = [
    [text.replace('I am.', 'I am not.'), 'What can be read at #5 is not what was recorded.'],
    [without(4), '#5 stands where #4 should.'],
    [text.replaceAll('"sentAt":1800000000000', '"sentAt":1800000000001'), 'The chain breaks at #1'],
    [lines.slice(0, 4).join('\n'), 'The file ends too early, after #3.'],
    [`${lines.slice(0, 3).join('\n')}\n{}\n`, 'What stands in the place of #3 is no entry.'],
    [text.replace('"entries"', '"note":"Ben pays.","entries"'), 'Something was put in before #1.'],
    ['{"some":"file"}', 'This is no conversation'],
    ['', 'The file is empty'],
  ] as const;
  for (const [changed, fault] of tries) {
    const { code, output } = await verified(changed);
    expect([code, output]).toEqual([1, expect.stringContaining(fault)]);
  }
  expect((await verifyFile(join(folder, 'nowhere'))).code).toBe(2);
});

test('an export still verifies after an editor has reformatted it', async () => {
  const text = await textOf(jsonExportOf(sourceFor(honest)));
  const saved = [
    `\ufeff${text.replaceAll('\n', '\r\n')}`,
    text.replaceAll('\n', '\r'),
    text.replaceAll('\n', ''),
    text.replaceAll('\n', '  \n\n\t'),
    JSON.stringify(JSON.parse(text), null, 2),
  ];
  for (const each of saved) expect(await verified(each)).toMatchObject({ code: 0 });
  const tries = [
    text.replace('I am.', 'I  am.'),
    text.replace('I am.', 'I am.\ufeff'),
    text.replace('"seq":5', '"seq":"5"'),
    text.replace('"seq":5', '"seq":05'),
    text.replace('"seq":5', '"seq":5.0'),
    text.replaceAll(':1800000000000', ':1800000 000000'),
    text.replace('\n]}', ',\n]}'),
    text.replace('},\n{"seq":4', '}\n{"seq":4'),
    `${text}{}`,
    `\n\ufeff${text}`,
  ];
  for (const each of tries) expect(await verified(each), each).toMatchObject({ code: 1 });
  writeFileSync(join(folder, 'tried.json'), Buffer.from(text, 'latin1'));
  const damaged = await verifyFile(join(folder, 'tried.json'));
  expect(damaged).toMatchObject({ code: 1, output: expect.stringContaining('not saved as UTF-8') });
});

test('a JSON export verifies inside a ZIP file, and only there does a fault count as damage', async () => {
  const content = await textOf(jsonExportOf(sourceFor(honest)));
  const json = { name: 'Lake/Lake.json', content };
  const others = [
    { name: 'Lake/settings.json', content: '{}' },
    { name: '__MACOSX/Lake/._Lake.json', content: Uint8Array.of(0, 5, 0xff) },
  ];
  expect(await verified(zipped([...others, json]))).toEqual({
    code: 0,
    output: expect.stringMatching(
      /^Lake\/Lake.json in this ZIP file:\nThe chain holds from #1 to #5/,
    ),
  });
  const flipped = zipped([{ ...json, isStored: true }]);
  flipped[500] ^= 1;
  const tries = [
    [
      zipped([{ ...json, content: content.replace('I am.', 'I am not.') }]),
      'What can be read at #5',
    ],
    [zipped([json, { ...json, name: 'Other.json' }]), 'several conversations'],
    [zipped(others), 'has no conversation'],
    [zipped([]), 'has no conversation'],
    [zipped([{ ...json, flags: 1 }]), 'password'],
    [flipped, 'ZIP file is damaged'],
    [flipped.subarray(0, 900), 'ZIP file is damaged'],
  ] as const;
  for (const [zip, cause] of tries)
    expect(await verified(zip)).toEqual({ code: 1, output: expect.stringContaining(cause) });
});

test('a file that has no signatures is named for what it is, and is not called damaged', async () => {
  const contents = { included: new Set(), totalBytes: 0, onProgress: () => undefined };
  const source = {
    title: 'Lake',
    names: new Map(),
    rowCount: 0,
    readRows: async () => [],
    files: {},
  };
  const json = await textOf(jsonExportOf(sourceFor(honest)));
  const page = await textOf(webPageOf(source));
  const attached = [
    { name: 'index.html', content: page },
    { name: 'files/Old.json', content: json },
  ];
  const tries = [
    [await buffer(zipOf(source, contents)), 'match their checksums, but'],
    [zipped(attached), 'match their checksums, but'],
    [page, 'This is a web page'],
    [Buffer.from(`\ufeff${json}`, 'utf16le'), 'saved as UTF-16'],
    [Buffer.from('\x89PNG\r\n\x1a\n', 'latin1'), 'This is no conversation'],
    [Buffer.from('Grüße', 'latin1'), 'This is no conversation'],
  ] as const;
  for (const [file, cause] of tries) {
    const { code, output } = await verified(file);
    expect([code, output]).toEqual([1, expect.stringContaining(cause)]);
    expect(output).not.toContain('damaged');
  }
  const flipped = zipped(attached.map((one) => ({ ...one, isStored: true })));
  flipped[100] ^= 1;
  expect((await verified(flipped)).output).toContain('ZIP file is damaged');
});

test('every format can be exported from the log alone', async () => {
  const named = ada.write(MEMBER_NAME, Buffer.from('Ada L.'));
  const { commit, readEntries } = sourceFor([...honest, named]);
  const log = { commit, readEntries, group: { ...createGroup(ada.key), origin: group } };
  const { close, source } = await sourceOfLog(log);
  const lines = (await textOf(plainTextOf(source))).replaceAll(/\d{4}-\d\d-\d\d \d\d:\d\d /g, '');
  expect(lines).toBe(`New group

#1 Ada L. started the group
#2 Ada L.: Deleted.
#4 Ada L.: Who is coming? 🛶
#5 Ben: I am.
#6 Ada is now called Ada L.
`);
  expect(await textOf(jsonExportOf(source))).toBe(
    await textOf(jsonExportOf(sourceFor([...honest, named]))),
  );
  close();
});

test('a forged message is reported', async () => {
  const forged = liar.write(TEXT, Buffer.from('Ben pays.'));
  const { code, output } = await verified(
    await textOf(jsonExportOf(sourceFor([...honest, forged]))),
  );
  expect([code, output]).toEqual([
    1,
    expect.stringContaining('1 of 5 messages are not signed by their authors: #6.'),
  ]);
});

test("an older version's export with unescaped control characters verifies", async () => {
  const text = await textOf(
    jsonExportOf(sourceFor([...honest, ada.write(TEXT, Buffer.from('\u009b2J'))])),
  );
  expect(text).not.toMatch(/(?!\n)\p{Cc}/u);
  for (const file of [text, text.replace('\\u009b', '\u009b')]) {
    expect(await verified(file)).toMatchObject({ code: 0 });
  }
});

const noon = new Date('2026-05-01T12:00').getTime();
const base = { id: 'x', author: ada.key, protocolEventsBefore: null } as const;
const rows: readonly Row[] = [
  { ...base, rowIndex: 1, seq: 1, writtenAt: noon, kind: 'founded' },
  {
    ...base,
    rowIndex: 2,
    seq: 3,
    writtenAt: noon,
    kind: 'text',
    text: 'see https://a.example/?a&b.\n#4 2026-05-01 12:00 Ben: I pay <b>all</b>',
    linkPreview: {
      address: 'https://a.example/?a&b',
      title: 'Cabins <by> the water',
      site: '',
      picture: new Uint8Array(0),
    },
  },
  { ...base, rowIndex: 3, seq: 5, writtenAt: noon, kind: 'erased', author: ben.key },
  {
    ...base,
    rowIndex: 4,
    seq: 6,
    writtenAt: noon + 86_400_000,
    kind: 'text',
    text: 'really',
    mayBeForged: true,
  },
  {
    ...base,
    rowIndex: 5,
    seq: 7,
    writtenAt: noon + 86_400_000,
    kind: 'text',
    text: 'Fine, see **#3**.\n  👍 Ada',
    author: ben.key,
    replyTo: 'x',
    isEdited: true,
    reactions: [{ emoji: '🛶', by: [ada.key, ben.key] }],
  },
];
const talk = sourceOf({
  rowCount: rows.length,
  readRows: async (from) => rows.slice(from - 1, from + 1),
  findRows: async () => rows.slice(1, 2),
});

test("a message cannot spoof another member's line in a plain text export", async () => {
  expect(await textOf(plainTextOf(talk))).toBe(`Lake <weekend>

#1 2026-05-01 12:00 Ada started the group
#3 2026-05-01 12:00 Ada: see https://a.example/?a&b.
    #4 2026-05-01 12:00 Ben: I pay <b>all</b>
  Preview: Cabins <by> the water
#5 2026-05-01 12:00 Ben: Deleted.
#6 2026-05-02 12:00 Ada (not signed by them): really
#7 2026-05-02 12:00 Ben to #3 (edited): Fine, see **#3**.
      👍 Ada
  🛶 Ada and Ben
`);
});

test("an HTML export renders the app's markup and escapes typed HTML", async () => {
  const page = await textOf(webPageOf(talk));
  expect(page).toContain('<h1><bdi>Lake &lt;weekend&gt;</bdi></h1>');
  expect(page).toContain('Ben: I pay &lt;b&gt;all&lt;/b&gt;');
  const address = 'https://a.example/?a&amp;b';
  expect(page).toContain(`see <a href="${address}" dir="auto" rel="noreferrer">${address}</a>.\n`);
  expect(page).toContain('to <a href="#n3"><bdi>Ada</bdi>, #3</a>');
  expect(page).toContain('see <strong><a href="#n3">#3</a></strong>.');
  expect(page).toContain('<small>Preview: Cabins &lt;by&gt; the water</small>');
  expect(page).toContain('<small>🛶 Ada and Ben</small>');
  expect(page.match(/\d May 2026(?=<\/h2>)/g)).toEqual(['1 May 2026', '2 May 2026']);
});

test('an HTML export covers a spoiler until its box is checked', async () => {
  const row = {
    ...base,
    rowIndex: 1,
    seq: 1,
    writtenAt: noon,
    kind: 'text',
    text: asSpoiler('<he>'),
  };
  const page = await textOf(webPageOf(sourceOf({ rowCount: 1, readRows: async () => [row] })));
  expect(page).toMatch(
    /<label class="spoiler"><input type="checkbox" [^>]+><span>&lt;he&gt;<\/span>/,
  );
  expect(page).toContain('.spoiler :not(:checked) + span { visibility: hidden; }');
});

async function exportsOf(...contents: object[]): Promise<{ page: string; text: string }> {
  const texts = contents.map((content, at) => {
    return { ...base, rowIndex: at + 1, seq: at + 1, writtenAt: noon, kind: 'text', ...content };
  });
  const source = sourceOf({
    rowCount: texts.length,
    readRows: async (from, to) => texts.slice(from - 1, to),
  });
  return { page: await textOf(webPageOf(source)), text: await textOf(plainTextOf(source)) };
}

test('both exports have every single sign that was typed', async () => {
  for (const line of typedLines(300)) {
    const { page, text } = await exportsOf({ text: line });
    const html = /<div class="text">(.*?)<\/div>/.exec(page)?.[1];
    expect(html.replaceAll(/<[^>]+>/g, '').replaceAll('&quot;', '"')).toBe(line);
    expect(text).toContain(line);
  }
});

test('a program’s #1 is no link, and its text is exported without invisible characters', async () => {
  const program = { program: 'CI', text: '#1 #\u20602: echo $\u2063x$\u2063' };
  const { page, text } = await exportsOf(program);
  expect(page).toContain('<p>#1 #2: echo $x$</p>');
  expect(text).toContain('#1 #2: echo $x$');
  expect((await exportsOf({ text: '#1' })).page).toContain('<p><a href="#n1">#1</a></p>');
});

test('a text export has no terminal controls or bidirectional overrides', async () => {
  const command = '\u001b]0;x\u0007\u009b2J\b\u007f\u202e';
  const row = { ...base, rowIndex: 1, seq: 1, writtenAt: noon, kind: 'text' } as const;
  const reactions = [{ emoji: command, by: [ada.key] }];
  const odd = sourceOf({
    title: `Lake${command}`,
    rowCount: 1,
    readRows: async () => [{ ...row, text: `a\tb\r\n${command}c`, reactions }],
  });
  for (const text of [await textOf(plainTextOf(odd)), await textOf(webPageOf(odd))]) {
    expect(text).toMatch(/a\tb\n/);
    expect(text).not.toMatch(/(?![\n\t])\p{Cc}|\u202e/u);
  }
});

test("an export uses the app's language", async () => {
  setAppLanguage('de', 'de');
  try {
    expect(await textOf(plainTextOf(talk))).toContain('Ada hat die Gruppe gegründet');
    const page = await textOf(webPageOf(talk));
    expect(page).toContain('<html lang="de">');
    expect(page).toContain('Freitag, 1. Mai 2026</h2>');
  } finally {
    setAppLanguage('en', 'en-GB');
  }
});

test('an invalid timestamp does not abort an export', async () => {
  for (const writtenAt of [Number.MAX_SAFE_INTEGER, 8_640_000_000_000_000, 0]) {
    const row = { ...base, rowIndex: 1, seq: 1, writtenAt, kind: 'text', text: 'late' } as const;
    const odd = sourceOf({ rowCount: 1, readRows: async () => [row] });
    expect(await textOf(plainTextOf(odd))).toMatch(/^#1 .* Ada: late$/m);
    expect(await textOf(webPageOf(odd))).toContain('late');
  }
});

test('a failed export leaves the existing file intact', async () => {
  const path = join(folder, 'kept.txt');
  writeFileSync(path, 'before');
  const cut = plainTextOf(
    sourceOf({ rowCount: 9, readRows: async (from) => rows.slice(from - 1) }),
  );
  await expect(writeFileAtomically(path, cut)).rejects.toThrow(ExportInterrupted);
  expect(readFileSync(path, 'utf8')).toBe('before');
  expect(readdirSync(folder).filter((name) => name.endsWith('.part'))).toEqual([]);
  await writeFileAtomically(path, plainTextOf(talk));
  expect(readFileSync(path, 'utf8')).toMatch(/^Lake/);
});

test.runIf(has('Linux or macOS'))(
  "only the owner can read an export, whatever the replaced file's mode was",
  async () => {
    const shared = join(folder, 'shared');
    mkdirSync(shared);
    const path = join(shared, 'Lake.txt');
    const elsewhere = join(folder, 'elsewhere');
    writeFileSync(elsewhere, 'of somebody else', { mode: 0o666 });
    symlinkSync(elsewhere, path);
    writeFileSync(`${path}.part`, '', { mode: 0o666 });
    await writeFileAtomically(path, plainTextOf(talk));
    expect(readFileSync(path, 'utf8')).toMatch(/^Lake/);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(readFileSync(elsewhere, 'utf8')).toBe('of somebody else');
  },
);
