/** Puts a picture on the system's clipboard. Only pixels come here: nothing is decoded that a page or a member has made. */
import * as electron from 'electron';
import type { NativeImage } from 'electron';

/** Electron 33 takes pictures, and Electron 45 what the clipboard of the web takes. */
type AnyClipboard =
  | { readonly writeImage: (image: NativeImage) => void }
  | { readonly write: (items: readonly object[]) => Promise<void> };

type MakeItem = new (items: Readonly<Record<string, Blob>>) => object;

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
  const { ClipboardItem: Item } = electron as unknown as { readonly ClipboardItem: MakeItem };
  const png = new Blob([new Uint8Array(image.toPNG())], { type: 'image/png' });
  await clipboard.write([new Item({ 'image/png': png })]);
}
