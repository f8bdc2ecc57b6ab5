/** The X25519 public keys of low order, as libsodium lists them. Nothing can be sealed for one: its shared secret is zero. */

/** Hex, little-endian: 0, 1, the two points of order 8, p − 1, p and p + 1. */
export const LOW_ORDER_KEYS: readonly string[] = [
  '00'.repeat(32),
  `01${'00'.repeat(31)}`,
  'e0eb7a7c3b41b8ae1656e3faf19fc46ada098deb9c32b1fd866205165f49b800',
  '5f9c95bca3508c24b1d0b1559c83ef5b04445cc4581c8e86d8224eddd09f1157',
  ...['ec', 'ed', 'ee'].map((first) => `${first}${'ff'.repeat(30)}7f`),
];

/** X25519 ignores the highest bit. */
const SPELLINGS: ReadonlySet<string> = new Set(
  LOW_ORDER_KEYS.flatMap((key) => [
    key,
    key.slice(0, -2) + (Number.parseInt(key.slice(-2), 16) | 0x80).toString(16),
  ]),
);

export function isLowOrderKey(key: string): boolean {
  return SPELLINGS.has(key);
}
