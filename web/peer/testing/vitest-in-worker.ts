/** Stands in for `vitest` in a browser's worker, as far as the acceptance suites need it. `expect` is Vitest's own. */
import './vitest-state.ts';
import { expect } from 'real-vitest';

const POLL_MS = 20_000;

/** Vitest's `poll` works only under its runner. */
function poll(read: () => unknown) {
  const matcher = (_: object, name: 'toBe') => async (wanted: unknown) => {
    for (const end = performance.now() + POLL_MS; ;) {
      try {
        return expect(await read())[name](wanted);
      } catch (error) {
        if (performance.now() > end) throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  };
  return new Proxy({}, { get: matcher });
}
Object.assign(expect, { poll });

export { expect };

type Body = (...args: never[]) => unknown;

const tests: [name: string, run: (context: { skip: () => void }) => unknown][] = [];
/** The hooks of the suite that is being collected. */
let hooks: Body[] = [];

export function describe(_name: string, collect: () => void): void {
  const outer = hooks;
  hooks = [...outer];
  collect();
  hooks = outer;
}

export function beforeEach(hook: Body): void {
  hooks.push(hook);
}

export function test(name: string, body: Body): void {
  const before = hooks;
  tests.push([
    name,
    async (context) => {
      for (const hook of before) await hook();
      await body(context as never);
    },
  ]);
}

test.each = (rows: readonly unknown[]) => (name: string, body: Body) => {
  for (const [i, row] of rows.entries()) {
    test(`${name} #${i}`, () => body(...((Array.isArray(row) ? row : [row]) as never[])));
  }
};

export async function runTests(): Promise<{ count: number; failures: string[] }> {
  const failures: string[] = [];
  for (const [name, run] of tests) {
    try {
      await run({ skip: () => undefined });
    } catch (error) {
      failures.push(`${name}: ${String(error)}`);
    }
  }
  return { count: tests.length, failures };
}
