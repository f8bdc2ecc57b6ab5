/** Guards against quadratic work without the wall clock: a busy machine makes a test wait, but use no more CPU. */

/** The CPU time that this thread spends on `work`, in milliseconds. */
export async function cpuMsOf(work: () => unknown): Promise<number> {
  const before = process.threadCpuUsage();
  await work();
  const { user, system } = process.threadCpuUsage(before);
  return (user + system) / 1_000;
}
