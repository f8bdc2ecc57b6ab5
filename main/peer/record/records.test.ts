/** Record encoding, ids and Merkle proofs: each record authenticates its content and author by itself. */
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { buildMerkleTree, merkleRootOf } from '../../../shared/record/merkle-proof.ts';
import { TEXT } from '../../../shared/record/record-types.ts';
import {
  decodeRecord,
  digestOf,
  digestOfUnsigned,
  type UnsignedRecord,
  encodeRecord,
  RECORD_OVERHEAD_MAX,
  recordId,
  type DigestScope,
  textIn,
} from '../../../shared/record/record.ts';
import { sha256 } from '../keys/identity.ts';
import { describe, expect, test } from 'vitest';

const saying: DigestScope = {
  origin: new Uint8Array(16).fill(1),
  author: keyOf(1),
  after: '01890a5d-ac96-774b-bcce-b302099a8057',
  sentAt: 1_800_000_000_000,
};
const draft: UnsignedRecord = {
  type: TEXT,
  salt: new Uint8Array(16).fill(2),
  content: new TextEncoder().encode('hello'),
};
const signature = new Uint8Array(64).fill(3);

test('a record round-trips, and its text can be read in place', () => {
  const path = new Uint8Array(32).fill(4);
  const bytes = encodeRecord(draft, { leafIndex: 2, path, signature });
  expect(decodeRecord(bytes)).toEqual({ ...draft, proof: { leafIndex: 2, path, signature } });
  expect(new TextDecoder().decode(textIn(bytes) ?? undefined)).toBe('hello');
  expect(bytes.length - draft.content.length).toBeLessThan(RECORD_OVERHEAD_MAX);
});

test('a truncated record is rejected', () => {
  const bytes = encodeRecord(draft, { leafIndex: 0, path: new Uint8Array(0), signature });
  expect(decodeRecord(bytes.subarray(0, 80))).toBeNull();
  expect(decodeRecord(new Uint8Array(0))).toBeNull();
  const steep = bytes.slice();
  steep[1] = 11;
  expect(decodeRecord(steep)).toBeNull();
});

describe('an id', () => {
  const id = recordId(saying.sentAt, digestOfUnsigned(sha256, saying, draft));

  test('is the same for the draft and the encoded record', () => {
    const bytes = encodeRecord(draft, { leafIndex: 0, path: new Uint8Array(0), signature });
    expect(recordId(saying.sentAt, digestOf(sha256, saying, bytes) as Uint8Array)).toBe(id);
    expect(id).toMatch(/^01a3185c-5000-7/);
  });

  test.each<[string, Partial<DigestScope>, Partial<UnsignedRecord>]>([
    ['another group', { origin: new Uint8Array(16) }, {}],
    ['another author', { author: keyOf(2) }, {}],
    ['another place in the order', { after: null }, {}],
    ['another time', { sentAt: saying.sentAt + 1 }, {}],
    ['another type', {}, { type: 2 }],
    ['another salt', {}, { salt: new Uint8Array(16) }],
    ['another text', {}, { content: new Uint8Array([1]) }],
  ])('differs for %s', (_what, where, what) => {
    const other = { ...saying, ...where };
    expect(recordId(other.sentAt, digestOfUnsigned(sha256, other, { ...draft, ...what }))).not.toBe(
      id,
    );
  });
});

test.each([1, 2, 3, 31, 32])('each Merkle proof in a batch of %d leads to the root', (count) => {
  const digests = Array.from({ length: count }, (_, i) => sha256(new Uint8Array([i, i >> 8])));
  const { root, paths } = buildMerkleTree(sha256, digests);
  for (const [place, digest] of digests.entries()) {
    const proof = { leafIndex: place, path: paths[place] as Uint8Array, signature };
    expect(merkleRootOf(sha256, digest, proof)).toEqual(root);
    const forged = { ...proof, path: proof.path.map((byte, i) => byte ^ Number(i === 15)) };
    if (count > 1) expect(merkleRootOf(sha256, digest, forged)).not.toEqual(root);
    const wrong = merkleRootOf(sha256, digest, { ...proof, leafIndex: place ^ 1 });
    if (count > 1) expect(wrong).not.toEqual(root);
  }
});
