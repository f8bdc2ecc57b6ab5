/** Vitest's runner for `*.story.test.ts`: each test gets a fresh world on the host, and time passes while it waits. */
import './register.ts';
import type { RunnerTask, RunnerTestCase, RunnerTestFile } from 'vitest';
import { DAY_MS } from '../../shared/util/durations.ts';
import LeakCheckingRunner, { CLOSING_MS } from '../setup/runner.ts';

const { advance, drive, openTimers } = await import('./clock.ts');
const { installPlatform } = await import('./platform.ts');

const SEED = Number(process.env['LOCKSTEP_SEED'] ?? 1);

// oxlint-disable-next-line import/no-default-export -- Vitest takes a runner from the default export.
export default class StoryRunner extends LeakCheckingRunner {
  /** A file may draw random bytes as it loads. */
  override onCollectStart(file: RunnerTestFile): void {
    installPlatform(SEED);
    super.onCollectStart(file);
  }

  override onBeforeRunTask(test: RunnerTask): Promise<void> {
    installPlatform(SEED);
    return super.onBeforeRunTask(test);
  }

  override async runTask(test: RunnerTestCase): Promise<void> {
    try {
      await drive(super.runTask(test), DAY_MS);
    } finally {
      // Vitest calls these hooks from the last to the first.
      const hooks = (test.onFinished ?? []).map(
        (hook): typeof hook =>
          (context) =>
            drive(Promise.resolve(hook(context))),
      );
      test.onFinished = [() => finish(test), ...hooks];
    }
  }
}

async function finish(test: RunnerTestCase): Promise<void> {
  const name = test.name.replaceAll(/[^\p{L}\d ,-]/gu, '.');
  const replay = `replay: LOCKSTEP_SEED=${SEED} npx vitest run ${test.file.name} -t '${name}'`;
  // Vitest prints the message, and the suite's summary the first lines of the stack.
  const withReplay = <Failure extends Pick<Error, 'message' | 'stack'>>(error: Failure): Failure =>
    Object.assign(error, {
      message: `${error.message}\n${replay}`,
      stack: `${replay}\n${error.stack}`,
    });
  const [failure] = test.result?.errors ?? [];
  if (failure !== undefined) return void withReplay(failure);
  try {
    await advance(CLOSING_MS);
    const [timer] = openTimers();
    if (timer !== undefined) throw new Error(`This test left a timer behind: ${timer}`);
  } catch (error) {
    throw withReplay(error as Error);
  }
}
