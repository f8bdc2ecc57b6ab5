import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../peer/testing/peers.ts';

test('a program that quits while it writes leaves only the earlier file', () => {
  const folder = temporaryFolder();
  const path = join(folder, 'chat.zip');
  writeFileSync(path, 'earlier');
  const program = `
    const { writeFileAtomically } = await import(process.argv[1]);
    await writeFileAtomically(process.argv[2], (function* () { yield 'half'; process.exit(0); })());`;
  const module = new URL('atomic-write.ts', import.meta.url).href;
  execFileSync(process.execPath, ['--input-type=module', '-e', program, module, path]);
  expect([readdirSync(folder), readFileSync(path, 'utf8')]).toEqual([['chat.zip'], 'earlier']);
});
