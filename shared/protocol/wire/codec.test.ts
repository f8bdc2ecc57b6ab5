/**
 * Tests the codec with random messages, random corruption and fixed byte vectors, so that the stored and wire formats
 * cannot change by accident.
 */
import { BODY_BYTES_MAX, type PeerInfo } from '../../model.ts';
import type { ProtocolFrame } from '../frames.ts';
import { arbitraryMembers, arbitraryProtocolFrame } from '../testing/arbitrary-messages.ts';
import type { Entry } from '../types.ts';
import {
  canonicalEntry,
  chainHashWith,
  decodeVoters,
  decodeProtocolFrame,
  encodeVoters,
  encodeProtocolFrame,
  groupHash,
} from './codec.ts';
import { framedBytes } from './entry-codec.ts';
import * as fc from 'fast-check';
import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';

const sha256 = (bytes: Uint8Array): Uint8Array =>
  new Uint8Array(createHash('sha256').update(bytes).digest());
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const unhex = (text: string): Uint8Array =>
  new Uint8Array(Buffer.from(text.replaceAll(/\s/g, ''), 'hex'));

const ID_A = '01890a5d-ac96-774b-bcce-b302099a8057';
const ID_B = '01890a5d-ac96-7aaa-8bbb-000000000001';

const entry: Entry = {
  seq: 8,
  epoch: { number: 3, leader: 2 },
  kind: 'message',
  id: ID_A,
  author: '05'.repeat(32),
  after: ID_B,
  sentAt: 1_700_000_000_000,
  body: new Uint8Array([0x68, 0x69]),
  hash: new Uint8Array(32).fill(0xab),
};

const ack = '0e 0000000000000003 00000002 0000000000000008';

const MESSAGE_ID = '01890a5dac96774bbcceb302099a8057';

/** Malformed frames, and the reason for which each must be rejected. */
const refused: readonly (readonly [string, string, string])[] = [
  ['nothing', '', 'empty frame'],
  ['an unknown kind', '00', 'unknown kind'],
  ['a kind of the links', 'f0', 'unknown kind'],
  ['a missing byte', ack.slice(0, -2), 'frame too short'],
  ['a seq of 2^53', '0e 0000000000000003 00000002 0020000000000000', 'integer beyond 2^53'],
  ['a peer id of 2^31', '05 0000000000000001 80000000', 'peer id out of range'],
  ['peer id 0', '05 0000000000000001 00000000', 'peer id out of range'],
  ['an epoch without a leader', '06 0000000000000001 00000000', 'epoch without a leader'],
  ['a version 4 id', '0b 00000001 01890a5dac96474bbcceb302099a8057', 'not a version 7 UUID'],
  ['an id of another variant', '0b 00000001 01890a5dac96774b3cceb302099a8057', 'version 7'],
  ['no ids', '0b 00000000', 'no ids'],
  ['more ids than bytes', '0b ffffffff 01890a5dac96774bbcceb302099a8057', 'count exceeds'],
  ['no messages', '0a 00000000', 'no messages'],
  ['more messages than bytes', '0a 7fffffff 00', 'count exceeds'],
  [
    'a body that is too long',
    `0a 00000001 10 ${MESSAGE_ID} ${'05'.repeat(32)} 0000000000000000 00014001 ${'00'.repeat(81_921)}`,
    'body too long',
  ],
  [
    'a first message without an author',
    `0a 00000001 00 ${MESSAGE_ID} 0000000000000000 00000000`,
    'author missing',
  ],
  [
    'an author that is the one before',
    `0a 00000002 ${`10 ${MESSAGE_ID} ${'05'.repeat(32)} 0000000000000000 00000000`.repeat(2)}`,
    'or repeated',
  ],
  ['a flag of 2', '09 02 0000000000000001 00000001', 'flag is neither'],
  ['a name of 65 bytes', `13 00000001 ${'00'.repeat(32)} 41 ${'61'.repeat(65)} 0000`, 'too long'],
  ['a name that is not UTF-8', `13 00000001 ${'00'.repeat(32)} 01 ff 0000`, 'not UTF-8'],
  [
    'an empty list of a peer that has a log',
    '02 0000000000000001 0000000000000001 00000001 0000000000000001 0000',
    'empty list of voters',
  ],
  [
    'an electorate that descends',
    `02 0000000000000001 0000000000000001 00000001 0000000000000001 0002
     00000002 ${'00'.repeat(32)} 00000001 ${'00'.repeat(32)}`,
    'not ascending',
  ],
];

function member(id: number): PeerInfo {
  return {
    id,
    key: id.toString(16).padStart(2, '0').repeat(32),
    name: `p${id}`,
    address: `h:${id}`,
  };
}

describe('messages', () => {
  test('of a later version decode without their unknown trailing fields', () => {
    const bytes = Buffer.from(ack.replaceAll(' ', ''), 'hex');
    expect(decodeProtocolFrame(Buffer.concat([bytes, Buffer.from('new')]))).toEqual(
      decodeProtocolFrame(bytes),
    );
  });

  test('round-trip through the codec', () => {
    fc.assert(
      fc.property(arbitraryProtocolFrame, fc.nat(8), (message, headroom) => {
        const bytes = encodeProtocolFrame(message, headroom);
        expect(hex(bytes.subarray(0, headroom))).toBe('00'.repeat(headroom));
        expect(decodeProtocolFrame(bytes.subarray(headroom))).toEqual({ ok: true, value: message });
      }),
      { numRuns: 1_000 },
    );
  });

  test('when corrupted, are rejected or decode to a message whose encoding is a prefix of the bytes', () => {
    const damage = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { minLength: 1, maxLength: 3 });
    fc.assert(
      fc.property(arbitraryProtocolFrame, damage, fc.nat(), (message, changes, cut) => {
        const whole = encodeProtocolFrame(message);
        const bytes = cut % 3 === 0 ? whole.slice(0, cut % whole.length) : whole.slice();
        // Most of a frame may be payload; corruption near the front exercises more of the layout.
        for (const [place, value] of changes) bytes[place % Math.min(bytes.length, 120)] = value;
        const decoded = decodeProtocolFrame(bytes);
        if (!decoded.ok) return;
        const again = encodeProtocolFrame(decoded.value);
        expect(hex(again)).toBe(hex(bytes.subarray(0, again.length)));
      }),
      { numRuns: 5_000 },
    );
  });

  test('of random bytes never make the decoder throw', () => {
    fc.assert(
      fc.property(fc.nat(0x17), fc.uint8Array({ maxLength: 300 }), (kind, noise) => {
        const decoded = decodeProtocolFrame(new Uint8Array([kind, ...noise]));
        expect(typeof decoded.ok).toBe('boolean');
      }),
      { numRuns: 5_000 },
    );
  });

  test.each(refused)('with %s are refused', (_what, bytes, reason) => {
    const decoded = decodeProtocolFrame(unhex(bytes));
    expect(decoded.ok ? 'accepted' : decoded.error).toContain(reason);
  });

  test('do not alias the input buffer', () => {
    const frame = encodeProtocolFrame({ kind: 'submit', messages: [entry] });
    const decoded = decodeProtocolFrame(frame);
    frame.fill(0);
    expect(
      decoded.ok && decoded.value.kind === 'submit' && decoded.value.messages[0]?.body,
    ).toEqual(entry.body);
  });

  test('keep at most a small block of their frame in memory', () => {
    const body = new Uint8Array(100);
    const messages = Array.from({ length: 1_000 }, () => ({ ...entry, body }));
    const decoded = decodeProtocolFrame(encodeProtocolFrame({ kind: 'submit', messages }));
    const kept = decoded.ok && decoded.value.kind === 'submit' && decoded.value.messages[500];
    expect(kept && kept.body.buffer.byteLength).toBeLessThanOrEqual(8 * 1024);
  });

  test('are no larger in a frame than the estimate used for batching', () => {
    const count = 100;
    const entries = Array.from({ length: count }, (_, i): Entry => {
      const author = (i % 2 === 0 ? '05' : '06').repeat(32);
      return { ...entry, author, seq: 8 + i, epoch: { number: 3 + i, leader: 2 } };
    });
    const prev = { epoch: { number: 2, leader: 2 }, seq: 7 };
    const head = {
      kind: 'accept',
      epoch: { number: 102, leader: 2 },
      prev,
      commitIndex: 0,
    } as const;
    const empty = encodeProtocolFrame({ ...head, entries: [] }).length;
    const full = encodeProtocolFrame({ ...head, entries }).length;
    expect(full - empty).toBeLessThanOrEqual(count * framedBytes(entry.body));
    expect(full - empty).toBeGreaterThan(count * (framedBytes(entry.body) - 8));
  });

  test('with invalid fields fail an assertion when encoded', () => {
    const bad: readonly ProtocolFrame[] = [
      { kind: 'submit', messages: [] },
      { kind: 'submit', messages: [{ ...entry, id: ID_A.toUpperCase() }] },
      { kind: 'submit', messages: [{ ...entry, body: new Uint8Array(BODY_BYTES_MAX + 1) }] },
      { kind: 'refuse', round: 1, leader: 0 },
      { kind: 'answer', round: -1 },
      { kind: 'answer', round: 2 ** 53 },
      { kind: 'join', member: { ...member(1), name: 'n'.repeat(65) } },
    ];
    for (const message of bad) expect(() => encodeProtocolFrame(message)).toThrow('');
  });

  test('are laid out as the specification says', () => {
    const prev = { epoch: { number: 3, leader: 2 }, seq: 7 };
    const message: ProtocolFrame = {
      kind: 'accept',
      epoch: prev.epoch,
      prev,
      entries: [entry, { ...entry, seq: 9, after: null, epoch: { number: 4, leader: 1 } }],
      commitIndex: 6,
    };
    expect(hex(encodeProtocolFrame(message))).toBe(
      hex(
        unhex(`
          0d 0000000000000003 00000002 0000000000000006
          0000000000000003 00000002 0000000000000007 00000002
          14 01890a5dac96774bbcceb302099a8057 01890a5dac967aaa8bbb000000000001
          ${'05'.repeat(32)} 0000018bcfe56800 00000002 6869 ${'ab'.repeat(32)}
          08 01890a5dac96774bbcceb302099a8057 0000018bcfe56800 00000002 6869
          0000000000000004 00000001 ${'ab'.repeat(32)}`),
      ),
    );
    const acked: ProtocolFrame = { kind: 'ack', epoch: { number: 3, leader: 2 }, seq: 8 };
    expect(hex(encodeProtocolFrame(acked))).toBe(hex(unhex(ack)));
  });
});

describe('the hash chain', () => {
  test('covers the canonical form, which never changes', () => {
    expect(hex(canonicalEntry(entry))).toBe(
      hex(
        unhex(`
          0000000000000008 0000000000000003 00000002
          14 01890a5dac96774bbcceb302099a8057 01890a5dac967aaa8bbb000000000001
          ${'05'.repeat(32)} 0000018bcfe56800 00000002 6869`),
      ),
    );
  });

  test('starts from the group and follows from the entry before', () => {
    const zero = groupHash(sha256, new Uint8Array(16).fill(7));
    expect(hex(zero)).toBe(hex(sha256(new Uint8Array(16).fill(7))));
    const chained = chainHashWith(sha256)(zero, entry);
    expect(hex(chained)).toBe(hex(sha256(new Uint8Array([...zero, ...canonicalEntry(entry)]))));
  });

  test('tells entries apart that differ in any field', () => {
    const others: readonly Partial<Entry>[] = [
      { seq: 9 },
      { epoch: { number: 3, leader: 3 } },
      { kind: 'leader' },
      { id: ID_B },
      { author: '06'.repeat(32) },
      { after: null },
      { sentAt: 0 },
      { body: new Uint8Array([0x68]) },
    ];
    const forms = [{}, ...others].map((change) => hex(canonicalEntry({ ...entry, ...change })));
    expect(new Set(forms).size).toBe(forms.length);
  });
});

describe('voter sets', () => {
  test('round-trip through the codec', () => {
    fc.assert(
      fc.property(arbitraryMembers, (members) => {
        expect(decodeVoters(encodeVoters(members))).toEqual({ ok: true, value: members });
      }),
    );
  });

  test.each([
    ['empty', '0000', 'empty list of voters'],
    ['cut short', '0001 00000001', 'count exceeds'],
    ['longer than any', `0081 ${`00000001 ${'00'.repeat(35)}`.repeat(129)}`, 'too many voters'],
    ['with one id twice', `0002 ${`00000001 ${'00'.repeat(35)}`.repeat(2)}`, 'not ascending'],
  ])('%s are refused', (_what, bytes, reason) => {
    const decoded = decodeVoters(unhex(bytes));
    expect(decoded.ok ? 'accepted' : decoded.error).toContain(reason);
  });

  test('of a later version may have trailing data', () => {
    const body = Buffer.concat([encodeVoters([member(1)]), Buffer.of(1, 2, 3)]);
    expect(decodeVoters(body)).toEqual({ ok: true, value: [member(1)] });
  });

  test('out of order fail an assertion when encoded', () => {
    expect(() => encodeVoters([member(2), member(1)])).toThrow('ascending');
    expect(() => encodeVoters([])).toThrow('1 to 128');
  });
});
