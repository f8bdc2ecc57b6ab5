/** Ada founds the group and appoints Ben. Cleo invites Dan, and Ben removes him. */
import { keyOf, messageOf } from '../../protocol/testing/entries.ts';
import { ADMISSION, APPOINTMENT, encodeValue, REMOVAL } from '../record-types.ts';
import { unsigned } from '../testing/unsigned.ts';
import { Roster } from './roster.ts';
import { expect, test } from 'vitest';

const [ADA, BEN, CLEO, DAN] = [1, 2, 3, 4];
const signature = new Uint8Array(64);

let last = 0;

function act(author, type, content) {
  const seq = ++last;
  return { ...messageOf(seq, author), seq, sentAt: seq, body: unsigned(type, content) };
}

function admits(by, joiner) {
  const invite = { maker: keyOf(by), key: keyOf(100 + joiner), until: 0, uses: 1, signature };
  return act(by, ADMISSION, encodeValue(ADMISSION, { invite, joiner: keyOf(joiner), signature }));
}

const setsBen = (isAdmin) =>
  act(ADA, APPOINTMENT, encodeValue(APPOINTMENT, { who: keyOf(BEN), isAdmin }));

function rosterWith(records) {
  const roster = new Roster(keyOf(ADA), { hasValidSignature: () => true, verify: () => true });
  for (const record of records) roster.applyFinal(record);
  return roster;
}

function believes(records, proof) {
  const roster = rosterWith(records);
  for (const record of proof) if (roster.lacksProofRecord(record)) roster.applyPending(record);
  return roster.wouldExclude(proof.at(-1));
}

const LOG = [
  admits(ADA, BEN),
  setsBen(true),
  setsBen(false),
  setsBen(true),
  admits(ADA, CLEO),
  admits(CLEO, DAN),
];
const PROOF = rosterWith([
  ...LOG,
  act(BEN, REMOVAL, encodeValue(REMOVAL, { who: keyOf(DAN) })),
]).exclusionProofFor(keyOf(DAN), 32);

test('the proof of a removal convinces a log of any length', () => {
  for (let length = 0; length <= LOG.length; length++)
    expect(believes(LOG.slice(0, length), PROOF), `${length} records`).toBe(true);
});

test('an old appointment does not bring a dismissed admin’s rights back', () => {
  expect(believes([...LOG, setsBen(false)], PROOF)).toBe(false);
});
