/** The viewer's picture. It zooms by wheel, double click, pinch, keys and buttons, and pans by dragging and keys. */
import { Minus, Plus } from 'lucide-react';
import { useRef } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import type { AttachmentStateProps } from '../files/transfer.tsx';
import { useDragOut } from '../files/use-drag-out.ts';
import { useZoom } from './use-zoom.ts';
import './zoomed-picture.css';

export function ZoomedPicture(
  props: Pick<AttachmentStateProps, 'message' | 'state'> & {
    readonly address: string;
    readonly words: string;
    readonly onError?: () => void;
  },
) {
  const frame = useRef<HTMLDivElement>(null);
  const picture = useRef<HTMLImageElement>(null);
  const { isLargest, measure, pointers, press, share, zoom } = useZoom(frame, picture);
  const dragOut = useDragOut(props);
  const url = useLoadableUrl(props.address);
  const isZoomed = zoom.factor > 1;
  return (
    <>
      <div ref={frame} className="zoom-frame" data-zoomed={isZoomed} {...pointers}>
        <img
          ref={picture}
          src={url}
          alt={props.words}
          style={{ transform: `translate(${zoom.x}px, ${zoom.y}px) scale(${zoom.factor})` }}
          {...dragOut}
          draggable={!isZoomed}
          onLoad={measure}
          onError={props.onError}
        />
      </div>
      <div className="zoom-buttons">
        <button
          type="button"
          className="icon-button"
          aria-label={t.zoom.out}
          title={`${t.zoom.out} (−)`}
          aria-disabled={!isZoomed}
          onClick={() => press('-')}
        >
          <Minus size={16} aria-hidden />
        </button>
        <output aria-label={t.zoom.size}>{t.zoom.percent(Math.round(100 * share))}</output>
        <button
          type="button"
          className="icon-button"
          aria-label={t.zoom.in}
          title={`${t.zoom.in} (+)`}
          aria-disabled={isLargest}
          onClick={() => press('+')}
        >
          <Plus size={16} aria-hidden />
        </button>
      </div>
    </>
  );
}
