/**
 * Binary codec for the protocol's frames. It is hand-written because that costs a fraction of a general format per
 * frame, and gives each frame exactly one encoding. The decoder treats input as untrusted: it rejects, with a
 * reason, anything that would not re-encode to the same bytes, except that it ignores trailing bytes. It never throws,
 * and never allocates from an unchecked length. Decoded messages do not alias the input, so a retained message does not
 * pin a socket buffer; the small fields of one frame share blocks of at most 8 KiB.
 *
 * A frame's payload is one kind byte and the fields in the order below, big endian: ids 4 bytes, seqs and other
 * integers 8 (at most 2^53-1), epoch = number and leader, UUIDs 16, lists prefixed by a count.
 */
import { type PeerInfo, VOTERS_MAX } from '../../model.ts';
import { assert } from '../../util/assert.ts';
import { err, ok, type Result } from '../../util/result.ts';
import type {
  LinkReport,
  VoterIds,
  LogSummary,
  ProtocolFrame,
  ProvisionalRun,
  Testimony,
} from '../frames.ts';
import { ByteReader } from './byte-reader.ts';
import { ByteWriter } from './byte-writer.ts';
import {
  checkVoterSet,
  HASH_BYTES,
  readEntries,
  readEpoch,
  readMember,
  readMemberRows,
  readMessages,
  readPosition,
  writeEntries,
  writeEpoch,
  writeMember,
  writeMemberRows,
  writeMessages,
  writePosition,
} from './entry-codec.ts';
import { KEY_BYTES } from './key.ts';
import { UUID_BYTES } from './uuid.ts';

export {
  ADDRESS_BYTES_MAX,
  canonicalEntry,
  chainHashWith,
  decodeVoters,
  encodeVoters,
  groupHash,
} from './entry-codec.ts';

type Kind = ProtocolFrame['kind'];
type FrameOf<K extends Kind> = Extract<ProtocolFrame, { kind: K }>;

interface Codec<Frame> {
  /** The kind byte. Those from 0xe0 belong to ephemeral.ts, those from 0xf0 to connection-level frames. */
  readonly code: number;
  readonly write: (w: ByteWriter, frame: Frame) => void;
  readonly read: (r: ByteReader) => Frame;
}

const CODECS: { readonly [K in Kind]: Codec<FrameOf<K>> } = {
  heartbeat: { code: 0x01, write: writeHeartbeat, read: readHeartbeat },
  election: {
    code: 0x02,
    write: (w, message) => {
      w.u53(message.round);
      writePosition(w, message.last);
      writeVoterIds(w, message.voterSet);
    },
    read: (r) => {
      const round = r.u53();
      const last = readPosition(r);
      const voterSet = readVoterIds(r);
      if (voterSet.length === 0 && last.seq > 0) r.fail('empty list of voters');
      return { kind: 'election', round, last, voterSet };
    },
  },
  answer: {
    code: 0x03,
    write: (w, message) => w.u53(message.round),
    read: (r) => ({ kind: 'answer', round: r.u53() }),
  },
  support: {
    code: 0x04,
    write: (w, message) => {
      w.u53(message.round);
      writeLogSummary(w, message);
    },
    read: (r) => ({ kind: 'support', round: r.u53(), ...readLogSummary(r) }),
  },
  refuse: {
    code: 0x05,
    write: (w, message) => {
      w.u53(message.round);
      w.peer(message.leader);
    },
    read: (r) => ({ kind: 'refuse', round: r.u53(), leader: r.peer() }),
  },
  prepare: {
    code: 0x06,
    write: (w, message) => writeEpoch(w, message.epoch),
    read: (r) => ({ kind: 'prepare', epoch: readEpoch(r) }),
  },
  promise: {
    code: 0x07,
    write: (w, message) => {
      writeEpoch(w, message.epoch);
      writeLogSummary(w, message);
    },
    read: (r) => ({ kind: 'promise', epoch: readEpoch(r), ...readLogSummary(r) }),
  },
  reject: {
    code: 0x08,
    write: (w, message) => {
      writeEpoch(w, message.epoch);
      writeEpoch(w, message.promised);
      w.peerOrZero(message.leader ?? 0);
    },
    read: (r) => {
      const epoch = readEpoch(r);
      const promised = readEpoch(r);
      const leader = r.peerOrZero();
      return { kind: 'reject', epoch, promised, leader: leader === 0 ? null : leader };
    },
  },
  coordinator: {
    code: 0x09,
    write: (w, message) => {
      w.u8(message.lead.kind === 'established' ? 1 : 0);
      if (message.lead.kind === 'established') writeEpoch(w, message.lead.epoch);
      else writeRun(w, message.lead.run);
    },
    read: (r) => {
      const lead = r.flag()
        ? ({ kind: 'established', epoch: readEpoch(r) } as const)
        : ({ kind: 'provisional', run: readRun(r) } as const);
      return { kind: 'coordinator', lead };
    },
  },
  submit: {
    code: 0x0a,
    write: (w, message) => writeMessages(w, message.messages),
    read: (r) => ({ kind: 'submit', messages: readMessages(r) }),
  },
  offer: {
    code: 0x0b,
    write: (w, message) => writeIds(w, message.ids),
    read: (r) => ({ kind: 'offer', ids: readIds(r) }),
  },
  want: {
    code: 0x0c,
    write: (w, message) => writeIds(w, message.ids),
    read: (r) => ({ kind: 'want', ids: readIds(r) }),
  },
  accept: {
    code: 0x0d,
    write: (w, message) => {
      writeEpoch(w, message.epoch);
      w.u53(message.commitIndex);
      writePosition(w, message.prev);
      writeEntries(w, message.prev, message.entries);
    },
    read: (r) => {
      const epoch = readEpoch(r);
      const commitIndex = r.u53();
      const prev = readPosition(r);
      return { kind: 'accept', epoch, prev, entries: readEntries(r, prev), commitIndex };
    },
  },
  ack: {
    code: 0x0e,
    write: (w, message) => {
      writeEpoch(w, message.epoch);
      w.u53(message.seq);
    },
    read: (r) => ({ kind: 'ack', epoch: readEpoch(r), seq: r.u53() }),
  },
  behind: {
    code: 0x0f,
    write: (w, message) => {
      writeEpoch(w, message.epoch);
      writePosition(w, message.last);
      w.u53(message.commitIndex);
    },
    read: (r) => ({
      kind: 'behind',
      epoch: readEpoch(r),
      last: readPosition(r),
      commitIndex: r.u53(),
    }),
  },
  tentative: {
    code: 0x10,
    write: (w, message) => {
      writeRun(w, message.run);
      w.u53(message.from);
      writeMessages(w, message.messages);
    },
    read: (r) => {
      const run = readRun(r);
      const from = r.u53();
      const messages = readMessages(r);
      if (from + messages.length > Number.MAX_SAFE_INTEGER) r.fail('place beyond 2^53');
      return { kind: 'tentative', run, from, messages };
    },
  },
  fetch: {
    code: 0x11,
    write: (w, message) => {
      w.u53(message.request);
      writePosition(w, message.after);
      w.u8(message.epoch === null ? 0 : 1);
      if (message.epoch !== null) writeEpoch(w, message.epoch);
    },
    read: (r) => {
      const request = r.u53();
      const after = readPosition(r);
      return { kind: 'fetch', request, after, epoch: r.flag() ? readEpoch(r) : null };
    },
  },
  entries: {
    code: 0x12,
    write: (w, message) => {
      w.u53(message.request);
      w.u8(message.matched ? 1 : 0);
      w.u53(message.commitIndex);
      writePosition(w, message.prev);
      writeEntries(w, message.prev, message.entries);
    },
    read: (r) => {
      const request = r.u53();
      const matched = r.flag();
      const commitIndex = r.u53();
      const prev = readPosition(r);
      const entries = readEntries(r, prev);
      if (!matched && entries.length > 0) r.fail('entries that do not match');
      return { kind: 'entries', request, matched, prev, entries, commitIndex };
    },
  },
  join: {
    code: 0x13,
    write: (w, message) => writeMember(w, message.member),
    read: (r) => ({ kind: 'join', member: readMember(r) }),
  },
  'join-refused': {
    code: 0x14,
    write: () => {},
    read: () => ({ kind: 'join-refused', code: 'ID_TAKEN' }),
  },
  leave: { code: 0x15, write: () => {}, read: () => ({ kind: 'leave' }) },
  addresses: {
    code: 0x16,
    write: (w, { members, online }) => {
      writeMemberRows(w, members);
      w.u16(online.length);
      for (const id of online) w.peer(id);
    },
    read: (r) => {
      const members = readMemberRows(r);
      const online = Array.from({ length: r.count(r.u16(), 4) }, () => r.peer());
      return { kind: 'addresses', members, online };
    },
  },
};

const READERS = new Map(Object.values(CODECS).map(({ code, read }) => [code, read]));

/** First kind byte of connection-level frames. */
export const CONNECTION_KINDS_FROM = 0xf0;

const shared = new ByteWriter();

/**
 * The payload of one frame, with `headroom` zero bytes in front for the caller's own header. A frame
 * that breaks the rules of the layout (ids, lengths, order of lists) is a bug and is asserted.
 */
export function encodeProtocolFrame(frame: ProtocolFrame, headroom = 0): Uint8Array {
  const { code, write } = CODECS[frame.kind] as Codec<ProtocolFrame>;
  shared.reset(headroom);
  shared.u8(code);
  write(shared, frame);
  return shared.take();
}

/**
 * Decodes one frame's payload, or returns the reason why it is invalid. Trailing fields added by a later version are
 * ignored.
 */
export function decodeProtocolFrame(bytes: Uint8Array): Result<ProtocolFrame, string> {
  const reader = new ByteReader(bytes);
  const kind = reader.u8();
  const read = READERS.get(kind);
  if (read === undefined) return err(bytes.length === 0 ? 'empty frame' : 'unknown kind');
  const message = read(reader);
  return reader.error === null ? ok(message) : err(reader.error);
}

const ESTABLISHED = 0x01;
const LEAVING = 0x02;
const HAS_RUN = 0x04;
const SYNCHRONISING = 0x08;
const HAS_ECHO = 0x10;
const KNOWS_YOU = 0x20;
const PURPOSES = ['report', 'question', 'verdict'] as const;
const NO_SILENCE = 0xffff_ffff;
const U16_MAX = 0xffff;
const U32_MAX = 0xffff_ffff;
const WAIT_CAUSES = [null, 'unstable', 'cut-off', 'new', 'catching-up'] as const;

function writeHeartbeat(w: ByteWriter, message: FrameOf<'heartbeat'>): void {
  const { run, synchronising, echo, testimony } = message;
  w.u8(
    (message.established ? ESTABLISHED : 0) |
      (message.leaving ? LEAVING : 0) |
      (run === null ? 0 : HAS_RUN) |
      (synchronising === null ? 0 : SYNCHRONISING) |
      (echo === null ? 0 : HAS_ECHO) |
      (message.knowsYou ? KNOWS_YOU : 0),
  );
  w.peerOrZero(message.leader ?? 0);
  writeEpoch(w, message.epoch);
  if (run !== null) writeRun(w, run);
  writePosition(w, message.last);
  w.u53(message.commitIndex);
  assert(message.commitHash.length === HASH_BYTES, 'a chain hash has 32 bytes');
  w.bytes(message.commitHash);
  w.u16(message.hears.length);
  let before = 0;
  for (const id of message.hears) {
    assert(id > before, 'heard ids are not ascending');
    w.peer(id);
    before = id;
  }
  if (synchronising !== null) w.u53(synchronising);
  w.f64(message.stamp);
  w.f64(message.intervalMs);
  if (echo !== null) {
    w.f64(echo.stamp);
    w.f64(echo.heldMs);
  }
  w.u8(PURPOSES.indexOf(testimony.purpose));
  w.peerOrZero(testimony.about);
  const { silenceMs } = testimony;
  w.u32(silenceMs === null ? NO_SILENCE : wholeMs(silenceMs, NO_SILENCE - 1));
  w.u32(wholeMs(testimony.deputyIntervalMs));
  writeLinkReport(w, testimony.links);
}

function writeLinkReport(w: ByteWriter, links: LinkReport): void {
  const { writesWithinMs, lateMs, missedMs, lagMs, wait } = links;
  for (const ms of [writesWithinMs, lateMs, missedMs, lagMs]) w.u16(wholeMs(ms, U16_MAX));
  w.u8(WAIT_CAUSES.indexOf(wait?.cause ?? null));
  if (wait?.cause !== 'unstable') return;
  w.u16(Math.min(wait.breaks, U16_MAX));
  w.u32(wholeMs(wait.ms));
}

function wholeMs(ms: number, max: number = U32_MAX): number {
  return Math.min(Math.floor(ms), max);
}

function writeRun(w: ByteWriter, run: ProvisionalRun): void {
  w.peer(run.leader);
  w.u32(run.nonce);
  w.u53(run.counter);
}

function writeIds(w: ByteWriter, ids: readonly string[]): void {
  assert(ids.length > 0, 'no ids in a frame that carries ids');
  w.u32(ids.length);
  for (const id of ids) w.uuid(id);
}

function writeVoterIds(w: ByteWriter, voterSet: VoterIds): void {
  assert(voterSet.length <= VOTERS_MAX, 'too many voters');
  w.u16(voterSet.length);
  let before = 0;
  for (const { id, key } of voterSet) {
    assert(id > before, 'electorate is not ascending');
    w.peer(id);
    w.key(key);
    before = id;
  }
}

function writeLogSummary(w: ByteWriter, view: LogSummary): void {
  writePosition(w, view.last);
  w.u53(view.commitIndex);
  assert(view.voterSets.length <= 2, 'more than two active voter sets');
  w.u8(view.voterSets.length);
  for (const voterSet of view.voterSets) {
    assert(voterSet.length > 0, 'empty list of voters');
    writeVoterIds(w, voterSet);
  }
}

function readHeartbeat(r: ByteReader): FrameOf<'heartbeat'> {
  const flags = r.u8();
  if (flags > 0x3f) r.fail('unknown flags of a heartbeat');
  const leader = r.peerOrZero();
  const epoch = readEpoch(r);
  const run = (flags & HAS_RUN) === 0 ? null : readRun(r);
  const last = readPosition(r);
  const commitIndex = r.u53();
  const commitHash = r.bytes(HASH_BYTES);
  const hears = readHears(r);
  const synchronising = (flags & SYNCHRONISING) === 0 ? null : r.u53();
  const stamp = r.f64();
  const intervalMs = r.f64();
  const echo = (flags & HAS_ECHO) === 0 ? null : { stamp: r.f64(), heldMs: r.f64() };
  return {
    kind: 'heartbeat',
    leader: leader === 0 ? null : leader,
    established: (flags & ESTABLISHED) !== 0,
    epoch,
    run,
    last,
    commitIndex,
    commitHash,
    hears,
    knowsYou: (flags & KNOWS_YOU) !== 0,
    synchronising,
    leaving: (flags & LEAVING) !== 0,
    stamp,
    intervalMs,
    echo,
    testimony: readTestimony(r),
  };
}

function readTestimony(r: ByteReader): Testimony {
  const purpose = PURPOSES[r.u8()];
  if (purpose === undefined) r.fail('unknown purpose of a heartbeat');
  const about = r.peerOrZero();
  const silenceMs = r.u32();
  return {
    purpose: purpose ?? 'report',
    about,
    silenceMs: silenceMs === NO_SILENCE ? null : silenceMs,
    deputyIntervalMs: r.u32(),
    links: readLinkReport(r),
  };
}

function readLinkReport(r: ByteReader): LinkReport {
  const times = { writesWithinMs: r.u16(), lateMs: r.u16(), missedMs: r.u16(), lagMs: r.u16() };
  const cause = WAIT_CAUSES[r.u8()];
  if (cause === undefined) r.fail('unknown cause of a wait');
  if (cause !== 'unstable') return { ...times, wait: cause ? { cause } : null };
  return { ...times, wait: { cause, breaks: r.u16(), ms: r.u32() } };
}

function readHears(r: ByteReader): number[] {
  const count = r.count(r.u16(), 4);
  const hears: number[] = [];
  let before = 0;
  for (let i = 0; i < count; i++) {
    const id = r.peer();
    if (id <= before) r.fail('list is not ascending');
    hears.push(id);
    before = id;
  }
  return hears;
}

/** A peer has no voter set while its log is empty, or just after it has followed a fork. */
function readLogSummary(r: ByteReader): LogSummary {
  const last = readPosition(r);
  const commitIndex = r.u53();
  const count = r.u8();
  if (count > 2) r.fail('more than two active voter sets');
  const voterSets: VoterIds[] = [];
  for (let i = 0; i < count && r.error === null; i++) {
    const voterSet = readVoterIds(r);
    if (voterSet.length === 0) r.fail('empty list of voters');
    voterSets.push(voterSet);
  }
  return { last, commitIndex, voterSets };
}

function readVoterIds(r: ByteReader): VoterIds {
  const count = r.count(r.u16(), 4 + KEY_BYTES);
  const voterSet: Pick<PeerInfo, 'id' | 'key'>[] = [];
  for (let i = 0; i < count; i++) voterSet.push({ id: r.peer(), key: r.key() });
  if (voterSet.length > 0) checkVoterSet(r, voterSet);
  return voterSet;
}

function readRun(r: ByteReader): ProvisionalRun {
  return { leader: r.peer(), nonce: r.u32(), counter: r.u53() };
}

function readIds(r: ByteReader): string[] {
  const count = r.count(r.u32(), UUID_BYTES);
  if (count === 0) r.fail('no ids');
  const ids: string[] = [];
  for (let i = 0; i < count; i++) ids.push(r.uuid());
  return ids;
}
