import { LazyService } from './lazy-service.ts';
import { expect, test, vi } from 'vitest';

test('a failed load is no unhandled rejection, and is tried again', async () => {
  const make = vi.fn<() => Promise<string>>().mockResolvedValue('service');
  make.mockRejectedValueOnce(new TypeError('Failed to fetch dynamically imported module'));
  const service = new LazyService({ info: () => undefined } as never, make);
  expect(await service.tryLoad()).toBeNull();
  expect(await Promise.all([service.load(), service.load()])).toEqual(['service', 'service']);
  expect(make).toHaveBeenCalledTimes(2);
});
