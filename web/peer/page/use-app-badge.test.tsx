import { cleanup, renderHook } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { useAppBadge } from './use-app-badge.ts';

test('the badge follows the count, also after a refusal, and is set again when the page returns', async () => {
  const setAppBadge = vi.fn().mockRejectedValueOnce(new Error('not allowed'));
  vi.stubGlobal('navigator', { setAppBadge });
  onTestFinished(() => {
    cleanup();
    vi.unstubAllGlobals();
  });
  renderHook(useAppBadge, { initialProps: 3 }).rerender(0);
  document.dispatchEvent(new Event('visibilitychange'));
  await expect.poll(() => setAppBadge.mock.calls).toEqual([[3], [0], [0]]);
});
