import { expect, onTestFinished, test, vi } from 'vitest';
import { yieldToEventLoop } from '../../util/clock.ts';
import { Reconciler } from './reconciler.ts';

test('while many groups open, their changes share a reconciliation, but a command gets its own at once', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const reconcile = vi.fn();
  const reconciler = new Reconciler({ manager: { settlingMs: 1_000 }, reconcile });
  for (let change = 0; change < 10; change++) {
    reconciler.reconcile();
    await yieldToEventLoop();
  }
  expect(reconcile).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1_000);
  await vi.waitFor(() => expect(reconcile).toHaveBeenCalledTimes(1));
  await reconciler.command(() => null);
  await vi.waitFor(() => expect(reconcile).toHaveBeenCalledTimes(2), { timeout: 500 });
});
