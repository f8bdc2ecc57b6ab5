import { expect, test } from 'vitest';
import { describeSlowest, timeOf } from './file-times.mjs';

test('a file’s time includes its set-up and imports', () => {
  const diagnostic = () => ({ setupDuration: 1, collectDuration: 20, duration: 300 });
  expect(timeOf({ relativeModuleId: 'a.test.ts', diagnostic })).toEqual({
    file: 'a.test.ts',
    ms: 321,
  });
});

test('the 15 slowest files are listed, the slowest first', () => {
  const times = Array.from({ length: 20 }, (_, n) => ({ file: `${n}.test.ts`, ms: n * 1_100 }));
  const [, ...lines] = describeSlowest(times).split('\n');
  expect(lines).toHaveLength(15);
  expect([lines[0], lines[14]]).toEqual(['   20.9 s  19.test.ts', '    5.5 s  5.test.ts']);
});
