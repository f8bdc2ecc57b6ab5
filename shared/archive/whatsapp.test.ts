import { importOf, sampleMessages, whatsAppExport } from './testing/exports.ts';
import { describe, expect, test } from 'vitest';

const MESSAGES = sampleMessages(60);

async function readingsOf(content, name = 'chat.txt') {
  const read = await importOf(content, name);
  expect(read).toMatchObject({ ok: true });
  return read.value.readings;
}

async function only(content, name) {
  const readings = await readingsOf(content, name);
  expect(readings).toHaveLength(1);
  return readings[0];
}

const NO_DOUBTS = { skipped: [], keptAsText: [], outOfOrder: [], unclearName: [], partial: [] };

const saidIn = ({ archive }) => archive.messages.map(({ author, text }) => [author, text]);
const timesOf = ({ archive }) => archive.messages.map(({ time }) => time);

const LOCALES = [
  'en-US en-GB en-CA en-IN de-DE fr-FR fr-CA es-CO pt-BR nl-NL fi-FI sv-SE hu-HU bg-BG hr-HR ru-RU tr-TR el-GR eu-ES',
  'he-IL ar-EG fa-IR hi-IN bn-BD mr-IN ne-NP my-MM th-TH vi-VN id-ID ms-MY ja-JP ko-KR zh-CN zh-TW',
  'ar-SA-u-ca-islamic-umalqura ja-JP-u-ca-japanese zh-TW-u-ca-roc ja-JP-u-hc-h12 tr-TR-u-hc-h12 en-US-u-hc-h23',
].flatMap((line) => line.split(' '));

describe.each(['android', 'iphone'])('an export from %s', (system) => {
  test.each(LOCALES)(
    'in %s is read right, also with CRLF and a byte order mark',
    async (locale) => {
      const text = whatsAppExport(MESSAGES, { locale, system });
      for (const content of [text, `\ufeff${text.replaceAll(/\r?\n/g, '\r\n')}`]) {
        const { archive, doubts } = await only(content);
        expect(archive.messages).toEqual(MESSAGES);
        expect(doubts).toEqual(NO_DOUBTS);
      }
    },
  );
});

test.each(['de', 'zh-TW', 'zh-CN', 'hi', 'id', 'ru', 'en'])(
  'words for night, noon and evening in %s',
  async (locale) => {
    const date = { year: 'numeric', month: 'numeric', day: 'numeric' };
    const options = {
      ...date,
      hour: 'numeric',
      minute: '2-digit',
      hour12: true,
      dayPeriod: 'short',
    };
    const chat = await only(whatsAppExport(MESSAGES, { locale, system: 'android', options }));
    expect(chat.archive.messages).toEqual(MESSAGES);
  },
);

test.each(LOCALES)('of a short export in %s, one reading is the right one', async (locale) => {
  for (const [from, count] of [
    [0, 1],
    [0, 3],
    [22, 4],
    [23, 2],
    [5, 9],
  ]) {
    const messages = MESSAGES.slice(from, from + count);
    const readings = await readingsOf(whatsAppExport(messages, { locale, system: 'android' }));
    expect(readings.map(timesOf)).toContainEqual(messages.map(({ time }) => time));
  }
});

test.each([
  ['26/09/2019 à 22:39 - Ada : a', '2019-09-26 22:39'],
  ['28/3/2025, 12:09 a.\u00a0m. - Ada: a', '2025-03-28 00:09'],
  ['30/08/2025 18.00 - Ada: a', '2025-08-30 18:00'],
  ['2024. 3. 15. 오후 12:07 - Ada: a', '2024-03-15 12:07'],
  ['2024年3月15日 下午3:07 - Ada: a', '2024-03-15 15:07'],
  ['3/24/2014, 1:59:59 PM: Ada: a', '2014-03-24 13:59'],
  ['[14:07, 15.3.2024] Ada: a', '2024-03-15 14:07'],
])('%j', async (line, time) => {
  const { archive } = await only(line);
  expect(archive.messages).toEqual([{ time, author: 'Ada', text: 'a', hadAttachment: false }]);
});

test('an ambiguous order is asked about, unless it changes nothing', async () => {
  const readings = await readingsOf('01/02/2024, 10:00 - Ada: a\n01/03/2024, 10:00 - Ben: b');
  expect(readings.map(timesOf)).toEqual([
    ['2024-02-01 10:00', '2024-03-01 10:00'],
    ['2024-01-02 10:00', '2024-01-03 10:00'],
  ]);
  await only('02/02/2024, 10:00 - Ada: a');
});

test('unknown words for AM and PM are asked about', async () => {
  const readings = await readingsOf('2024/3/15 9:00 ጥዋት - Ada: a\n2024/3/15 3:00 ከሰዓት - Ben: b');
  expect(readings.map(timesOf)).toEqual([
    ['2024-03-15 09:00', '2024-03-15 15:00'],
    ['2024-03-15 21:00', '2024-03-15 03:00'],
  ]);
});

test('a pasted line with an impossible date stays in its message, and is reported', async () => {
  const pasted = '3/25/2024, 10:00 - Cy: pasted';
  const lines = [
    '13/03/2024, 10:00 - Ada: a',
    '14/03/2024, 10:00 - Ben: look',
    pasted,
    '15/03/2024, 10:00 - Ada: c',
  ];
  const { archive, doubts } = await only(
    ['A title', ...lines, '01/01/2024, 10:00 - Cy: old'].join('\n'),
  );
  expect(archive.messages.map(({ text }) => text)).toEqual(['a', `look\n${pasted}`, 'c', 'old']);
  expect(doubts).toEqual({ ...NO_DOUBTS, skipped: [1], keptAsText: [4], outOfOrder: [6] });
});

test.each([
  '6/1/2023, 10:00 - 12:00',
  '6/1/2023, 10:00 - Rehearsal\n6/2/2023, 10:00 - Concert\n6/3/2023, 10:00 - Party',
  '6/1/2023, 10:00 - Rehearsal: bring a pencil',
  '06/01/23, 10:00 - Rehearsal',
  '6/1/23, 9:00 - Rehearsal',
  '6/1/23, 10:00 - 12:00 in the hall',
  '6/1/23, 10:00 - 6/2/23, 12:00',
])('the typed date %j stays in its message', async (typed) => {
  const first = `5/19/23, 08:15 - Ada: Dates\n${typed}`;
  const said = ['Ada', `Dates\n${typed}`];
  expect(saidIn(await only(first))).toEqual([said]);
  expect(saidIn(await only(`${first}\n6/20/23, 08:16 - Ben: ok`))).toEqual([said, ['Ben', 'ok']]);
});

test('an appended export that writes its years in full keeps its messages', async () => {
  const lines = [
    '5/19/23, 08:15 - Ada: a',
    '5/20/2023, 08:15 - Cy: b',
    '5/21/2023, 08:15 - Ada: c',
  ];
  expect(saidIn(await only(lines.join('\n'))).join(' ')).toBe('Ada,a Cy,b Ada,c');
});

test('one pasted line does not decide the order', async () => {
  const dates = ['03/04/2024', '03/05/2024', '25/01/2023', '03/06/2024'];
  const readings = await readingsOf(dates.map((date) => `${date}, 10:00 - Ada: a`).join('\n'));
  expect(readings.map(({ reading }) => reading.order)).toEqual(['day-first', 'month-first']);
});

test.each([
  ['Ada: <Medien ausgeschlossen>', true],
  ['Ada: <Без медиафайлов>', true],
  ['Ada: IMG-20240315-WA0001.jpg (dosya ekli)\nThe lake', true],
  ['Ada: plan.pdf (Datei angehängt)\nplan.pdf', true],
  ['Ada: <grin>', false],
  ['Ada: open index.html (the new one)', false],
])('on Android, %j is an attachment: %s', async (rest, hadAttachment) => {
  const { archive } = await only(`15/03/2024, 10:00 - ${rest}`);
  expect(archive.messages).toMatchObject([{ author: 'Ada', text: rest.slice(5), hadAttachment }]);
});

test('an iPhone’s notices are nobody’s words, and name the chat', async () => {
  const encrypted =
    'Messages and calls are end-to-end encrypted. Only people in this chat can read, listen to, or share them.';
  const at = '[15/03/2024, 10:00:00]';
  const lines = [
    `${at} Lake: \u200e${encrypted}`,
    `${at} Ben: \u200eThis message was deleted.`,
    `\u200e${at} Ben: \u200e<Anhang: 00000012-PHOTO-2024-03-15-10-00-00.jpg>`,
    `${at} Ben: \u200fשלום`,
  ];
  const { archive } = await only(lines.join('\r\n'), '_chat.txt');
  expect(archive).toMatchObject({
    title: 'Lake',
    messages: [
      { author: '', text: encrypted },
      { author: '', text: 'Ben: This message was deleted.' },
      { author: 'Ben', hadAttachment: true },
      { author: 'Ben', text: 'שלום', hadAttachment: false },
    ],
  });
});

test('UTF-16 is read, and the title comes from the file name', async () => {
  const text = `\ufeff${whatsAppExport(MESSAGES, { locale: 'de', system: 'android' })}`;
  const { archive } = await only(Buffer.from(text, 'utf16le'), 'WhatsApp-Chat mit Am See (2).txt');
  expect(archive).toEqual({ title: 'Am See', source: 'WhatsApp', messages: MESSAGES });
});

test.each([
  ['', { kind: 'empty' }],
  [Buffer.from('15/03/2024, 10:00 - Ada: Grüße an alle', 'latin1'), { kind: 'encoding' }],
  ['Dear diary', { kind: 'unknown-format' }],
  ['2024-03-15 14:07 Ada: a', { kind: 'unknown-format' }],
  ['<!DOCTYPE html>', { kind: 'html' }],
  ['15/03/2044, 10:00 - Ada: a', { kind: 'bad-dates', line: 1 }],
  [
    `20/05/2025, 10:00 - Ada: a${'\n20/05/2044, 10:00 - Ada: a'.repeat(3)}`,
    { kind: 'bad-dates', line: 2 },
  ],
])('refusal %#', async (content, error) => {
  expect(await importOf(content)).toEqual({ ok: false, error });
});

const android = (...rests) => rests.map((rest) => `20/05/2025, 18:30 - ${rest}\n`).join('');
const iphone = (...rests) => rests.map((rest) => `[20/05/2025, 18:30:00] ${rest}\r\n`).join('');
const ENCRYPTED = `\u200e${'Only the people in this chat can read it. '.repeat(3).trim()}`;

describe('a pasted line', () => {
  const paste = (count, stamp) =>
    Array.from({ length: count }, (_, at) => `\n${stamp} Olga: line ${at}`).join('');

  test.each([
    ['older', paste(1, '[20/05/2025, 07:00:00]')],
    ['newer', paste(1, '[21/05/2025, 07:00:00]')],
    ['most of the file', paste(40, '[02/01/2025, 07:00:00]')],
    ['month first', paste(40, '[01/25/2025, 07:00:00]')],
  ])('that is %s stays in an iPhone’s message', async (_, lines) => {
    const chat = await only(iphone('Mia: a', `Tom: see${lines}`, `Mia: and${lines}`));
    expect(saidIn(chat)).toEqual([
      ['Mia', 'a'],
      ['Tom', `see${lines}`],
      ['Mia', `and${lines}`],
    ]);
    expect(chat.doubts.keptAsText[0]).toBe(3);
  });

  test.each(['[02/01/2025, 07:00:00]', '02/01/2055, 07:00 -'])(
    'like %s does not cost Android’s chat, however many there are',
    async (stamp) => {
      const lines = paste(40, stamp);
      const chat = await only(android('Mia: a', `Tom: see${lines}`, 'Mia: b'));
      expect(saidIn(chat)).toEqual([
        ['Mia', 'a'],
        ['Tom', `see${lines}`],
        ['Mia', 'b'],
      ]);
      expect(chat.doubts.keptAsText).toHaveLength(40);
    },
  );

  test('that cannot be told from a message is reported if it brings a new person', async () => {
    const late = '\n20/05/2025, 18:29 - Mia: late';
    const chat = await only(
      android('Mia: a', `Tom: b${late}`, `Tom: c${paste(1, '20/05/2025, 07:00 -')}`),
    );
    expect(chat.doubts.outOfOrder).toEqual([5]);
  });

  test('is not seen where another program has changed some line ends', async () => {
    const text = whatsAppExport(MESSAGES, { locale: 'en-GB', system: 'iphone' });
    let count = 0;
    for (const content of [
      text.replaceAll('\r\n', (end) => (count++ % 2 === 0 ? end : '\n')),
      text.slice(0, -400) + text.slice(-400).replaceAll('\r', ''),
      text.replaceAll('\r', ''),
      text.replace('\r', '').replace('\r', ''),
    ])
      expect((await only(content)).archive.messages).toEqual(MESSAGES);
  });
});

test('on an iPhone, what the other person shares or does keeps that person’s name', async () => {
  const place = 'Tom Bar (Quay 1): https://places.example/v/1';
  const rests = [
    ENCRYPTED,
    `\u200e${place}`,
    '\u200eMissed voice call',
    '\u200ePOLL:\nTom or Mia?',
  ];
  const chat = await only(iphone(...rests.map((rest) => `Tom: ${rest}`), 'Vi: \u200eVideo call'));
  expect(saidIn(chat).slice(1)).toEqual([
    ['Tom', place],
    ['', 'Tom: Missed voice call'],
    ['', 'Tom: POLL:\nTom or Mia?'],
    ['', 'Vi: Video call'],
  ]);
});

test.each(['Harbour', 'Harbour: May'])('an iPhone’s group %j is no person', async (name) => {
  const notice = 'Tom changed the description: https://a.example';
  const chat = await only(
    iphone(`${name}: ${ENCRYPTED}`, `${name}: \u200e${notice}`, 'Tom: a', 'Mia: b'),
  );
  expect([chat.archive.title, saidIn(chat)[1]]).toEqual([name, ['', notice]]);
});

test.each([
  'You joined a group via invite in the community: Harbour',
  '+44 7700 900123 added you to a group in the community: Harbour',
  'Olga hat dich zu einer Gruppe in der Community hinzugefügt: Hafen',
  'Tom lisäsi sinut ryhmään yhteisössä: Satama',
  'Ольга добавила вас в группу в сообществе: Порт',
  'Olga将你添加到了社群中的群组：港口',
  'Tom changed the subject to “Plan: May”',
])('the notice %j is no person', async (notice) => {
  for (const phone of [android, iphone]) {
    const chat = await only(phone(notice, 'Mia: a', 'Tom: b'));
    expect(saidIn(chat)).toEqual([
      ['', notice],
      ['Mia', 'a'],
      ['Tom', 'b'],
    ]);
  }
});

test.each([
  'Tom from the rowing club',
  'Dr. María del Carmen de la Vega Ruiz',
  'عبد الله بن محمد العلي',
  'Community Centre',
  '合唱团：美咲',
])('%j, who writes once, is a person', async (name) => {
  const chat = await only(android('Tom: a', `${name}: b`, 'Mia: c'));
  expect(saidIn(chat)[1]).toEqual([name, 'b']);
});

describe('contacts with a colon in their name', () => {
  const written = (said) => said.map(([author, text]) => (author ? `${author}: ${text}` : text));

  test.each([android, iphone])('stay apart, and the guess is reported %#', async (phone) => {
    const said = [
      ['Choir: Mia', 'a'],
      ['Choir: Tom Berg', 'PS: b'],
      ['Olga', 'PS: c'],
      ['Choir: Mia', 'd'],
      ['Olga', 'PS: e'],
      ['Olga', 'f'],
      ['Olga', 'g'],
    ];
    const chat = await only(phone(...written(said)));
    expect(saidIn(chat)).toEqual(said);
    expect(chat.doubts.unclearName).toEqual([1, 2]);
  });

  test('make up nobody in Android’s notices', async () => {
    const said = [
      ['Olga', 'a'],
      ['', 'You added Choir: Mia'],
      ['', 'Olga added Choir: Ulf'],
      ['Choir: Mia', 'b'],
      ['Choir: Tom', 'c'],
      ['', 'Choir: Tom left'],
    ];
    expect(saidIn(await only(android(...written(said))))).toEqual(said);
  });

  test('stay apart from a contact with the first part, once WhatsApp’s own words follow', async () => {
    const said = [
      ['Mia', 'a'],
      ['Mia: Office', 'b'],
      ['Mia', 'Question: c'],
      ['Mia: Office', '<Media omitted>'],
    ];
    expect(saidIn(await only(android(...written(said))))).toEqual(said);
  });

  test('name an iPhone’s chat', async () => {
    const chat = await only(iphone(`Choir: Mia: ${ENCRYPTED}`, 'Choir: Mia: a'), '_chat.txt');
    expect([chat.archive.title, saidIn(chat)[1]]).toEqual(['Choir: Mia', ['Choir: Mia', 'a']]);
  });

  test.each([
    [['Note: a']],
    [['Hello', 'Sign: <your name here>']],
    [['Monday: a', 'Tuesday: b', 'Thursday: c', 'Friday: d']],
    [['Score: 1', 'Score: 2', 'Score: 3', 'Well played']],
    [['look: a', 'and this: b']],
  ])('are not made of the texts %j', async (texts) => {
    const said = texts.map((text) => ['Mia', text]);
    expect(saidIn(await only(android(...written(said))))).toEqual(said);
  });
});

test('a message that is too long for an archive becomes several', async () => {
  const text = `a${'🏕'.repeat(150_000)}`;
  const said = saidIn(await only(android(`Mia: ${text}`, 'Tom: b')));
  expect(said).toEqual([
    ['Mia', text.slice(0, 199_999)],
    ['Mia', text.slice(199_999)],
    ['Tom', 'b'],
  ]);
});
