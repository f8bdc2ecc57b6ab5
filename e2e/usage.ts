/** CPU and memory usage of a process, from Linux's /proc; NaN on other systems. */
import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';

/** Processor time so far, milliseconds. */
export function processorMsOf(pid: number): number {
  // The fields follow the program's name. Time is counted in ticks of 10 ms.
  const fields = read(pid, 'stat').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** Resolves once the process has used less than 3 % of a core for a second. For benchmarks. */
export async function untilIdle(pid: number): Promise<void> {
  for (let before = -Infinity; processorMsOf(pid) - before >= 30; await wait(1_000))
    before = processorMsOf(pid);
}

/** Resident memory, MB. */
export function residentMbOf(pid: number): number {
  return Number(/^VmRSS:\s+(\d+) kB/m.exec(read(pid, 'status'))?.[1]) / 1024;
}

/** Peak resident memory, MB. */
export function peakMbOf(pid: number): number {
  return Number(/^VmHWM:\s+(\d+) kB/m.exec(read(pid, 'status'))?.[1]) / 1024;
}

/** Empty for a process that has ended, too. */
function read(pid: number, what: string): string {
  try {
    return readFileSync(`/proc/${pid}/${what}`, 'utf8');
  } catch {
    return '';
  }
}
