import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../peer/testing/peers.ts';
import { Lab } from './lab.ts';

test('Start does nothing while that peer is being spawned', async () => {
  const start = vi.fn(() => new Promise(() => {}));
  const lab = new Lab(join(temporaryFolder(), 'lab'), start, () => {});
  onTestFinished(() => lab.end());
  void lab.begin();
  await vi.waitFor(() => expect(start).toHaveBeenCalledOnce());
  lab.act({ kind: 'start', peer: 1 });
  expect(start).toHaveBeenCalledOnce();
});
