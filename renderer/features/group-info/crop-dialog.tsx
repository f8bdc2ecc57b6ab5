/** Lets the user crop a photo to a square for an avatar. The result is encoded from a canvas, so it carries no metadata. */
import { ZoomIn, ZoomOut } from 'lucide-react';
import { useEffect, useId, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerError } from '../../../shared/model.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { decodePictureFile } from '../../store/files/file-metadata.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { type Crop, ZOOM_MAX, centredCrop, squareOf, zoomedCrop } from './crop.ts';
import { useCropGestures } from './use-crop-gestures.ts';
import './crop-dialog.css';

/** Width and height of the result. */
const PIXELS = 512;
/** JPEG, because Safari encodes no WebP. At this quality even a random image fits the size limit of a picture. */
const ENCODING = ['image/jpeg', 0.88] as const;

interface CropDialogProps {
  readonly file: File;
  readonly isGroup: boolean;
  readonly onSave: (bytes: Uint8Array) => Promise<Result<unknown, PeerError>>;
  readonly onClose: () => void;
}

export function CropDialog(props: CropDialogProps) {
  const photo = usePhoto(props.file);
  return (
    <Dialog title={t.pictures.crop} onClose={props.onClose}>
      {photo === undefined && <p role="status">{t.pictures.reading}</p>}
      {photo === null && <p role="alert">{t.pictures.unreadable}</p>}
      {photo && <Cropper {...props} photo={photo} />}
    </Dialog>
  );
}

/** Undefined while decoding; null if that has failed. */
function usePhoto(file: File): ImageBitmap | null | undefined {
  const [photo, setPhoto] = useState<ImageBitmap | null>();
  useEffect(() => {
    let isCurrent = true;
    const decoded = decodePictureFile(file).catch(() => null);
    void decoded.then((bitmap) => isCurrent && setPhoto(bitmap));
    return () => {
      isCurrent = false;
      void decoded.then((bitmap) => bitmap?.close());
    };
  }, [file]);
  return photo;
}

function Cropper({
  isGroup,
  onClose,
  onSave,
  photo,
}: CropDialogProps & { readonly photo: ImageBitmap }) {
  const [crop, setCrop] = useState(() => centredCrop(photo));
  const { isBusy, problem, run } = useCommand();
  const gestures = useCropGestures(photo, setCrop);
  const area = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const hint = useId();
  useEffect(() => area.current?.focus(), []);
  useEffect(() => draw(canvas.current, photo, crop), [crop, photo]);

  async function save() {
    const blob = await new Promise<Blob | null>((resolve) =>
      canvas.current?.toBlob(resolve, ...ENCODING),
    );
    if (blob === null) return err({ message: t.pictures.unreadable });
    return onSave(new Uint8Array(await blob.arrayBuffer()));
  }

  return (
    <>
      <div
        ref={area}
        className="crop-area"
        role="application"
        aria-label={t.pictures.area}
        aria-describedby={hint}
        data-group={isGroup}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- arrow keys move the picture
        tabIndex={0}
        {...gestures}
      >
        <canvas ref={canvas} width={PIXELS} height={PIXELS} />
      </div>
      <div className="crop-zoom">
        <ZoomOut size={18} aria-hidden />
        <input
          type="range"
          aria-label={t.pictures.zoom}
          min={1}
          max={ZOOM_MAX}
          step={0.1}
          value={crop.zoom}
          onChange={({ target }) => setCrop(zoomedCrop(photo, crop, target.valueAsNumber))}
        />
        <ZoomIn size={18} aria-hidden />
      </div>
      <p id={hint} className="crop-hint">
        {t.pictures.hint} <span className="crop-keys">{t.pictures.keys}</span> {t.pictures.privacy}
      </p>
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        <Button onClick={onClose}>{t.common.cancel}</Button>
        <Button look="primary" disabled={isBusy} onClick={() => void run(save, onClose)}>
          {t.common.save}
        </Button>
      </div>
    </>
  );
}

function draw(canvas: HTMLCanvasElement | null, photo: ImageBitmap, crop: Crop): void {
  const context = canvas?.getContext('2d');
  if (!context) return;
  const { left, side, top } = squareOf(photo, crop);
  // JPEG has no transparency.
  context.fillStyle = 'white';
  context.fillRect(0, 0, PIXELS, PIXELS);
  context.imageSmoothingQuality = 'high';
  context.drawImage(photo, left, top, side, side, 0, 0, PIXELS, PIXELS);
}
