/** Extracts files from a drop or a paste. */
import { t } from '../../../shared/i18n/texts.ts';
import { formatForName } from '../../text/dates.ts';

/** The browser's name for any pasted image that was never a file. */
const PASTED_IMAGE_NAME = 'image.png';

interface Transferred {
  readonly files: readonly File[];
  readonly hasFolder: boolean;
}

/** The files of a transfer. A folder appears as an unreadable file. */
export function droppedFilesIn({ items }: DataTransfer): Transferred {
  const dropped = [...items].filter(({ kind }) => kind === 'file');
  const isFolder = (item: DataTransferItem): boolean =>
    item.webkitGetAsEntry?.()?.isDirectory === true;
  const files = dropped.flatMap((item) => (isFolder(item) ? [] : (item.getAsFile() ?? [])));
  return { files, hasFolder: dropped.some(isFolder) };
}

/** The files of a paste. Spreadsheet cells and rich text may include a rendered image; then the text wins. */
export function pastedFilesIn(clipboard: DataTransfer): Transferred {
  const { files, hasFolder } = droppedFilesIn(clipboard);
  const isOnlyPastedImage =
    files.length > 0 && files.every(({ name }) => name === PASTED_IMAGE_NAME);
  if (isOnlyPastedImage && !textOnlyNamesImage(clipboard)) return { files: [], hasFolder: false };
  return { files: files.map(withPastedName), hasFolder };
}

/** A URL of any scheme, a path, or the image's bare name. */
const ADDRESS = /^(?:[a-z][a-z\d+.-]*:\/\/\S+|(?:data|blob):\S+|(?:.*[/\\])?image\.png)$/i;

/** Whether the clipboard's text, if any, merely names its image: by URL, or by the text of its tag. */
function textOnlyNamesImage(clipboard: DataTransfer): boolean {
  const text = clipboard.getData('text/plain').trim();
  const html = clipboard.getData('text/html');
  if (text === '') return true;
  if (html === '') return ADDRESS.test(text);
  if (!/<img\s/i.test(html)) return false;
  return ADDRESS.test(text) || html.replaceAll(/<[^<>]*>/g, '').trim() === '';
}

/** Whether the transfer is a web image that came only as a URL. */
export function isImageUrlOnly(transfer: DataTransfer): boolean {
  return !transfer.types.includes('Files') && /<img\s/i.test(transfer.getData('text/html'));
}

function withPastedName(file: File): File {
  if (file.name !== PASTED_IMAGE_NAME) return file;
  return new File([file], t.files.pasted(formatForName(Date.now())), { type: file.type });
}
