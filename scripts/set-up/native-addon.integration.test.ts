import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { projectNode, root } from '../lib/paths.mjs';

test('a Node that can load the prebuilt SQLite gets it, also beside a compiled one', () => {
  const program =
    "new (require('better-sqlite3'))(':memory:').close();" +
    "Object.keys(require.cache).filter((file) => file.endsWith('.node')).join()";
  const loaded = execFileSync(projectNode, ['-p', program], { cwd: root, encoding: 'utf8' });
  expect(loaded.trim()).toMatch(/^[^,]*prebuilds[^,]*$/);
});
