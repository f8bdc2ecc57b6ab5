/** Returns a function that defers `action` with `schedule`. All calls before the action runs share that one run. */
export function coalesced(schedule: (run: () => void) => unknown, action: () => void): () => void {
  let isScheduled = false;
  return () => {
    if (isScheduled) return;
    isScheduled = true;
    schedule(() => {
      isScheduled = false;
      action();
    });
  };
}
