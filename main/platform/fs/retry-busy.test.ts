import { expect, test } from 'vitest';
import { retryWhileBusy, retryWhileBusySync } from './retry-busy.ts';

/** An operation on a file that stays busy for this many attempts. */
function heldFor(tries: number, code = 'EPERM'): () => string {
  let left = tries;
  return () => {
    left -= 1;
    if (left >= 0) throw Object.assign(new Error(`${code}: rename`), { code });
    return 'renamed';
  };
}

test('retries while a virus scanner briefly holds a file', async () => {
  expect(await retryWhileBusy(async () => heldFor(0)(), 'win32')).toBe('renamed');
  const [now, later] = [heldFor(3), heldFor(3, 'EBUSY')];
  expect(retryWhileBusySync(now, 'win32')).toBe('renamed');
  expect(await retryWhileBusy(async () => later(), 'win32')).toBe('renamed');
});

test.each([
  ['win32', heldFor(99), 'EPERM'],
  ['win32', heldFor(1, 'ENOENT'), 'ENOENT'],
  ['linux', heldFor(1), 'EPERM'],
] as const)('on %s a persistent error is thrown', async (platform, act, code) => {
  expect(() => retryWhileBusySync(act, platform)).toThrow(code);
});
