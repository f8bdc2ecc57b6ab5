/** Names of files as their senders have them. */
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import { fitBytes } from '../markup/truncate.ts';

/** As much as common file systems take. */
const NAME_BYTES_MAX = 255;

/**
 * Control characters, and signs that turn the direction of writing: with one of these `gpj.exe` is read as `exe.jpg`. It is
 * a list of its own, because Unicode's classes differ between versions of Node, and all screens have to agree.
 */
export const TURNING = /[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/u;

/** What separates folders is in no name either. */
const FORBIDDEN = new RegExp(String.raw`[/\\]|${TURNING.source}`, 'u');

/** Whether a file can be sent under this name. */
export function isFileName(name: string): boolean {
  return name.trim() !== '' && !FORBIDDEN.test(name) && encodeUtf8(name).length <= NAME_BYTES_MAX;
}

/** Documents, pictures, sound, videos and archives. No other program runs anything because it opens one of these. */
const OPENED =
  /\.(?:7z|avif|bmp|csv|docx?|epub|flac|gif|gpx|gz|hei[cf]|ics|jpe?g|kml|log|m4[av]|md|mkv|mov|mp[34]|od[gpst]|og[ag]|opus|pdf|png|pptx?|rtf|tar|tiff?|txt|vcf|wav|webm|webp|xlsx?|zip)$/i;

/** Whether another program may open a file of this name. Programs and scripts can only be saved. */
export function canBeOpened(name: string): boolean {
  return OPENED.test(savedNameOf(name));
}

/** Names that Windows keeps for devices, whatever their ending. */
const DEVICE = /^(?:con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/i;

/** A file's name as every system can save it. The ending stays in sight. */
export function savedNameOf(name: string): string {
  const clean = name.replaceAll(/[<>:"|?*]/g, '_').replace(/[. ]+$/, '');
  return DEVICE.test(clean) || clean === '' ? `_${clean}` : clean;
}

/** The same name without what no name may have, cut where it is too long. Its ending stays. */
export function fileNameOf(name: string): string {
  const clean = name.replaceAll(new RegExp(FORBIDDEN, 'gu'), '').trim();
  if (clean === '') return 'file';
  const dot = clean.lastIndexOf('.');
  const ending = dot > 0 && clean.length - dot <= 12 ? clean.slice(dot) : '';
  const stem = clean.slice(0, clean.length - ending.length);
  return fitBytes(stem, NAME_BYTES_MAX - encodeUtf8(ending).length) + ending;
}
