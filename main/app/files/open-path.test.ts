import { shell } from 'electron';
import { expect, test, vi } from 'vitest';
import { openPath } from './open-path.ts';

vi.mock('electron', () => ({ shell: { openPath: vi.fn() } }));

test('Linux is not waited for, and other systems tell what went wrong', async () => {
  shell.openPath.mockReturnValueOnce(new Promise(() => undefined));
  expect(await openPath('/a.pdf', 'linux')).toBe('');
  expect(shell.openPath.mock.calls).toEqual([['/a.pdf']]);
  shell.openPath.mockResolvedValueOnce('no program');
  expect(await openPath('C:\\a.pdf', 'win32')).toBe('no program');
});
