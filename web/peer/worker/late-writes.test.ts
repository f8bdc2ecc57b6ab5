import { expect, onTestFinished, test, vi } from 'vitest';
import { SILENT } from '../../../main/peer/testing/peers.ts';
import { StateWriter } from '../../../main/util/state-writer.ts';
import { FileTree } from '../platform/storage/file-tree.ts';
import { watchLateWrites } from './late-writes.ts';

test('a late write that fails is listed, and retried without another change', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const stored = new Map();
  const write = vi.fn().mockRejectedValue(new DOMException('full', 'QuotaExceededError'));
  const [tree, writer] = [new FileTree({ write }, new Map()), new StateWriter(SILENT)];
  watchLateWrites(tree, writer);
  const node = { kind: 'document', value: 'draft' } as const;
  tree.set('/lockstep.json', node);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(writer.unsaved).toMatchObject([{ cause: 'full' }]);
  write.mockImplementation(async (_, work) => work({ put: (one, path) => stored.set(path, one) }));
  await vi.advanceTimersByTimeAsync(30_000);
  expect([writer.unsaved, [...stored], vi.getTimerCount()]).toEqual([
    [],
    [['/lockstep.json', node]],
    0,
  ]);
});
