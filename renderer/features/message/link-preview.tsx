/** The preview of a link: what the page is called, where it is, and a small picture. All of it came with the message. */
import { Globe, Link, X } from 'lucide-react';
import { sizeOfWebp } from '../../../shared/files/webp.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { OutsideLink } from '../../text/message-text.tsx';
import { dataOf } from '../files/file-parts.tsx';
import type { OfferedPreview } from '../composer/use-link-preview.ts';
import './link-preview.css';

/** Pixels of a card's height, and of the width that a picture can take. */
const HEIGHT = 76;
const [WIDTH_MIN, WIDTH_MAX] = [56, 128];

/** Below the text with the link. It opens the page as the link does. */
export function LinkCard(props: { readonly preview: LinkPreview; readonly isReachable: boolean }) {
  const { isReachable, preview } = props;
  return (
    <OutsideLink href={preview.address} className="link-card" tabIndex={isReachable ? 0 : -1}>
      <PreviewBody of={preview} />
    </OutsideLink>
  );
}

function PreviewBody({ of }: { readonly of: LinkPreview }) {
  const site = siteOf(of.address);
  return (
    <>
      {of.picture.length > 0 && (
        <img
          className="link-picture"
          style={{ width: `${widthOf(of.picture)}px` }}
          src={dataOf(of.picture)}
          alt=""
          draggable={false}
        />
      )}
      <span className="link-words">
        <bdi className="link-title">{of.title}</bdi>
        <span className="link-site">
          {of.site !== '' && of.site.toLowerCase() !== site && <bdi>{of.site}</bdi>}
          {/* A page can call itself anything. Its address can't. */}
          <bdi>{site}</bdi>
        </span>
      </span>
    </>
  );
}

/** About as wide as the picture is where all cards have one height, so that little of it is cut off. */
function widthOf(picture: Uint8Array): number {
  const { height, width } = sizeOfWebp(picture) ?? { height: 1, width: 1 };
  return Math.round(Math.min(WIDTH_MAX, Math.max(WIDTH_MIN, (HEIGHT * width) / height)));
}

/** The host of an address, as people call it. */
function siteOf(address: string): string {
  return URL.canParse(address) ? new URL(address).hostname.replace(/^www\./, '') : address;
}

/** Above the composer: offers a preview, and shows the one that will be sent. After each click one goes on writing. */
export function OfferedLinkPreview(props: {
  readonly of: OfferedPreview | null;
  readonly goOn: () => void;
}) {
  if (props.of === null) return null;
  const { add, address, asked, remove } = props.of;
  const andGoOn = (work: () => void) => (): void => {
    work();
    props.goOn();
  };
  const site = siteOf(address);
  if (asked === null) {
    return (
      <div className="link-offer">
        <button
          type="button"
          className="link-button"
          title={t.links.addHint(site)}
          onClick={andGoOn(add)}
        >
          <Link size={14} aria-hidden />
          {t.links.add}
        </button>
        <bdi>{site}</bdi>
      </div>
    );
  }
  if (asked.kind !== 'ready') {
    return (
      <div className="link-offer" role="status">
        <Globe size={14} aria-hidden />
        <span>{asked.kind === 'asking' ? t.links.loading(site) : t.links.none(site)}</span>
      </div>
    );
  }
  return (
    <div className="link-card link-to-send" role="group" aria-label={t.links.toSend}>
      <PreviewBody of={asked.preview} />
      <button
        type="button"
        className="icon-button"
        aria-label={t.links.remove}
        title={t.links.remove}
        onClick={andGoOn(remove)}
      >
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
