/** Encoding and verification of the handshake frames. */
import { PROTOCOL } from '../../../../shared/protocol-number.ts';
import {
  createIdentity,
  identityFromPrivateKey,
  secureRandomBytes,
  sha256,
} from '../../keys/identity.ts';
import { UNAUTHENTICATED_FRAME_BYTES_MAX } from '../limits.ts';
import { FRAME_HEADER_BYTES } from './frame-codec.ts';
import {
  decodeHello,
  decodeRefuse,
  type Hello,
  helloFrame,
  KNOCK_KEYS_MAX,
  knockFrame,
  verifyKnock,
  type ProofContent,
  proofFrame,
  refuseFrame,
  verifyProof,
  protocolRefusal,
} from './handshake.ts';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';

const identity = createIdentity();
const binding = secureRandomBytes(32);

function hello(change: Partial<Hello> = {}): Hello {
  return {
    protocol: PROTOCOL,
    features: 5,
    groupId: secureRandomBytes(16),
    id: 2,
    name: 'Zoë',
    address: '127.0.0.1:6002',
    key: identity.publicKey,
    promised: { number: 4, leader: 3 },
    nonce: 0xdead_beef,
    upMs: 12,
    ...change,
  };
}

const payloadOf = (frame: Uint8Array): Uint8Array => frame.slice(FRAME_HEADER_BYTES);

describe('HELLO', () => {
  test.each([
    ['of a member', hello()],
    ['of a fresh joiner', hello({ groupId: null, promised: { number: 0, leader: 0 } })],
    ['of the greatest size', hello({ name: '€'.repeat(64), address: 'a'.repeat(400) })],
  ])('%s round-trips', (_what, sent) => {
    const payload = payloadOf(helloFrame(sent));
    expect(payload.length).toBeLessThan(UNAUTHENTICATED_FRAME_BYTES_MAX);
    expect(decodeHello(payload)).toEqual({ ok: true, value: sent });
  });

  test('of a later version, with appended fields, is decoded', () => {
    const sent = hello({ protocol: 9 });
    const payload = Buffer.concat([payloadOf(helloFrame(sent)), secureRandomBytes(20)]);
    expect(decodeHello(payload)).toEqual({ ok: true, value: sent });
  });

  test('is as long for a long name as for a short one', () => {
    const [short, long] = ['Jo', '€'.repeat(64)].map((name) => helloFrame(hello({ name })));
    expect(long?.length).toBe(short?.length);
  });

  const byte = fc.integer({ min: 1, max: 255 });

  test('with any corrupt byte is rejected or decodes to other values, and never throws', () => {
    const filled = payloadOf(helloFrame(hello({ upMs: 77 })));
    const payload = filled.slice(0, filled.findLastIndex((one) => one !== 0) + 1);
    fc.assert(
      fc.property(fc.integer({ min: 1, max: payload.length - 1 }), byte, (at, flip) => {
        const damaged = payload.slice();
        damaged[at] = (damaged[at] as number) ^ flip;
        const decoded = decodeHello(damaged);
        if (!decoded.ok) return;
        const again = payloadOf(helloFrame(decoded.value));
        expect(again.subarray(0, payload.length)).toEqual(damaged);
      }),
      { numRuns: 2_000 },
    );
    for (let cut = 0; cut < payload.length; cut++) {
      expect(decodeHello(payload.slice(0, cut)).ok).toBe(false);
    }
  });
});

test.each([
  [5, null],
  [4, 'TOO_OLD'],
  [6, 'TOO_NEW'],
])('protocol 5 meets %d: %s', (them, code) => {
  expect(protocolRefusal(5, them)?.code ?? null).toBe(code);
});

describe('KNOCK', () => {
  const [key, other] = [secureRandomBytes(32), secureRandomBytes(32)];

  test('with many keys is accepted if one of them matches', () => {
    const keys = Array.from({ length: KNOCK_KEYS_MAX }, () => secureRandomBytes(32));
    const knock = payloadOf(knockFrame([...keys.slice(1), key], 'dialler', binding));
    expect(knock.length).toBeLessThan(UNAUTHENTICATED_FRAME_BYTES_MAX);
    expect(verifyKnock(knock, [other, key], 'dialler', binding)).toBe(key);
  });

  test.each([
    ['another key', [other], 'dialler', binding],
    ['no key', [], 'dialler', binding],
    ['the other side (a reflection)', [key], 'acceptor', binding],
    ['another channel (somebody in between)', [key], 'dialler', secureRandomBytes(32)],
  ] as const)('is rejected for %s', (_what, keys, side, channel) => {
    const knock = payloadOf(knockFrame([key], 'dialler', binding));
    expect(verifyKnock(knock, keys, side, channel)).toBeNull();
  });
});

describe('PROOF', () => {
  const proven: ProofContent = { side: 'dialler', binding, hello: payloadOf(helloFrame(hello())) };
  const proof = payloadOf(proofFrame(identity, proven));

  test('verifies for what was signed', () => {
    expect(verifyProof(proof, identity.publicKey, proven)).toBe(true);
  });

  test.each<[string, Partial<ProofContent>]>([
    ['the other side (a reflection)', { side: 'acceptor' }],
    ['another channel (a replay, or somebody in between)', { binding: secureRandomBytes(32) }],
    ['another HELLO', { hello: payloadOf(helloFrame(hello({ id: 3 }))) }],
  ])('fails for %s', (_what, change) => {
    expect(verifyProof(proof, identity.publicKey, { ...proven, ...change })).toBe(false);
  });

  test('fails for another identity', () => {
    expect(verifyProof(proof, createIdentity().publicKey, proven)).toBe(false);
    expect(verifyProof(proof, 'ff'.repeat(32), proven)).toBe(false);
  });

  test('fails if it is corrupt or truncated', () => {
    for (let at = 1; at < proof.length; at++) {
      const damaged = proof.slice();
      damaged[at] = (damaged[at] as number) ^ 1;
      expect(verifyProof(damaged, identity.publicKey, proven)).toBe(false);
    }
    expect(verifyProof(proof.slice(0, -1), identity.publicKey, proven)).toBe(false);
    expect(verifyProof(new Uint8Array(0), identity.publicKey, proven)).toBe(false);
  });
});

test('SHA-256 is the standard one', () => {
  const hex = (text: string): string => Buffer.from(sha256(Buffer.from(text))).toString('hex');
  expect([hex(''), hex('abc')]).toEqual([
    'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855',
    'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad',
  ]);
});

test('an identity is restored from its private key', () => {
  const again = identityFromPrivateKey(identity.privateKey);
  expect(again.publicKey).toEqual(identity.publicKey);
  expect(again.sign(Buffer.of(1))).toEqual(identity.sign(Buffer.of(1)));
  expect(() => identityFromPrivateKey(new Uint8Array(31))).toThrow('32 bytes');
});

test('REFUSE carries its code and as much of its message as fits', () => {
  const refusal = { code: 'ID_TAKEN', message: 'id 2 belongs to someone else' } as const;
  expect(decodeRefuse(payloadOf(refuseFrame(refusal)))).toEqual({ ok: true, value: refusal });
  const long = decodeRefuse(payloadOf(refuseFrame({ code: 'DIVERGED', message: '€'.repeat(999) })));
  expect(long.ok && long.value.message).toMatch(/^€{100,}$/);
  const later = { ok: true, value: { code: 'BAD_FRAME', message: '' } };
  expect(decodeRefuse(Buffer.of(0xf3, 99, 0, 0))).toEqual(later);
  expect(decodeRefuse(Buffer.of(0xf3, 0, 0, 5)).ok).toBe(false);
});
