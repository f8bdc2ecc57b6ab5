import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { releaseFileUrl } from './release-files.ts';

test('a download leads to the file of its version', () => {
  const settings = readFileSync(new URL('../../electron-builder.yml', import.meta.url), 'utf8');
  // With another pattern, release-files.ts needs other names.
  expect(settings).toContain('\nartifactName: ${productName}-${version}-${os}-${arch}.${ext}\n');
  expect([
    releaseFileUrl('https://github.com/a/b/releases/latest', '1.2.0', 'mac'),
    releaseFileUrl('https://a.example', '1.2.0', 'debian'),
  ]).toEqual([
    'https://github.com/a/b/releases/download/v1.2.0/Lockstep-1.2.0-mac-arm64.dmg',
    'https://a.example/download/Lockstep-1.2.0-linux-amd64.deb',
  ]);
});
