/** Like `useLoadableUrl`, for a picture that many elements show: in a browser they share one blob, so a new row has it at once. */
import { useCallback, useSyncExternalStore } from 'react';
import { withLoadableUrl } from './loadable-url.ts';

interface Shared {
  url: string | undefined;
  free: () => void;
  readonly listeners: Set<() => void>;
}

const shared = new Map<string, Shared>();

function subscribe(address: string, listener: () => void): () => void {
  const isFirst = !shared.has(address);
  const entry = shared.get(address) ?? {
    url: undefined,
    free: () => undefined,
    listeners: new Set(),
  };
  shared.set(address, entry);
  entry.listeners.add(listener);
  if (isFirst) {
    entry.free = withLoadableUrl(address, (url) => {
      entry.url = url;
      for (const notify of entry.listeners) notify();
    });
  }
  return () => {
    entry.listeners.delete(listener);
    // Deferred: an element that replaces this one has rendered with the URL already, and subscribes next.
    queueMicrotask(() => {
      if (entry.listeners.size > 0 || shared.get(address) !== entry) return;
      entry.free();
      shared.delete(address);
    });
  };
}

/** Returns undefined if `address` is null, and while the blob loads. */
export function useSharedUrl(address: string | null): string | undefined {
  return useSyncExternalStore(
    useCallback(
      (listener) => (address === null ? () => undefined : subscribe(address, listener)),
      [address],
    ),
    () => (address === null ? undefined : shared.get(address)?.url),
  );
}
