/** The viewer's picture. It zooms by wheel, double click, pinch, keys and buttons, and pans by dragging and keys. */
import { Minus, Plus } from 'lucide-react';
import { useRef } from 'react';
import { isOpaqueWebp } from '../../../shared/files/webp.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import { useIsTouch } from '../../ui/touch/touch-context.ts';
import type { AttachmentStateProps } from '../files/transfer.tsx';
import { useDragOut } from '../files/use-drag-out.ts';
import { useImageDecoded } from '../files/use-image-decoded.ts';
import { useZoom } from './use-zoom.ts';
import './zoomed-picture.css';

export function ZoomedPicture(
  props: Pick<AttachmentStateProps, 'file' | 'messageId' | 'state'> & {
    readonly address: string;
    /** The smaller copy that shows until the picture is decoded; null if there is none. */
    readonly placeholder: string | null;
    readonly alt: string;
    readonly onError?: () => void;
  },
) {
  const frame = useRef<HTMLDivElement>(null);
  const picture = useRef<HTMLImageElement>(null);
  const { isLargest, measure, pointers, press, scale, zoom } = useZoom(frame, picture);
  const dragOut = useDragOut(props);
  const url = useLoadableUrl(props.address);
  const { drawn, onLoad } = useImageDecoded(url);
  const { file, placeholder } = props;
  const isZoomed = zoom.factor > 1;
  // Touch mode hides the zoom percentage: a photo that fills a phone's screen is at about 10%, which looks like a stalled download.
  const isTouch = useIsTouch();
  return (
    <>
      <div ref={frame} className="zoom-frame" data-zoomed={isZoomed} {...pointers}>
        {drawn !== 'yes' && placeholder !== null && (
          <img
            className="zoom-stand-in"
            src={placeholder}
            alt=""
            width={file.width}
            height={file.height}
            draggable={false}
          />
        )}
        {url !== undefined && (
          <img
            ref={picture}
            data-drawn={drawn === 'yes'}
            data-opaque={isOpaqueWebp(file.thumbnail)}
            src={url}
            alt={props.alt}
            style={{ transform: `translate(${zoom.x}px, ${zoom.y}px) scale(${zoom.factor})` }}
            {...dragOut}
            draggable={!isZoomed}
            onLoad={(event) => {
              measure();
              onLoad(event);
            }}
            onError={props.onError}
          />
        )}
      </div>
      <div className="zoom-buttons">
        <IconButton
          Icon={Minus}
          size={16}
          label={t.zoom.out}
          title={`${t.zoom.out} (−)`}
          aria-disabled={!isZoomed}
          onClick={() => press('-')}
        />
        {!isTouch && (
          <output aria-label={t.zoom.size}>{t.zoom.percent(Math.round(100 * scale))}</output>
        )}
        <IconButton
          Icon={Plus}
          size={16}
          label={t.zoom.in}
          title={`${t.zoom.in} (+)`}
          aria-disabled={isLargest}
          onClick={() => press('+')}
        />
      </div>
    </>
  );
}
