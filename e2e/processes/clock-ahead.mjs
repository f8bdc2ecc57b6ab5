/** Loaded before a peer: its wall clock is ahead. Timers go on as usual. `clock-skew.ts` says by how much. */
const aheadMs = Number(process.env['WALL_CLOCK_AHEAD_MS']);
const now = Date.now.bind(Date);
Date.now = () => now() + aheadMs;
