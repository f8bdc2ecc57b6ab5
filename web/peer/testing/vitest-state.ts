/** What Vitest's `expect` reads of its runner. */
Object.assign(globalThis, {
  __vitest_worker__: { config: { expect: {} }, ctx: {}, environment: {} },
});
