import { expect, test } from 'vitest';
import { terminalTextOf } from './terminal-text.ts';

test.each([
  ['one\r\ntwo\r\r\n', 'one\ntwo\n'],
  ['Backup\n1 %\r50 %\r100 %\r\nDone', 'Backup\n100 %\nDone'],
  ['  0 % copied\r100\r', '100 % copied'],
  ['a long step\r\u001b[Kdone', 'done'],
  ['a long step\u001b[2K\u001b[1Gdone', 'done'],
  ['wait |\b/\b-\b✓', 'wait ✓'],
  ['🛶🛶\ra', 'a🛶'],
  ['\u001b[1;38:5:9mred\u001b(B\u001b[m \u009b0mtoo\u0007', 'red too'],
  ['\u001b]0;title\u0007\u001b]8;;https://a.example\u001b\\link\u001b]8;;\u001b\\', 'link'],
  ['\u001b]never ends\n\u001b]\u001b]text\u001b[', 'never ends\ntext'],
])('%j shows %j', (output, shown) => {
  expect(terminalTextOf(output)).toBe(shown);
});
