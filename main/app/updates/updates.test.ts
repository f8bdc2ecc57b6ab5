import type { UpdateCheckResult } from 'electron-updater';
import { expect, test, vi } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { releaseHighlights, UpdateChecker, type UpdatesOptions } from './updates.ts';

const NOTES = `### Files

- Send **photos**, videos
  and voice messages.

- Search finds parts of words.
- Groups have a gallery.
- Many small things.
`;

/** An `Updates` whose fake updater offers version 2, with a record of its calls. */
function updates(part: Partial<UpdatesOptions> & { readonly comes?: () => Promise<string[]> }) {
  const told: string[] = [];
  const note = (what: string) => (): void => void told.push(what);
  const answer = {
    isUpdateAvailable: true,
    updateInfo: { version: '2.0.0', releaseNotes: NOTES },
    downloadPromise: null,
  } as unknown as UpdateCheckResult;
  const updater = {
    checkForUpdates: async () => ({ ...answer, downloadPromise: part.comes?.() ?? null }),
    once: vi.fn<() => never>(),
    quitAndInstall: note('replaced'),
  };
  const logger = createLogger({ level: 'silent' });
  const made = new UpdateChecker({
    load: async () => updater,
    canInstall: true,
    logger,
    onAvailable: note('changed'),
    quit: note('quit'),
    restart: note('restarted'),
    ...part,
  });
  return { told, updater, updates: made, accept: () => made.accept(note('page opened')) };
}

test('a downloaded update is installed only if the app quits for it', async () => {
  const { accept, told, updates: made } = updates({});
  await made.check();
  expect(made.available).toMatchObject({ version: '2.0.0', isReady: true });
  made.installIfAccepted();
  expect(told).toEqual(['changed']);
  accept();
  expect(told).toEqual(['changed', 'quit']);
  // The user cancels the quit because a message is unsent.
  made.cancelInstall();
  made.installIfAccepted();
  expect(told).toEqual(['changed', 'quit']);
  accept();
  made.installIfAccepted();
  expect(told).toEqual(['changed', 'quit', 'quit', 'replaced']);
});

test.each([
  ['the system lets no program replace itself', { canInstall: false }],
  ['it can’t be fetched', { comes: () => Promise.reject(new Error('404')) }],
])('a click opens the page where %s', async (_, part) => {
  const { accept, told, updates: made } = updates(part);
  await made.check();
  expect(made.available?.isReady).toBe(false);
  accept();
  made.installIfAccepted();
  expect(told).toEqual(['changed', 'page opened']);
});

test('the old version relaunches if the installation fails', async () => {
  const { accept, told, updater, updates: made } = updates({});
  await made.check();
  accept();
  made.installIfAccepted();
  const [event, listener] = updater.once.mock.calls[0] as unknown as [string, () => void];
  expect(event).toBe('error');
  listener();
  expect(told.at(-1)).toBe('restarted');
});

test('a failed check shows nothing', async () => {
  const isOffline = { checkForUpdates: () => Promise.reject(new Error('offline')) };
  for (const load of [async () => ({ ...updates({}).updater, ...isOffline }), null]) {
    const { told, updates: made } = updates({ load });
    await made.check();
    expect([made.available, told]).toEqual([null, []]);
  }
});

test('the first three points of the release notes are shown, one line each', () => {
  expect(releaseHighlights(NOTES)).toEqual([
    'Send photos, videos and voice messages.',
    'Search finds parts of words.',
    'Groups have a gallery.',
  ]);
  expect(releaseHighlights('No list.')).toEqual([]);
});
