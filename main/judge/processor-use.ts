/** What Linux tells about the use of the processors, so that the judge's limits don't count the time that other work has taken. */
import { readdirSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';

/** /proc counts in hundredths of a second on every architecture that Node runs on. */
const MS_PER_TICK = 10;

export interface ProcessSample {
  /** A thread of the process or of a descendant runs, or waits for a processor or the disk. */
  readonly isRunnable: boolean;
  /** The processor time so far, by process id. Once a runnable thread is found, further processes are left out. */
  readonly usedMs: ReadonlyMap<number, number>;
}

/** Null if the system doesn't tell, or a process has just ended. */
export function sampleProcess(pid: number): ProcessSample | null {
  const usedMs = new Map<number, number>();
  const pids = [pid];
  try {
    for (const one of pids) {
      const stat = statOf(`/proc/${one}`);
      usedMs.set(one, stat.ownMs + stat.reapedMs);
      if (stat.isRunnable) return { isRunnable: true, usedMs };
      for (const id of readdirSync(`/proc/${one}/task`)) {
        const thread = `/proc/${one}/task/${id}`;
        if (statOf(thread).isRunnable) return { isRunnable: true, usedMs };
        pids.push(
          ...(readFileSync(`${thread}/children`, 'latin1').match(/\d+/g) ?? []).map(Number),
        );
      }
    }
    return { isRunnable: false, usedMs };
  } catch {
    // There is no /proc, or the process has left it between two reads.
    return null;
  }
}

/**
 * A clock that runs only while the processors are idle, or work for the judge and the programs that it has ended.
 * Where the system doesn't tell, it is the real time.
 */
export function availableMs(): number {
  const processors = cpus();
  if (process.platform !== 'linux' || processors.length === 0) return performance.now();
  const { ownMs, reapedMs } = statOf('/proc/self');
  const idleMs = processors.reduce((sum, { times }) => sum + times.idle, 0);
  return (ownMs + reapedMs + idleMs) / processors.length;
}

/** The numbers of the fields are those of proc_pid_stat(5). */
function statOf(folder: string): {
  readonly isRunnable: boolean;
  readonly ownMs: number;
  readonly reapedMs: number;
} {
  const text = readFileSync(`${folder}/stat`, 'latin1');
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  const msAt = (field: number): number => Number(fields[field - 3]) * MS_PER_TICK;
  return {
    isRunnable: fields[0] === 'R' || fields[0] === 'D',
    ownMs: msAt(14) + msAt(15),
    reapedMs: msAt(16) + msAt(17),
  };
}
