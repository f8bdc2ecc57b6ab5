/** Generates exports as WhatsApp and Telegram write them, and reads them with Node's primitives. */
import { crc32 } from '../../files/crc32.ts';
import type { ArchivedMessage } from '../archive.ts';
import { type ExportFile, readExport } from '../read-export.ts';
import type { ArchiveSource, PackedFile, ReaderDeps } from '../streams.ts';
import { ZIP_OPTIONS } from '../zip-entries.ts';
import { Reader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';
import { deflateRawSync } from 'node:zlib';

async function* listZip({ read, size }: ArchiveSource): AsyncGenerator<PackedFile> {
  const reader = Object.assign(new Reader(null), { size, readUint8Array: read });
  for await (const entry of new ZipReader(reader, ZIP_OPTIONS).getEntriesGenerator())
    if (!entry.directory) yield entry;
}

export const nodeHost: ReaderDeps = {
  listZip,
  decoder: (encoding, options) => new TextDecoder(encoding, options),
  pause: () => Promise.resolve(),
};

export function fileOf(content: string | Uint8Array, name = 'chat.txt'): ExportFile {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  const read = (from: number, length: number) =>
    Promise.resolve(bytes.subarray(from, from + length));
  return { name, size: bytes.length, read };
}

export function importOf(
  content: string | Uint8Array,
  name?: string,
  chat = '',
): ReturnType<typeof readExport> {
  return readExport(fileOf(content, name), nodeHost, { latestDay: '2026-06-30', chat });
}

const AUTHORS = ['Ada', 'Ben “Bo” Okafor', '+49 171 5550123', 'ليلى', '美咲'];
const TEXTS = [
  'Who brings the tent?',
  'Packing list:\n- tent\n\n- stove: the small one',
  'See you 10:30 - or later: 11:00',
  'مرحبا، إلى اللقاء',
  'Map: https://example.org/lake 👩‍👩‍👧',
  'From the other chat:\n[05/03, 14:07] Cy: hello\n\t2 + 2',
  'Sunscreen, and the blue canoe',
];

/** Messages from December 2023 on, at all hours of the day. Each tenth is an attachment, and each thirteenth a notice. */
export function sampleMessages(count: number, minutesApart = 1_507): readonly ArchivedMessage[] {
  return Array.from({ length: count }, (_, index) => {
    const at = Date.UTC(2023, 11, 9) + index * minutesApart * 60_000;
    const time = new Date(at).toISOString().slice(0, 16).replace('T', ' ');
    const author = AUTHORS[(index >> 1) % AUTHORS.length] as string;
    if (index % 13 === 12)
      return {
        time,
        author: '',
        text: 'Ada changed the group name to “Trip: May”',
        hadAttachment: false,
      };
    if (index % 10 === 9) return { time, author, text: '<Media omitted>', hadAttachment: true };
    return { time, author, text: `${TEXTS[index % TEXTS.length]} ${index}`, hadAttachment: false };
  });
}

export interface Phone {
  readonly locale: string;
  readonly system: 'android' | 'iphone';
  readonly options?: Intl.DateTimeFormatOptions;
}

export function whatsAppExport(
  messages: readonly ArchivedMessage[],
  { locale, options, system }: Phone,
): string {
  const format = new Intl.DateTimeFormat(locale, {
    timeZone: 'UTC',
    ...(options ?? { dateStyle: 'short', timeStyle: system === 'iphone' ? 'medium' : 'short' }),
  });
  const lines = messages.map(({ author, hadAttachment, text, time }) => {
    // Newer phones put a narrow no-break space before AM and PM.
    const stamp = format
      .format(Date.parse(`${time.replace(' ', 'T')}Z`))
      .replace(/ (?=[ap]\.? ?m)/i, '\u202f');
    const name = author.startsWith('+') ? `\u202a${author}\u202c` : author;
    if (system === 'android') return `${stamp} - ${author === '' ? '' : `${name}: `}${text}\n`;
    if (author === '') return `[${stamp}] Ada: \u200e${text}\r\n`;
    const mark = hadAttachment ? '\u200e' : '';
    return `${mark}[${stamp}] ${name}: ${mark}${text}\r\n`;
  });
  return lines.join('');
}

export function telegramChat(name: string, messages: readonly ArchivedMessage[]): object {
  const exported = messages.map(({ author, hadAttachment, text, time }, id) => ({
    id,
    type: 'message',
    date: `${time.replace(' ', 'T')}:30`,
    from: author,
    from_id: 'user1',
    ...(hadAttachment && { photo: 'photos/photo_1.jpg' }),
    text,
    text_entities: [{ type: 'plain', text }],
  }));
  return { name, type: 'private_group', id: 1, messages: exported };
}

export interface Packed {
  /** Bytes are written as they are. */
  readonly name: string | Uint8Array;
  readonly content: string | Uint8Array;
  readonly isStored?: boolean;
  readonly flags?: number;
  /** A false size. */
  readonly size?: number;
}

/** Little-endian fields of [bytes, value]. */
function fields(...all: readonly (readonly [number, number])[]): Buffer {
  return Buffer.concat(
    all.map(([length, value]) => {
      const bytes = Buffer.alloc(Math.max(8, length));
      bytes.writeBigUInt64LE(BigInt(value));
      return bytes.subarray(0, length);
    }),
  );
}

/** Builds a ZIP file as a phone streams it: only the central directory has the entries' sizes. */
export function zipOf(files: readonly Packed[], isZip64 = false): Uint8Array {
  const [parts, listed]: [Uint8Array[], Uint8Array[]] = [[], []];
  const narrow = (value: number) => [4, isZip64 ? 0xff_ff_ff_ff : value] as const;
  let at = 0;
  for (const { content, flags = 0x808, isStored = false, ...file } of files) {
    const [name, bytes] = [Buffer.from(file.name), Buffer.from(content)];
    const [packed, size] = [isStored ? bytes : deflateRawSync(bytes), file.size ?? bytes.length];
    const common = fields([2, 45], [2, flags], [2, isStored ? 0 : 8], [4, 0]);
    const extra = isZip64
      ? fields([2, 1], [2, 24], [8, size], [8, packed.length], [8, at])
      : fields();
    parts.push(
      fields([4, 0x04034b50]),
      common,
      fields([12, 0], [2, name.length], [2, 0]),
      name,
      packed,
    );
    listed.push(
      fields([4, 0x02014b50], [2, 45]),
      common,
      fields([4, crc32(bytes)], narrow(packed.length), narrow(size)),
    );
    listed.push(fields([2, name.length], [2, extra.length], [10, 0], narrow(at)), name, extra);
    at += 30 + name.length + packed.length;
  }
  const directory = Buffer.concat(listed);
  const [count, length] = [files.length, directory.length];
  const end64 = fields(
    [4, 0x06064b50],
    [8, 44],
    [2, 45],
    [2, 45],
    [8, 0],
    [8, count],
    [8, count],
    [8, length],
    [8, at],
  );
  const locator = fields([4, 0x07064b50], [4, 0], [8, at + length], [4, 1]);
  const end = fields(
    [4, 0x06054b50],
    [4, 0],
    [2, count],
    [2, count],
    narrow(length),
    narrow(at),
    [2, 0],
  );
  return Buffer.concat([...parts, directory, ...(isZip64 ? [end64, locator] : []), end]);
}
