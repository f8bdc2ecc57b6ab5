import { EventEmitter } from 'node:events';
import { type BrowserWindow, dialog } from 'electron';
import { afterAll, expect, test, vi } from 'vitest';
import { type ShutdownOptions, hideOrQuitOnClose } from './lifecycle.ts';
import { StateWriter } from '../util/state-writer.ts';
import { createLogger } from '../platform/logger.ts';

const SILENT = createLogger({ level: 'silent' });
const story = vi.hoisted(() => [] as string[]);

vi.mock('electron', () => ({
  app: Object.assign(new EventEmitter(), {
    quit: () => story.push('quit'),
    releaseSingleInstanceLock: () => undefined,
  }),
  dialog: {
    showMessageBox: async (_window: unknown, { message }: { readonly message: string }) => {
      story.push(message);
      return { response: 0 };
    },
  },
  powerMonitor: new EventEmitter(),
}));

const signals = ['SIGTERM', 'SIGINT', 'SIGHUP'] as const;
const before = signals.map((signal) => process.listeners(signal));

afterAll(() => {
  for (const [index, signal] of signals.entries()) {
    for (const listener of process.listeners(signal)) {
      if (before[index]?.includes(listener) === false) process.off(signal, listener);
    }
  }
});

/** Opens a window whose user is alone in a group with an open invite. Returns a function that closes it. */
function inviteAndOpen(
  updates: { readonly isQuittingToInstall: boolean },
  backups = { isBusy: false, cancel: async (): Promise<unknown> => null },
  writer = new StateWriter(SILENT),
): () => void {
  story.length = 0;
  const window = Object.assign(new EventEmitter(), {
    isDestroyed: () => false,
    isMinimized: () => false,
    show: () => undefined,
    focus: () => undefined,
    minimize: () => story.push('minimise'),
    hide: () => story.push('hide'),
    destroy: () => story.push('end'),
    webContents: { isDestroyed: () => true },
  });
  const known = { hasSeenQuitWarning: false };
  const nothing = (): void => undefined;
  const closing = {
    manager: {
      unreplicated: [],
      groupsWithoutOtherAdmitter: [{ ref: 'class', card: () => ({ name: 'Class 9b' }) }],
      isAnyOpen: false,
      hasUnpostedJoin: false,
      flushMail: async () => undefined,
      shutDown: async () => undefined,
    },
    backups,
    controller: { setVisible: nothing },
    settingsStore: {
      joins: () => [],
      settings: () => ({}),
      group: () => known,
      updateGroupLater: (_: string, note: object) => Object.assign(known, note),
      flush: nothing,
      writer,
    },
    views: { close: async () => void story.push('end the thread') },
    tray: { applySettings: async () => false },
    discovery: { hideAll: nothing },
    notifications: { hideAll: nothing },
    updates: { ...updates, cancelInstall: () => story.push('stay'), installIfAccepted: nothing },
  };
  hideOrQuitOnClose(window as unknown as BrowserWindow, closing as unknown as ShutdownOptions);
  return () => void window.emit('close', { preventDefault: nothing });
}

test('closing warns once that invitees cannot join', async () => {
  const close = inviteAndOpen({ isQuittingToInstall: false });
  close();
  await vi.waitFor(() => expect(story).toContain('stay'));
  expect(story).toEqual(['Nobody can join while Lockstep is closed.', 'minimise', 'stay']);
  close();
  await vi.waitFor(() => expect(story).toContain('quit'));
  expect(story.slice(3)).toEqual(['hide', 'end the thread', 'end', 'quit']);
});

test('restarting for an update skips that warning', async () => {
  inviteAndOpen({ isQuittingToInstall: true })();
  await vi.waitFor(() => expect(story).toContain('quit'));
  expect(story).toEqual(['hide', 'end the thread', 'end', 'quit']);
});

test('quitting during a backup asks first, and then cancels it', async () => {
  const backups = { isBusy: true, cancel: async () => story.push('cancel') };
  const close = inviteAndOpen({ isQuittingToInstall: true }, backups);
  close();
  await vi.waitFor(() => expect(story).toEqual(['A backup or restore is still running.', 'stay']));
  vi.spyOn(dialog, 'showMessageBox').mockResolvedValueOnce({ response: 1, checkboxChecked: false });
  close();
  await vi.waitFor(() => expect(story).toContain('quit'));
  expect(story.slice(2)).toEqual(['hide', 'cancel', 'end the thread', 'end', 'quit']);
});

test('on Windows query-session-end the app leaves its groups and flushes its settings', async () => {
  story.length = 0;
  const page = {
    isDestroyed: () => false,
    isCrashed: () => false,
    executeJavaScript: async () => void story.push('hand over the draft'),
  };
  const window = Object.assign(new EventEmitter(), { webContents: page });
  const closing = {
    settingsStore: { flush: () => story.push('write') },
    suspend: () => story.push('goodbye'),
  };
  hideOrQuitOnClose(window as unknown as BrowserWindow, closing as unknown as ShutdownOptions);
  window.emit('query-session-end', {});
  await vi.waitFor(() => {
    expect(story).toEqual(['write', 'goodbye', 'hand over the draft', 'write']);
  });
  window.emit('session-end', {});
  expect(story.slice(4)).toEqual(['write', 'quit']);
});

test('quitting tries a failed write again, and asks only if it still fails', async () => {
  const writer = new StateWriter(SILENT);
  let isFull = true;
  writer.write('lockstep.json', () => {
    if (isFull) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
  });
  const close = inviteAndOpen({ isQuittingToInstall: true }, undefined, writer);
  close();
  await vi.waitFor(() => expect(story).toContain('stay'));
  expect(story).toEqual(['Your latest changes are not saved.', 'stay']);
  isFull = false;
  close();
  await vi.waitFor(() => expect(story).toContain('quit'));
  expect(story.slice(2)).toEqual(['hide', 'end the thread', 'end', 'quit']);
});
