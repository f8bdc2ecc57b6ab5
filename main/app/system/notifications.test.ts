import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { createLogger } from '../../platform/logger.ts';
import { askToNotifyOnce, Notifications } from './notifications.ts';

/** The notifications on the desktop or in the system's notification centre. */
const { isSupported, standing, made } = vi.hoisted(() => ({
  isSupported: vi.fn<() => boolean>(() => true),
  standing: new Set<string>(),
  made: [] as { emit: (event: string, ...words: unknown[]) => boolean }[],
}));

vi.mock('electron', () => ({
  Notification: class extends EventEmitter {
    static isSupported = isSupported;
    readonly #body: string;
    constructor({ body }: { readonly body: string }) {
      super();
      this.#body = body;
      made.push(this);
    }
    show() {
      standing.add(this.#body);
    }
    close() {
      standing.delete(this.#body);
    }
  },
}));

const written: string[] = [];
const logger = createLogger({ level: 'info', write: (line) => written.push(line) });
const words = { title: 'Lake weekend', group: 'lake', message: null, isCorrection: false };

test('quitting withdraws the word that the app keeps running, and what follows stays', async () => {
  const notifications = new Notifications(() => undefined, logger);
  const shown = notifications.explain({ title: '', body: 'keeps running' }, () => undefined);
  made.at(-1)?.emit('show');
  expect(await shown).toBe(true);
  notifications.hideAll();
  void notifications.explain({ title: '', body: 'away' }, () => undefined);
  expect([...standing]).toEqual(['away']);
  standing.clear();
  made.length = 0;
});

test('a notification can be withdrawn after it has timed out, and none remains after quitting', () => {
  const notifications = new Notifications(() => undefined, logger);
  notifications.show({ ...words, tag: 'a', body: 'Ben: a secret' });
  // Windows emits `close` when a notification moves to the Action Center.
  made.at(-1)?.emit('close', {});
  notifications.hide('a');
  expect([...standing]).toEqual([]);
  notifications.show({ ...words, tag: 'a', body: 'Ben: hello' });
  notifications.show({ ...words, tag: 'b', body: 'Cleo: hello' });
  notifications.hideAll();
  expect([...standing]).toEqual([]);
});

test('a failure to show a notification is logged with its reason', () => {
  new Notifications(() => undefined, logger).show({ ...words, tag: 'a', body: 'Ben: hello' });
  made.at(-1)?.emit('failed', {}, 'not allowed');
  expect(written.at(-1)).toContain('not allowed');
});

test('a failure is remembered until a notification is shown', () => {
  const notifications = new Notifications(() => undefined, logger);
  for (const event of ['failed', 'show']) {
    notifications.show({ ...words, tag: 'a', body: 'Ben: hello' });
    made.at(-1)?.emit(event, {});
    expect(notifications.hasFailed).toBe(event === 'failed');
  }
});

test.each([
  ['darwin', 1],
  ['linux', 0],
] as const)('on %s the first group asks for the permission %i times', (platform, times) => {
  isSupported.mockClear();
  let isWanted = false;
  const onChange = askToNotifyOnce(() => isWanted, platform);
  onChange();
  expect(isSupported).not.toHaveBeenCalled();
  isWanted = true;
  onChange();
  onChange();
  expect(isSupported).toHaveBeenCalledTimes(times);
});

test.each([
  ['is on screen', () => undefined, ['at seven']],
  [
    'has moved to the Action Center',
    (one) => one.emit('close', { reason: 'timedOut' }),
    ['at seven'],
  ],
  ['was dismissed', (one) => one.emit('close', {}), []],
  ['was clicked', (one) => one.emit('click'), []],
])('a correction of a notification that %s', (_, act, expected) => {
  standing.clear();
  const notifications = new Notifications(() => undefined, logger);
  notifications.show({ ...words, tag: 'a', body: 'at six' });
  act(made.at(-1));
  for (const tag of ['a', 'never shown'])
    notifications.show({ ...words, tag, body: tag === 'a' ? 'at seven' : tag, isCorrection: true });
  expect([...standing]).toEqual(expected);
  notifications.hideAll();
});
