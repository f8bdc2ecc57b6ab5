import { beforeEach, expect, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { confirmMissingSandbox } from './missing-sandbox.ts';

const FORBIDDEN = { hasSwitch: true, isAppImage: true, probe: 1 as number | null };
const RELEASES = 'https://releases.example/latest';
const system = vi.hoisted(() => ({}) as typeof FORBIDDEN);

const { ask, exit, openExternal } = vi.hoisted(() => ({
  ask: vi.fn<(options: Electron.MessageBoxSyncOptions) => number>(),
  exit: vi.fn(),
  openExternal: vi.fn(() => Promise.resolve()),
}));

vi.mock('electron', () => ({
  app: { commandLine: { hasSwitch: () => system.hasSwitch }, exit },
  dialog: { showMessageBoxSync: ask },
  shell: { openExternal },
}));
vi.mock('node:child_process', () => ({ spawnSync: () => ({ status: system.probe }) }));
vi.mock('node:fs', () => ({ existsSync: () => system.isAppImage }));

beforeEach(() => {
  vi.clearAllMocks();
  Object.assign(system, FORBIDDEN);
});

test.each([{ hasSwitch: false }, { isAppImage: false }, { probe: 0 }])(
  'with %o the app starts unasked',
  (difference) => {
    Object.assign(system, difference);
    expect([confirmMissingSandbox(RELEASES), ask.mock.calls]).toEqual([true, []]);
  },
);

test('Enter leads to the .deb in place of starting', async () => {
  ask.mockImplementation(({ defaultId }) => defaultId!);
  expect(confirmMissingSandbox(RELEASES)).toBe(false);
  expect(openExternal).toHaveBeenCalledWith(RELEASES);
  await vi.waitFor(() => expect(exit).toHaveBeenCalledWith(1));
});

test.each([
  ['cancelId', RELEASES],
  ['defaultId', null],
] as const)('the button %s quits, with the releases %s', (button, releases) => {
  // Also on a system without `unshare`.
  system.probe = null;
  ask.mockImplementation((options) => options[button]!);
  expect(confirmMissingSandbox(releases)).toBe(false);
  expect(exit).toHaveBeenCalledWith(1);
  expect(openExternal).not.toHaveBeenCalled();
});

test('only the button that says so starts without the sandbox', () => {
  ask.mockImplementation(({ buttons }) => buttons!.indexOf(t.failures.sandbox.start));
  expect(confirmMissingSandbox(RELEASES)).toBe(true);
  expect(exit).not.toHaveBeenCalled();
});
