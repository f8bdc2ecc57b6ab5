/** The app's window loads an attachment's URL (file-url.ts) directly. In a browser its bytes come through the bridge, as a blob. */
import { useCallback, useSyncExternalStore } from 'react';
import { findBridge } from '../../bridge.ts';

/** The bridge's function that reads this address as a blob; null if an element can load the address directly. */
function readerFor(address: string): ((address: string) => Promise<unknown>) | null {
  return /^(?:blob|data):/.test(address) ? null : (findBridge()?.readAttachment ?? null);
}

/**
 * Calls `load` with a URL that an element can load: synchronously if that is `address` itself, otherwise once the blob is read.
 * Returns a function that cancels the call and revokes the blob's URL.
 */
export function withLoadableUrl(address: string, load: (url: string) => void): () => void {
  const read = readerFor(address);
  if (read === null) {
    load(address);
    return () => undefined;
  }
  let url: string | null = null;
  let isFreed = false;
  const onRead = (blob: unknown): void => {
    if (isFreed) return;
    // An empty blob makes the element report an error, as a missing file does in the app.
    url = URL.createObjectURL(blob instanceof Blob ? blob : new Blob());
    load(url);
  };
  read(address).then(onRead, onRead);
  return () => {
    isFreed = true;
    if (url !== null) URL.revokeObjectURL(url);
  };
}

interface SharedUrl {
  url: string | undefined;
  free: () => void;
  readonly listeners: Set<() => void>;
}

const sharedUrls = new Map<string, SharedUrl>();

function subscribe(address: string, listener: () => void): () => void {
  const isFirst = !sharedUrls.has(address);
  const entry = sharedUrls.get(address) ?? {
    url: undefined,
    free: () => undefined,
    listeners: new Set(),
  };
  sharedUrls.set(address, entry);
  entry.listeners.add(listener);
  if (isFirst) {
    entry.free = withLoadableUrl(address, (url) => {
      entry.url = url;
      for (const notify of entry.listeners) notify();
    });
  }
  return () => {
    entry.listeners.delete(listener);
    // Revoke the URL in a microtask: an element that replaces this one has already rendered with the URL, and is about to subscribe.
    queueMicrotask(() => {
      if (entry.listeners.size > 0 || sharedUrls.get(address) !== entry) return;
      entry.free();
      sharedUrls.delete(address);
    });
  };
}

/**
 * Returns undefined if `address` is null, and while the blob loads. Elements that show the same address share one blob, so
 * a new row has it at once.
 */
export function useLoadableUrl(address: string | null): string | undefined {
  const needsBlob = address !== null && readerFor(address) !== null;
  return useSyncExternalStore(
    useCallback(
      (listener) => (needsBlob ? subscribe(address, listener) : () => undefined),
      [address, needsBlob],
    ),
    () => (needsBlob ? sharedUrls.get(address)?.url : (address ?? undefined)),
  );
}
