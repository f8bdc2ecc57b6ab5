/**
 * A *hole* takes the place of a final entry that damage has cost a disk, so that the entries behind it keep their seqs and hashes. It has the
 * lost message's id if that is known, so the message is not ordered twice, and its successor can follow it. The hash chain is interrupted
 * there: the hash of the entry after a hole is taken as given. ../recovery/README.md has the rules.
 */
import { TIME_MAX } from '../model.ts';
import { holeHashAt, isHoleHash } from '../protocol/hole-hash.ts';
import {
  bytesEqual,
  type ChainHash,
  compareEpochs,
  type Entry,
  type Message,
  type Seq,
} from '../protocol/types.ts';
import { KEY_BYTES } from '../protocol/wire/key.ts';
import { HOLE } from '../record/record-types.ts';
import { HEADER_BYTES, recordId, SALT_BYTES } from '../record/record.ts';
import { rangesWithout, type SeqRange } from '../util/seq-ranges.ts';

const NOBODY = '0'.repeat(2 * KEY_BYTES);

/** A record without content, and with a signature of zeros. */
const HOLE_BODY = Uint8Array.from({ length: HEADER_BYTES + SALT_BYTES }, (_, at) =>
  at === 0 ? HOLE : 0,
);

/** `epoch` must lie between those of the neighbours. Without an `id`, the hole gets one that no message has. */
export function holeAt(
  seq: Seq,
  { epoch, id, sentAt }: Pick<Entry, 'epoch' | 'sentAt'> & Partial<Pick<Entry, 'id'>>,
): Entry {
  return {
    seq,
    epoch,
    kind: 'message',
    id: id ?? recordId(seq % TIME_MAX, new Uint8Array(10)),
    author: NOBODY,
    after: null,
    sentAt,
    body: HOLE_BODY,
    hash: holeHashAt(seq),
  };
}

export function isHole({ author, body }: Pick<Message, 'author' | 'body'>): boolean {
  return body[0] === HOLE && author === NOBODY && bytesEqual(body, HOLE_BODY);
}

/** Extends a chain hash to logs with holes. */
export function acrossHoles(chainHash: ChainHash): ChainHash {
  return (previous, entry, into) => {
    if (isHole(entry) && entry.kind === 'message') return holeHashAt(entry.seq);
    const given = isHoleHash(previous) ? (entry as Partial<Entry>).hash : undefined;
    return given === undefined || isHoleHash(given) ? chainHash(previous, entry, into) : given;
  };
}

/** The parts of `wanted` that a log has whole. */
export function wholeAmong(
  wanted: readonly SeqRange[],
  log: { readonly commit: Seq; readonly holes: readonly SeqRange[] },
): readonly SeqRange[] {
  return rangesWithout(wanted, [...log.holes, [log.commit + 1, Infinity]]);
}

/** Consecutive whole entries of another member's final log. */
export interface Offer {
  readonly prevHash: Uint8Array;
  readonly entries: readonly Entry[];
  /** Its sender is a signer (M3), whose word counts where the hash chain proves nothing. */
  readonly isTrusted: boolean;
}

/**
 * The offered entries that take the place of own ones, ascending; null if the offer contradicts the own log. `own` has the own final entries
 * from the one before the offer to the one after it. An entry is proven if the chain leads from its predecessor's hash, through it, to an own
 * entry.
 */
export function fillingsIn(
  { entries, isTrusted, prevHash }: Offer,
  own: ReadonlyMap<Seq, Entry>,
  chainHash: ChainHash,
): readonly Entry[] | null {
  const whole = (seq: Seq): Entry | undefined => {
    const entry = own.get(seq);
    return entry === undefined || isHole(entry) ? undefined : entry;
  };
  const follows = (hash: Uint8Array, entry: Entry): boolean =>
    bytesEqual(chainHash(hash, entry), entry.hash);
  const fillings: Entry[] = [];
  let next = whole((entries.at(-1)?.seq ?? 0) + 1);
  for (const [at, offered] of [...entries.entries()].toReversed()) {
    const held = whole(offered.seq);
    const before = entries[at - 1]?.hash ?? whole(offered.seq - 1)?.hash ?? prevHash;
    if (!follows(before, offered) || (held && !bytesEqual(held.hash, offered.hash))) return null;
    if (held === undefined && next !== undefined && !follows(offered.hash, next)) return null;
    const isProven = !isHoleHash(before) && (held ?? next) !== undefined;
    // An entry directly behind a hole was kept without a check of all its fields.
    const isNeeded = own.has(offered.seq) && (held === undefined || !follows(before, held));
    const isTaken = isNeeded && (isProven || isTrusted);
    if (isTaken) fillings.push(offered);
    next = isTaken ? offered : held;
  }
  return fillings.toReversed();
}

/** The holes among `later` whose epoch is below that of a filled entry before them, with that epoch (I5). */
export function holesRaisedTo({ epoch }: Entry, later: readonly Entry[]): readonly Entry[] {
  return later
    .filter((entry) => isHole(entry) && compareEpochs(entry.epoch, epoch) < 0)
    .map((hole) => ({ ...hole, epoch }));
}
