/** Parsing and re-rendering of protocol scripts. */
import { type ScriptCommand, rerender } from './script.ts';
import { expect, test } from 'vitest';

const echo = (commands: readonly ScriptCommand[]): string[] =>
  commands.map(({ name, args, line }) => `${line} ${name}(${args.join(',')})`);

test('replaces the expected output with the actual output', () => {
  const text = '# story\n\nsend 1  m1\nrun 5\n----\nold\nolder\n\n# more\nstate\n----\n';
  expect(rerender(text, echo)).toBe(
    '# story\n\nsend 1  m1\nrun 5\n----\n3 send(1,m1)\n4 run(5)\n\n# more\nstate\n----\n10 state()\n',
  );
});

test('is stable', () => {
  const count = (commands: readonly ScriptCommand[]): string[] => [`${commands.length}`];
  const once = rerender('# s\na\n----\n\nb\n----\n', count);
  expect(once).toBe('# s\na\n----\n1\n\nb\n----\n1\n');
  expect(rerender(once, count)).toBe(once);
});

test('renders ok for empty output', () => {
  expect(rerender('a\n----\n', () => [])).toBe('a\n----\nok\n');
});

test('refuses commands without a separator', () => {
  expect(() => rerender('a\n\nb\n', echo)).toThrow('line 1');
});
