import { isAuthentic, randomSigner, signEvent } from './event.ts';
import { schnorr } from '@noble/curves/secp256k1.js';
import { expect, test, vi } from 'vitest';

vi.mock('@noble/curves/secp256k1.js', async (original) => {
  const real = (await original()).schnorr;
  return { schnorr: { ...real, verify: vi.fn(real.verify) } };
});

const signed = () => signEvent({ created_at: 1, kind: 1, tags: [], content: '' }, randomSigner());

test('reading an own event back costs no signature check', () => {
  schnorr.verify.mockClear();
  expect(isAuthentic({ ...signed() })).toBe(true);
  expect(schnorr.verify).not.toHaveBeenCalled();
});

test('a known id vouches for no other content, author or signature', () => {
  const [event, { pubkey, sig }] = [signed(), signed()];
  for (const change of [{ content: 'AAAA' }, { pubkey }, { sig }, { sig }])
    expect(isAuthentic({ ...event, ...change })).toBe(false);
});
