/** The page's URL, and the settings that the site's build has written into its head. */

/** The page's URL without a file name, query or fragment. */
export const PAGE_URL = new URL('.', location.href).href;

/** The content of a `meta` element; null if there is none. */
export function buildSetting(name: string): string | null {
  return document.querySelector<HTMLMetaElement>(`meta[name=${name}]`)?.content ?? null;
}

const clearedFragments = new Set<string>();

/** Removes the fragment from the URL, without adding a history entry. Earlier entries lose it when the user returns to them. */
export function clearFragment(): void {
  clearedFragments.add(location.hash);
  history.replaceState(history.state, '', location.pathname + location.search);
}

// The entries of the back stack have a state, while a link that is opened again has none.
window.addEventListener('popstate', ({ state }) => {
  if (state !== null && clearedFragments.has(location.hash)) clearFragment();
});
