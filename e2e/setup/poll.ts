/**
 * How every wait for a condition polls, in milliseconds. The deadline only turns a hang into a readable failure, so it
 * lies far above what a busy machine needs.
 */
export const POLL = { timeout: 20_000, interval: 10 } as const;

/** The same for windows, which are slower: on two cores with the work of sixteen, one wait took 15 seconds. */
export const WINDOW_POLL = { timeout: 45_000, interval: 100 } as const;
