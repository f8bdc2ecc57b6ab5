import { isLowOrderKey, LOW_ORDER_KEYS } from '../../../shared/mailbox/low-order-keys.ts';
import { identityFromPrivateKey } from '../keys/identity.ts';
import { Sealer } from './envelope.ts';
import { mailIdentityOf } from './mail-identity.ts';
import { expect, test } from 'vitest';

test('the listed keys of low order are refused by the library too, also with the highest bit set', () => {
  const own = mailIdentityOf(identityFromPrivateKey(new Uint8Array(32).fill(1)));
  const sealer = new Sealer(own);
  // Byte 57 of an envelope counts its recipients.
  const isSealedFor = (key: string): boolean => sealer.seal(new Uint8Array(1), [key])[57] === 1;
  const withHighestBit = (key: string): string =>
    key.slice(0, -2) + (Number.parseInt(key.slice(-2), 16) | 0x80).toString(16);
  for (const key of [...LOW_ORDER_KEYS, ...LOW_ORDER_KEYS.map(withHighestBit)])
    expect([isLowOrderKey(key), isSealedFor(key)]).toEqual([true, false]);
  expect([isLowOrderKey(own.box), isSealedFor(own.box)]).toEqual([false, true]);
});
