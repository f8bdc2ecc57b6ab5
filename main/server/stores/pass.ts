/** Checks a club server's pass in constant time. */
import { createHash, timingSafeEqual } from 'node:crypto';

export function isPass(presented: string, pass: string): boolean {
  const digestOf = (text: string): Buffer => createHash('sha256').update(text).digest();
  return timingSafeEqual(digestOf(presented), digestOf(pass));
}
