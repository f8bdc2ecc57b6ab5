import { randomUUID } from 'node:crypto';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { err, ok } from '../../../shared/util/result.ts';
import { DamageWarnings } from '../../groups/store/damage-warnings.ts';
import { createLogger } from '../../platform/logger.ts';
import { WeeklyBackups } from './weekly-backups.ts';
import { StateWriter } from '../../util/state-writer.ts';

const day = (number: number): number => new Date(2027, 0, number, 12).getTime();

/** Turned on at day 1, and then restarted. */
async function started() {
  const root = mkdtempSync(join(tmpdir(), 'lockstep-weekly-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const folder = mkdtempSync(join(root, 'stick'));
  const [damage, leftOut] = [new DamageWarnings(), [] as { ref: string; title: string }[]];
  const run = vi.fn(async ({ file }) => (writeFileSync(file, ''), ok(leftOut)));
  const settingsStore = {
    damage,
    groups: () => [{}],
    writer: new StateWriter(createLogger({ level: 'silent' })),
  };
  const deps = {
    root,
    runner: { isBusy: false, run },
    settingsStore,
    notify: vi.fn(),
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
  return { checkOn, damage, deps, folder, leftOut, root, run, weekly };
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

test.each(['NAME.nextcloud', 'NAME.owncloud', 'NAME.acme_virtual', '.NAME.icloud'])(
  'backups go on, and three stay, where a cloud client replaces each by %s',
  async (form) => {
    const { damage, folder, weekly } = await started();
    for (const number of [8, 15, 22]) {
      const newest = readdirSync(folder).find((name) => name.endsWith('.lockstep-backup'));
      renameSync(join(folder, newest), join(folder, form.replace('NAME', newest)));
      await weekly.check(day(number));
      expect(damage.warnings).toEqual([]);
    }
    const dates = readdirSync(folder).map((name) => /2027-(\S+)/.exec(name)[1]);
    expect(dates.toSorted((a, b) => a.localeCompare(b))).toEqual(['01-08', '01-15', '01-22']);
  },
);

test('a file that the user has renamed still identifies the drive, and is never deleted', async () => {
  const { checkOn, folder } = await started();
  const [first] = readdirSync(folder);
  renameSync(join(folder, first), join(folder, `${first}.keep`));
  expect(await checkOn(8, 15, 22)).toBe('01-01 01-08 01-15 01-22');
});

test('the last file with a group that is damaged now stays', async () => {
  const { checkOn, damage, leftOut } = await started();
  leftOut.push({ ref: 'a', title: 'Choir' });
  expect(await checkOn(8, 15, 22, 29)).toBe('01-01 01-15 01-22 01-29');
  expect(damage.warnings[0]?.message).toContain('Choir');
});

test('turning it off forgets the words, also during a backup', async () => {
  const { checkOn, root, run, weekly } = await started();
  run.mockImplementationOnce(async () => (weekly.stop(), ok([])));
  expect(await checkOn(8, 15)).toBe('01-01');
  expect(readFileSync(join(root, 'backup.json'), 'utf8')).not.toContain('lake');
});

test('a damaged group is told from its namesake, and from its own new title', async () => {
  const { checkOn, leftOut } = await started();
  leftOut.push({ ref: 'a', title: 'Choir' });
  await checkOn(8, 15);
  leftOut.push({ ref: 'b', title: 'Choir' });
  await checkOn(22);
  leftOut[0].title = 'Old choir';
  expect(await checkOn(29, 36, 43)).toBe('01-01 01-15 01-29 02-05 02-12');
});

test.each(['before', 'during'])(
  'a folder whose drive has gone %s the backup gets no file, and the user is told until it is back',
  async (when) => {
    const { checkOn, damage, deps, folder, run, weekly } = await started();
    const unplug = () => (renameSync(folder, `${folder} away`), mkdirSync(folder));
    if (when === 'before') unplug();
    else
      run.mockImplementationOnce(async ({ file }) => (unplug(), writeFileSync(file, ''), ok([])));
    expect(await checkOn(8)).toBe('');
    expect(weekly.status.madeAt).toBe(day(1));
    expect(deps.notify.mock.calls).toEqual([[damage.warnings[0].message]]);
    rmSync(folder, { recursive: true });
    renameSync(`${folder} away`, folder);
    expect(await checkOn(8)).toBe('01-01 01-08');
    expect([damage.warnings, deps.notify.mock.lastCall]).toEqual([[], [null]]);
  },
);

test('a dismissed failure is told again after a week, and ends with the backups', async () => {
  const { checkOn, damage, run, weekly } = await started();
  run.mockResolvedValue(err({ kind: 'disk-full' }));
  await checkOn(8);
  damage.dismiss();
  await checkOn(9, 14);
  expect(damage.warnings).toEqual([]);
  await checkOn(15);
  expect(damage.warnings).toHaveLength(1);
  weekly.stop();
  expect(damage.warnings).toEqual([]);
});

test('a backup that the app’s end has cut short is reported by the next start until it is made', async () => {
  const { checkOn, damage, deps, run } = await started();
  run.mockResolvedValueOnce(err({ kind: 'cancelled' }));
  await checkOn(8);
  expect(damage.warnings).toEqual([]);
  const next = new WeeklyBackups(deps).check(day(8));
  expect(damage.warnings).toMatchObject([{ message: expect.stringContaining('not finished') }]);
  await next;
  expect([await checkOn(), damage.warnings]).toEqual(['01-01 01-08', []]);
});

test('a visit of ten seconds begins a backup that is due', async () => {
  const { weekly } = await started();
  const check = vi.spyOn(weekly, 'check').mockResolvedValue();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  weekly.schedule();
  vi.advanceTimersByTime(10_000);
  expect(check).toHaveBeenCalledOnce();
});

test('the half file of a crash goes, but neither one that is being written nor a stranger’s', async () => {
  const { checkOn, folder } = await started();
  const [dead, live] = [1, 2].map(() => `lockstep-${randomUUID()}.part`);
  for (const [name, number] of [
    [dead, 7],
    [live, 8],
    ['film.part', 7],
  ]) {
    writeFileSync(join(folder, name), '');
    utimesSync(join(folder, name), new Date(day(number)), new Date(day(number)));
  }
  await checkOn(8);
  const parts = readdirSync(folder).filter((name) => name.endsWith('.part'));
  expect(parts.toSorted()).toEqual(['film.part', live]);
});
