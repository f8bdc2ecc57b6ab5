/** A file's kind, by the extension of its name. Loaded on demand. */
import {
  BookOpen,
  FileArchive,
  FileCode,
  FileText,
  type LucideIcon,
  PenTool,
  Presentation,
  Sheet,
  Text,
} from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';

export interface FileKind {
  readonly Icon: LucideIcon;
  readonly word: string;
  /** Whether such a file is plain text that people read. */
  readonly isText: boolean;
}

type KindName = keyof typeof t.files.kinds;

const KINDS: readonly (readonly [name: KindName, Icon: LucideIcon, extensions: string])[] = [
  ['pdf', BookOpen, 'pdf'],
  ['document', FileText, 'doc docx epub odt pages rtf'],
  ['table', Sheet, 'csv numbers ods tsv xls xlsx'],
  ['slides', Presentation, 'odp ppt pptx'],
  ['drawing', PenTool, 'ai cdx cdxml drawio dwg dxf eps excalidraw odg svg vsdx'],
  ['archive', FileArchive, '7z bz2 gz rar tar tgz xz zip zst'],
  ['text', Text, 'bib log markdown md rst tex txt'],
  [
    'code',
    FileCode,
    'bash bat c cc cpp cs css f90 go h hpp hs html java jl js json jsx kt lua m mjs',
  ],
  [
    'code',
    FileCode,
    'php pl ps1 py qmd r rb rmd rs scala sh sql swift toml ts tsx xml yaml yml zsh',
  ],
];

/** Null for any other file. */
export function fileKindOf(name: string): FileKind | null {
  const extension = /\.(\w+)$/.exec(name)?.[1]?.toLowerCase() ?? '';
  const found = KINDS.find(([, , extensions]) => extensions.split(' ').includes(extension));
  if (found === undefined) return null;
  const [kind, Icon] = found;
  return { Icon, word: t.files.kinds[kind], isText: kind === 'text' || kind === 'code' };
}
