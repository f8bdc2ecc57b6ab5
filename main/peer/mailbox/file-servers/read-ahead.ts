/** Prefetches the next part of a blob while the current one is processed, at the cost of one more part in memory. */

/** Wraps `read`. Once a part has been read, the next one is read in advance; after a failure it is not. */
export function withReadAhead<Failure>(
  partCount: number,
  read: (index: number) => Promise<Uint8Array | Failure>,
): (index: number) => Promise<Uint8Array | Failure> {
  let ahead: { readonly index: number; readonly part: Promise<Uint8Array | Failure> } | null = null;
  return async (index) => {
    const part = await (ahead?.index === index ? ahead.part : read(index));
    const hasNext = part instanceof Uint8Array && index + 1 < partCount;
    ahead = hasNext ? { index: index + 1, part: read(index + 1) } : null;
    // The caller gets a rejection only if it asks for that part.
    ahead?.part.catch(() => undefined);
    return part;
  };
}
