/** Lets the user's store meet a disk that refuses. */
import { rows } from '#platform/rows';
import { onTestFinished, vi } from 'vitest';

/** Makes each commit below `folder` fail that changes one of these tables. The returned function ends that. */
export function refuseCommits(folder: string, tables = /./, code = 'ENOSPC'): () => void {
  const spies = (['commit', 'rewrite'] as const).map((method) => {
    const write = rows[method];
    return vi.spyOn(rows, method).mockImplementation((root, changes) => {
      if (root.startsWith(folder) && changes.some(([table]) => tables.test(table)))
        throw Object.assign(new Error(code), { code });
      return write(root, changes);
    });
  });
  const heal = (): void => spies.splice(0).forEach((spy) => spy.mockRestore());
  onTestFinished(heal);
  return heal;
}
