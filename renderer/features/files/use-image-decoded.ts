/** Tracks whether an `<img>` can be painted, so that its placeholder stays until then. */
import { type SyntheticEvent, useState } from 'react';

/**
 * `load` fires before the pixels are decoded, and the element is blank until they are, so this waits for `decode()`. With
 * `keepsPlaceholder` the placeholder stays behind the picture anyway, so the call, which decodes at full size, is skipped.
 */
export function useImageDecoded(url: string | undefined, keepsPlaceholder = false) {
  const [drawn, setDrawn] = useState<'yes' | 'no' | 'never'>('no');
  if (url === undefined && drawn === 'yes') setDrawn('no');
  return {
    drawn,
    onLoad: ({ currentTarget: image }: SyntheticEvent<HTMLImageElement>): void => {
      const show = (): void => setDrawn('yes');
      if (keepsPlaceholder) show();
      // `decode` also rejects a valid picture that is too large for the browser's cache.
      else image.decode().then(show, show);
    },
    onError: (): void => setDrawn('never'),
  };
}
