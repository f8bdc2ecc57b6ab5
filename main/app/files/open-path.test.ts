import { shell } from 'electron';
import { expect, test, vi } from 'vitest';
import { openPath } from './open-path.ts';

vi.mock('electron', () => ({ shell: { openPath: vi.fn() } }));

test('the result is not awaited on Linux, and other systems report errors', async () => {
  shell.openPath.mockReturnValueOnce(new Promise(() => undefined));
  expect(await openPath('/a.pdf', 'linux')).toBe('');
  expect(shell.openPath.mock.calls).toEqual([['/a.pdf']]);
  shell.openPath.mockResolvedValueOnce('no program');
  expect(await openPath('C:\\a.pdf', 'win32')).toBe('no program');
});
