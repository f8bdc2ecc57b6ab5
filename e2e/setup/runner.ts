/**
 * Vitest's runner, with two more reasons to fail. A test fails if a timer, socket, process or worker that it opened
 * outlives its file, where it would disturb the next file of the same process. A unit test or a story fails if it opens
 * any of them but a timer.
 */
import { setTimeout as wait } from 'node:timers/promises';
import {
  type RunnerTask,
  type RunnerTestCase,
  type RunnerTestFile,
  type RunnerTestSuite,
  TestRunner,
} from 'vitest';
import { omitLargeDiff } from './large-diffs.ts';
import { isLibraryTimer, type Resource, watchResources } from './resources.ts';

/** How long resources may take to close after the last hook. Only a file that leaks waits that long. */
export const CLOSING_MS = 3_000;
/** Closed timers are forgotten whenever this many more have been recorded. */
const SWEEP_EVERY = 2_000;

const now = performance.now.bind(performance);
/** Each resource of the current file, with the test, or the suite of the hook, that was running when it was opened. */
const openers = new Map<Resource, RunnerTask>();
let running: RunnerTask | null = null;

watchResources((resource) => {
  if (running === null) return;
  openers.set(resource, running);
  if (openers.size % SWEEP_EVERY !== 0) return;
  for (const each of openers.keys())
    if (each.kind === 'timer' && !each.isOpen()) openers.delete(each);
});

// oxlint-disable-next-line import/no-default-export -- Vitest takes a runner from the default export.
export default class LeakCheckingRunner extends TestRunner {
  /** Vitest adds it to every runner. */
  declare onTaskUpdate: (packs: readonly unknown[], events: readonly unknown[]) => Promise<void>;

  override onCollectStart(file: RunnerTestFile): void {
    running = file;
    super.onCollectStart(file);
  }

  override onBeforeRunTask(test: RunnerTask): Promise<void> {
    running = test;
    return super.onBeforeRunTask(test);
  }

  /** Vitest has no other hook between a test's failure and its diff. */
  async runTask(test: RunnerTestCase): Promise<void> {
    try {
      await TestRunner.getTestFn(test)();
    } catch (error) {
      omitLargeDiff(error);
      throw error;
    }
  }

  override onBeforeRunSuite(suite: RunnerTestSuite): Promise<void> {
    running = suite;
    return super.onBeforeRunSuite(suite);
  }

  override async onAfterRunSuite(suite: RunnerTestSuite): Promise<void> {
    if (suite === suite.file) await this.#check();
    await super.onAfterRunSuite(suite);
  }

  async #check(): Promise<void> {
    const end = now() + CLOSING_MS;
    while (leaks().length > 0 && now() < end) await wait(5);
    const faults = new Map<RunnerTask, Error>();
    const blame = (resource: Resource, message: string): void => {
      const task = openers.get(resource) as RunnerTask;
      if (!faults.has(task)) faults.set(task, at(resource, message));
    };
    for (const resource of /^(?:unit|stories)/.test(this.config.name ?? '') ? openers.keys() : []) {
      if (resource.kind === 'timer') continue;
      blame(
        resource,
        `A unit test or story opens no ${resource.kind}: name its file *.integration.test.ts or *.long.test.ts.`,
      );
    }
    for (const resource of leaks()) {
      blame(resource, `This test left a ${resource.kind} behind.`);
      resource.close();
    }
    openers.clear();
    running = null;
    for (const [task, error] of faults) await this.#fail(task, error);
  }

  /** The task's result is reported again. It is changed in place, since its first report may still be queued. */
  async #fail(task: RunnerTask, { name, message, stack }: Error): Promise<void> {
    const result = (task.result ??= { state: 'fail' });
    result.state = 'fail';
    result.errors = [...(result.errors ?? []), { name, message, stack }];
    // The reporter prefers the errors of each attempt.
    Object.assign(result, { attempts: undefined });
    if (task.file.result) task.file.result.state = 'fail';
    await this.onTaskUpdate([[task.id, task.result, task.meta]], []);
  }
}

function leaks(): readonly Resource[] {
  return [...openers.keys()].filter((resource) => resource.isOpen() && !isLibraryTimer(resource));
}

/** An error with this message, and the stack at which the resource was opened. */
function at({ origin }: Resource, message: string): Error {
  const frames = (origin.stack ?? '').split('\n').slice(1);
  const stack = [`Leak: ${message}`, ...frames.filter((line) => !line.includes('resources.ts'))];
  return Object.assign(new Error(message), { name: 'Leak', stack: stack.join('\n') });
}
