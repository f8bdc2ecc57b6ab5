/** Terminal input is delivered exactly as typed, or rejected. */
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { TerminalInput } from './input.ts';

/** Returns the delivered lines, and the reasons for the rejected ones. */
function typed(...pieces: readonly Buffer[]): string[] {
  const told: string[] = [];
  const stdin = new PassThrough();
  const terminal = new TerminalInput(() => undefined, { stdin, stdout: new PassThrough() });
  terminal.start({
    onLine: (line) => told.push(line),
    onUnreadable: (why) => told.push(`!! ${why}`),
    onEnd: () => undefined,
  });
  for (const piece of pieces) stdin.emit('data', piece);
  return told;
}

test('accepts a character split across chunks, and a pasted replacement character', () => {
  const word = Buffer.from('sch\u{f6}n\r');
  expect(typed(word.subarray(0, 4), word.subarray(4))).toEqual(['sch\u{f6}n']);
  expect(typed(Buffer.from('what is \u{fffd}?\r'))).toEqual(['what is \u{fffd}?']);
});

test('a line from a terminal with another encoding is refused with the reason', () => {
  const latin1 = Buffer.from('hello\rsch\u{f6}n\rsch\u{f6}n\rbye\r', 'latin1');
  const refused = expect.stringMatching(/^!! .*set the terminal to UTF-8/);
  expect(typed(latin1)).toEqual(['hello', refused, refused, 'bye']);
});
