/** Shared steps for the window tests of file transfer. */
import { readFileSync } from 'node:fs';
import { t } from '../../shared/i18n/texts.ts';
import type { AppDriver } from './electron-app.ts';
import { ANY, like } from './text-patterns.ts';

/** The accessible name of a pasted picture. */
export const PASTED = like(t.files.named(t.files.media.picture, t.files.pasted(ANY)));

/** A 1200 × 800 picture drawn in the renderer; `told` is camera metadata inserted after its first bytes. */
interface Drawn {
  readonly type: 'image/jpeg' | 'image/png';
  readonly told?: readonly number[];
  /** Text that accompanies the picture on the clipboard. */
  readonly words?: string;
}

/** Pastes the picture and returns its bytes. */
export async function pastePicture(
  { composer }: AppDriver,
  { told = [], type, words = '' }: Drawn,
): Promise<Uint8Array> {
  const base64 = await composer.evaluate(
    async (element, drawn) => {
      const canvas = new OffscreenCanvas(1200, 800);
      const context = canvas.getContext('2d') as OffscreenCanvasRenderingContext2D;
      const sky = context.createLinearGradient(0, 0, 0, 800);
      sky.addColorStop(0, '#f7c873');
      sky.addColorStop(0.6, '#d9715a');
      sky.addColorStop(1, '#2b4a66');
      context.fillStyle = sky;
      context.fillRect(0, 0, 1200, 800);
      const blob = await canvas.convertToBlob({ type: drawn.type });
      const parts = [blob.slice(0, 2), new Uint8Array(drawn.told), blob.slice(2)];
      const file = new File(parts, 'image.png', { type: drawn.type });
      const clipboard = new DataTransfer();
      clipboard.items.add(file);
      if (drawn.words !== '') clipboard.setData('text/plain', drawn.words);
      const paste = { clipboardData: clipboard, bubbles: true, cancelable: true };
      element.dispatchEvent(new ClipboardEvent('paste', paste));
      // Playwright would serialise an array of bytes number by number.
      const bytes = new Uint8Array(await file.arrayBuffer());
      return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
    },
    { type, told, words },
  );
  return new Uint8Array(Buffer.from(base64, 'base64'));
}

/** Pixel dimensions of the conversation's pictures, from top to bottom. */
export function pictureSizes({ conversation }: AppDriver): Promise<readonly string[]> {
  const shown = conversation.getByRole('img', { name: PASTED });
  return shown.evaluateAll((images) =>
    images.map((image) => {
      const { naturalHeight, naturalWidth } = image as HTMLImageElement;
      return `${naturalWidth} × ${naturalHeight}`;
    }),
  );
}

/** Null while there is no file. */
export function readFileOrNull(path: string): Uint8Array | null {
  try {
    return Uint8Array.from(readFileSync(path));
  } catch {
    return null;
  }
}
