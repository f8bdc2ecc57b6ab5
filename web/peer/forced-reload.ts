/**
 * For the service worker: reloads a page whose cache names no protocol. Such a page does not reload itself when its service worker is
 * replaced, and can't be told to save its drafts first. It stores them at most 650 ms after a key is pressed.
 */

/** The query with which the page is reloaded. Navigating to its own URL would not reload a page that has a fragment. */
export const RELOADED_QUERY = '?updated';

/** How long the stored drafts must stay the same, milliseconds. */
const PAUSE_MS = 3_000;

/** The drafts in the settings file, as JSON; null if there is none. */
function storedDrafts(): Promise<string | null> {
  return new Promise((resolve) => {
    const opening = indexedDB.open('lockstep');
    // Only the page may create the database.
    opening.addEventListener('upgradeneeded', () => opening.transaction?.abort());
    opening.addEventListener('error', () => resolve(null));
    opening.addEventListener('success', () => {
      const db = opening.result;
      const reading = db.transaction('tree').objectStore('tree').get('/data/lockstep.json');
      db.close();
      reading.addEventListener('error', () => resolve(null));
      reading.addEventListener('success', () => {
        const text = (reading.result as { value: string } | undefined)?.value ?? '';
        resolve(/"drafts":.*?(?="place":|$)/s.exec(text)?.[0] ?? null);
      });
    });
  });
}

/** Resolves once the user has paused typing, so that all that was typed is stored. */
export async function untilDraftsRest(): Promise<void> {
  let drafts = await storedDrafts();
  let before: string | null;
  do {
    before = drafts;
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    drafts = await storedDrafts();
  } while (drafts !== before);
}

/** Reloads one tab after the other, so that none waits for the tab lock while its holder reloads. */
export async function forceReload(pages: readonly WindowClient[], scope: string): Promise<void> {
  for (const page of pages) {
    // The tab may have closed.
    await page.navigate(scope + RELOADED_QUERY + new URL(page.url).hash).catch(() => undefined);
    await untilDraftsRest();
  }
}
