/** Renders a message's file in the web page of a ZIP export. */
import type { Attachment, Media } from '../../shared/files/attachment.ts';
import { t } from '../../shared/i18n/texts.ts';
import type { MessageId } from '../../shared/model.ts';
import { base64Of } from '../../shared/util/base64.ts';
import { escapeExportHtml } from './html.ts';

/** A file that lies beside the page. */
export interface PackedFile {
  /** Relative to the page. */
  readonly path: string;
  /** `file` is only a link. */
  readonly shownAs: Media;
  /** The message's own file is missing, and this is its reduced picture. */
  readonly isReduced: boolean;
}

export type PackedFiles = ReadonlyMap<MessageId, PackedFile>;

export const FILE_STYLE = `
.media { display: block; max-width: 100%; max-height: 480px; margin: 4px 0; border-radius: 8px; }
video.media { width: 480px; background: #000; }
.file { font-size: 13px; overflow-wrap: anywhere; }
.missing { color: light-dark(#a8321f, #f09a8a); }
`;

/** `label` is the file's kind, name and size, as plain text. */
export function fileHtml(file: Attachment, label: string, packed: PackedFile | undefined): string {
  const words = escapeExportHtml(label);
  if (packed === undefined)
    return `<p class="file">${words}</p><small class="missing">${t.exported.missing}</small>`;
  const url = packed.path.split('/').map(encodeURIComponent).join('/');
  const line = packed.isReduced
    ? `<p class="file">${words}</p><small class="missing">${t.exported.reduced}</small>`
    : `<p class="file"><a href="${url}"${packed.shownAs === 'file' ? ' download' : ''}>${words}</a></p>`;
  return mediaHtml(file, packed.shownAs, url) + line;
}

function mediaHtml({ name, thumbnail }: Attachment, shownAs: Media, url: string): string {
  const label = escapeExportHtml(name);
  const player = `class="media" src="${url}" controls preload="none" aria-label="${label}"`;
  switch (shownAs) {
    case 'picture':
      return `<a href="${url}"><img class="media" src="${url}" alt="${label}" loading="lazy"></a>`;
    case 'sound':
      return `<audio ${player}></audio>`;
    case 'video': {
      const poster = ` poster="data:image/webp;base64,${base64Of(thumbnail)}"`;
      return `<video ${player}${thumbnail.length > 0 ? poster : ''}></video>`;
    }
    case 'file':
      return '';
  }
}
