/**
 * Content that another app shares with the installed page arrives as a POST (`share_target` in manifest.json). The service worker
 * stores the form data, and the page picks it up. Any site can send such a POST, so the content is only ever offered to the user.
 */

/** The cache's name and its one key. The service worker deletes only the caches of builds. */
const SHARE = 'share';

export interface SharedContent {
  readonly text: string;
  readonly files: readonly File[];
}

/** Stores the shared content, replacing any that was not picked up, and redirects to the page. */
export async function storeShare(request: Request): Promise<Response> {
  const store = async (form: FormData): Promise<void> =>
    (await caches.open(SHARE)).put(SHARE, new Response(form));
  await request
    .formData()
    .then(store)
    // Malformed, or too large for the storage: the page says that nothing has arrived.
    .catch(() => store(new FormData()))
    // If even that cannot be stored, the page reports the broken storage.
    .catch(() => undefined);
  return Response.redirect(request.url, 303);
}

/** Null if none is waiting, or if the browser has no caches. */
export async function takeShare(): Promise<SharedContent | null> {
  try {
    const stored = await caches.match(SHARE, { cacheName: SHARE });
    if (stored === undefined) return null;
    const form = await stored.formData().catch(() => new FormData());
    await caches.delete(SHARE);
    return shareIn(form);
  } catch {
    return null;
  }
}

export function shareIn(form: FormData): SharedContent {
  const [title = '', text = '', url = ''] = ['title', 'text', 'url'].map((name) => {
    const value = form.get(name);
    return typeof value === 'string' ? value.trim() : '';
  });
  const files = form
    .getAll('files')
    .filter((file): file is File => typeof file !== 'string' && file.name !== '');
  // Apps repeat the title and the link in the text. For shared files, the title is just the file name.
  const lines = [
    text.includes(title) || title === url || files.length > 0 ? '' : title,
    text,
    text.includes(url) ? '' : url,
  ];
  return { text: lines.filter((line) => line !== '').join('\n'), files };
}
