import { createLogger } from '../../platform/logger.ts';
import { openSettingsStore } from './settings-store.ts';
import { backupFilesOf } from './data-root.ts';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const logger = createLogger({ level: 'silent' });
const utf16 = (text) => Buffer.from(text, 'utf16le');

test.each([
  ['UTF-8 with a mark', (text) => Buffer.from(`\ufeff${text}`)],
  ['UTF-16 LE', (text) => utf16(`\ufeff${text}`)],
  ['UTF-16 BE', (text) => utf16(`\ufeff${text}`).swap16()],
  ['UTF-16 LE without a mark', utf16],
  ['UTF-16 BE without a mark', (text) => utf16(text).swap16()],
])('lockstep.json is read after an editor has saved it as %s', (_, save) => {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-encodings-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const before = openSettingsStore(root, logger);
  before.saveSettings({ ...before.settings(), readReceipts: false });
  before.saveEarlyMessages('lake', [{ kind: 'queued', text: 'Grüße 🏕' }]);
  before.flush();
  const file = join(root, 'lockstep.json');
  const text = backupFilesOf(root).get('lockstep.json');
  rmSync(join(root, 'user.db'));
  writeFileSync(file, save(text.replaceAll('\n', '\r\n')));
  const after = openSettingsStore(root, logger);
  expect(after.settings().readReceipts).toBe(false);
  expect(after.earlyMessages('lake')).toEqual([{ kind: 'queued', text: 'Grüße 🏕' }]);
});
