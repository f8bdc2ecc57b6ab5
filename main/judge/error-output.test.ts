/** Which lines of a crash the judge quotes. */
import { expect, test } from 'vitest';
import { quoteErrorOutput } from './error-output.ts';

const times = (count: number, line: string): string[] => Array.from({ length: count }, () => line);

test('quotes the student’s line and the sentence of Node’s error, without Node’s frames', () => {
  const own = [
    'peer.js:2',
    '  disk.log.length',
    'TypeError: no length',
    '    at onStart (peer.js:2:37)',
  ];
  const frames = times(
    6,
    '    at Interface.emit (node:events:509:28)\n    at node:internal/main:3:1',
  );
  expect(quoteErrorOutput([...own, ...frames, '', 'Node.js v24.0.0'].join('\n'))).toBe(
    own.map((line) => `  | ${line}`).join('\n'),
  );
});

test.each([
  [
    'Exception in thread "main" java.lang.StackOverflowError',
    times(40, '\tat Peer.elect(Peer.java:9)'),
  ],
  ['panic: assignment to entry in nil map', times(20, 'main.elect()\n\t./peer.go:9 +0x1d')],
])('keeps “%s” before a long stack', (sentence, stack) => {
  const lines = quoteErrorOutput([...times(20, 'election'), sentence, ...stack].join('\n')).split(
    '\n',
  );
  expect(lines).toContain(`  | ${sentence}`);
  expect(lines.length).toBeLessThanOrEqual(12);
});
