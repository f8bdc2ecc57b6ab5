/** Layout of a group's gallery: files grouped by month and split into grid rows. Pure. */
import type { Attachment, Media } from '../../../shared/files/attachment.ts';
import type { AnyHit } from '../search/new-hits.ts';

/** A message with a file. */
export type SentFile = AnyHit['row'] & { readonly kind: 'text'; readonly file: Attachment };

export type GalleryLine =
  | { readonly kind: 'month'; readonly at: number }
  | { readonly kind: 'files'; readonly files: readonly SentFile[] };

/** The search query for files of these kinds. */
export function galleryQuery(kinds: readonly Media[]): string {
  return kinds.map((kind) => `has:${kind}`).join(' ');
}

export function hasFile(row: AnyHit['row']): row is SentFile {
  return row.kind === 'text' && row.file !== undefined;
}

export function galleryLinesOf(
  files: readonly SentFile[],
  columns: number,
): readonly GalleryLine[] {
  const lines: GalleryLine[] = [];
  let month = '';
  let line: SentFile[] = [];
  for (const file of files) {
    const its = monthOf(file.sentAt);
    if (its !== month) lines.push({ kind: 'month', at: file.sentAt });
    if (its !== month || line.length === columns) {
      line = [];
      lines.push({ kind: 'files', files: line });
    }
    month = its;
    line.push(file);
  }
  return lines;
}

function monthOf(at: number): string {
  const date = new Date(at);
  return `${date.getFullYear()} ${date.getMonth()}`;
}
