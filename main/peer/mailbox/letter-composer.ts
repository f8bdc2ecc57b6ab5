/** Composes this peer's letters from its log and its pending records. plan.ts decides what goes in. */
import type { MailDevice } from '../../../shared/mailbox/directory.ts';
import {
  type SignedCheckpoint,
  checkpointSignedBytes,
  encodeLetter,
  type Letter,
  recipientOf,
} from '../../../shared/mailbox/letter.ts';
import {
  entryUrgency,
  firstWantedSeq,
  headsOf,
  isDue,
  type PlanInput,
  planMessages,
  type Planned,
  REFILL_ENTRIES_MAX,
  selectMail,
} from '../../../shared/mailbox/plan.ts';
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import { type Entry, type Message, POSITION_ZERO } from '../../../shared/protocol/types.ts';
import { groupHash } from '../../../shared/protocol/wire/entry-codec.ts';
import { deletionTargetOf } from '../../../shared/record/device-deletion.ts';
import { erase } from '../../../shared/record/erasure.ts';
import type { CommitClaim } from '../../../shared/record/mailbox.ts';
import { deletedBy } from '../../../shared/record/record.ts';
import { bytesOfHex } from '../bytes.ts';
import { wallNow } from '../clock.ts';
import { type Identity, sha256 } from '../keys/identity.ts';
import { uncommittedOf } from '../node/history.ts';
import type { GroupState } from '../node/membership/group-state.ts';
import type { DetachedMessages } from '../node/recent/detached-messages.ts';
import type { CoreRunner } from '../node/runtime/core-runner.ts';
import type { PeerNetwork } from '../node/runtime/network.ts';
import type { LogStore } from '../storage/log-store.ts';
import { envelopeCapacity } from './envelope.ts';
import { LETTER_OVERHEAD } from './fragments.ts';
import type { MailRoster } from './mail-roster.ts';
import type { MailStore } from './mail-store.ts';

/** Refills take at most this many bytes a day. */
const REFILL_BYTES_A_DAY = 256 * 1024;
const DAY_MS = 86_400_000;
/** Repeats of unacknowledged records fill an envelope up to this size. */
const FILLED_ENVELOPE_BYTES = 8 * 1024;
/** The most bytes of entries that one plan reads. */
const READ_BYTES = 1024 * 1024;
/** Entries before the first due one that are read as candidates for repeats. */
const REPEATS_MAX = 64;

export interface LetterComposerDeps {
  readonly core: CoreRunner;
  readonly detached: Pick<DetachedMessages, 'all' | 'flush'>;
  readonly group: GroupState;
  readonly identity: Identity;
  readonly network: Pick<PeerNetwork, 'member'>;
  /** The user's read mark; 0 if it is private. */
  readonly readTo: () => Seq;
  readonly roster: MailRoster;
  readonly state: MailStore;
  readonly store: Pick<LogStore, 'findIds' | 'readEntries'>;
}

/** A consistent, durable view of the replica. */
export interface ReplicaSnapshot {
  readonly commit: Seq;
  /** The messages that are not final, in author order. */
  readonly pending: readonly Message[];
  /** A letter with this peer's receipt, and nothing else. */
  readonly blank: Letter;
}

export interface ComposedLetter {
  readonly letter: Letter;
  readonly refillBytes: number;
}

export class LetterComposer {
  readonly #deps: LetterComposerDeps;

  constructor(deps: LetterComposerDeps) {
    this.#deps = deps;
  }

  /** Resolves once everything in the snapshot is durable: no peer may learn of a message that a crash could undo (V2). */
  async snapshot(): Promise<ReplicaSnapshot | null> {
    const { core, detached, group, network, readTo, roster, state } = this.#deps;
    const [log, current] = [core.replica?.inspect(), group.current];
    if (log === undefined || current === null) return null;
    const { commitIndex: commit, durablePromised: promised } = log;
    const pending = withoutDeletedContent(uncommittedOf(log), detached.all(), group);
    const seen = Math.max(commit, state.data.seen);
    const heads = headsOf(pending, detached.all(), seen > commit);
    const receipt = {
      commit,
      promised,
      seen,
      heads,
      wantsRefill: state.data.receipt === 'refill',
      readTo: readTo(),
    };
    const hash = log.entryAt(commit)?.hash;
    const blank: Letter = {
      ...{ group: current.id, sender: network.member, sentAt: wallNow(), receipt },
      recipients: roster.devices.map(({ member }) => recipientOf(member.key)),
      checkpoints: this.checkpointsAt(
        current.id,
        hash === undefined ? null : { seq: commit, hash },
      ),
      ...{ run: null, messages: [], fork: this.#forkEvidence(), welcome: null },
    };
    await Promise.all([core.durable(), detached.flush()]);
    return { commit, pending, blank };
  }

  /** The newest checkpoint of another voter, and this peer's own for `claim` if it is or was a voter. */
  checkpointsAt(groupId: Uint8Array, claim: CommitClaim | null): readonly SignedCheckpoint[] {
    const { core, group, identity, state } = this.#deps;
    const stored = state.data.checkpoint;
    const forwarded =
      stored === null
        ? []
        : [{ ...stored, hash: bytesOfHex(stored.hash), signature: bytesOfHex(stored.signature) }];
    if (claim === null || !core.isBound(group.self)) return forwarded;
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

  /** Sent until every device has written under the fork's id. */
  #forkEvidence(): Uint8Array {
    const { group, roster, state } = this.#deps;
    const isUnheard = ({ member }: MailDevice): boolean =>
      (state.data.members[member.key]?.letterAt ?? 0) === 0;
    const isNeeded = group.forks.length > 0 && roster.others.some(isUnheard);
    return (isNeeded ? group.admission?.forkEvidence() : undefined) ?? new Uint8Array(0);
  }

  /** The next letter with entries or records; null if no absent member is due any. */
  async compose({ blank, commit, pending }: ReplicaSnapshot): Promise<ComposedLetter | null> {
    const { roster, state, store } = this.#deps;
    const readers = roster.absent.map(({ member, seq }) => state.member(member.key, seq ?? commit));
    const now = wallNow();
    const { bytes, day } = state.data.refill;
    const mayRefill = day !== Math.floor(now / DAY_MS) || bytes < REFILL_BYTES_A_DAY;
    const input = { now, readers, posted: state.data.posted, mayRefill };
    this.#prunePosted(pending, firstWantedSeq(input, commit));
    if (readers.length === 0) return null;
    const heads =
      pending.length === 0
        ? []
        : readers
            .flatMap((reader) => reader.heads)
            .flatMap(({ first, last }) => [last, first ?? last]);
    const committed = new Set(heads.length === 0 ? [] : await store.findIds([...new Set(heads)]));
    const messages = planMessages(input, pending, committed);
    const entries = await this.#planEntries(input, commit);
    const overhead = LETTER_OVERHEAD + encodeLetter(blank).length + RUN_OVERHEAD;
    const room = (size?: number): number =>
      envelopeCapacity(blank.recipients.length + 1, size) - overhead;
    const selection = selectMail(entries, messages, {
      bytes: room(),
      fillBytes: room(FILLED_ENVELOPE_BYTES),
    });
    if (selection === null) return null;
    const letter = await this.withEntries(
      { ...blank, messages: selection.messages },
      selection.entries,
    );
    return { letter, refillBytes: selection.refillBytes };
  }

  /** Adds consecutive committed entries, and a checkpoint for the last one. */
  async withEntries(letter: Letter, entries: readonly Entry[]): Promise<Letter> {
    const { group, store } = this.#deps;
    const [first, last] = [entries[0], entries.at(-1)];
    if (first === undefined || last === undefined || group.current === null) return letter;
    const [before] =
      first.seq === 1
        ? []
        : await store.readEntries({ from: first.seq - 1, to: first.seq - 1, bytesMax: 1 });
    if (first.seq > 1 && before === undefined) return letter;
    const prev = before === undefined ? POSITION_ZERO : { epoch: before.epoch, seq: before.seq };
    const run = {
      prev,
      prevHash: before?.hash ?? groupHash(sha256, group.current.origin),
      entries,
    };
    const own = this.checkpointsAt(letter.group, last).filter(
      ({ by, seq }) => !letter.checkpoints.some((one) => one.by === by && one.seq === seq),
    );
    return { ...letter, run, checkpoints: [...letter.checkpoints, ...own] };
  }

  /** Reads the entries around the first fresh one, or else around the first due one. */
  async #planEntries(input: PlanInput, commit: Seq): Promise<readonly Planned<Entry>[]> {
    const first = firstWantedSeq(input, commit);
    const urgencies = Array.from({ length: commit + 1 - first }, (_, i) =>
      entryUrgency(input, commit, first + i),
    );
    const starts = [
      urgencies.indexOf('fresh'),
      urgencies.findIndex((urgency) => isDue({ urgency })),
    ].filter((index) => index >= 0);
    let planned: readonly Planned<Entry>[] = [];
    for (const index of urgencies.length === 0 ? [] : new Set([...starts, urgencies.length - 1])) {
      planned = await this.#readFrom(
        input,
        commit,
        Math.max(first, first + index - REPEATS_MAX),
        first + index,
      );
      if (planned.some((one) => isDue(one) && one.item.kind === 'message')) break;
    }
    return planned;
  }

  async #readFrom(
    input: PlanInput,
    commit: Seq,
    from: Seq,
    needed: Seq,
  ): Promise<readonly Planned<Entry>[]> {
    const { state, store } = this.#deps;
    let entries = await store.readEntries({ from, to: commit, bytesMax: READ_BYTES });
    if (from + entries.length <= needed)
      entries = await store.readEntries({ from: needed, to: commit, bytesMax: READ_BYTES });
    return entries.map((item) => {
      const urgency = entryUrgency(input, commit, item.seq, item.sentAt);
      // An entry that is too old to be posted again must not hide the due ones behind it from the next plan.
      if (urgency === 'repeat' && entryUrgency(input, commit, item.seq) === 'repost')
        state.data.posted.set(item.seq, input.now);
      return { item, urgency };
    });
  }

  #prunePosted(pending: readonly Message[], firstSeq: Seq): void {
    const { posted } = this.#deps.state.data;
    const ids = new Set(pending.map(({ id }) => id));
    const isKept = (item: MessageId | Seq): boolean =>
      typeof item === 'number' ? item >= firstSeq - REFILL_ENTRIES_MAX / 10 : ids.has(item);
    for (const item of posted.keys()) if (!isKept(item)) posted.delete(item);
  }

  chargeRefill(bytes: number): void {
    const { data } = this.#deps.state;
    const day = Math.floor(wallNow() / DAY_MS);
    data.refill = { day, bytes: bytes + (data.refill.day === day ? data.refill.bytes : 0) };
  }
}

/** A run's position and hash, its checkpoint, and the counts. */
const RUN_OVERHEAD = 256;

/**
 * The replica holds a deleted pending message whole until it is final. A letter must not carry its text again. An unsigned
 * deletion doesn't count: its tombstone would make readers refuse the whole letter.
 */
function withoutDeletedContent(
  messages: readonly Message[],
  detached: readonly Message[],
  { devicesErasedBy, isSigned }: Pick<GroupState, 'devicesErasedBy' | 'isSigned'>,
): readonly Message[] {
  const authorsOf = (deletion: Message): readonly PeerKey[] =>
    deletedBy(deletion.body) !== null && isSigned(deletion)
      ? [deletion.author]
      : devicesErasedBy(deletion);
  const deletions = new Map(
    [...detached, ...messages].flatMap((message) =>
      authorsOf(message).map(
        (author) => [`${author}${deletionTargetOf(message.body)}`, message] as const,
      ),
    ),
  );
  return messages.map((message) => {
    const deletion = deletions.get(`${message.author}${message.id}`);
    const body = deletion === undefined ? null : erase(sha256, message, deletion);
    return body === null ? message : { ...message, body };
  });
}
