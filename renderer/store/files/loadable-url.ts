/** The app's window loads an attachment's URL (file-url.ts) directly. In a browser its bytes come through the bridge, as a blob. */
import { useEffect, useState } from 'react';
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

/** Returns undefined if `address` is null, and while the blob loads. */
export function useLoadableUrl(address: string | null): string | undefined {
  const isDirect = address !== null && readerFor(address) === null;
  const [loaded, setLoaded] = useState<{ readonly address: string; readonly url: string }>();
  useEffect(() => {
    if (address === null || isDirect) return undefined;
    const free = withLoadableUrl(address, (url) => setLoaded({ address, url }));
    return () => {
      free();
      setLoaded(undefined);
    };
  }, [address, isDirect]);
  if (isDirect) return address;
  return loaded?.address === address ? loaded.url : undefined;
}
