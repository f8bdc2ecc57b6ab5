import { RECOVERY_FILE_BYTES_MAX, RECOVERY_GROUPS_MAX } from '../../../shared/ipc/recovery.ts';
import { createIdentity, secureRandomBytes } from '../../peer/keys/identity.ts';
import { x25519PublicKeyOf, NoteSealer } from '../../peer/sealing/note-sealer.ts';
import { restorableGroups } from './coverage.ts';
import {
  createRecoveryWords,
  openRecoveryFile,
  parseRecoveryWords,
  readRecoveryFile,
  sealRecoveryFile,
} from './recovery-file.ts';
import { openRecoveryNote, sealRecoveryNote } from './recovery-note.ts';
import { beforeAll, describe, expect, test } from 'vitest';

const ENTRY = {
  group: 'a'.repeat(32),
  title: 'Chor Zürich',
  name: 'Ada',
  link: 'lockstep://link?device=x',
};
const CONTENT = { madeAt: 1_700_000_000_000, secret: '5'.repeat(64), groups: [ENTRY] };
const WORDS = 'lake laptop sad swim fish bottom';

describe('a recovery file', () => {
  let text = '';
  beforeAll(async () => {
    text = await sealRecoveryFile(CONTENT, WORDS.split(' '), 'Für Lockstep');
  });

  test('opens with its words, and shows nothing without them', async () => {
    expect(await openRecoveryFile(Buffer.from(text), WORDS)).toEqual({ ok: true, value: CONTENT });
    const swapped = 'laptop lake sad swim fish bottom';
    expect(await openRecoveryFile(Buffer.from(text), swapped)).toMatchObject({
      error: { kind: 'wrong-words' },
    });
    const sealed = readRecoveryFile(Buffer.from(text));
    expect(sealed.ok && Buffer.from(sealed.value).includes('Ada')).toBe(false);
  });

  test.each<[string, (text: string) => Buffer]>([
    ['with CRLF', (original) => Buffer.from(original.replaceAll('\n', '\r\n'))],
    ['as UTF-16', (original) => Buffer.from(`\ufeff${original}`, 'utf16le')],
    ['as big-endian UTF-16', (original) => Buffer.from(original, 'utf16le').swap16()],
    [
      'quoted in a mail',
      (original) => Buffer.from(`Hi!\n${original.replaceAll(/^/gm, '> ')}\n-- \nAda`),
    ],
    [
      'on one line, with typographic dashes',
      (original) => Buffer.from(original.replaceAll('\n', ' ').replaceAll('--', '—')),
    ],
    ['with no-break spaces', (original) => Buffer.from(original.replaceAll(' ', '\u00a0'))],
  ])('is read %s', (_, save) => {
    expect(readRecoveryFile(save(text))).toEqual(readRecoveryFile(Buffer.from(text)));
  });

  test('is told apart from another file, and from a damaged one', () => {
    const lines = text.split('\n');
    const kindOf = (content: string) => {
      const read = readRecoveryFile(Buffer.from(content));
      return read.ok ? 'whole' : read.error.kind;
    };
    expect(['', 'Dear diary'].map(kindOf)).toEqual(['no-file', 'no-file']);
    const damaged = [
      lines.slice(0, 4),
      lines.slice(4),
      lines.toSpliced(4, 1),
      lines.with(3, lines[4]),
    ];
    expect(damaged.map((variant) => kindOf(variant.join('\n')))).toEqual(
      damaged.map(() => 'damaged'),
    );
  });

  test('with the most groups stays below the limit, even as UTF-16', async () => {
    const groups = Array.from({ length: RECOVERY_GROUPS_MAX }, () => ({
      ...ENTRY,
      link: 'x'.repeat(2000),
    }));
    const large = Buffer.from(await sealRecoveryFile({ ...CONTENT, groups }, ['a'], ''), 'utf16le');
    expect(large.length).toBeLessThan(RECOVERY_FILE_BYTES_MAX);
    expect(readRecoveryFile(large).ok).toBe(true);
  });
});

test('the words are read however they are typed, and a wrong one is named', () => {
  const words = createRecoveryWords();
  const numbered = words.map((word, i) => `${i + 1}. ${word.toUpperCase()}`).join(',\n');
  expect(parseRecoveryWords(numbered)).toEqual({ ok: true, value: words });
  expect(parseRecoveryWords('lake labtop')).toMatchObject({
    error: { kind: 'unknown-word', word: 'labtop' },
  });
  expect(parseRecoveryWords('lake laptop')).toMatchObject({
    error: { kind: 'word-count', count: 2 },
  });
});

test('the thief of a device cannot open the notes that it has left for the file', () => {
  const [laptop, secret] = [createIdentity(), secureRandomBytes(32)];
  const inner = sealRecoveryNote(ENTRY, x25519PublicKeyOf(secret));
  const outer = NoteSealer.of(laptop).seal(
    { channel: 3, content: inner },
    [],
    [x25519PublicKeyOf(secret)],
  );
  expect(openRecoveryNote(inner, secret)).toEqual(ENTRY);
  // An envelope begins with its sender's key, whose private half opens it. The inner one names a key that nobody has kept.
  const senderOf = (envelope: Uint8Array) => Buffer.from(envelope.subarray(1, 33)).toString('hex');
  const again = sealRecoveryNote(ENTRY, x25519PublicKeyOf(secret));
  expect(new Set([outer, inner, again].map(senderOf)).size).toBe(3);
});

test('a file reaches a newer group only through a chain of intact ones', () => {
  const via = (...carriers: string[]) => ({ invites: [], carriers });
  const file = {
    madeAt: 0,
    box: '',
    groups: { c: via('b'), b: via('a'), a: via(), d: via('e'), e: via('d') },
  };
  expect([...restorableGroups(file, () => true)]).toEqual(['a', 'b', 'c']);
  expect([...restorableGroups(file, (id) => id !== 'b')]).toEqual(['a']);
});
