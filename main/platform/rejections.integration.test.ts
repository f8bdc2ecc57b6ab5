import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('an unhandled rejection ends a process in the mode of Electron’s utility processes', () => {
  const module = JSON.stringify(new URL('./rejections.ts', import.meta.url).href);
  const program = `(await import(${module})).throwUnhandledRejections();
    Promise.reject(new Error('a bug'));
    setTimeout(() => console.log('runs on'));`;
  const options = ['--unhandled-rejections=warn-with-error-code', '--input-type=module'];
  const ended = spawnSync(process.execPath, [...options, '-e', program], { encoding: 'utf8' });
  expect(ended).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining('a bug') });
});
