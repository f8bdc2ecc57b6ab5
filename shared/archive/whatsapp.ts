/** Reads the text of WhatsApp's *Export chat*, from Android and iPhone. Pure. */
import { err, ok, type Result } from '../util/result.ts';
import {
  ARCHIVE_MESSAGES_MAX,
  type ArchivedMessage,
  type ArchiveError,
  archivedName,
  splitToLimit,
} from './archive.ts';
import type { LocalDay, LocalTime } from './calendar.ts';
import type { ImportedChat } from './imported-chat.ts';
import { type TimestampReading, readingsOf } from './date-readings.ts';
import { splitTimestamp, type Timestamp } from './timestamp.ts';
import { typedDatesIn } from './typed-dates.ts';
import { WhatsAppAuthors } from './whatsapp-authors.ts';
import { type RawMessage, startsWithMark, WhatsAppMessages } from './whatsapp-message.ts';

/** A file with more lines than this before its first message is not a WhatsApp export. */
const PREAMBLE_LINES_MAX = 20;
/** Share of the timestamps that may contradict the others before the file counts as misread. */
const MISFIT_SHARE_MAX = 0.2;
/** Messages to process before yielding to the event loop. */
const BATCH = 2_000;

/** A line with a timestamp, and the lines up to the next one. */
interface Block {
  readonly line: number;
  readonly timestamp: Timestamp;
  readonly restAt: number;
  /** The line above ended with CR LF. */
  readonly followsCrlf: boolean;
  text: string;
}

interface DatedMessage extends RawMessage {
  readonly line: number;
  readonly time: LocalTime;
  rest: string;
}

interface Export {
  readonly blocks: readonly Block[];
  readonly preamble: readonly number[];
  readonly pasted: ReadonlySet<Block>;
}

export interface WhatsAppOptions {
  readonly fileName: string;
  readonly latestDay: LocalDay;
  /** Yields to the event loop, so that the host can render and handle input. */
  readonly pause: () => Promise<void>;
}

export function beginsLikeWhatsApp(start: string): boolean {
  return start
    .split(/\r*\n|\r/, PREAMBLE_LINES_MAX + 1)
    .some((line) => splitTimestamp(line) !== null);
}

/** One chat for each reading of the timestamps that the file allows. The lines keep the CR of a CR LF. */
export async function readWhatsApp(
  batches: AsyncIterable<readonly string[]>,
  options: WhatsAppOptions,
): Promise<Result<readonly ImportedChat[], ArchiveError>> {
  const blocks: Block[] = [];
  const preamble: number[] = [];
  let line = 0;
  let followsCrlf = true;
  // Appending line by line would keep an object for each of up to 64 million lines.
  const continuationLines: string[] = [];
  const appendContinuation = (): void => {
    const last = blocks.at(-1);
    if (last !== undefined && continuationLines.length > 0)
      last.text += `\n${continuationLines.splice(0).join('\n')}`;
  };
  for await (const batch of batches) {
    for (const rawLine of batch) {
      const text = rawLine.replace(/\r+$/, '');
      line += 1;
      const [timestamp, rest = ''] = splitTimestamp(text) ?? [];
      if (timestamp !== undefined) {
        appendContinuation();
        blocks.push({ line, timestamp, restAt: text.length - rest.length, followsCrlf, text });
      } else if (blocks.length > 0) continuationLines.push(text);
      else if (line > PREAMBLE_LINES_MAX) return err({ kind: 'unknown-format' });
      else if (text.trim() !== '') preamble.push(line);
      if (blocks.length > ARCHIVE_MESSAGES_MAX) return err({ kind: 'too-many' });
      followsCrlf = text !== rawLine;
    }
    appendContinuation();
  }
  if (blocks.length === 0) return err({ kind: preamble.length === 0 ? 'empty' : 'unknown-format' });
  const results = [];
  const pasted = new Set([...pastedBlocks(blocks, options.latestDay), ...typedDatesIn(blocks)]);
  const timestamps = blocks.filter((block) => !pasted.has(block)).map(({ timestamp }) => timestamp);
  for (const reading of readingsOf(timestamps, options.latestDay)) {
    results.push(await chatOf({ blocks, preamble, pasted }, reading, options));
  }
  const chats = results.flatMap((result) => (result.ok ? [result.value] : []));
  return chats.length > 0
    ? ok(chats)
    : (results.find((result) => !result.ok) ?? err({ kind: 'empty' }));
}

/**
 * Finds the timestamped lines that were pasted into a message. An iPhone ends a message with CR LF, and a line inside one with LF.
 * But another program may have changed some line endings. That is assumed if most lines after an LF fit chronologically between the
 * messages around them, which pasted lines rarely do.
 */
function pastedBlocks(blocks: readonly Block[], latestDay: LocalDay): ReadonlySet<Block> {
  const afterBareLf = blocks.slice(1).filter(({ followsCrlf }) => !followsCrlf);
  const isUniform = afterBareLf.length === 0 || afterBareLf.length === blocks.length - 1;
  if (isUniform || blocks[0]?.timestamp.frame === 'dash') return new Set();
  const [reading] = readingsOf(
    blocks.map(({ timestamp }) => timestamp),
    latestDay,
  );
  let outerTime = '';
  let fitting = 0;
  const newer: LocalTime[] = [];
  for (const [at, { followsCrlf, timestamp }] of blocks.entries()) {
    const time = reading?.timeOf(timestamp) ?? '';
    if (at === 0 || followsCrlf) {
      fitting += newer.splice(0).filter((innerTime) => innerTime <= time).length;
      outerTime = time;
    } else if (time > outerTime) newer.push(time);
  }
  return new Set(fitting + newer.length > Math.max(1, afterBareLf.length / 2) ? [] : afterBareLf);
}

/** Turns blocks into messages. A block that is pasted, or has no valid timestamp in this reading, is appended to the message above. */
async function messagesOf(
  { blocks, pasted, preamble }: Export,
  reading: TimestampReading,
  pause: () => Promise<void>,
) {
  const messages: DatedMessage[] = [];
  const skipped = [...preamble];
  const keptAsText: number[] = [];
  // A paste into one message counts as one misfit, however many lines it has. `recentMisfits` counts the misfits since the latest message.
  let misfits = 0;
  let recentMisfits = 0;
  let firstMisfit = 0;
  let shape = '';
  for (const [index, block] of blocks.entries()) {
    if (index % BATCH === 0) await pause();
    const { line, restAt, text, timestamp } = block;
    const time = pasted.has(block) ? null : reading.timeOf(timestamp);
    const last = messages.at(-1);
    if (time !== null) {
      const isIphone = timestamp.frame !== 'dash';
      messages.push({
        line,
        time,
        rest: text.slice(restAt),
        isIphone,
        isMarked: startsWithMark(text),
      });
      misfits += last === undefined ? recentMisfits : Math.min(recentMisfits, 1);
      [recentMisfits, shape] = [0, timestamp.shape];
      continue;
    }
    if (last === undefined) {
      for (const at of text.split('\n', ARCHIVE_MESSAGES_MAX + 1).keys()) skipped.push(line + at);
      if (skipped.length > ARCHIVE_MESSAGES_MAX)
        return err<ArchiveError>({ kind: 'bad-dates', line: firstMisfit || line });
    } else {
      keptAsText.push(line);
      last.rest += `\n${text}`;
      if (pasted.has(block) || timestamp.shape !== shape) continue;
    }
    recentMisfits += 1;
    firstMisfit ||= line;
  }
  const isMisread = misfits + recentMisfits > Math.max(2, blocks.length * MISFIT_SHARE_MAX);
  return messages.length === 0 || isMisread
    ? err<ArchiveError>({ kind: 'bad-dates', line: firstMisfit })
    : ok({ messages, skipped, keptAsText });
}

async function chatOf(
  file: Export,
  reading: TimestampReading,
  { fileName, pause }: WhatsAppOptions,
): Promise<Result<ImportedChat, ArchiveError>> {
  const found = await messagesOf(file, reading, pause);
  if (!found.ok) return found;
  const { keptAsText, messages: dated, skipped } = found.value;
  const authors = new WhatsAppAuthors(dated);
  const reader = new WhatsAppMessages();
  for (const [index, message] of dated.entries()) {
    if (index % BATCH === 0) await pause();
    authors.survey(message);
  }
  const messages: ArchivedMessage[] = [];
  const unclearName: number[] = [];
  const outOfOrder: number[] = [];
  const seenAuthors = new Set(['']);
  for (const [index, message] of dated.entries()) {
    if (index % BATCH === 0) await pause();
    const { line, time } = message;
    const authored = authors.split(message);
    const above = messages.at(-1)?.time ?? time;
    const content = reader.read(message, authored);
    messages.push(...splitToLimit({ time, ...content }));
    if (authored.isDoubtful) unclearName.push(line);
    // Delayed messages are out of order by minutes. So a known author's message is compared by day, and a new author's by minute.
    const comparedLength = seenAuthors.has(content.author) ? 10 : 16;
    if (time.slice(0, comparedLength) < above.slice(0, comparedLength)) outOfOrder.push(line);
    seenAuthors.add(content.author);
  }
  if (messages.length > ARCHIVE_MESSAGES_MAX) return err({ kind: 'too-many' });
  return ok({
    archive: { title: titleIn(fileName) || reader.chatName, source: 'WhatsApp', messages },
    reading: { order: reading.order, guess: reading.guess },
    doubts: { skipped, keptAsText, outOfOrder, unclearName, partial: [] },
  });
}

/** Extracts “Lake weekend” from `WhatsApp Chat with Lake weekend (2).zip`. In an unknown language, the prefix stays in the title. */
function titleIn(fileName: string): string {
  const stem = archivedName(fileName).replace(/(?: \(\d+\))?(?:\.(?:txt|zip))+$/i, '');
  const prefix =
    /^(?:\p{L}+ ){0,2}WhatsApp(?:[ -]chat)? (?:-|with|mit|con|com|avec|met|med|с|z) /iu;
  return /^_?chat$/i.test(stem) ? '' : stem.replace(prefix, '');
}
