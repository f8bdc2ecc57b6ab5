/** Mounts an expensive part after the screen around it, in a render that React slices. The store's own updates are never sliced. */
import { startTransition, useEffect, useState } from 'react';

/** Each update of the store restarts a sliced render, so after this time the part is rendered at once. */
const SLICING_MAX_MS = 300;

/** Whether to render the part. It turns true after `isWanted`, and false with it. */
export function useDeferredMount(isWanted: boolean): boolean {
  const [isMounted, setMounted] = useState(false);
  if (isMounted && !isWanted) setMounted(false);
  useEffect(() => {
    if (!isWanted || isMounted) return undefined;
    const mount = (): void => setMounted(true);
    startTransition(mount);
    const timer = setTimeout(mount, SLICING_MAX_MS);
    return () => clearTimeout(timer);
  }, [isMounted, isWanted]);
  return isWanted && isMounted;
}
