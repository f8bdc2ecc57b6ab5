/** Layout of a group's gallery: files grouped by month and split into grid rows. Pure. */
import type { Attachment } from '../../../shared/files/attachment.ts';
import { isSameMonth } from '../../text/month.ts';
import type { AnyHit } from '../search/new-hits.ts';

export type GalleryFile = AnyHit['row'] & { readonly kind: 'text'; readonly file: Attachment };

export type GalleryLine =
  | { readonly kind: 'month'; readonly at: number }
  | { readonly kind: 'files'; readonly files: readonly GalleryFile[] };

export function hasFile(row: AnyHit['row']): row is GalleryFile {
  return row.kind === 'text' && row.file !== undefined;
}

export function galleryLinesOf(
  files: readonly GalleryFile[],
  columns: number,
): readonly GalleryLine[] {
  const lines: GalleryLine[] = [];
  let line: GalleryFile[] = [];
  for (const file of files) {
    const startsMonth = line[0] === undefined || !isSameMonth(line[0].writtenAt, file.writtenAt);
    if (startsMonth) lines.push({ kind: 'month', at: file.writtenAt });
    if (startsMonth || line.length === columns) {
      line = [];
      lines.push({ kind: 'files', files: line });
    }
    line.push(file);
  }
  return lines;
}
