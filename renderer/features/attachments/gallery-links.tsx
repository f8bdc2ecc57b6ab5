/** The gallery's tab for links: each web address in the group's messages, newest first. */
import { Link } from 'lucide-react';
import { memo, useEffect, useMemo } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { linksIn } from '../../../shared/markup/links.ts';
import { parseText } from '../../../shared/markup/parse-text.ts';
import { concealSpoilers } from '../../../shared/markup/spoilers.ts';
import { rowAfter } from '../../../shared/view/changes.ts';
import type { TextRow } from '../../../shared/view/search-filters.ts';
import { senderName } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { formatMonth, formatShortDay } from '../../text/dates.ts';
import { BrowserLink } from '../message-text/message-text.tsx';
import type { AnyHit } from '../search/new-hits.ts';
import { goToRow, useHits } from '../search/use-search.ts';
import { thumbnailDataUrl } from '../files/file-parts.tsx';
import { useToday } from '../../hooks/use-today.ts';

/** Messages per request. */
const PAGE_SIZE = 100;
/** With fewer messages than this the list may not scroll, so older ones are loaded without waiting for a scroll event. */
const SCREENFUL = 30;

const addresses = new WeakMap<TextRow, readonly string[]>();

/** The distinct web addresses that the conversation shows as links in this message, outside spoilers. */
function addressesIn(row: TextRow): readonly string[] {
  const urls =
    addresses.get(row) ??
    [...new Set(linksIn(parseText(concealSpoilers(row.text))))].filter((url) =>
      /^https?:/i.test(url),
    );
  addresses.set(row, urls);
  return urls;
}

export function GalleryLinks({ onClose }: { readonly onClose: () => void }) {
  const { findOlder, hits, result } = useHits('has:link', PAGE_SIZE);
  const changes = useChat(({ conversation }) => conversation.foldedPending.changes);
  const rows = useMemo(
    () =>
      hits
        .map(({ row }) => ('seq' in row ? rowAfter(row, changes.get(row.id) ?? []) : row))
        .filter((row): row is TextRow => row.kind === 'text' && addressesIn(row).length > 0),
    [changes, hits],
  );
  useEffect(() => {
    if (rows.length < SCREENFUL) findOlder();
  });
  return (
    <div
      className="gallery-scroller"
      onScroll={({ currentTarget: list }) => {
        if (list.scrollHeight - list.scrollTop < 2 * list.clientHeight) findOlder();
      }}
    >
      {result?.hasOlder === false && rows.length === 0 && (
        <p className="gallery-nothing">
          {result.isComplete ? t.gallery.nothing : t.search.stillReading}
        </p>
      )}
      {rows.map((row, index) => {
        const month = formatMonth(row.writtenAt);
        const above = rows[index - 1];
        const isFirst = above === undefined || formatMonth(above.writtenAt) !== month;
        return (
          <MessageLinks key={row.id} row={row} month={isFirst ? month : null} onClose={onClose} />
        );
      })}
    </div>
  );
}

const MessageLinks = memo(function MessageLinks(props: {
  readonly row: TextRow;
  /** The heading above the first message of a month. */
  readonly month: string | null;
  readonly onClose: () => void;
}) {
  const { month, onClose, row } = props;
  return (
    <div className="gallery-links">
      {month !== null && <h3>{month}</h3>}
      {addressesIn(row).map((url) => {
        const preview = row.linkPreview?.address === url ? row.linkPreview : null;
        return (
          <div key={url} className="gallery-link">
            <span className="gallery-link-picture">
              {preview !== null && preview.picture.length > 0 ? (
                <img src={thumbnailDataUrl(preview.picture)} alt="" draggable={false} />
              ) : (
                <Link size={20} aria-hidden />
              )}
            </span>
            <div>
              {preview !== null && (
                <bdi className="gallery-link-title truncate">{preview.title}</bdi>
              )}
              <BrowserLink href={url} className="truncate">
                {url}
              </BrowserLink>
              <SourceButton row={row} onClose={onClose} />
            </div>
          </div>
        );
      })}
    </div>
  );
});

/** Shows the author and date of an item's message. A click closes the gallery, and shows that message in the conversation. */
export function SourceButton(props: { readonly row: AnyHit['row']; readonly onClose: () => void }) {
  const actions = useActions();
  function show(): void {
    props.onClose();
    goToRow(actions, props.row);
  }
  return (
    <button type="button" className="gallery-from" title={t.message.show} onClick={show}>
      {useByline(props.row)}
    </button>
  );
}

/** “Ann · Yesterday” */
export function useByline(row: AnyHit['row']): string {
  const name = useChat(({ status }) => senderName(status, row));
  return `${name} · ${formatShortDay(row.writtenAt, useToday())}`;
}
