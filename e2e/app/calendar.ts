/** One wall clock for the test's process and for all programs that it starts, which the test moves on by hours and days. Linux only. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onTestFinished, vi } from 'vitest';

const SOURCE = fileURLToPath(new URL('shifted-clock.c', import.meta.url));

/** Returns the function that sets the clock. Day 1 is tomorrow. */
export function openCalendar(folder: string): (day: number, hour: number) => void {
  const [library, file] = [join(folder, 'shifted-clock.so'), join(folder, 'clock-shift')];
  execFileSync('cc', ['-shared', '-fPIC', '-O1', '-o', library, SOURCE, '-ldl']);
  writeFileSync(file, new BigInt64Array(1));
  vi.stubEnv('LD_PRELOAD', library).stubEnv('SHIFTED_CLOCK', file);
  const [realNow, today] = [Date.now.bind(Date), new Date()];
  let seconds = 0;
  const now = vi.spyOn(Date, 'now').mockImplementation(() => realNow() + 1_000 * seconds);
  onTestFinished(() => {
    now.mockRestore();
    vi.unstubAllEnvs();
  });
  return (day, hour) => {
    const then = new Date(today.getFullYear(), today.getMonth(), today.getDate() + day, hour);
    seconds = Math.round((then.getTime() - realNow()) / 1_000);
    // In place, since the programs have mapped the file.
    writeFileSync(file, BigInt64Array.of(BigInt(seconds)), { flag: 'r+' });
  };
}
