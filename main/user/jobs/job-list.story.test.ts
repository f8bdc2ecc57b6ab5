import { expect, onTestFinished, test, vi } from 'vitest';
import { keyOf } from '../../../shared/protocol/testing/entries.ts';
import { SILENT, temporaryFolder, valueOf } from '../../peer/testing/peers.ts';
import { openSettingsStore } from '../../groups/settings/settings-store.ts';
import { sleep } from '../../util/clock.ts';
import { DONE, JobList, LATER } from './job-list.ts';
import { stageText, storedText } from '../../groups/settings/testing/stored.ts';
import { refuseCommits } from '../../groups/settings/testing/full-disk.ts';

const JOB = { kind: 'report', group: 'ab'.repeat(16), person: keyOf(1) };
const FAILED = { kind: 'failed', error: { code: 'BAD_COMMAND', message: 'no', fatal: false } };

function open(root = temporaryFolder()) {
  const settingsStore = openSettingsStore(root, SILENT);
  const onDue = vi.fn();
  const jobs = new JobList({ settingsStore, logger: SILENT, onChange: () => undefined, onDue });
  onTestFinished(() => jobs.close());
  const stored = () => JSON.parse(storedText(root, 'jobs') || '{}').jobs ?? [];
  return { jobs, onDue, root, settingsStore, stored };
}

test.each([
  [DONE, []],
  [FAILED, []],
  [LATER, [JOB]],
])('a job is on the disk before it is tried, and after %o there is %o', async (attempt, left) => {
  const { jobs, root, stored } = open();
  const work = vi.fn(async () => {
    expect(stored()).toEqual([JOB]);
    return attempt;
  });
  const [outcome] = valueOf(await jobs.begin([{ ...JOB }], work));
  expect([work.mock.calls.length, outcome]).toEqual([1, attempt]);
  expect(open(root).jobs.of('report')).toEqual(left);
});

test('a job that fails while the app quits is left for the next start', async () => {
  const { jobs, stored } = open();
  await jobs.begin([{ ...JOB }], async () => {
    jobs.close();
    return FAILED;
  });
  expect(stored()).toEqual([JOB]);
});

test('a job that throws stays, and holds up no other', async () => {
  const { jobs, stored } = open();
  const other = { ...JOB, person: keyOf(2) };
  jobs.adopt([{ ...JOB }, other]);
  await jobs.resume(['report'], (job) =>
    job === other ? Promise.resolve(DONE) : Promise.reject(new Error('no code')),
  );
  expect(stored()).toEqual([JOB]);
});

test('a waiting job falls due ever less often, until it is done', async () => {
  const { jobs, onDue } = open();
  await jobs.begin([{ ...JOB }], async () => LATER);
  await sleep(600_000);
  expect(onDue).toHaveBeenCalledTimes(16);
  await jobs.resume(['report'], async () => DONE);
  await sleep(600_000);
  expect(onDue).toHaveBeenCalledTimes(16);
});

test('a job is not begun again while an attempt hangs, nor adopted twice', async () => {
  const { jobs } = open();
  jobs.adopt([{ ...JOB }]);
  jobs.adopt([{ ...JOB }]);
  const work = vi.fn(() => sleep(5_000).then(() => DONE));
  await Promise.all([jobs.resume(['report'], work), jobs.resume(['report'], work)]);
  expect(work).toHaveBeenCalledOnce();
});

test('a job of an unknown kind is kept, and an invalid one costs no other', async () => {
  const [root, unknown] = [temporaryFolder(), { kind: 'from-tomorrow', terms: [1] }];
  stageText(root, 'jobs', JSON.stringify({ jobs: [unknown, { kind: 'report' }, JOB] }));
  const { jobs, stored } = open(root);
  expect([jobs.count, jobs.of('report')]).toEqual([1, [JOB]]);
  await jobs.resume(['report'], async () => DONE);
  expect(stored()).toEqual([unknown]);
});

test('a tap’s other changes are refused with its jobs', async () => {
  const { jobs, root, settingsStore } = open();
  const [work, alongside] = [vi.fn(), () => settingsStore.saveDraft('a', 'words')];
  refuseCommits(root, /jobs/);
  expect(await jobs.begin([{ ...JOB }], work, { alongside })).toMatchObject({ ok: false });
  expect([jobs.count, settingsStore.draft('a'), work.mock.calls]).toEqual([0, '', []]);
});
