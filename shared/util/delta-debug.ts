/**
 * One pass of delta debugging (Zeller and Hildebrandt 2002): it leaves out halves of a failing input, then quarters and
 * so on. It yields each candidate, is told whether that still fails, and returns the smallest one that did.
 */
export function* deltaDebug<Item>(
  failing: readonly Item[],
): Generator<readonly Item[], readonly Item[], boolean> {
  let items = failing;
  for (let size = Math.ceil(items.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let at = 0; at < items.length;) {
      const candidate = items.toSpliced(at, size);
      if (yield candidate) items = candidate;
      else at += size;
    }
  }
  return items;
}
