/** The format of log lines, and their filtering. */
import { afterEach, expect, test, vi } from 'vitest';
import { createLogger, isLogLevel, type LogLevel } from './logger.ts';

afterEach(() => {
  vi.useRealTimers();
});

function lines(level: LogLevel): { logger: ReturnType<typeof createLogger>; written: string[] } {
  const written: string[] = [];
  const logger = createLogger({ level, write: (line) => written.push(line), now: () => 0 });
  return { logger, written };
}

test('a line is one JSON object with its event and fields', () => {
  const { logger, written } = lines('debug');
  logger.warn('link-down', { peer: 3, why: 'a\nb', refused: true });
  expect(written).toEqual([
    '{"time":"1970-01-01T00:00:00.000Z","level":"warn","event":"link-down","peer":3,' +
      '"why":"a\\nb","refused":true}\n',
  ]);
});

test.each<[LogLevel, string[]]>([
  ['debug', ['debug', 'info', 'warn', 'error']],
  ['warn', ['warn', 'error']],
  ['silent', []],
])('at level %s these are written: %j', (level, expected) => {
  const { logger, written } = lines(level);
  logger.debug('e');
  logger.info('e');
  logger.warn('e');
  logger.error('e');
  expect(written.map((line) => (JSON.parse(line) as { level: string }).level)).toEqual(expected);
});

test('isLogLevel accepts only exact level names', () => {
  expect([isLogLevel('info'), isLogLevel('INFO'), isLogLevel('')]).toEqual([true, false, false]);
});

test('a flood of one event is rate-limited, and the suppressed lines are counted', () => {
  vi.useFakeTimers();
  const { logger, written } = lines('info');
  const flood = (): void => {
    for (let i = 0; i < 2_940; i += 1) logger.info('refused', { i });
    logger.warn('disk-full');
  };
  flood();
  expect(written).toHaveLength(101);
  expect(written.at(-1)).toContain('disk-full');
  vi.advanceTimersByTime(60_000);
  expect(JSON.parse(written.at(-1) ?? '')).toMatchObject({ like: 'refused', count: 2_840 });
  flood();
  expect(written).toHaveLength(203);
  vi.advanceTimersByTime(600_000);
  expect(written).toHaveLength(204);
});

test('lines within the quota set no timer, and the quota is renewed each minute', () => {
  vi.useFakeTimers();
  const { logger, written } = lines('info');
  for (let minute = 0; minute < 3; minute += 1) {
    for (let i = 0; i < 100; i += 1) logger.info('refused');
    expect(vi.getTimerCount()).toBe(0);
    vi.advanceTimersByTime(60_000);
  }
  expect(written).toHaveLength(300);
});

test('untrusted text is escaped and truncated', () => {
  const { logger, written } = lines('info');
  const why = '\n{"event":"forged"}\r\u0085\u2028\u009b2J\u001b[2J\u202egnp';
  logger.info('refused', { why });
  logger.info('refused', { why: 'x'.repeat(1_000_000) });
  expect(written[0]).toMatch(/^[ -~]+\n$/);
  expect(JSON.parse(written[0] ?? '')).toMatchObject({ event: 'refused', why });
  expect(written[1]?.length).toBeLessThan(5_000);
});
