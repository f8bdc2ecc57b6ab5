/**
 * Drags a file out of the window. On Linux and Windows `startDrag` blocks the main process until the drop, so the other
 * peers see this one pause for that long.
 */
import { nativeImage, type WebContents } from 'electron';
import { takeMousePress } from '../security/user-activation.ts';

/** Size of the generic drag icon, pixels. A thumbnail of the file would mean decoding untrusted content. */
const ICON_SIZE = { width: 24, height: 32 };
/** The icon's grey levels. */
const FILL = 250;
const BORDER = 110;

/**
 * Starts the drag only if the mouse button is still down. The user may have released it while a large file was copied, and a
 * script in the renderer cannot fake a held button.
 */
export function startDrag(page: WebContents, file: string): void {
  if (page.isDestroyed() || !takeMousePress(page)) return;
  const { height, width } = ICON_SIZE;
  const pixels = Buffer.alloc(4 * width * height, Uint8Array.of(BORDER, BORDER, BORDER, 255));
  for (let y = 1; y < height - 1; y += 1) {
    const from = 4 * (y * width + 1);
    const to = 4 * (y * width + width - 1);
    pixels.fill(Uint8Array.of(FILL, FILL, FILL, 255), from, to);
  }
  page.startDrag({ file, icon: nativeImage.createFromBitmap(pixels, ICON_SIZE) });
}
