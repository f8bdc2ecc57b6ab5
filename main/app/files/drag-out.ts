/**
 * Hands a file to the system's drag and drop. On Linux and Windows `startDrag` blocks the main process until the drop, so
 * the other peers see this one pause for that long.
 */
import { nativeImage, type WebContents } from 'electron';
import { takeHold } from '../security/user-activation.ts';

/** The sheet of paper that follows the pointer, pixels. The file's own icon would mean decoding what others have sent. */
const SHEET = { width: 24, height: 32 };
const [PAPER, EDGE] = [250, 110];

/** Only while the mouse button is still down: a large file may have taken long to copy, and no script can hold a button. */
export function startDrag(page: WebContents, file: string): void {
  if (page.isDestroyed() || !takeHold(page)) return;
  const { height, width } = SHEET;
  const pixels = Buffer.alloc(4 * width * height, Uint8Array.of(EDGE, EDGE, EDGE, 255));
  for (let y = 1; y < height - 1; y += 1) {
    const [from, to] = [4 * (y * width + 1), 4 * (y * width + width - 1)];
    pixels.fill(Uint8Array.of(PAPER, PAPER, PAPER, 255), from, to);
  }
  page.startDrag({ file, icon: nativeImage.createFromBitmap(pixels, SHEET) });
}
