/**
 * The preview of the first link in a text that somebody writes. Nothing is asked of the site before a click. What the site
 * has answered belongs to its address: if that changes while somebody types, the preview is offered anew.
 */
import { useMemo, useState } from 'react';
import { hasAddress, isAddress, type LinkPreview } from '../../../shared/record/link-preview.ts';
import { linksIn } from '../../../shared/markup/links.ts';
import { parseText } from '../../../shared/markup/parse-text.ts';
import { previewOf } from '../../store/files/thumbnail.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { useMounted } from '../../hooks/use-mounted.ts';

/** What has come of the click; null before it. */
type Asked =
  | { readonly kind: 'asking' }
  | { readonly kind: 'ready'; readonly preview: LinkPreview }
  /** The page has no preview, or can't be reached. */
  | { readonly kind: 'none' };

export interface OfferedPreview {
  readonly address: string;
  readonly asked: Asked | null;
  readonly add: () => void;
  readonly remove: () => void;
}

/** What goes with the text if it is sent now. */
export function previewIn(offered: OfferedPreview | null): LinkPreview | null {
  return offered?.asked?.kind === 'ready' ? offered.asked.preview : null;
}

/** Null if there is no link for which one could be sent. */
export function useLinkPreview(text: string, isPossible: boolean): OfferedPreview | null {
  const { lookAtPage } = useActions();
  const isOn = useChat(({ app }) => app.settings.linkPreviews);
  const [last, setLast] = useState<{ readonly address: string; readonly asked: Asked } | null>(
    null,
  );
  const mounted = useMounted();
  const address = useMemo(
    () => (isOn && isPossible ? firstAddressIn(text) : undefined),
    [isOn, isPossible, text],
  );
  if (address === undefined) return null;

  async function ask(of: string): Promise<void> {
    setLast({ address: of, asked: { kind: 'asking' } });
    const look = await lookAtPage({ url: of });
    const asked: Asked =
      look === null
        ? { kind: 'none' }
        : {
            kind: 'ready',
            preview: { ...look, address: of, picture: await drawnSmall(look.picture) },
          };
    if (!mounted.current) return;
    // Somebody may have gone on to another address, or thought better of it.
    setLast((now) =>
      now?.address === of && now.asked.kind === 'asking' ? { address: of, asked } : now,
    );
  }

  return {
    address,
    asked: last?.address === address ? last.asked : null,
    add: () => void ask(address),
    remove: () => setLast(null),
  };
}

/** An address that stands in the text as it is, once its host has been typed as far as a dot. */
function firstAddressIn(text: string): string | undefined {
  if (!/https:\/\//i.test(text)) return undefined;
  return linksIn(parseText(text)).find(
    (link) => /^https:\/\/[^/?#]+\.[^/?#]/i.test(link) && isAddress(link) && hasAddress(text, link),
  );
}

/** Only pixels are sent of a picture that comes from elsewhere. */
async function drawnSmall(bytes: Uint8Array): Promise<Uint8Array> {
  const nothing = new Uint8Array(0);
  if (bytes.length === 0) return nothing;
  try {
    const picture = await createImageBitmap(new Blob([bytes as Uint8Array<ArrayBuffer>]));
    const small = await previewOf(picture);
    picture.close();
    return small;
  } catch {
    // The site's picture is damaged. The rest of the preview is good.
    return nothing;
  }
}
