/**
 * Gallery of a group's attachments: pictures and videos as a grid, other files as lists. It is a virtual list that
 * loads older files as the user nears the end.
 */
import { Tabs } from '@base-ui/react/tabs';
import { useVirtualizer } from '@tanstack/react-virtual';
import { Film, Image } from 'lucide-react';
import { memo, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { KeyboardEvent, RefObject } from 'react';
import type { MessageId } from '../../../shared/model.ts';
import { isOpaqueWebp } from '../../../shared/files/webp.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { galleryLinesOf, hasFile, type GalleryFile } from './gallery-layout.ts';
import { useActions } from '../../store/store-context.tsx';
import { formatFull, formatMonth } from '../../text/dates.ts';
import { AttachedFile } from './attachment.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { thumbnailDataUrl } from '../files/file-parts.tsx';
import { goToRow, useHits } from '../search/use-search.ts';
import { Lightbox } from '../media/lightbox.tsx';
import { GalleryLinks, SourceButton, useByline } from './gallery-links.tsx';
import './gallery.css';

/** The search query of each tab that lists files. */
const QUERIES = { pictures: 'has:picture has:video', files: 'has:file', sound: 'has:sound' };

/** Minimum tile width and the gap between tiles, px. */
const TILE_MIN = 128;
const GAP = 4;
/** Estimated heights, px. */
const MONTH_HEIGHT = 48;
const FILE_HEIGHT = 96;
/** Older files are loaded when this few rows remain below the viewport. */
const LINES_LEFT = 10;
/** Files per request. */
const PAGE_SIZE = 200;

export function Gallery({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title={t.gallery.title} isLarge onClose={onClose}>
      <Tabs.Root className="gallery" defaultValue="pictures">
        <Tabs.List className="dialog-tabs" aria-label={t.gallery.title} activateOnFocus>
          {Object.keys(QUERIES).map((tab) => (
            <Tabs.Tab key={tab} className="tab" value={tab}>
              {t.gallery[tab as keyof typeof QUERIES]}
            </Tabs.Tab>
          ))}
          <Tabs.Tab className="tab" value="links">
            {t.linkGallery.title}
          </Tabs.Tab>
        </Tabs.List>
        {Object.entries(QUERIES).map(([tab, query]) => (
          <Tabs.Panel key={tab} className="gallery-panel" value={tab}>
            <FilesTab query={query} isGrid={tab === 'pictures'} onClose={onClose} />
          </Tabs.Panel>
        ))}
        <Tabs.Panel className="gallery-panel" value="links">
          <GalleryLinks onClose={onClose} />
        </Tabs.Panel>
      </Tabs.Root>
    </Dialog>
  );
}

interface FilesTabProps {
  readonly query: string;
  readonly isGrid: boolean;
}

function FilesTab(props: FilesTabProps & { readonly onClose: () => void }) {
  const { isGrid, onClose } = props;
  const actions = useActions();
  const { columns, files, lines, month, result, scroller, tile, virtualizer } =
    useVirtualLines(props);
  const [shown, setShown] = useState<MessageId | null>(null);
  const at = files.findIndex(({ id }) => id === shown);
  const goToFile = (sent: GalleryFile): void => {
    onClose();
    goToRow(actions, sent);
  };
  return (
    <div ref={scroller} className="gallery-scroller">
      {month !== null && (
        <p className="gallery-month" aria-hidden>
          {formatMonth(month)}
        </p>
      )}
      {result !== null && files.length === 0 && (
        <p className="gallery-nothing">
          {result.isComplete ? t.gallery.nothing : t.search.stillReading}
        </p>
      )}
      <div className="gallery-lines" style={{ height: `${virtualizer.getTotalSize()}px` }}>
        {virtualizer.getVirtualItems().map(({ index, key, start }) => (
          <div
            key={key}
            ref={isGrid ? undefined : virtualizer.measureElement}
            data-index={index}
            className="gallery-line"
            style={{ transform: `translateY(${start}px)` }}
          >
            {lines[index]?.kind === 'month' && <h3>{formatMonth(lines[index].at)}</h3>}
            {lines[index]?.kind === 'files' &&
              lines[index].files.map((sent) =>
                isGrid ? (
                  <GalleryTile
                    key={sent.id}
                    sent={sent}
                    columns={columns}
                    size={tile - GAP}
                    isFirst={sent === files[0]}
                    onChoose={setShown}
                  />
                ) : (
                  <div key={sent.id} className="gallery-file">
                    <AttachedFile messageId={sent.id} file={sent.file} isTabbable />
                    <SourceButton row={sent} onClose={onClose} />
                  </div>
                ),
              )}
          </div>
        ))}
      </div>
      {shown !== null && (
        <Lightbox
          messageId={shown}
          // The files are sorted newest first.
          before={files[at + 1]?.id ?? null}
          after={files[at - 1]?.id ?? null}
          onShow={setShown}
          onGo={() => files[at] && goToFile(files[at])}
          onClose={() => setShown(null)}
        />
      )}
    </div>
  );
}

/** Splits the files into rows that fill the width, and virtualises them. */
function useVirtualLines({ isGrid, query }: FilesTabProps) {
  const { findOlder, hits, result } = useHits(query, PAGE_SIZE);
  const files = useMemo(() => hits.map(({ row }) => row).filter(hasFile), [hits]);
  const scroller = useRef<HTMLDivElement>(null);
  const width = useWidth(scroller);
  const columns = isGrid ? Math.max(2, Math.floor((width + GAP) / (TILE_MIN + GAP))) : 1;
  const lines = useMemo(() => galleryLinesOf(files, columns), [columns, files]);
  const tile = (width + GAP) / columns;
  const virtualizer = useVirtualizer({
    count: lines.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => {
      if (lines[index]?.kind === 'month') return MONTH_HEIGHT;
      return isGrid ? tile : FILE_HEIGHT;
    },
    overscan: 4,
  });
  const last = virtualizer.getVirtualItems().at(-1)?.index ?? 0;
  useLayoutEffect(() => virtualizer.measure(), [tile, virtualizer]);
  useLayoutEffect(() => {
    if (last + LINES_LEFT >= lines.length) findOlder();
  }, [findOlder, last, lines.length]);
  // The month for the sticky heading, shown when the real heading has scrolled out of view.
  const first = virtualizer.range?.startIndex ?? 0;
  const heading = lines.findLast((line, index) => index < first && line.kind === 'month');
  const month = heading?.kind === 'month' ? heading.at : null;
  return { columns, files, lines, month, result, scroller, tile, virtualizer };
}

/** An element's inner width, px; 0 before mount. */
function useWidth(ref: RefObject<HTMLElement | null>): number {
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const element = ref.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => setWidth(element.clientWidth));
    observer.observe(element);
    setWidth(element.clientWidth);
    return () => observer.disconnect();
  }, [ref]);
  return width;
}

/** Arrow key navigation between tiles. */
function moveFocus(event: KeyboardEvent<HTMLElement>, columns: number): void {
  const { currentTarget, key } = event;
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -columns,
    ArrowDown: columns,
  };
  const step = steps[key];
  if (step === undefined) return;
  event.preventDefault();
  const grid = currentTarget.closest('.gallery-lines');
  const tiles = [...(grid?.querySelectorAll<HTMLElement>('.gallery-tile') ?? [])];
  const at = tiles.indexOf(currentTarget);
  tiles[Math.min(tiles.length - 1, Math.max(0, at + step))]?.focus();
}

const GalleryTile = memo(function Tile(props: {
  readonly sent: GalleryFile;
  /** Side length, px. */
  readonly size: number;
  /** Tiles in a line. */
  readonly columns: number;
  /** The grid's only tab stop; arrow keys reach the other tiles. */
  readonly isFirst: boolean;
  readonly onChoose: (messageId: MessageId) => void;
}) {
  const { columns, isFirst, onChoose, sent, size } = props;
  const { file, id } = sent;
  const byline = useByline(sent);
  const Icon = file.media === 'video' ? Film : Image;
  return (
    <button
      type="button"
      className="gallery-tile"
      style={{ width: `${size}px`, height: `${size}px` }}
      tabIndex={isFirst ? 0 : -1}
      aria-label={`${t.files.named(t.files.media[file.media], file.name)}, ${byline}`}
      title={`${byline}\n${formatFull(sent.writtenAt)}`}
      onClick={() => onChoose(id)}
      onKeyDown={(event) => moveFocus(event, columns)}
    >
      {file.thumbnail.length > 0 && (
        <img
          src={thumbnailDataUrl(file.thumbnail)}
          data-opaque={isOpaqueWebp(file.thumbnail)}
          alt=""
          draggable={false}
        />
      )}
      {(file.thumbnail.length === 0 || file.media === 'video') && <Icon size={20} aria-hidden />}
    </button>
  );
});
