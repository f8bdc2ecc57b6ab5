import { expect, onTestFinished, test, vi } from 'vitest';
import { t } from '../../../shared/i18n/texts.ts';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { SILENT, temporaryFolder, valueOf } from '../../peer/testing/peers.ts';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { sleep } from '../../util/clock.ts';
import { DONE, LATER, WAITING } from './attempt.ts';
import { JobList } from './job-list.ts';
import { stageText, storedText } from '../../groups/settings/testing/stored.ts';
import { refuseCommits } from '../../groups/settings/testing/full-disk.ts';

const JOB = { kind: 'report', group: 'ab'.repeat(16), person: keyOf(1) };
const failed = (code, reason?) => ({ kind: 'failed', error: { code, reason, message: 'no' } });
const REFUSED = failed('BAD_COMMAND', 'not-admin');

function open(work, root = temporaryFolder()) {
  const settingsStore = openSettingsStore(root, SILENT);
  const load = vi.fn(async () => ({ work }));
  const mayLackRecords = vi.fn(() => false);
  const workers = { report: { load, failure: () => ({ text: 'founding', group: 'Club' }) } };
  const deps = { settingsStore, logger: SILENT, workers, mayLackRecords };
  const jobs = new JobList({ ...deps, onChange: () => undefined });
  onTestFinished(() => jobs.close());
  const stored = () => JSON.parse(storedText(root, 'jobs') || '{}').jobs ?? [];
  return { jobs, load, mayLackRecords, root, settingsStore, stored };
}

test.each([
  [DONE, DONE, []],
  [REFUSED, REFUSED, []],
  [LATER, LATER, [JOB]],
  [failed('NOT_READY'), LATER, [JOB]],
  [failed('DISK'), LATER, [JOB]],
  [failed('UNREACHABLE'), LATER, [JOB]],
  [failed('BAD_COMMAND', 'needed-for-quorum'), LATER, [JOB]],
])(
  'a job is on the disk before it is tried, and %j counts as %j',
  async (attempt, answer, left) => {
    const seen = [];
    const { jobs, stored } = open(async () => seen.push(stored()) && attempt);
    expect(valueOf(await jobs.begin([{ ...JOB }]))).toEqual([answer]);
    expect([seen, stored(), jobs.failures.texts]).toEqual([[[JOB]], left, []]);
  },
);

test('a failure that no tap waits for is told, also after a restart, until it is dismissed', async () => {
  const { jobs, root, stored } = open(async () => REFUSED);
  jobs.add({ ...JOB });
  await sleep(1);
  const { failures } = open(null, root).jobs;
  expect([stored(), failures.texts]).toEqual([[], [t.failedJobs.founding('Club')]]);
  failures.dismiss();
  expect(open(null, root).jobs.failures.texts).toEqual([]);
});

test('a refusal counts only once the group’s log is whole', async () => {
  const { jobs, mayLackRecords, stored } = open(async () => REFUSED);
  mayLackRecords.mockReturnValue(true);
  jobs.add({ ...JOB });
  await sleep(600_000);
  expect([stored(), jobs.failures.texts]).toEqual([[JOB], []]);
  mayLackRecords.mockReturnValue(false);
  await sleep(60_000);
  expect([stored(), jobs.failures.texts.length]).toEqual([[], 1]);
});

test('a job that fails while the app quits is left for the next start', async () => {
  const { jobs, stored } = open(async () => {
    jobs.close();
    return REFUSED;
  });
  await jobs.begin([{ ...JOB }]);
  expect(stored()).toEqual([JOB]);
});

test('a job that throws, or whose code can’t be fetched, stays and holds up no other', async () => {
  const other = { ...JOB, person: keyOf(2) };
  const { jobs, load, stored } = open(async (job) => (job === other ? DONE : expect.fail('bug')));
  load.mockRejectedValueOnce(new Error('no code'));
  for (const job of [other, { ...JOB }]) jobs.add(job);
  await sleep(1_000);
  expect(stored()).toEqual([JOB]);
});

test('a job is tried ever less often, until it is done', async () => {
  const work = vi.fn(async () => LATER);
  await open(work).jobs.begin([{ ...JOB }]);
  await sleep(600_000);
  expect(work).toHaveBeenCalledTimes(17);
  work.mockResolvedValue(DONE);
  await sleep(600_000);
  expect(work).toHaveBeenCalledTimes(18);
});

test('a waiting job needs no timer, and misses no change during its attempt', async () => {
  const work = vi.fn(() => sleep(5_000).then(() => WAITING));
  const { jobs } = open(work);
  jobs.add({ ...JOB });
  await sleep(1_000);
  jobs.wake('all');
  await sleep(600_000);
  expect(work).toHaveBeenCalledTimes(2);
});

test('a job is not begun again while an attempt hangs, nor listed twice', async () => {
  const work = vi.fn(() => sleep(5_000).then(() => DONE));
  const { jobs, stored } = open(work);
  jobs.add({ ...JOB });
  jobs.add({ ...JOB });
  await sleep(1_000);
  jobs.wake('all');
  expect(stored()).toEqual([JOB]);
  await sleep(600_000);
  expect(work).toHaveBeenCalledOnce();
});

test('a job of an unknown kind is kept, and an invalid one costs no other', async () => {
  const [root, unknown] = [temporaryFolder(), { kind: 'from-tomorrow', terms: [1] }];
  stageText(root, 'jobs', JSON.stringify({ jobs: [unknown, { kind: 'report' }, JOB] }));
  const { jobs, stored } = open(async () => DONE, root);
  expect(jobs.all).toEqual([JOB]);
  jobs.wake('all');
  await sleep(1);
  expect(stored()).toEqual([unknown]);
});

test('a tap’s other changes are refused with its jobs', async () => {
  const work = vi.fn();
  const { jobs, root, settingsStore } = open(work);
  const alongside = () => settingsStore.saveDraft('a', 'words');
  refuseCommits(root, /jobs/);
  expect(await jobs.begin([{ ...JOB }], { alongside })).toMatchObject({ ok: false });
  expect([jobs.all, settingsStore.draft('a'), work.mock.calls]).toEqual([[], '', []]);
});
