/** What somebody has dropped or pasted. */
import { t } from '../../../shared/i18n/texts.ts';
import { formatForName } from '../../text/dates.ts';

/** Pictures that were never a file are all called this. */
const DRAWN = 'image.png';

interface Transferred {
  readonly files: readonly File[];
  readonly hasFolder: boolean;
}

/** The files in it. A folder looks like a file that can't be read. */
export function filesIn({ items }: DataTransfer): Transferred {
  const dropped = [...items].filter(({ kind }) => kind === 'file');
  const isFolder = (item: DataTransferItem): boolean =>
    item.webkitGetAsEntry()?.isDirectory === true;
  const files = dropped.flatMap((item) => (isFolder(item) ? [] : (item.getAsFile() ?? [])));
  return { files, hasFolder: dropped.some(isFolder) };
}

/** The same of what was pasted. Cells of a table and formatted text may come with a picture of them, and then the text counts. */
export function pastedFilesIn(clipboard: DataTransfer): Transferred {
  const { files, hasFolder } = filesIn(clipboard);
  const isDrawn = files.length > 0 && files.every(({ name }) => name === DRAWN);
  if (isDrawn && !isAboutPicture(clipboard)) return { files: [], hasFolder: false };
  return { files: files.map(named), hasFolder };
}

/** An address of any scheme, a path, or the picture's bare name. */
const ADDRESS = /^(?:[a-z][a-z\d+.-]*:\/\/\S+|(?:data|blob):\S+|(?:.*[/\\])?image\.png)$/i;

/** Whether the clipboard's text, if it has any, only names its picture: by its address, or by the words of its tag. */
function isAboutPicture(clipboard: DataTransfer): boolean {
  const text = clipboard.getData('text/plain').trim();
  const html = clipboard.getData('text/html');
  if (text === '') return true;
  if (html === '') return ADDRESS.test(text);
  if (!/<img\s/i.test(html)) return false;
  return ADDRESS.test(text) || html.replaceAll(/<[^<>]*>/g, '').trim() === '';
}

/** A picture of a web page of which only the address came along. */
export function isOnlyAddress(transfer: DataTransfer): boolean {
  return !transfer.types.includes('Files') && /<img\s/i.test(transfer.getData('text/html'));
}

function named(file: File): File {
  if (file.name !== DRAWN) return file;
  return new File([file], t.files.pasted(formatForName(Date.now())), { type: file.type });
}
