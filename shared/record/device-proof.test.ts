import { keyOf, messageOf } from '../protocol/testing/entries.ts';
import { DeviceProofDirectory, deviceProofSignedBytes } from './device-proof.ts';
import { MEMBER_COLOURS } from './group-info-limits.ts';
import { DEVICE_PROOF } from './record-types.ts';
import { unsignedWith } from './testing/unsigned.ts';
import { expect, test } from 'vitest';

const ORIGIN = new Uint8Array(16).fill(7);
const [BEN, EVE] = [keyOf(1), keyOf(2)];
const [PHONE, TABLET] = [keyOf(11), keyOf(12)];

/** A stand-in for Ed25519, which depends on the key and on every byte. */
function sign(id: string, bytes: Uint8Array): Uint8Array {
  const signature = Uint8Array.from(id, (digit) => digit.charCodeAt(0));
  for (const [at, byte] of bytes.entries()) signature[at % signature.length] += byte;
  return signature;
}

function directoryWith(checks = {}): DeviceProofDirectory {
  return new DeviceProofDirectory({
    hasValidSignature: () => true,
    verify: (id, bytes, signature) => sign(id, bytes).join() === signature.join(),
    origin: () => ORIGIN,
    ...checks,
  });
}

/** A proof of Ben's key. */
function proofOf(id: string, { author = BEN, colour = 3, origin = ORIGIN, signer = id } = {}) {
  const signature = sign(signer, deviceProofSignedBytes(origin, BEN));
  const body = unsignedWith(DEVICE_PROOF, { id, signature, colour });
  return { ...messageOf(1, 1), author, body };
}

test('the first proof counts, and a final one goes before a pending one', () => {
  const proofs = directoryWith();
  expect([TABLET, PHONE].map((id) => proofs.applyPending(proofOf(id)))).toEqual([true, false]);
  expect(proofs.of(BEN)).toEqual({ id: TABLET, colour: 3 });
  expect([PHONE, TABLET].map((id) => proofs.applyFinal(proofOf(id)))).toEqual([true, false]);
  expect(proofs.of(BEN)).toEqual({ id: PHONE, colour: 3 });
});

test.each([
  ['replayed by another key', { author: EVE }],
  ['from another group', { origin: new Uint8Array(16) }],
  ['signed by another device', { signer: TABLET }],
  ['with an unknown colour', { colour: MEMBER_COLOURS }],
])('a proof %s is ignored, and does not block the true one', (_, fields) => {
  const proofs = directoryWith();
  proofs.applyPending(proofOf(PHONE, fields));
  proofs.applyFinal(proofOf(PHONE, fields));
  expect([proofs.of(BEN), proofs.of(EVE)]).toEqual([undefined, undefined]);
  expect(proofs.applyFinal(proofOf(PHONE))).toBe(true);
});

test('a record that its author has not signed proves nothing', () => {
  expect(directoryWith({ hasValidSignature: () => false }).applyFinal(proofOf(PHONE))).toBe(false);
});
