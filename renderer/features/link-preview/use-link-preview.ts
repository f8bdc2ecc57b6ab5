/**
 * Link preview for the first link in the composer. The site is not contacted until the user clicks. A result is tied to
 * its URL: if the URL changes, the preview is offered again.
 */
import { useMemo, useState } from 'react';
import { linksIn } from '../../../shared/markup/links.ts';
import { parseText } from '../../../shared/markup/parse-text.ts';
import {
  containsUrl,
  isPreviewableUrl,
  type LinkPreview,
} from '../../../shared/record/link-preview.ts';
import { NO_THUMBNAIL, thumbnailOf } from '../../store/files/thumbnail.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { concealSpoilers } from '../../../shared/markup/spoilers.ts';

/** A request for the preview of `address`. `none`: the web page has no preview or is unreachable. */
type PreviewRequest = { readonly address: string } & (
  | { readonly kind: 'loading' | 'none' }
  | { readonly kind: 'ready'; readonly preview: LinkPreview }
);

export interface DraftPreview {
  readonly address: string;
  /** Null before the click. */
  readonly request: PreviewRequest | null;
  readonly add: () => void;
  readonly remove: () => void;
}

/** The preview to attach if the text is sent now. */
export function previewIn(offered: DraftPreview | null): LinkPreview | null {
  return offered?.request?.kind === 'ready' ? offered.request.preview : null;
}

/** Returns null if the text has no link that can have a preview. */
export function useLinkPreview(text: string, isPossible: boolean): DraftPreview | null {
  const { getLinkPreview } = useActions();
  const isOn = useChat(
    ({ app }) => app.capabilities.fetchesLinkPreviews && app.settings.linkPreviews,
  );
  const [last, setLast] = useState<PreviewRequest | null>(null);
  const address = useMemo(
    () => (isOn && isPossible ? firstAddressIn(text) : undefined),
    [isOn, isPossible, text],
  );
  if (address === undefined) return null;

  async function fetchPreview(url: string): Promise<void> {
    setLast({ kind: 'loading', address: url });
    const fetched = await getLinkPreview({ url });
    const preview = fetched && {
      ...fetched,
      address: url,
      picture: await reEncode(fetched.picture),
    };
    const answer: PreviewRequest =
      preview === null ? { kind: 'none', address: url } : { kind: 'ready', address: url, preview };
    // Ignore the result if the user has changed the URL or dismissed the preview meanwhile.
    setLast((current) =>
      current?.address === url && current.kind === 'loading' ? answer : current,
    );
  }

  return {
    address,
    request: last?.address === address ? last : null,
    add: () => void fetchPreview(address),
    remove: () => setLast(null),
  };
}

/** The first bare https URL whose host already contains a dot. URLs inside spoilers are skipped, because a preview would reveal them. */
function firstAddressIn(text: string): string | undefined {
  if (!/https:\/\//i.test(text)) return undefined;
  return linksIn(parseText(concealSpoilers(text))).find(
    (link) =>
      /^https:\/\/[^/?#]+\.[^/?#]/i.test(link) && isPreviewableUrl(link) && containsUrl(text, link),
  );
}

/** Re-encodes the site's image as a thumbnail, so that only its pixels are sent. A missing or corrupt image is left out. */
function reEncode(image: Uint8Array): Promise<Uint8Array> {
  return thumbnailOf(new Blob([image as Uint8Array<ArrayBuffer>])).catch(() => NO_THUMBNAIL);
}
