/**
 * A Byzantine peer. Its host runs a normal replica, so other peers connect to it, and it also injects frames of every
 * kind: mutated, replayed and fabricated. All of them pass the recipient's decoder. It receives no votes, so it never
 * wins an election.
 */
import { type PeerInfo, PEER_ID_MAX } from '../model.ts';
import type { LogSummary, ProtocolFrame, ProvisionalRun } from '../protocol/frames.ts';
import type { Inspection } from '../protocol/ready.ts';
import {
  type Entry,
  type Epoch,
  type Message,
  type MessageId,
  type PeerId,
  type Position,
  type Seq,
  bytesEqual,
  compareEpochs,
  messageOf,
} from '../protocol/types.ts';
import { decodeProtocolFrame, encodeProtocolFrame, encodeVoters } from '../protocol/wire/codec.ts';
import type { Random } from '../util/random.ts';
import { cheapChainHash } from './cheap-hash.ts';
import type { RefusalReason } from './host.ts';

type Kind = ProtocolFrame['kind'];

/** Frames remembered per kind, for replay. */
const REMEMBERED = 16;

/** Refusal reasons that do not stop a voter. */
const HARMLESS_REASONS = ['REMOVED', 'DIVERGED', 'CROWDED', 'ID_TAKEN', 'ID_CLASH'] as const;

/**
 * Refusal reasons that stop a peer that trusts the sender. Voters are trusted, because one may be alone in knowing that
 * a folder is an old copy. A Byzantine voter can therefore stop other peers; the protocol does not tolerate that.
 */
const FATAL_REASONS = ['ROLLED_BACK', 'ID_IN_USE'] as const;

const chainHash = cheapChainHash(32);

/** What the Byzantine peer knows when it fabricates a frame. */
interface Knowledge {
  readonly self: PeerInfo;
  readonly inspection: Inspection;
  readonly isVoter: boolean;
  /** The ids of all other peers. */
  readonly ids: readonly PeerId[];
  /** Another peer's commit index. */
  readonly finalAt: (id: PeerId) => Seq;
}

interface ReceivedFrame {
  readonly from: PeerId;
  readonly message: ProtocolFrame;
}

/** The kinds of reply to each kind of frame. */
const REPLY_KINDS: { readonly [K in Kind]?: readonly Kind[] } = {
  election: ['answer', 'support', 'refuse'],
  prepare: ['promise', 'reject'],
  coordinator: ['reject', 'submit'],
  accept: ['ack', 'behind', 'reject'],
  fetch: ['entries'],
  offer: ['want'],
  want: ['submit', 'tentative'],
  join: ['join-refused'],
};

/** Generates one Byzantine peer's frames from those that it has observed. */
export class ByzantinePeer {
  readonly #seen = new Map<Kind, ProtocolFrame[]>();
  /** The latest request received. */
  #request: ReceivedFrame | null = null;
  /** The latest unanswered FETCH. */
  #fetch: ReceivedFrame | null = null;
  /** The seq at which this peer last claimed to have forked the group. */
  claimedForkSeq: Seq = 1;

  hear(request: ReceivedFrame): void {
    this.track(request.message);
    if (request.message.kind in REPLY_KINDS) this.#request = request;
    if (request.message.kind === 'fetch') this.#fetch = request;
  }

  /** Remembers a frame that was received, or honestly sent, for later mutation or replay. */
  track(message: ProtocolFrame): void {
    const seen = this.#seen.get(message.kind) ?? [];
    this.#seen.set(message.kind, seen);
    seen.push(message);
    if (seen.length > REMEMBERED) seen.shift();
  }

  /** The next frame to inject and its recipient; often a reply to the latest request. */
  nextFrame(random: Random, knowledge: Knowledge): { to: PeerId; frame: Uint8Array } {
    const fetch = this.#fetch;
    this.#fetch = null;
    for (;;) {
      const request = fetch ?? (random.chance(0.5) ? this.#request : null);
      const answers = request === null ? undefined : REPLY_KINDS[request.message.kind];
      const kind = random.pick(answers ?? KINDS);
      const fuzzer = new FieldFuzzer(random, knowledge, request?.message ?? null);
      const message = this.#fabricate(kind, random, fuzzer);
      const to = request?.from ?? random.pick(knowledge.ids);
      const frame = isBeyondLimits(message, to, knowledge) ? null : encodeIfValid(message);
      if (frame !== null) return { to, frame };
    }
  }

  /** Picks a false reason for refusing a peer. */
  nextRefusal(random: Random, { isVoter }: Knowledge): RefusalReason {
    return random.pick(isVoter || random.chance(0.5) ? HARMLESS_REASONS : FATAL_REASONS);
  }

  /** A frame that keeps all, most or none of the fields of a real one. */
  #fabricate(kind: Kind, random: Random, fuzzer: FieldFuzzer): ProtocolFrame {
    const invented = GENERATORS[kind](fuzzer);
    const seen = this.#seen.get(kind);
    // The requester awaits these entries, and would ignore a replayed reply.
    if (seen === undefined || kind === 'entries') return invented;
    const realFields = new Map(Object.entries(random.pick(seen)));
    const share = random.pick([0, 0.5, 0.8, 1]);
    // Entries are only meaningful together with their `prev` position.
    const keepsEntries = random.chance(share);
    const fields = Object.entries(invented).map(([name, value]) => {
      const keeps = name === 'prev' || name === 'entries' ? keepsEntries : random.chance(share);
      return [name, keeps ? realFields.get(name) : value] as const;
    });
    return Object.fromEntries(fields) as unknown as ProtocolFrame;
  }
}

/**
 * True for lies that the protocol does not tolerate. Counted votes must be honest, because two quorums may share only
 * this voter. So must the history and commit index that a voter serves, because other peers adopt them; it may serve a
 * different history only where the recipient's is final. A member can also lead, and then decides what is final.
 * Everything else may be a lie.
 */
function isBeyondLimits(
  message: ProtocolFrame,
  to: PeerId,
  { finalAt, isVoter, inspection, self }: Knowledge,
): boolean {
  // The holder of an old invite is not trusted, so it may send anything.
  if (!isVoter) return false;
  switch (message.kind) {
    case 'promise':
      return true;
    case 'ack':
      // Acknowledging final entries is harmless, except to a replaced leader that may have other entries there.
      return (
        message.seq > inspection.commitIndex ||
        compareEpochs(message.epoch, inspection.last.epoch) < 0
      );
    case 'entries':
      return (
        message.commitIndex > inspection.commitIndex ||
        !message.entries.every((entry) => entry.seq <= finalAt(to) || isInLog(inspection, entry))
      );
    case 'accept':
      return message.epoch.leader === self.id;
    case 'heartbeat': {
      const leads = message.established && message.leader === self.id;
      return (
        leads ||
        (message.commitIndex > inspection.commitIndex &&
          inspection.entryAt(message.commitIndex) !== undefined)
      );
    }
    default:
      return false;
  }
}

function isInLog(inspection: Inspection, { seq, hash }: Entry): boolean {
  const own = inspection.entryAt(seq);
  return own !== undefined && bytesEqual(own.hash, hash);
}

/** Encodes a frame; null if the decoder would reject it. */
function encodeIfValid(message: ProtocolFrame): Uint8Array | null {
  try {
    const frame = encodeProtocolFrame(message);
    return decodeProtocolFrame(frame).ok ? frame : null;
  } catch {
    return null;
  }
}

const GENERATORS: {
  readonly [K in Kind]: (fuzzer: FieldFuzzer) => Extract<ProtocolFrame, { kind: K }>;
} = {
  heartbeat: (f) => ({
    kind: 'heartbeat',
    leader: f.random.chance(0.2) ? null : f.id(),
    established: f.random.chance(0.5),
    epoch: f.epoch(),
    run: f.random.chance(0.5) ? null : f.run(),
    last: f.position(),
    ...f.commitAndHash(),
    hears: f.random.chance(0.3) ? [] : f.subsetOf(f.knowledge.ids),
    knowsYou: f.random.chance(0.5),
    synchronising: f.random.chance(0.6) ? null : f.seq(),
    leaving: f.random.chance(0.2),
    stamp: f.time(),
    intervalMs: f.time(),
    echo: f.random.chance(0.3) ? null : { stamp: f.time(), heldMs: f.time() },
    testimony: {
      purpose: f.random.pick(['report', 'question', 'verdict'] as const),
      about: f.random.pick(f.knowledge.ids),
      silenceMs: f.random.pick([null, 0, 1e9]),
      deputyIntervalMs: f.random.pick([0, 250, 1e9]),
      links: {
        writesWithinMs: f.random.pick([0, 250, 65_535]),
        lateMs: f.random.pick([0, 65_535]),
        missedMs: f.random.pick([0, 65_535]),
        lagMs: 0,
        wait: null,
      },
    },
  }),
  election: (f) => ({ kind: 'election', round: f.seq(), last: f.position(), voterSet: f.voters() }),
  answer: (f) => ({ kind: 'answer', round: f.round() }),
  support: (f) => ({ kind: 'support', round: f.round(), ...f.logSummary() }),
  refuse: (f) => ({ kind: 'refuse', round: f.round(), leader: f.id() }),
  prepare: (f) => ({ kind: 'prepare', epoch: f.epoch() }),
  promise: (f) => ({ kind: 'promise', epoch: f.epoch(), ...f.logSummary() }),
  reject: (f) => ({
    kind: 'reject',
    epoch: f.epoch(),
    promised: f.epoch(),
    leader: f.random.chance(0.5) ? null : f.id(),
  }),
  coordinator: (f) => ({
    kind: 'coordinator',
    lead: f.random.chance(0.5)
      ? { kind: 'established', epoch: f.epoch() }
      : { kind: 'provisional', run: f.run() },
  }),
  submit: (f) => ({ kind: 'submit', messages: f.messages() }),
  offer: (f) => ({ kind: 'offer', ids: f.messageIds() }),
  want: (f) => ({ kind: 'want', ids: f.messageIds() }),
  accept: (f) => ({ kind: 'accept', epoch: f.epoch(), ...f.batch(), commitIndex: f.seq() }),
  ack: (f) => ({ kind: 'ack', epoch: f.epoch(), seq: f.seq() }),
  behind: (f) => ({ kind: 'behind', epoch: f.epoch(), last: f.position(), commitIndex: f.seq() }),
  tentative: (f) => ({ kind: 'tentative', run: f.run(), from: f.seq(), messages: f.messages() }),
  fetch: (f) => ({
    kind: 'fetch',
    request: f.round(),
    after: f.position(),
    epoch: f.random.chance(0.5) ? null : f.epoch(),
  }),
  entries: (f) => ({
    kind: 'entries',
    request: f.round(),
    matched: f.random.chance(0.8),
    ...f.batch(),
    commitIndex: f.seq(),
  }),
  join: (f) => ({ kind: 'join', member: f.member() }),
  'join-refused': () => ({ kind: 'join-refused', code: 'ID_TAKEN' }),
  leave: () => ({ kind: 'leave' }),
  addresses: (f) => ({
    kind: 'addresses',
    members: f.subsetOf([f.member(), f.member(), f.member()]),
    online: [],
  }),
};

const KINDS = Object.keys(GENERATORS) as Kind[];

/** Fuzzer for frame fields: mostly near the true values, sometimes far off. */
class FieldFuzzer {
  readonly random: Random;
  readonly knowledge: Knowledge;
  /** The request being answered, if any. */
  readonly #request: ProtocolFrame | null;

  constructor(random: Random, knowledge: Knowledge, request: ProtocolFrame | null) {
    this.random = random;
    this.knowledge = knowledge;
    this.#request = request;
  }

  subsetOf<T>(list: readonly T[]): T[] {
    return list.filter(() => this.random.chance(0.6));
  }

  id(): PeerId {
    const { self, ids } = this.knowledge;
    return this.random.pick([self.id, self.id, ...ids, 1, PEER_ID_MAX]);
  }

  epoch(): Epoch {
    const { promised, last } = this.knowledge.inspection;
    const { random } = this;
    const request = this.#request;
    const isAsked = request?.kind === 'prepare' || request?.kind === 'accept';
    if (isAsked && random.chance(0.7)) return request.epoch;
    const { number } = random.pick([promised, last.epoch]);
    const leader = random.pick([promised.leader, this.id()]);
    const far = random.chance(0.1);
    return { number: Math.max(0, number + random.pick(far ? FAR : NEAR)), leader };
  }

  seq(): Seq {
    const { inspection } = this.knowledge;
    const { random } = this;
    // Occasionally pick any earlier seq, so that the claimed log ends or diverges within the final entries.
    const from = random.pick([inspection.commitIndex, inspection.last.seq]);
    if (random.chance(0.05)) return random.below(from + 1);
    return Math.max(0, from + random.pick(random.chance(0.1) ? FAR : NEAR));
  }

  /** The round or request number of the request being answered. */
  round(): number {
    const request = this.#request;
    if (request?.kind === 'election') return request.round;
    return request?.kind === 'fetch' ? request.request : this.random.between(0, 30);
  }

  time(): number {
    return this.random.pick([0, 1, 60, 200, 1e6, 8.64e15, 1e300, Infinity, -1, Number.NaN]);
  }

  run(): ProvisionalRun {
    return { leader: this.id(), nonce: this.random.uint32(), counter: this.random.below(5) };
  }

  hash(seq: Seq): Uint8Array {
    const own = this.knowledge.inspection.entryAt(seq)?.hash;
    return own !== undefined && this.random.chance(0.6)
      ? own
      : Uint8Array.from({ length: 32 }, () => this.random.below(256));
  }

  commitAndHash(): { readonly commitIndex: Seq; readonly commitHash: Uint8Array } {
    const commitIndex = this.seq();
    return { commitIndex, commitHash: this.hash(commitIndex) };
  }

  position(): Position {
    const seq = this.seq();
    const own = this.knowledge.inspection.entryAt(seq)?.epoch;
    return { seq, epoch: own !== undefined && this.random.chance(0.7) ? own : this.epoch() };
  }

  member(): PeerInfo {
    const { random } = this;
    const { self, inspection } = this.knowledge;
    const known = inspection.voterSets.at(-1)?.voters ?? [];
    const { key } = random.pick([self, ...known]);
    const other = random.pick([self, ...known]);
    return random.chance(0.5) ? { ...other, id: this.id() } : { ...other, key };
  }

  voters(): readonly PeerInfo[] {
    const { self, inspection } = this.knowledge;
    const voterSet = this.subsetOf([...(inspection.voterSets.at(-1)?.voters ?? []), this.member()]);
    const byId = new Map(
      (voterSet.length === 0 ? [self] : voterSet).map((voter) => [voter.id, voter]),
    );
    return [...byId.values()].sort((a, b) => a.id - b.id);
  }

  logSummary(): LogSummary {
    const voterSets = this.random.chance(0.7) ? [this.voters()] : [this.voters(), this.voters()];
    return { last: this.position(), commitIndex: this.seq(), voterSets };
  }

  #newId(): MessageId {
    return `018bcfe5-6800-7000-9000-${this.random.uint32().toString(16).padStart(12, '0')}`;
  }

  messageId(): MessageId {
    const { inspection } = this.knowledge;
    const { random } = this;
    const own = inspection.entryAt(inspection.last.seq - random.below(5))?.id;
    const invented = this.#newId();
    const [first = invented, second = invented] = inspection.pending;
    return random.pick([own ?? invented, first, second, invented]);
  }

  messageIds(): readonly MessageId[] {
    return Array.from({ length: this.random.between(1, 4) }, () => this.messageId());
  }

  /** Another author's message unchanged, or an own message with arbitrary content. */
  message(): Message {
    const { random } = this;
    const { self, inspection } = this.knowledge;
    const id = this.messageId();
    const seen = inspection.pendingMessage(id) ?? this.#messageInLog(id);
    if (seen !== undefined && random.chance(0.7)) return seen;
    return {
      id: this.#newId(),
      author: self.key,
      after: random.chance(0.3) ? null : this.messageId(),
      sentAt: random.pick([0, 1_700_000_000_000, Number.MAX_SAFE_INTEGER]),
      body: new Uint8Array(random.below(8)),
    };
  }

  #messageInLog(id: MessageId): Message | undefined {
    const { inspection } = this.knowledge;
    for (let seq = inspection.last.seq; seq > inspection.last.seq - 5; seq--) {
      const entry = inspection.entryAt(seq);
      if (entry?.kind === 'message' && entry.id === id) return messageOf(entry);
    }
    return undefined;
  }

  messages(): readonly Message[] {
    return Array.from({ length: this.random.between(1, 3) }, () => this.message());
  }

  /** Entries from this peer's log followed by forged ones, with a valid hash chain. */
  batch(): { readonly prev: Position; readonly entries: readonly Entry[] } {
    const { inspection } = this.knowledge;
    const { random } = this;
    const request = this.#request;
    const from = request?.kind === 'fetch' ? request.after.seq : inspection.last.seq;
    // Possibly start before the requested position, so that the rest would overwrite existing entries.
    const earlier = request?.kind === 'fetch' && random.chance(0.5) ? 0 : random.below(6);
    const before = inspection.entryAt(Math.max(1, from - earlier));
    if (before === undefined) return { prev: this.position(), entries: [] };
    const entries: Entry[] = [];
    let previous = before;
    const countMax = earlier > 0 ? earlier : 3;
    for (let count = random.below(countMax + 1); count > 0; count--) {
      const own = inspection.entryAt(previous.seq + 1);
      const canUseRealEntry = own !== undefined && previous === inspection.entryAt(previous.seq);
      previous = canUseRealEntry && random.chance(0.7) ? own : this.#entryAfter(previous);
      entries.push(previous);
    }
    return { prev: { seq: before.seq, epoch: before.epoch }, entries };
  }

  #entryAfter({ seq, epoch, hash }: Entry): Entry {
    const { random } = this;
    const kind = random.pick(['message', 'message', 'voters', 'leader'] as const);
    const message = this.message();
    const bodies = { message: message.body, leader: new Uint8Array(0) };
    const body = kind === 'voters' ? encodeVoters(this.voters()) : bodies[kind];
    const next = random.chance(0.5) ? epoch : this.epoch();
    const unhashed = { ...message, seq: seq + 1, epoch: next, kind, body };
    return { ...unhashed, hash: chainHash(hash, unhashed) };
  }
}

/** Offsets from a true value. */
const NEAR = [-3, -1, 0, 0, 0, 1, 1, 2, 5];
const FAR = [-1_000_000, 1_000, 1_000_000, 2 ** 32 - 2, 2 ** 48 - 100];
