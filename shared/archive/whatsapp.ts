/** Reads the text of WhatsApp's *Export chat*, from Android and iPhone. Pure. */
import { err, ok, type Result } from '../result.ts';
import { type ArchivedMessage, type ArchiveError, archivedName, exceededLimit } from './archive.ts';
import type { LocalDay } from './calendar.ts';
import type { ImportedChat } from './imported-chat.ts';
import { type Reading, readingsOf } from './readings.ts';
import { splitTimestamp, type Timestamp } from './timestamp.ts';
import { startsWithMark, WhatsAppMessages } from './whatsapp-message.ts';

/** A file whose first message comes later is no export. */
const PREAMBLE_LINES_MAX = 20;
/** Share of the timestamps that may be unreadable. People paste lines of other chats into messages, but not many. */
const UNREAD_SHARE_MAX = 0.2;
/** Messages between two pauses. */
const BATCH = 2_000;

/** A line with a timestamp, and the lines up to the next one. */
interface Block {
  readonly line: number;
  readonly timestamp: Timestamp;
  readonly restAt: number;
  text: string;
}

export interface WhatsAppOptions {
  readonly fileName: string;
  readonly latestDay: LocalDay;
  /** Lets the host draw and take input. */
  readonly pause: () => Promise<void>;
}

/** One chat for each reading of the timestamps that the file allows. */
export async function readWhatsApp(
  batches: AsyncIterable<readonly string[]>,
  options: WhatsAppOptions,
): Promise<Result<readonly ImportedChat[], ArchiveError>> {
  const blocks: Block[] = [];
  const preamble: number[] = [];
  let line = 0;
  for await (const batch of batches) {
    for (const text of batch) {
      line += 1;
      const [timestamp, rest = ''] = splitTimestamp(text) ?? [];
      const last = blocks.at(-1);
      if (timestamp !== undefined)
        blocks.push({ line, timestamp, restAt: text.length - rest.length, text });
      else if (last !== undefined) last.text += `\n${text}`;
      else if (line > PREAMBLE_LINES_MAX) return err({ kind: 'unknown-format' });
      else if (text.trim() !== '') preamble.push(line);
      const refusal = exceededLimit(blocks.length, blocks.at(-1)?.text.length ?? 0, line);
      if (refusal !== null) return err(refusal);
    }
  }
  if (blocks.length === 0) return err({ kind: preamble.length === 0 ? 'empty' : 'unknown-format' });
  const results = [];
  const timestamps = blocks.map(({ timestamp }) => timestamp);
  for (const reading of readingsOf(timestamps, options.latestDay)) {
    results.push(await chatOf({ blocks, preamble }, reading, options));
  }
  const chats = results.flatMap((result) => (result.ok ? [result.value] : []));
  return chats.length > 0 ? ok(chats) : (results.find((one) => !one.ok) ?? err({ kind: 'empty' }));
}

async function chatOf(
  { blocks, preamble }: { readonly blocks: readonly Block[]; readonly preamble: readonly number[] },
  reading: Reading,
  { fileName, pause }: WhatsAppOptions,
): Promise<Result<ImportedChat, ArchiveError>> {
  const reader = new WhatsAppMessages();
  const messages: ArchivedMessage[] = [];
  const skipped = [...preamble];
  const keptAsText: number[] = [];
  const outOfOrder: number[] = [];
  for (const [index, { line, restAt, text, timestamp }] of blocks.entries()) {
    if (index % BATCH === 0) await pause();
    const [time, last] = [reading.timeOf(timestamp), messages.at(-1)];
    if (time !== null) {
      const isIphone = timestamp.frame !== 'dash';
      const raw = { rest: text.slice(restAt), isIphone, isMarked: startsWithMark(text) };
      messages.push({ time, ...reader.read(raw) });
      if (last !== undefined && time.slice(0, 10) < last.time.slice(0, 10)) outOfOrder.push(line);
    } else if (last === undefined) {
      for (const at of text.split('\n').keys()) skipped.push(line + at);
    } else {
      keptAsText.push(line);
      const joined = `${last.text}\n${text}`.trimEnd();
      messages[messages.length - 1] = { ...last, text: joined };
      const refusal = exceededLimit(0, joined.length, line);
      if (refusal !== null) return err(refusal);
    }
  }
  const unread = blocks.length - messages.length;
  if (messages.length === 0 || unread > Math.max(2, blocks.length * UNREAD_SHARE_MAX)) {
    const first = blocks.find(({ timestamp }) => reading.timeOf(timestamp) === null);
    return err({ kind: 'bad-dates', line: first?.line ?? 1 });
  }
  return ok({
    archive: { title: titleIn(fileName) || reader.chatName, source: 'WhatsApp', messages },
    reading: { order: reading.order, guess: reading.guess },
    doubts: { skipped, keptAsText, outOfOrder },
  });
}

/** `WhatsApp Chat with Lake weekend (2).zip`. In other languages the file's whole name is the title. */
function titleIn(fileName: string): string {
  const stem = archivedName(fileName).replace(/(?: \(\d+\))?(?:\.(?:txt|zip))+$/i, '');
  const before =
    /^(?:\p{L}+ ){0,2}WhatsApp(?:[ -]chat)? (?:-|with|mit|con|com|avec|met|med|с|z) /iu;
  return /^_?chat$/i.test(stem) ? '' : stem.replace(before, '');
}
