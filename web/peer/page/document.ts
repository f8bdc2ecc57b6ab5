/** The page's URL, and the settings that the site's build has written into its head. */

/** The page's URL without a file name, query or fragment. */
export const PAGE_URL = new URL('.', location.href).href;

/** The content of a `meta` element; null if there is none. */
export function buildSetting(name: string): string | null {
  return document.querySelector<HTMLMetaElement>(`meta[name=${name}]`)?.content ?? null;
}

/** Removes the fragment from the URL, without adding a history entry. */
export function clearFragment(): void {
  history.replaceState(history.state, '', location.pathname + location.search);
}
