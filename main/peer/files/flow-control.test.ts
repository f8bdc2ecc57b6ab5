import { PART_BYTES_MAX } from '../../../shared/files/frames.ts';
import { DownloadFlowControl } from './flow-control.ts';
import { expect, test } from 'vitest';

test('on a fast connection, requests are sent in batches rather than one per PART', async () => {
  // Seven quick PING replies grow the window to its maximum. The eighth never arrives.
  let pings = 0;
  let flows!: DownloadFlowControl;
  await new Promise<void>((isLarge) => {
    const ping = (): Promise<number> => {
      if (++pings < 8) return Promise.resolve(1);
      isLarge();
      return new Promise(() => undefined);
    };
    flows = new DownloadFlowControl({ ping, onRoom: () => undefined });
    flows.adjustInFlight(1, PART_BYTES_MAX);
  });
  const ask = (): number => {
    let parts = 0;
    for (; flows.room(1) > 0; parts++) flows.adjustInFlight(1, PART_BYTES_MAX);
    return parts;
  };
  expect(ask()).toBe(63);
  const batches = Array.from({ length: 32 }, () => {
    flows.adjustInFlight(1, -PART_BYTES_MAX);
    return ask();
  });
  expect(batches.filter((parts) => parts > 0)).toEqual([16, 16]);
});
