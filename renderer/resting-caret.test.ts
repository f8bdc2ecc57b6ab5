/** When the caret blinks, on a clock that the test turns. */
import { afterEach, expect, test, vi } from 'vitest';
import { BLINKS_MS, restCaret } from './resting-caret.ts';

afterEach(() => vi.useRealTimers());

test('the caret rests when nobody has typed for a while, and blinks again with the next key', () => {
  vi.useFakeTimers();
  const root = document.createElement('div');
  const field = root.appendChild(document.createElement('textarea'));
  const restsAfter = (kind: string, ms: number): boolean => {
    field.dispatchEvent(new Event(kind));
    vi.advanceTimersByTime(ms);
    return root.hasAttribute('data-caret-rests');
  };
  restCaret(root);
  expect(restsAfter('focusin', BLINKS_MS)).toBe(true);
  expect(restsAfter('keydown', BLINKS_MS - 1)).toBe(false);
  expect(restsAfter('keydown', BLINKS_MS - 1)).toBe(false);
});
