/**
 * Copies an image to the system clipboard. It takes raw pixels, so the main process decodes nothing from the renderer
 * or another member.
 */
import * as electron from 'electron';
import type { NativeImage } from 'electron';

/** Electron 33 has `writeImage`; Electron 45 follows the web's Clipboard API. */
type AnyClipboard =
  | { readonly writeImage: (image: NativeImage) => void }
  | { readonly write: (items: readonly object[]) => Promise<void> };

type ClipboardItemConstructor = new (items: Readonly<Record<string, Blob>>) => object;

export async function copyPixels(
  pixels: Uint8Array,
  size: { readonly width: number; readonly height: number },
): Promise<void> {
  const image = electron.nativeImage.createFromBitmap(Buffer.from(pixels), size);
  const clipboard = electron.clipboard as unknown as AnyClipboard;
  if ('writeImage' in clipboard) {
    clipboard.writeImage(image);
    return;
  }
  const { ClipboardItem: Item } = electron as unknown as {
    readonly ClipboardItem: ClipboardItemConstructor;
  };
  const png = new Blob([new Uint8Array(image.toPNG())], { type: 'image/png' });
  await clipboard.write([new Item({ 'image/png': png })]);
}
