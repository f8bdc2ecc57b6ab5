/**
 * The unread count on the installed page's icon (Badging API). A badge can't be read back, so the count is also kept in a cache, where
 * the service worker finds it.
 */

/** The cache's name and its one key. The service worker deletes only the caches of builds. */
const BADGE = 'badge';

/** Updates run one at a time, since pushes can arrive together. */
let lastUpdate = Promise.resolve();

/** 0 clears the badge. */
export function setBadge(count: number): Promise<void> {
  return updateBadge(() => Promise.resolve(count));
}

export function incrementBadge(): Promise<void> {
  return updateBadge(async () => {
    const stored = await caches.match(BADGE, { cacheName: BADGE });
    return (Number(await stored?.text()) || 0) + 1;
  });
}

/** Never rejects: the browser may refuse the badge or the storage. */
function updateBadge(nextCount: () => Promise<number>): Promise<void> {
  const update = async (): Promise<void> => {
    const count = await nextCount();
    await navigator.setAppBadge(count);
    await (await caches.open(BADGE)).put(BADGE, new Response(String(count)));
  };
  if ('setAppBadge' in navigator) lastUpdate = lastUpdate.then(update).catch(() => undefined);
  return lastUpdate;
}
