/** CPU and memory usage of a process, from Linux's /proc; NaN on other systems. */
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';

/** Processor time so far, milliseconds. */
export function processorMsOf(pid: number): number {
  // The fields follow the program's name. Time is counted in ticks of 10 ms.
  const fields = read(pid, 'stat').split(') ')[1]?.split(' ') ?? [];
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

/** The same for a process and all its descendants. */
export function processorMsOfAll(pid: number): number {
  return withDescendants(pid).reduce((sum, each) => sum + (processorMsOf(each) || 0), 0);
}

export function withDescendants(pid: number): readonly number[] {
  const threads = read(pid, 'stat') === '' ? [] : readdirSync(`/proc/${pid}/task`);
  const children = threads.flatMap(
    (thread) => read(pid, `task/${thread}/children`).match(/\d+/g) ?? [],
  );
  return [pid, ...children.map(Number).flatMap(withDescendants)];
}

/** Resolves once the process has used less than 3 % of a core for a second. For benchmarks. */
export async function untilIdle(pid: number): Promise<void> {
  for (let before = -Infinity; processorMsOf(pid) - before >= 30; await wait(1_000))
    before = processorMsOf(pid);
}

/** Bytes that all processes of this network namespace have sent over loopback, headers included. */
export function loopbackBytes(): number {
  return Number(/^\s*lo:\s*(\d+)/m.exec(read(process.pid, 'net/dev'))?.[1]);
}

/** The same in packets. */
export function loopbackPackets(): number {
  return Number(/^\s*lo:\s*\d+\s+(\d+)/m.exec(read(process.pid, 'net/dev'))?.[1]);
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
