import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { err, ok } from '../../../shared/util/result.ts';
import { DamageWarnings } from '../../groups/settings/damage-warnings.ts';
import { createLogger } from '../../platform/logger.ts';
import { WeeklyBackups } from './weekly-backups.ts';

const day = (number: number): number => new Date(2027, 0, number, 12).getTime();

/** Turned on at day 1, and then restarted. */
async function started() {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-weekly-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = mkdtempSync(join(root, 'stick'));
  const [damage, leftOut] = [new DamageWarnings(), [] as string[]];
  const run = vi.fn(async ({ file }) => (writeFileSync(file, ''), ok(leftOut)));
  const settingsStore = { damage, groups: () => [{}] };
  const deps = {
    root,
    runner: { isBusy: false, run },
    settingsStore,
    logger: createLogger({ level: 'silent' }),
  };
  await new WeeklyBackups(deps).start({ folder, words: 'lake', omitsFiles: false }, day(1));
  const weekly = new WeeklyBackups(deps);
  /** Returns the dates of the folder's files. */
  const checkOn = async (...days: number[]): Promise<string> => {
    for (const number of days) await weekly.check(day(number));
    return readdirSync(folder)
      .map((name) => name.slice(14, 19))
      .sort()
      .join(' ');
  };
  return { checkOn, damage, folder, leftOut, root, run, weekly };
}

test('each week has a file under the same words, and three of them stay beside other files', async () => {
  const { checkOn, folder, run, weekly } = await started();
  writeFileSync(join(folder, 'Lockstep 2026-12-24.lockstep-backup'), '');
  expect(await checkOn(7, 8, 9, 15, 25, 31)).toBe('01-08 01-15 01-25 12-24');
  expect(run.mock.lastCall).toMatchObject([{ words: 'lake', readsBack: true }]);
  expect(weekly.status.madeAt).toBe(day(25));
});

test('a failure deletes nothing, is reported, and is tried again the next day', async () => {
  const { checkOn, damage, run, weekly } = await started();
  await checkOn(8, 15);
  run.mockResolvedValueOnce(err({ kind: 'unreadable' }));
  expect(await checkOn(22, 22)).toBe('01-01 01-08 01-15');
  expect(damage.warnings).toMatchObject([{ message: weekly.status.weekly?.problem }]);
  expect(await checkOn(23)).toBe('01-08 01-15 01-23');
  expect(weekly.status.weekly?.problem).toBeNull();
});

test('a missing drive is reported once, and used as soon as it is back', async () => {
  const { checkOn, damage, folder, weekly } = await started();
  renameSync(folder, `${folder} away`);
  for (const number of [8, 9]) await weekly.check(day(number));
  expect(damage.warnings).toMatchObject([{ message: expect.stringContaining(folder) }]);
  renameSync(`${folder} away`, folder);
  expect(await checkOn(9)).toBe('01-01 01-09');
});

test('the last file with a group that is damaged now stays', async () => {
  const { checkOn, damage, leftOut } = await started();
  leftOut.push('Choir');
  expect(await checkOn(8, 15, 22, 29)).toBe('01-01 01-15 01-22 01-29');
  expect(damage.warnings[0]?.message).toContain('Choir');
});

test('turning it off forgets the words, also during a backup', async () => {
  const { checkOn, root, run, weekly } = await started();
  run.mockImplementationOnce(async () => (weekly.stop(), ok([])));
  expect(await checkOn(8, 15)).toBe('01-01');
  expect(readFileSync(join(root, 'backup.json'), 'utf8')).not.toContain('lake');
});
