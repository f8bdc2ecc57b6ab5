/** What every place that shows a file needs: its name, its small picture, and its place. */
import type { CSSProperties } from 'react';
import type { Attachment } from '../../../shared/record/attachment.ts';

/** Pixels of the window that a picture or a video takes at most. */
const WIDTH_MAX = 400;
const HEIGHT_MAX = 320;
/** A smaller one has room around it for a button. */
const WIDTH_MIN = 96;
/** Wider and higher pictures are cut, so that there is something to see. */
const RATIO_MAX = 4;

/** The place of a picture or a video in its row. Where its size is not known, that of most videos. */
export function frameOf({ height, width }: Pick<Attachment, 'height' | 'width'>): CSSProperties {
  const isKnown = width > 0 && height > 0;
  const ratio = isKnown ? Math.min(RATIO_MAX, Math.max(1 / RATIO_MAX, width / height)) : 16 / 9;
  const most = isKnown ? Math.max(width, WIDTH_MIN) : WIDTH_MAX;
  return {
    width: `${Math.round(Math.min(WIDTH_MAX, HEIGHT_MAX * ratio, most))}px`,
    aspectRatio: ratio,
  };
}

/** A small picture that the record itself has. */
export function dataOf(preview: Uint8Array): string {
  return `data:image/webp;base64,${btoa(String.fromCharCode(...preview))}`;
}

/** Longest ending of a name that always stays in sight, with its dot. */
const ENDING_MAX = 12;

/** Where there is no room, the middle of a name is left out: its ending says what it is. */
export function FileName({ name }: { readonly name: string }) {
  const dot = name.lastIndexOf('.');
  const end = dot > 0 && name.length - dot <= ENDING_MAX ? dot : name.length;
  return (
    <span className="file-title" title={name}>
      <bdi className="file-name">{name.slice(0, end)}</bdi>
      <bdi>{name.slice(end)}</bdi>
    </span>
  );
}
