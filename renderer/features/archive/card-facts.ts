/** Reads what an archive's card says. It is loaded when the first card has its file. */
import { readArchiveHead, scanDates } from '../../../shared/archive/archive-summary.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { ChatActions } from '../../store/chat-actions.ts';
import { describeDays } from './describe.ts';
import { attachedSource } from './file-sources.ts';
import { createReaderDeps } from './reader-deps.ts';

/** A larger archive whose head has no dates shows its size instead: a card is mounted whenever it scrolls into view. */
const SCAN_BYTES_MAX = 1_000_000;

/** The number of messages, and their dates. Null if the file is no archive. */
export async function readCardFacts(
  readFilePart: ChatActions['readFilePart'],
  messageId: MessageId,
  size: number,
): Promise<{ readonly count: string; readonly span: string } | null> {
  const file = attachedSource(readFilePart, messageId, size);
  const host = createReaderDeps(new AbortController().signal);
  const head = await readArchiveHead(file, host);
  if (head === null) return null;
  const dates = head.dates ?? (size <= SCAN_BYTES_MAX ? await scanDates(file, host) : null);
  return {
    count: t.archive.count(head.count),
    span: dates === null ? t.files.size(size) : describeDays(...dates),
  };
}
