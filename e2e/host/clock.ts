/** Virtual time for the whole process. Tasks run one at a time in the order of their deadlines, so a run doesn't depend on the machine's load. */
import { setImmediate as drainMicrotasks, setTimeout as waitReally } from 'node:timers/promises';
import { DAY_MS } from '../../shared/util/durations.ts';

const START = Date.UTC(2027, 0, 4, 9);
const HANG_MS = 10 * 60_000;
/** More tasks than this without any time passing are taken for an endless loop. */
const INSTANT_TASKS_MAX = 1_000_000;
const BETWEEN_JUMPS_MS = 3_000;
/** How long, in real time, work on another thread may take while no task is due. */
const OTHER_THREADS_MS = 5_000;

interface Task {
  readonly at: number;
  readonly run: () => Promise<void> | void;
  /** The callback, if this is a timer. */
  readonly action: (() => void) | null;
}

const RealDate = Date;

let now = START;
/** The next task first. */
let tasks: Task[] = [];

function schedule(ms: number, run: Task['run'], action: Task['action'] = null): Task {
  const task = { at: now + ms, run, action };
  tasks.splice(tasks.findLastIndex(({ at }) => at <= task.at) + 1, 0, task);
  return task;
}

function startTimer(action: () => void, ms: number, repeats: boolean): { cancel: () => void } {
  const delay = Math.max(1, Math.ceil(ms));
  const fire = (): void => {
    if (repeats) task = schedule(delay, fire, action);
    action();
  };
  let task = schedule(delay, fire, action);
  const timer = {
    cancel: () => void (tasks = tasks.filter((other) => other !== task)),
    unref: () => timer,
  };
  return timer;
}

/** Replaces the global clocks and timers, and sets the time to the start. */
export function installClock(): void {
  [now, tasks] = [START, []];
  const clear = (timer?: { cancel: () => void } | null): void => timer?.cancel();
  Object.assign(globalThis, {
    setTimeout: (action: () => void, ms = 0) => startTimer(action, ms, false),
    setInterval: (action: () => void, ms: number) => startTimer(action, ms, true),
    setImmediate: (action: (value: unknown) => unknown, value?: unknown) =>
      schedule(0, () => void action(value)),
    clearTimeout: clear,
    clearInterval: clear,
    performance: { timeOrigin: START, now: () => now - START },
    Date: new Proxy(RealDate, {
      construct: (real, args) => Reflect.construct(real, args.length > 0 ? args : [Date.now()]),
    }),
  });
  Date.now = () => now;
  AbortSignal.timeout = (ms) => {
    const controller = new AbortController();
    schedule(ms, () => controller.abort(new DOMException('timed out', 'TimeoutError')));
    return controller.signal;
  };
}

/** The source of the callback of each timer that is set. */
export function openTimers(): readonly string[] {
  return tasks.flatMap(({ action }) => (action === null ? [] : [String(action)]));
}

/** Milliseconds since the start. */
export function elapsedMs(): number {
  return now - START;
}

/** Runs real I/O as one task, during which the time stands still. */
export function asTask<Value>(io: () => Promise<Value>): Promise<Value> {
  return new Promise((resolve, reject) => void schedule(0, () => io().then(resolve, reject)));
}

/** Runs tasks until the promise settles. If that takes longer than `hangMs` of virtual time, it is taken to hang. */
export async function drive<Value>(promise: Promise<Value>, hangMs = HANG_MS): Promise<Value> {
  const deadline = now + hangMs;
  const progress = { isDone: false };
  void Promise.allSettled([promise]).then(() => (progress.isDone = true));
  await settle();
  const isStuck = (): boolean => !progress.isDone && (tasks[0]?.at ?? Infinity) > deadline;
  for (let instantTasks = 0; !progress.isDone;) {
    // Node lists no resource for such work, for example when a module's first import compiles WebAssembly.
    for (let ms = 0; isStuck() && ms < OTHER_THREADS_MS; ms++) await waitReally(1).then(settle);
    if (progress.isDone) break;
    const task = tasks.shift();
    if (task === undefined || task.at > deadline) throw new Error('a call has not returned');
    instantTasks = task.at > now ? 0 : instantTasks + 1;
    if (instantTasks > INSTANT_TASKS_MAX)
      throw new Error('tasks follow each other without a pause');
    now = Math.max(now, task.at);
    await task.run();
    await settle();
  }
  return promise;
}

/** The time also stands still for code that uses `node:fs/promises` directly, as a backup does. */
async function settle(): Promise<void> {
  do await drainMicrotasks();
  while (process.getActiveResourcesInfo().some((name) => /^FSReq|CloseReq$/.test(name)));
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
