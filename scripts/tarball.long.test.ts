import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { has } from '../main/platform/testing/needs.ts';
import { packTarball } from '../build/tarball.mjs';

test.runIf(has('Linux'))('the archive unpacks into one folder, and its program runs', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'lockstep tarball-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, 'unpacked'));
  writeFileSync(join(cwd, 'unpacked', 'program'), '#!/bin/sh\necho runs', { mode: 0o755 });
  const file = await packTarball(join(cwd, 'unpacked'), join(cwd, 'App-1.0.tar.gz'));
  const listed = execFileSync('tar', ['-xvzf', file], { cwd, encoding: 'utf8' });
  expect(listed).toBe('App-1.0/\nApp-1.0/program\n');
  expect(execFileSync(join(cwd, 'App-1.0', 'program'), { encoding: 'utf8' })).toBe('runs\n');
});
