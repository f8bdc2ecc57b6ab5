import { TIME_SLICE_MS } from '../../shared/util/durations.ts';
import { describeRuntimeContract } from '../peer/platform/runtime.acceptance.ts';
import { runtime } from './runtime.ts';
import { expect, test } from 'vitest';

describeRuntimeContract(runtime);

test('a timer fires among slow immediates, which keep their order also when they schedule more', async () => {
  const ran = [];
  const slow = (name) => () => {
    const end = performance.now() + TIME_SLICE_MS;
    while (performance.now() <= end);
    ran.push(name);
  };
  await new Promise((resolve) => {
    runtime.setImmediate(() => {
      setTimeout(() => ran.push('timer'), 1);
      runtime.setImmediate(slow('later'));
      runtime.setImmediate(() => resolve(null));
      slow('first')();
    });
    runtime.setImmediate(slow('second'));
    runtime.setImmediate(slow('third'));
  });
  expect(ran).toEqual(['first', 'timer', 'second', 'third', 'later']);
});
