/** Composes this peer's letters from its log and its pending records. The state machine decides what goes in. */
import { HAS_MAX, WANTS_MAX } from '../../../shared/mailbox/blob-section.ts';
import {
  type SignedCheckpoint,
  checkpointSignedBytes,
  encodeLetter,
  type Letter,
  recordsIn,
} from '../../../shared/mailbox/letter.ts';
import type { LogSegment } from '../../../shared/protocol/wire/log-segment.ts';
import type { PlannerDecision, PlannerInput } from '../../../shared/mailbox/planner.ts';
import {
  ackRangesOf,
  type Selection,
  withRepeats,
} from '../../../shared/mailbox/select-records.ts';
import type { Seq } from '../../../shared/model.ts';
import { type Entry, type Message, POSITION_ZERO } from '../../../shared/protocol/types.ts';
import { groupHash } from '../../../shared/protocol/wire/entry-codec.ts';
import { shortKeyOf } from '../../../shared/short-key.ts';
import type { CheckpointRecord } from '../../../shared/record/mailbox.ts';
import { bytesOfHex } from '../../util/bytes.ts';
import { wallNow } from '../../util/clock.ts';
import { sha256 } from '../keys/identity.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { ReadReceipts } from '../services/read-receipts.ts';
import { envelopeCapacity, paddingOf } from '../sealing/envelope.ts';
import { LETTER_OVERHEAD } from './fragments.ts';
import type { MailStore } from './mail-store.ts';
import type { MailTopology } from './mail-topology.ts';
import { now } from './now.ts';

/** Pause before the next plan, after the store has returned no entries. */
const UNREAD_RETRY_MS = 1_000;

/** See {@link ReplicaSnapshot.trailing}. A sole voter adds one at each start. */
const TRAILING_ENTRIES_MAX = 32;

/** The most bytes of entries in one read. */
const READ_BYTES = 256 * 1024;

export interface LetterComposerDeps extends Pick<
  ServiceParts,
  | 'detachedMessages'
  | 'recovery'
  | 'group'
  | 'history'
  | 'identity'
  | 'missingRecords'
  | 'network'
  | 'runner'
  | 'store'
> {
  readonly readReceipts: Pick<ReadReceipts, 'own'>;
  readonly topology: MailTopology;
  readonly mailStore: MailStore;
}

/** A consistent, durable view of the replica. */
export interface ReplicaSnapshot {
  readonly commit: Seq;
  /** The messages that are not final, in author order. */
  readonly pending: readonly Message[];
  /** Entries that are no reason to post, but go with a letter that has no others: its checkpoint is useless without them. */
  readonly trailing: readonly Entry[];
  /** A receipt-only letter. Its timestamp and refill flag come from `MailMachine.begin`. */
  readonly blank: Letter;
}

export class LetterComposer {
  readonly #deps: LetterComposerDeps;

  constructor(deps: LetterComposerDeps) {
    this.#deps = deps;
  }

  /** Resolves once everything in the snapshot is durable: no peer may learn of a message that a crash could undo (V2). Null if there is nothing to post from. */
  async snapshot(): Promise<ReplicaSnapshot | null> {
    const { detachedMessages, group, history, mailStore, network, readReceipts, runner, topology } =
      this.#deps;
    const log = history.snapshot();
    const current = group.knownGroup;
    if (log === null || current === null || this.#deps.recovery.differs) return null;
    const { commit, hash, promised, uncommitted: pending } = log;
    const coveredTo = Math.max(commit, mailStore.data.coveredTo);
    const ackRanges = ackRangesOf(pending, detachedMessages.all(), coveredTo > commit);
    const receipt = {
      commit,
      promised,
      coveredTo,
      ackRanges,
      wantsRefill: false,
      readTo: readReceipts.own.seq,
    };
    const { pending: pendingReads, topics: topicReads } = readReceipts.own;
    const blank: Letter = {
      groupId: current.id,
      sender: network.member,
      sentAt: wallNow(),
      receipt,
      recipients: topology.devices.map(({ member }) => shortKeyOf(member.key)),
      checkpoints: this.checkpointsAt(
        current.id,
        hash === undefined ? null : { seq: commit, hash },
      ),
      segment: null,
      messages: [],
      fork: current.roots.fork === null ? new Uint8Array(0) : current.forkEvidence.encode(),
      welcome: null,
      ...(pendingReads && { pendingReads }),
      protocol: group.protocol,
      ...(topicReads && { topicReads }),
    };
    const { areRightsUnknown } = this.#deps.missingRecords;
    const trailing = areRightsUnknown ? [] : history.trailingEntries().slice(-TRAILING_ENTRIES_MAX);
    await Promise.all([runner.whenDurable(), detachedMessages.flush()]);
    return { commit, pending, trailing, blank };
  }

  /** The stored checkpoints of other voters, and this peer's own for `claim` if it is or was a voter. */
  checkpointsAt(groupId: Uint8Array, claim: CheckpointRecord | null): readonly SignedCheckpoint[] {
    const { group, identity, mailStore, runner } = this.#deps;
    const { blobs, checkpoint } = mailStore.data;
    const forwarded = [
      blobs.checkpoint?.seq === checkpoint?.seq ? null : blobs.checkpoint,
      checkpoint,
    ]
      .filter((stored) => stored !== null)
      .map((stored) => ({
        ...stored,
        hash: bytesOfHex(stored.hash),
        signature: bytesOfHex(stored.signature),
      }));
    if (claim === null || !runner.wasEverVoter(group.self)) return forwarded;
    const { hash, seq } = claim;
    return [
      ...forwarded,
      {
        by: group.self,
        seq,
        hash,
        signature: identity.sign(checkpointSignedBytes(groupId, claim)),
      },
    ];
  }

  /** Asks the state machine what to post, and reads the entries that it requests. */
  async decide(
    { blank, commit, pending }: ReplicaSnapshot,
    plannerInput: Pick<PlannerInput, 'hasBlobNews' | 'isFlushing' | 'relays' | 'claimUrgency'>,
  ): Promise<PlannerDecision> {
    const { detachedMessages, topology, mailStore, store } = this.#deps;
    const ackRanges = (
      pending.length === 0 && mailStore.data.returnedAt === 0 ? [] : topology.absent
    )
      .flatMap(({ member }) => mailStore.data.members[member.key]?.ackRanges ?? [])
      .flatMap(({ first, last }) => [last, first ?? last]);
    const committed = new Set(
      ackRanges.length === 0 ? [] : await store.findIds([...new Set(ackRanges)]),
    );
    const overhead =
      LETTER_OVERHEAD +
      encodeLetter(blank).length +
      SEGMENT_OVERHEAD +
      (topology.fileServers.length > 0 ? BLOB_LISTS_BYTES : 0) +
      PUSH_BYTES_EACH * blank.recipients.length;
    const { hasQuorum, isPoster, mailGroup } = topology;
    mailStore.machine.onGroup({ ...mailGroup, commit });
    const planning = mailStore.machine.plan({
      ...plannerInput,
      now: now(),
      pending,
      committed,
      hasQuorum,
      isPoster,
      canWelcome: commit > 0 && commit >= mailStore.data.coveredTo,
      readTo: blank.receipt.readTo,
      owesKey: !mailStore.weeklyKeys.current.isAnnounced,
      isWithholding: this.#deps.missingRecords.areRightsUnknown,
      detached: new Set(detachedMessages.all().map(({ id }) => id)),
      roomBytes: envelopeCapacity(blank.recipients.length + 1) - overhead,
    });
    let step = planning.next([]);
    while (step.done !== true) {
      const read = await store.readEntries({ from: step.value, to: commit, bytesMax: READ_BYTES });
      // The store has closed or failed, which ends the peer.
      if (read.length === 0) return { kind: 'wait', until: now().monotonic + UNREAD_RETRY_MS };
      step = planning.next(read);
    }
    return step.value;
  }

  /** Consecutive committed entries with their predecessor's hash. Null if there are none, or the store is closed. */
  async segmentOf(entries: readonly Entry[]): Promise<LogSegment | null> {
    const { group, store } = this.#deps;
    const [first] = entries;
    if (first === undefined || group.knownGroup === null) return null;
    if (first.seq === 1)
      return { prev: POSITION_ZERO, prevHash: groupHash(sha256, group.knownGroup.origin), entries };
    const [before] = await store.readEntries({
      from: first.seq - 1,
      to: first.seq - 1,
      bytesMax: 1,
    });
    if (before === undefined) return null;
    return { prev: { epoch: before.epoch, seq: before.seq }, prevHash: before.hash, entries };
  }

  /** Adds consecutive committed entries, and a checkpoint for the last one. */
  async withEntries(letter: Letter, entries: readonly Entry[]): Promise<Letter> {
    const segment = await this.segmentOf(entries);
    const last = entries.at(-1);
    if (segment === null || last === undefined) return letter;
    const newCheckpoints = this.checkpointsAt(letter.groupId, last).filter(
      ({ by, seq }) =>
        !letter.checkpoints.some((carried) => carried.by === by && carried.seq === seq),
    );
    return { ...letter, segment, checkpoints: [...letter.checkpoints, ...newCheckpoints] };
  }

  /** Fills the padding of a letter's envelope with repeats. The letter has its `due` records, and lacks only its push claim. */
  async fillPadding(letter: Letter, due: Selection): Promise<Letter> {
    const bytes = LETTER_OVERHEAD + encodeLetter(letter).length;
    const recipients = letter.recipients.length;
    if (bytes > envelopeCapacity(recipients)) return letter;
    const claimBytes = SHORT_ID_BYTES * (recipients + recordsIn(letter).length);
    const mayAddSegment = due.entries.length === 0 && due.among.entries.length > 0;
    const spareBytes =
      paddingOf(bytes, recipients) - claimBytes - (mayAddSegment ? SEGMENT_OVERHEAD : 0);
    const { entries, messages } = withRepeats(due, spareBytes);
    const filled = { ...letter, messages: [...new Set([...messages, ...letter.messages])] };
    const isLonger = entries.length > (letter.segment?.entries.length ?? 0);
    return isLonger ? this.withEntries(filled, entries) : filled;
  }
}

/** A segment's position and hash, its checkpoint, and the counts. */
const SEGMENT_OVERHEAD = 272;
const SHORT_ID_BYTES = 4;
/** Bytes per device in a push section, which may list the device in `pushedTo` and its subscription in `held`. */
const PUSH_BYTES_EACH = 2 * SHORT_ID_BYTES;
const BLOB_LISTS_BYTES = SHORT_ID_BYTES * (HAS_MAX + WANTS_MAX);
