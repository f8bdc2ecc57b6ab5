/** Streams one channel of Slack's export, day by day, into archives in which each thread's replies follow its first message. Pure. */
import { type JsonFields, stringOf } from '../markup/slack-blocks.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import {
  ARCHIVE_BYTES_MAX,
  ARCHIVE_MESSAGES_MAX,
  type ArchivedMessage,
  archiveHead,
  type Dates,
  datesWith,
  detachedFrom,
  linesOfArchived,
  splitToLimit,
} from './archive.ts';
import { isLocalTime, type LocalTime } from './calendar.ts';
import { CoverageBuilder, covers, type Period } from './coverage.ts';
import { SlackConverter } from './slack-converter.ts';
import { secondsOf } from './slack-message.ts';
import { readItems, type SlackChannel, type SlackWorkspace } from './slack-workspace.ts';
import { archiveErrorOf, type ReaderDeps } from './streams.ts';

export interface ChannelOptions<Piece> {
  /** Slack's times are in UTC, and an archive has local times. Milliseconds since 1970. */
  readonly localTimeOf: (time: number) => LocalTime;
  /** Takes a piece of an archive's file, so that the host can keep it outside the heap. */
  readonly store: (bytes: Uint8Array) => Piece;
  /** A day's file has been read. */
  readonly onDay?: () => void;
  /** Shared by the channels of one import. By default, every other channel is withheld. */
  readonly converter?: SlackConverter;
  /** What the group has of the channel. Those messages are skipped. */
  readonly covered?: readonly Period[];
}

export interface ReadChannel<Piece> {
  /** Several if the channel exceeds an archive's limits; none if it has no message. */
  readonly archives: readonly { readonly title: string; readonly pieces: readonly Piece[] }[];
  readonly messages: number;
  /** The names of the days' files that could not be read whole. */
  readonly damaged: readonly string[];
}

/** UTF-16 units of the newest threads, which are held back for their replies. A reply to an older one stays at its own time. */
const HELD_LENGTH_MAX = 8_000_000;
const HELD_MESSAGES_MAX = 100_000;
/** A day's messages are sorted by time in batches of this many UTF-16 units of their texts, or this many messages. */
const BATCH_LENGTH_MAX = 8_000_000;
const BATCH_MESSAGES_MAX = 50_000;
const STRAY_REPLY = '↳ ';
/** A message's lines begin with its time. */
const TIME_LENGTH = 16;
const PIECE_LENGTH = 100_000;
/** More than any head takes. */
const HEAD_BYTES = 2_000;

export async function readChannel<Piece>(
  workspace: SlackWorkspace,
  channel: SlackChannel,
  host: ReaderDeps,
  options: ChannelOptions<Piece>,
): Promise<ReadChannel<Piece>> {
  const { covered = [], localTimeOf, onDay, store } = options;
  const converter = options.converter ?? new SlackConverter(workspace, [channel], host);
  const coverage = new CoverageBuilder(covered);
  const writer = new ArchiveWriter(store);
  const threads = new HeldThreads((messages) => writer.add(messages));
  const damaged: string[] = [];
  const batch: DatedMessage[] = [];
  let batchLength = 0;
  const endBatch = async (): Promise<void> => {
    const sorted = batch.splice(0).sort((a, b) => a.seconds - b.seconds);
    batchLength = 0;
    for (const [at, dated] of sorted.entries()) {
      threads.add(dated);
      if (at % 500 === 499) await host.pause();
    }
  };
  for (const day of channel.days) {
    let hasUndated = false;
    const onItem = async (item: JsonFields, length: number): Promise<void> => {
      const seconds = secondsOf(item);
      if (seconds !== null && covers(covered, seconds)) return;
      const content = await converter.contentOf(item);
      if (content === null) return;
      const time = seconds === null ? '' : localTimeOf(seconds * 1000);
      if (seconds === null || !isLocalTime(time)) return void (hasUndated = true);
      const thread = Number(stringOf(item['thread_ts'])) || seconds;
      coverage.add(seconds);
      const text = detachedFrom(length, content.text);
      batch.push({ seconds, thread, message: { ...content, time, text } });
      batchLength += text.length;
      if (batchLength > BATCH_LENGTH_MAX || batch.length >= BATCH_MESSAGES_MAX) await endBatch();
    };
    const isWhole = await readItems(day, host, onItem).catch(
      (error: unknown) => archiveErrorOf(error).ok,
    );
    if (!isWhole || hasUndated) damaged.push(day.name);
    await endBatch();
    onDay?.();
  }
  while (threads.releaseOldest()) await host.pause();
  return { ...writer.end(channel, coverage.periods), damaged };
}

interface DatedMessage {
  /** Slack's `ts`, which is also a message's id in its channel. */
  readonly seconds: number;
  /** The `ts` of the thread's first message. */
  readonly thread: number;
  readonly message: ArchivedMessage;
}

/** A queue of threads, each as the lines of its messages. */
class HeldThreads {
  readonly #onRelease: (messages: readonly string[]) => void;
  readonly #byFirst = new Map<number, string[]>();
  /** Stays at the oldest entry. A new iterator would have to skip all that were deleted. */
  #oldest: Iterator<[number, string[]], undefined> | null = null;
  #length = 0;
  #messages = 0;

  constructor(onRelease: (messages: readonly string[]) => void) {
    this.#onRelease = onRelease;
  }

  add({ message, seconds, thread }: DatedMessage): void {
    const parent = thread === seconds ? undefined : this.#byFirst.get(thread);
    const text =
      parent === undefined && thread !== seconds ? STRAY_REPLY + message.text : message.text;
    const parts = splitToLimit({ ...message, text, ...(parent && { isReply: true }) });
    const held = parent ?? this.#byFirst.get(seconds) ?? [];
    if (held.length === 0) this.#byFirst.set(seconds, held);
    for (const lines of parts.map(linesOfArchived)) {
      held.push(lines);
      this.#length += lines.length;
    }
    this.#messages += parts.length;
    while (this.#length > HELD_LENGTH_MAX || this.#messages > HELD_MESSAGES_MAX)
      this.releaseOldest();
  }

  /** False if no thread is left. */
  releaseOldest(): boolean {
    this.#oldest ??= this.#byFirst.entries();
    const { value } = this.#oldest.next();
    if (value === undefined) return false;
    const [first, messages] = value;
    this.#byFirst.delete(first);
    for (const lines of messages) this.#length -= lines.length;
    this.#messages -= messages.length;
    this.#onRelease(messages);
    return true;
  }
}

/** Encodes threads in pieces, and begins a further archive before a piece that would exceed the limits. */
class ArchiveWriter<Piece> {
  readonly #store: ChannelOptions<Piece>['store'];
  readonly #archives: {
    readonly pieces: Piece[];
    bytes: number;
    messages: number;
    dates: Dates | null;
  }[] = [];
  #text = '';
  #dates: Dates | null = null;
  #messages = 0;

  constructor(store: ChannelOptions<Piece>['store']) {
    this.#store = store;
  }

  /** A piece ends between two threads, so no archive begins with a reply. */
  add(thread: readonly string[]): void {
    this.#text += thread.join('');
    this.#messages += thread.length;
    for (const lines of thread) this.#dates = datesWith(this.#dates, lines.slice(0, TIME_LENGTH));
    if (this.#text.length >= PIECE_LENGTH) this.#flush();
  }

  end(
    { id: channelId, title: name }: SlackChannel,
    periods: readonly Period[],
  ): Omit<ReadChannel<Piece>, 'damaged'> {
    this.#flush();
    const archives = this.#archives.map(({ dates, messages: count, pieces }, at) => {
      const title = at === 0 ? name : `${name} (${at + 1})`;
      const head = encodeUtf8(
        archiveHead({ title, source: 'Slack', count, dates, channelId, periods }),
      );
      return { title, pieces: [this.#store(head), ...pieces] };
    });
    return { archives, messages: this.#archives.reduce((sum, one) => sum + one.messages, 0) };
  }

  #flush(): void {
    if (this.#messages === 0) return;
    const bytes = encodeUtf8(this.#text);
    let last = this.#archives.at(-1);
    if (
      last === undefined ||
      last.bytes + bytes.length > ARCHIVE_BYTES_MAX ||
      last.messages + this.#messages > ARCHIVE_MESSAGES_MAX
    ) {
      last = { pieces: [], bytes: HEAD_BYTES, messages: 0, dates: null };
      this.#archives.push(last);
    }
    last.pieces.push(this.#store(bytes));
    last.bytes += bytes.length;
    last.messages += this.#messages;
    for (const time of this.#dates ?? []) last.dates = datesWith(last.dates, time);
    [this.#text, this.#messages, this.#dates] = ['', 0, null];
  }
}
