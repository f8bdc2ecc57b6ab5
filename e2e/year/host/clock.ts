/** Virtual time for the whole process. Tasks run one at a time in the order of their deadlines, so a run doesn't depend on the machine's load. */
import { setImmediate as drainMicrotasks } from 'node:timers/promises';
import { DAY_MS } from '../../../shared/util/durations.ts';

const START = Date.UTC(2027, 0, 4, 9);
/** A promise that takes longer than this in virtual time is taken to hang. */
const HANG_MS = 10 * 60_000;
const BETWEEN_JUMPS_MS = 3_000;

interface Task {
  readonly at: number;
  readonly run: () => Promise<void> | void;
}

let now = START;
/** The next task first. */
let tasks: Task[] = [];

function schedule(ms: number, run: Task['run']): Task {
  const task = { at: now + ms, run };
  tasks.splice(tasks.findLastIndex(({ at }) => at <= task.at) + 1, 0, task);
  return task;
}

function startTimer(action: () => void, ms: number, repeats: boolean): { cancel: () => void } {
  const delay = Math.max(1, Math.ceil(ms));
  const fire = (): void => {
    if (repeats) task = schedule(delay, fire);
    action();
  };
  let task = schedule(delay, fire);
  const timer = {
    cancel: () => void (tasks = tasks.filter((other) => other !== task)),
    unref: () => timer,
  };
  return timer;
}

/** Replaces the global clocks and timers, and sets the time to the start of the year. */
export function installClock(): void {
  [now, tasks] = [START, []];
  const clear = (timer?: { cancel: () => void } | null): void => timer?.cancel();
  Object.assign(globalThis, {
    setTimeout: (action: () => void, ms = 0) => startTimer(action, ms, false),
    setInterval: (action: () => void, ms: number) => startTimer(action, ms, true),
    setImmediate: (action: () => void) => schedule(0, action),
    clearTimeout: clear,
    clearInterval: clear,
    performance: { timeOrigin: START, now: () => now - START },
  });
  Date.now = () => now;
}

/** Milliseconds since the start of the year. */
export function elapsedMs(): number {
  return now - START;
}

/** Runs real I/O as one task, during which the time stands still. */
export function asTask<Value>(io: () => Promise<Value>): Promise<Value> {
  return new Promise((resolve, reject) => void schedule(0, () => io().then(resolve, reject)));
}

/** Runs tasks until the promise settles. */
export async function drive<Value>(promise: Promise<Value>): Promise<Value> {
  const deadline = now + HANG_MS;
  const progress = { isDone: false };
  void Promise.allSettled([promise]).then(() => (progress.isDone = true));
  await drainMicrotasks();
  while (!progress.isDone) {
    const task = tasks.shift();
    if (task === undefined || task.at > deadline) throw new Error('a call has not returned');
    now = Math.max(now, task.at);
    await task.run();
    await drainMicrotasks();
  }
  return promise;
}

export function advance(ms: number): Promise<void> {
  return drive(new Promise((resolve) => void setTimeout(resolve, ms)));
}

/** Jumps ahead while all apps are closed. Their remaining timers are dropped, as at the exit of a process. */
export async function skip(ms: number): Promise<void> {
  await advance(1);
  tasks = [];
  now += ms;
}

/** Jumps ahead by at most a day at a time while a server runs. After each jump its overdue timers fire once. */
export async function fastForward(ms: number): Promise<void> {
  await advance(BETWEEN_JUMPS_MS);
  for (let left = ms; left > 0; left -= DAY_MS) {
    now += Math.min(left, DAY_MS);
    await advance(BETWEEN_JUMPS_MS);
  }
}
