/** Seeds the randomness of the product and the tests. */
import nodeCrypto, { createCipheriv, hash } from 'node:crypto';
import { Random } from '../../shared/util/random.ts';

/** Named imports of `node:crypto` follow after `syncBuiltinESMExports()`. */
export function installRandomness(seed: number): void {
  const random = new Random(seed);
  const key = hash('sha256', String(seed), 'buffer');
  const keystream = createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
  const randomBytes = (length: number): Buffer => keystream.update(Buffer.alloc(length));
  const fill = (view: ArrayBufferView): ArrayBufferView => {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(randomBytes(view.byteLength));
    return view;
  };
  const randomUUID = (): string =>
    'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', () => random.below(16).toString(16));
  const randomInt = (min: number, max: number): number => random.between(min, max - 1);
  Math.random = () => random.unit();
  Object.assign(nodeCrypto, { randomBytes, randomFillSync: fill, randomInt, randomUUID });
  // noble takes salts and blinding from it. A memoised call draws nothing, so it must not advance the others.
  Object.assign(globalThis.crypto, { getRandomValues: (bytes: Uint8Array) => bytes.fill(7) });
}
