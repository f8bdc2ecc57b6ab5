/** Link preview card: title, host and thumbnail. All data comes from the message; nothing is fetched. */
import { Globe, Link, X } from 'lucide-react';
import { sizeOfWebp } from '../../../shared/files/webp.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { BrowserLink } from '../message-text/message-text.tsx';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { thumbnailDataUrl } from '../files/file-parts.tsx';
import type { DraftPreview } from './use-link-preview.ts';
import './link-preview.css';

/** Card height and range of thumbnail widths, pixels. */
const HEIGHT = 76;
const WIDTH_MIN = 56;
const WIDTH_MAX = 128;

/** The card below a message's text. A click opens the link. */
export function LinkCard(props: { readonly preview: LinkPreview; readonly isTabbable: boolean }) {
  const { isTabbable, preview } = props;
  return (
    <BrowserLink href={preview.address} className="link-card" tabIndex={isTabbable ? 0 : -1}>
      <PreviewBody preview={preview} />
    </BrowserLink>
  );
}

function PreviewBody({ preview }: { readonly preview: LinkPreview }) {
  const site = hostOf(preview.address);
  return (
    <>
      {preview.picture.length > 0 && (
        <img
          className="link-picture"
          style={{ width: `${widthOf(preview.picture)}px` }}
          src={thumbnailDataUrl(preview.picture)}
          alt=""
          draggable={false}
        />
      )}
      <span className="link-words">
        <bdi className="link-title">{preview.title}</bdi>
        <span className="link-site truncate">
          {preview.site !== '' && preview.site.toLowerCase() !== site && <bdi>{preview.site}</bdi>}
          {/* Always show the host: a page can spoof its title, but not its URL. */}
          <bdi>{site}</bdi>
        </span>
      </span>
    </>
  );
}

/** The thumbnail's approximate width at the fixed card height, to minimise cropping. */
function widthOf(picture: Uint8Array): number {
  const { height, width } = sizeOfWebp(picture) ?? { height: 1, width: 1 };
  return Math.round(Math.min(WIDTH_MAX, Math.max(WIDTH_MIN, (HEIGHT * width) / height)));
}

/** A URL's host, for display. */
function hostOf(address: string): string {
  return URL.canParse(address) ? new URL(address).hostname.replace(/^www\./, '') : address;
}

/** Offers a preview above the composer and shows the one to be sent. Each click returns the focus to the input. */
export function OfferedLinkPreview(props: {
  readonly offer: DraftPreview | null;
  readonly refocus: () => void;
}) {
  if (props.offer === null) return null;
  const { add, address, request, remove } = props.offer;
  const withRefocus = (work: () => void) => (): void => {
    work();
    props.refocus();
  };
  const site = hostOf(address);
  if (request === null) {
    return (
      <div className="link-offer">
        <Button look="link" title={t.links.addHint(site)} onClick={withRefocus(add)}>
          <Link size={14} aria-hidden />
          {t.links.add}
        </Button>
        <bdi>{site}</bdi>
      </div>
    );
  }
  if (request.kind !== 'ready') {
    return (
      <div className="link-offer" role="status">
        <Globe size={14} aria-hidden />
        <span>{request.kind === 'loading' ? t.links.loading(site) : t.links.none(site)}</span>
      </div>
    );
  }
  return (
    <div className="link-card link-to-send" role="group" aria-label={t.links.toSend}>
      <PreviewBody preview={request.preview} />
      <IconButton Icon={X} size={14} label={t.links.remove} onClick={withRefocus(remove)} />
    </div>
  );
}
