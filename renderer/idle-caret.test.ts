/** Tests of the caret's idle timeout, with fake timers. */
import { afterEach, expect, test, vi } from 'vitest';
import { BLINKS_MS, stopCaretWhenIdle } from './idle-caret.ts';

afterEach(() => vi.useRealTimers());

test('the caret stops blinking when idle, and resumes on the next key', () => {
  vi.useFakeTimers();
  const root = document.createElement('div');
  const field = root.appendChild(document.createElement('textarea'));
  const restsAfter = (kind: string, ms: number): boolean => {
    field.dispatchEvent(new Event(kind));
    vi.advanceTimersByTime(ms);
    return root.hasAttribute('data-caret-rests');
  };
  stopCaretWhenIdle(root);
  expect(restsAfter('focusin', BLINKS_MS)).toBe(true);
  expect(restsAfter('keydown', BLINKS_MS - 1)).toBe(false);
  expect(restsAfter('keydown', BLINKS_MS - 1)).toBe(false);
});
