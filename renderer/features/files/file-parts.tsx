/** Helpers shared by all file views: file name, thumbnail and frame size. */
import { type CSSProperties, useMemo } from 'react';
import type { Attachment } from '../../../shared/files/attachment.ts';
import { base64Of } from '../../../shared/util/base64.ts';

/** Maximum size of an inline picture or video, CSS pixels. */
const WIDTH_MAX = 400;
const HEIGHT_MAX = 320;
/** A smaller picture is padded to leave room for a button. */
const WIDTH_MIN = 96;
/** Pictures with a more extreme aspect ratio are cropped. */
const RATIO_MAX = 4;

/** The frame of a picture or video in its row. Without known dimensions it has the usual video aspect ratio. */
export function mediaFrameStyle({
  height,
  width,
}: Pick<Attachment, 'height' | 'width'>): CSSProperties {
  const isKnown = width > 0 && height > 0;
  const ratio = isKnown ? Math.min(RATIO_MAX, Math.max(1 / RATIO_MAX, width / height)) : 16 / 9;
  const widthLimit = isKnown ? Math.max(width, WIDTH_MIN) : WIDTH_MAX;
  return {
    width: `${Math.round(Math.min(WIDTH_MAX, HEIGHT_MAX * ratio, widthLimit))}px`,
    aspectRatio: ratio,
  };
}

/** Data URL for the thumbnail embedded in a record. */
export function thumbnailDataUrl(thumbnail: Uint8Array): string {
  return `data:image/webp;base64,${base64Of(thumbnail)}`;
}

/** Data URL for a message's reduced picture; null if it has none. */
export function useReducedUrl(reduced: Uint8Array | undefined): string | null {
  return useMemo(() => (reduced === undefined ? null : thumbnailDataUrl(reduced)), [reduced]);
}

/** Longest extension that is never truncated, including the dot. */
const EXTENSION_MAX = 12;

/** Truncates a long name in the middle, so that the extension stays visible. */
export function FileName({ name }: { readonly name: string }) {
  const dot = name.lastIndexOf('.');
  const end = dot > 0 && name.length - dot <= EXTENSION_MAX ? dot : name.length;
  return (
    <span className="file-title" title={name}>
      <bdi className="file-name">{name.slice(0, end)}</bdi>
      <bdi>{name.slice(end)}</bdi>
    </span>
  );
}
