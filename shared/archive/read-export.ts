/** Reads a file that the user has chosen for import. Pure. */
import { err, ok, type Result } from '../util/result.ts';
import { ARCHIVE_BYTES_MAX, type ArchiveError } from './archive.ts';
import type { LocalDay } from './calendar.ts';
import type { ReadExport } from './imported-chat.ts';
import { findWorkspace } from './slack-workspace.ts';
import {
  type ArchiveSource,
  chunksOf,
  linesOf,
  type ReaderDeps,
  archiveErrorOf,
  textOf,
} from './streams.ts';
import { beginsLikeTelegram, readTelegram } from './telegram.ts';
import { beginsLikeWhatsApp, readWhatsApp } from './whatsapp.ts';
import { findChat, isZip, textEntries, unpack } from './zip-entries.ts';

/** Telegram's JSON takes about ten times the bytes of its archive, and an account has many chats. */
export const JSON_BYTES_MAX = 2_000_000_000;

export interface ExportFile extends ArchiveSource {
  readonly name: string;
}

export interface ReadOptions {
  /** The latest plausible date. A timestamp that parses to a later one counts as misparsed. */
  readonly latestDay: LocalDay;
  /** The id of the chat to import, if the file is the export of a whole account. */
  readonly chat?: string;
}

/** Reads a WhatsApp or Telegram export, plain or zipped, or lists the channels of Slack's. The content decides the format, not the name. */
export function readExport(
  file: ExportFile,
  host: ReaderDeps,
  options: ReadOptions,
): Promise<Result<ReadExport, ArchiveError>> {
  return read(file, host, options).catch(archiveErrorOf);
}

async function read(
  file: ExportFile,
  host: ReaderDeps,
  { chat = '', latestDay }: ReadOptions,
): Promise<Result<ReadExport, ArchiveError>> {
  const entries = isZip(await file.read(0, 4)) ? await textEntries(file, host) : null;
  const workspace = entries && (await findWorkspace(file.size, entries, host));
  if (workspace !== null) return ok({ kind: 'workspace', workspace });
  const entry = entries
    ? await findChat(entries, file.name, (candidate) =>
        // An attachment may have any encoding.
        isChat(textOf(unpack(candidate), host, { fatal: false })),
      )
    : null;
  const size = entry?.packed.uncompressedSize ?? file.size;
  const text = () => textOf(entry === null ? chunksOf(file) : unpack(entry), host);
  const start = await startOf(text());
  if (/^<(?:!doctype html|html)/i.test(start)) return err({ kind: 'html' });
  const isJson = start.startsWith('{');
  if (size > (isJson ? JSON_BYTES_MAX : ARCHIVE_BYTES_MAX)) return err({ kind: 'too-large' });
  if (isJson) return readTelegram(text(), chat);
  const fileName = entry === null || entry.name === '_chat.txt' ? file.name : entry.name;
  const lines = linesOf(text(), { keepsCr: true });
  const found = await readWhatsApp(lines, { fileName, latestDay, pause: host.pause });
  return found.ok ? ok({ kind: 'readings', readings: found.value }) : found;
}

/**
 * Whether a ZIP entry begins like a chat export. An entry that cannot be decompressed counts as one, so that an attachment is never
 * imported in place of a damaged chat.
 */
async function isChat(chunks: AsyncIterable<string>): Promise<boolean> {
  const start = await startOf(chunks).catch(archiveErrorOf);
  return typeof start !== 'string' || beginsLikeTelegram(start) || beginsLikeWhatsApp(start);
}

async function startOf(chunks: AsyncIterable<string>): Promise<string> {
  for await (const chunk of chunks) return chunk.trimStart();
  return '';
}
