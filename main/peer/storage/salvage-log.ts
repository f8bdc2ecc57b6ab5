/** The log in a damaged database: each entry that can be verified, and a hole for each other one (shared/holes/holes.ts). */
import type { MessageId, Seq } from '../../../shared/model.ts';
import {
  bytesEqual,
  compareEpochs,
  type Entry,
  EPOCH_ZERO,
  type Message,
  messageOf,
} from '../../../shared/protocol/types.ts';
import { ByteWriter } from '../../../shared/protocol/wire/byte-writer.ts';
import { groupHash } from '../../../shared/protocol/wire/codec.ts';
import { readUuid, UUID_BYTES } from '../../../shared/protocol/wire/uuid.ts';
import { remainsOf } from '../../../shared/holes/damaged-rows.ts';
import { holeAt, isHole } from '../../../shared/holes/holes.ts';
import { type SeqRange, withSeq } from '../../../shared/util/seq-ranges.ts';
import { sentDeletionIn } from '../../../shared/record/erasure.ts';
import { sha256 } from '../keys/identity.ts';
import { chainHash, RecordVerifier } from '../record/verification.ts';
import { isValidLogRow, LOG_COLUMN_COUNT, type LogRow } from './log-row.ts';
import type { PageReader, RawRow } from './page-reader.ts';
import type { Salvage } from './salvage.ts';
import { packRow, unpackEntries } from './write-codec.ts';

/** What the next entry of the chain depends on. */
type Link = Pick<Entry, 'epoch' | 'hash' | 'seq'>;

/** What becomes of a row of the log. */
type Finding =
  | { readonly kind: 'whole'; readonly entry: Entry }
  /** The row is damaged, or its place in the log is not certain. */
  | { readonly kind: 'unplaced'; readonly entry: Entry };

export interface LogSurvey {
  /** The last entry to keep. */
  readonly lastSeq: Seq;
  /** The ids of the final messages that are not kept, as far as the index of ids or the damaged rows tell them. */
  readonly lostIds: ReadonlyMap<Seq, MessageId>;
  /** The signed messages of the rows that are not kept, in log order, and the deletions that only tombstones still have. */
  readonly unplaced: readonly Message[];
  /** The lost entries that may have taken a right away, as far as their remains tell. */
  readonly suspects: readonly SeqRange[];
  /** The lost entries that were tombstones. */
  readonly erased: readonly Seq[];
  /** The messages of the damaged rows. */
  readonly damaged: readonly Message[];
}

export class LogSalvage {
  readonly #reader: PageReader;
  readonly #found: Salvage;
  readonly #origin: Uint8Array;
  readonly #verifier: RecordVerifier;

  constructor(reader: PageReader, found: Salvage, origin: Uint8Array) {
    this.#reader = reader;
    this.#found = found;
    this.#origin = origin;
    this.#verifier = new RecordVerifier(origin);
  }

  /** A hole must be final, and so must an entry behind it: its hash is what other peers compare. At any other gap the log ends. */
  async survey(): Promise<LogSurvey> {
    const { mark } = this.#found.state;
    const lostIds = new Map<Seq, MessageId>();
    const keptSeqs = new Set<Seq>();
    const keptIds = new Set<MessageId>();
    const signed: Entry[] = [];
    const damaged: Entry[] = [];
    const deletions = new Map<MessageId, Message>();
    let lastSeq = 0;
    for await (const { entry, kind } of this.#findings()) {
      const { id, seq } = entry;
      if (kind === 'whole' && (seq === lastSeq + 1 || seq <= mark)) {
        lastSeq = seq;
        keptSeqs.add(seq);
        keptIds.add(id);
        deletions.delete(id);
        const deletion = sentDeletionIn(sha256, this.#origin, entry);
        if (deletion !== null && !keptIds.has(deletion.id)) deletions.set(deletion.id, deletion);
        continue;
      }
      if (entry.kind === 'message') lostIds.set(seq, id);
      (entry.kind === 'message' && this.#isSigned(entry) ? signed : damaged).push(entry);
    }
    // The index lies on other pages, so it is more likely to be right than a damaged row.
    for await (const [seq, id] of this.#indexedIds()) if (!keptSeqs.has(seq)) lostIds.set(seq, id);
    const remains = this.#judgeRemains({ damaged, keptSeqs, lostIds, signed });
    // A hole may be such a deletion, and then gets it back from the tombstone. One that was cut off with the end is sent again.
    const cutOff = [...lostIds].flatMap(([seq, id]) => (seq > lastSeq && deletions.get(id)) || []);
    const unplaced = [
      ...signed.map(messageOf),
      ...(keptSeqs.size === lastSeq ? deletions.values() : cutOff),
    ];
    for (const [seq, id] of lostIds) {
      if (seq > mark || keptSeqs.has(seq) || keptIds.has(id)) lostIds.delete(seq);
      else keptIds.add(id);
    }
    return { lastSeq, lostIds, unplaced, damaged, ...remains };
  }

  /** A lost entry is a suspect unless its row shows that it took no right away, and neither index contradicts that. */
  #judgeRemains(rows: {
    readonly damaged: readonly Entry[];
    readonly signed: readonly Entry[];
    readonly keptSeqs: ReadonlySet<Seq>;
    readonly lostIds: ReadonlyMap<Seq, MessageId>;
  }): Pick<LogSurvey, 'erased' | 'suspects'> {
    const { damaged, keptSeqs, lostIds, signed } = rows;
    const spareSeqs = new Set(this.#found.spareEntries.map(({ rowid }) => rowid));
    const isInPlace = ({ id, kind, seq }: Entry): boolean =>
      !keptSeqs.has(seq) && (kind !== 'message' || lostIds.get(seq) === id);
    const harmless = damaged.filter(
      (row) => isInPlace(row) && !spareSeqs.has(row.seq) && remainsOf(row) !== 'unknown',
    );
    // A signed record takes effect as a pending one.
    const known = new Set([...signed.filter(isInPlace), ...harmless].map(({ seq }) => seq));
    const hasExisted = (seq: Seq): boolean =>
      seq <= this.#found.state.mark || [keptSeqs, lostIds, known].some((seqs) => seqs.has(seq));
    let suspects: readonly SeqRange[] = [];
    for (let seq = 1; hasExisted(seq); seq++)
      if (!keptSeqs.has(seq) && !known.has(seq)) suspects = withSeq(suspects, seq);
    const erased = harmless.flatMap((row) => (remainsOf(row) === 'tombstone' ? row.seq : []));
    return { suspects, erased };
  }

  /** The new log, from entry 1 to `lastSeq`. */
  async *entries({ lastSeq, lostIds }: LogSurvey): AsyncGenerator<Entry> {
    let last: Entry | undefined;
    for await (const { entry, kind } of this.#findings()) {
      if (kind !== 'whole' || entry.seq > lastSeq) continue;
      // The first entries are the founder's, so a log without them has its id in the next one.
      const { epoch, sentAt } = last ?? { ...entry, epoch: { ...entry.epoch, number: 0 } };
      for (let seq = (last?.seq ?? 0) + 1; seq < entry.seq; seq++) {
        const id = lostIds.get(seq);
        yield holeAt(seq, { epoch, sentAt, ...(id !== undefined && { id }) });
      }
      yield (last = entry);
    }
  }

  /** The whole entries among them ascend. A spare copy takes the place of a row that is not whole. */
  async *#findings(): AsyncGenerator<Finding> {
    const spares = entriesIn(this.#found.spareEntries).toReversed();
    let last = this.#start;
    const fillUpTo = (next: Entry | undefined): Finding[] => {
      const fillings: Finding[] = [];
      while (spares.length > 0 && (spares.at(-1)?.seq ?? 0) < (next?.seq ?? Infinity)) {
        const spare = spares.pop();
        if (spare === undefined || !this.#fitsBetween(last, spare, next)) continue;
        fillings.push({ kind: 'whole', entry: spare });
        last = spare;
      }
      return fillings;
    };
    for await (const finding of this.#findingsInRows()) {
      if (finding.kind === 'whole') {
        yield* fillUpTo(finding.entry);
        last = finding.entry;
      }
      yield finding;
    }
    yield* fillUpTo(undefined);
  }

  /** The chain must hold towards each direct neighbour. Between two holes, the signature is the only proof. */
  #fitsBetween(last: Link, spare: Entry, next: Entry | undefined): boolean {
    if (spare.seq <= last.seq || compareEpochs(spare.epoch, last.epoch) < 0) return false;
    if (next !== undefined && compareEpochs(spare.epoch, next.epoch) > 0) return false;
    if (spare.seq === last.seq + 1 && !bytesEqual(chainHash(last.hash, spare), spare.hash))
      return false;
    return (next?.seq !== spare.seq + 1 || follows(spare, next)) && this.#isSigned(spare);
  }

  get #start(): Link {
    return { seq: 0, epoch: EPOCH_ZERO, hash: groupHash(sha256, this.#origin) };
  }

  async *#findingsInRows(): AsyncGenerator<Finding> {
    let last = this.#start;
    let before: Entry | undefined;
    for await (const [row, next] of withNext(this.#rows())) {
      const entry: Entry | null = this.#verified(row, { last, before, next });
      if (entry !== null) last = entry;
      before = row;
      yield entry === null ? { kind: 'unplaced', entry: row } : { kind: 'whole', entry };
    }
  }

  /** Null unless the row is whole. `last` is the last whole entry; `before` and `next` are the neighbouring rows, which may be damaged. */
  #verified(
    row: Entry,
    around: Record<'before' | 'next', Entry | undefined> & { readonly last: Link },
  ): Entry | null {
    const { before, last, next } = around;
    if (row.seq <= last.seq || compareEpochs(row.epoch, last.epoch) < 0) return null;
    if (row.kind === 'message' && !this.#verifier.isIntact(row)) return null;
    if (row.seq === last.seq + 1) {
      // If only the stored hash is damaged, the next row confirms the computed one.
      const computed = { ...row, hash: chainHash(last.hash, row) };
      return bytesEqual(computed.hash, row.hash) || follows(computed, next) ? computed : null;
    }
    if (follows(before, row)) return row;
    // Without its predecessor's hash, a message is proven by its signature, and its place by the next row.
    if (row.kind === 'message' && !this.#verifier.isSignedByAuthor(row)) return null;
    if (next !== undefined && follows(row, next)) return isEpochConfirmed(row, next) ? row : null;
    const isBehindHole = before?.seq === row.seq - 1 && isHole(before);
    return isBehindHole && (next === undefined || isHole(next)) ? row : null;
  }

  #isSigned(message: Message): boolean {
    return this.#verifier.isIntact(message) && this.#verifier.isSignedByAuthor(message);
  }

  async *#rows(): AsyncGenerator<Entry> {
    for (const page of this.#found.logPages) yield* entriesIn(await this.#reader.rowsIn(page));
  }

  /** The rows of the unique index of message ids. */
  async *#indexedIds(): AsyncGenerator<readonly [Seq, MessageId]> {
    for (const page of this.#found.indexPages) {
      for (const { values } of await this.#reader.rowsIn(page)) {
        const [bytes, seq] = values;
        const isId = bytes instanceof Uint8Array && bytes.length === UUID_BYTES;
        const id = isId ? readUuid(bytes, 0) : null;
        if (id !== null && typeof seq === 'number' && seq > 0) yield [seq, id];
      }
    }
  }
}

function follows(before: Entry | undefined, entry: Entry | undefined): boolean {
  if (before === undefined || entry?.seq !== before.seq + 1) return false;
  return !isHole(before) && !isHole(entry) && bytesEqual(chainHash(before.hash, entry), entry.hash);
}

/** An epoch begins with an entry that is no message. */
function isEpochConfirmed(entry: Entry, next: Entry): boolean {
  const order = compareEpochs(entry.epoch, next.epoch);
  return next.kind === 'message' ? order === 0 : order <= 0;
}

async function* withNext<Item>(
  items: AsyncIterable<Item>,
): AsyncGenerator<readonly [Item, Item | undefined]> {
  let current: Item | undefined;
  for await (const next of items) {
    if (current !== undefined) yield [current, next];
    current = next;
  }
  if (current !== undefined) yield [current, undefined];
}

function entriesIn(rows: readonly RawRow[]): readonly Entry[] {
  const w = new ByteWriter();
  for (const { rowid, values } of rows) {
    const row = [rowid, ...values.slice(1)] as LogRow;
    if (values.length === LOG_COLUMN_COUNT && row[4] instanceof Uint8Array && isValidLogRow(row))
      packRow(w, row);
  }
  return unpackEntries(w.take()).toSorted((a, b) => a.seq - b.seq);
}
