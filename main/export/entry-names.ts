/** Names for the files in a ZIP export, which Windows, macOS and Linux can all unpack into one folder. */
import { portableFileName, sanitizeFileName } from '../../shared/files/names.ts';
import { truncateToBytes } from '../../shared/markup/truncate.ts';

export const PAGE_NAME = 'index.html';
export const FILES_FOLDER = 'files';

/** Windows limits a whole path to 260 characters, so the name leaves room for the folders above it. */
const STEM_BYTES_MAX = 120;

/** The device names of Windows that {@link portableFileName} lets pass. */
const RARE_DEVICE = /^(?:con|prn|aux|nul|(?:com|lpt)[\d¹²³]|conin\$|conout\$) *(?:\.|$)/i;

export class EntryNames {
  readonly #taken = new Set<string>();
  /** The last number that was given to each name, so that a thousand `image.png` take linear time. */
  readonly #lastNumbers = new Map<string, number>();

  /** Returns `photo.jpg`, then `photo (2).jpg`. `label` follows the stem, and `newExtension` replaces the name's own. */
  add(sentName: string, { label = '', newExtension = '' } = {}): string {
    // macOS refuses unassigned code points. A leading dot hides a file, and `._` makes it another file's metadata.
    const clean = portableFileName(sanitizeFileName(sentName).normalize('NFC'))
      .replaceAll(/[\p{Cn}\p{Cs}]/gu, '_')
      .replace(/^\./, '_');
    const ownExtension = /\.[^.]{1,11}$/u.exec(clean)?.[0] ?? '';
    const fullStem = clean.slice(0, clean.length - ownExtension.length);
    const short = truncateToBytes(fullStem, STEM_BYTES_MAX).replace(/[. ]+$/, '') || '_';
    const extension = newExtension || ownExtension;
    // Cutting `a.exe_notes` short must not make it a program.
    const safe = extension === '' && short !== fullStem ? short.replaceAll('.', '_') : short;
    const stem = (RARE_DEVICE.test(safe) ? `_${safe}` : safe) + label;
    const first = stem + extension;
    let number = this.#lastNumbers.get(folded(first)) ?? 1;
    let name = first;
    while (this.#taken.has(folded(name))) name = `${stem} (${++number})${extension}`;
    this.#lastNumbers.set(folded(first), number);
    this.#taken.add(folded(name));
    return name;
  }
}

/** Equal for names that some file system takes for the same: they differ in case, normalization or invisible characters. */
function folded(name: string): string {
  const visible = name.replaceAll(/\p{Default_Ignorable_Code_Point}/gu, '');
  return visible.normalize('NFD').toLowerCase().toUpperCase();
}
