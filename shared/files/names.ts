/** Validation and sanitising of file names, which come from untrusted senders. */
import { truncateToBytes } from '../markup/truncate.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';

/** The longest file name that common file systems allow, in UTF-8 bytes. */
const NAME_BYTES_MAX = 255;

/**
 * Control and bidirectional override characters, which can make `gpj.exe` display as `exe.jpg`. They are listed
 * explicitly, because Unicode's classes differ between versions of Node, and all peers must agree.
 */
export const CONTROL_OR_BIDI = /[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/u;

/** Path separators are forbidden too. */
const FORBIDDEN = new RegExp(String.raw`[/\\]|${CONTROL_OR_BIDI.source}`, 'u');

/** Whether a file can be sent under this name. */
export function isFileName(name: string): boolean {
  return name.trim() !== '' && !FORBIDDEN.test(name) && encodeUtf8(name).length <= NAME_BYTES_MAX;
}

/** Extensions of documents, pictures, audio, video and archives. Other programs do not run code on opening these. */
const SAFE_EXTENSION =
  /\.(?:7z|avif|bmp|csv|docx?|epub|flac|gif|gpx|gz|hei[cf]|ics|jpe?g|kml|log|m4[av]|md|mkv|mov|mp[34]|od[gpst]|og[ag]|opus|pdf|png|pptx?|rtf|tar|tiff?|txt|vcf|wav|webm|webp|xlsx?|zip)$/i;

/** Whether another program may open a file of this name. Programs and scripts can only be saved. */
export function canBeOpened(name: string): boolean {
  return SAFE_EXTENSION.test(portableFileName(name));
}

/** Windows reserves these device names, with any extension. */
const WINDOWS_DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/** A name that is valid on every operating system, with its extension still visible. */
export function portableFileName(name: string): string {
  const clean = name.replaceAll(/[<>:"|?*]/g, '_').replace(/[. ]+$/, '');
  return WINDOWS_DEVICE.test(clean) || clean === '' ? `_${clean}` : clean;
}

/** Sanitises a name: drops forbidden characters and truncates it, keeping the extension. */
export function sanitizeFileName(name: string): string {
  const clean = name.replaceAll(new RegExp(FORBIDDEN, 'gu'), '').trim();
  if (clean === '') return 'file';
  const dot = clean.lastIndexOf('.');
  const extension = dot > 0 && clean.length - dot <= 12 ? clean.slice(dot) : '';
  const stem = clean.slice(0, clean.length - extension.length);
  return truncateToBytes(stem, NAME_BYTES_MAX - encodeUtf8(extension).length) + extension;
}

/** The name of an event's iCalendar file. It is no path and no hidden file, whatever the title. */
export function calendarFileName(title: string): string {
  const stem = title
    .split(FORBIDDEN)
    .join(' ')
    .replace(/^[\s.]+/, '');
  return portableFileName(`${truncateToBytes(stem, 100).trim() || 'event'}.ics`);
}
