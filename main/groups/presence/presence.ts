/**
 * Presence in one group: typing indicators, the other members' read receipts, and last-seen times. Typing indicators and read receipts are
 * reciprocal: a user who turns one off neither sends nor sees it. The last known state of offline members is persisted.
 */
import { runtime, type Timer } from '#platform/runtime';
import type { PresenceView } from '../../../shared/ipc/contract.ts';
import {
  CONFIRMED_PENDING_MAX,
  isLive,
  type MessageId,
  type PeerKey,
  type RemotePeerStatus,
  type Seq,
  signerOf,
} from '../../../shared/model.ts';
import { memberWithId, personOf } from '../../../shared/persons.ts';
import { type EphemeralFrame, type TraceFrame } from '../../../shared/protocol/ephemeral.ts';
import { lastReadOf, type PendingReads } from '../../../shared/protocol/pending-reads.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import {
  marksCappedAt,
  mergedMarks,
  newestMarks,
  upgradedMarks,
} from '../../../shared/read-marks.ts';
import type { DecodedMessage } from '../../../shared/record/payload.ts';
import type { TimestampedMessage } from '../../../shared/view/written-at.ts';
import { wallNow } from '../../util/clock.ts';
import type { SessionContext } from '../session-context.ts';
import type { LastKnownMember } from '../settings/settings-schema.ts';

/** Interval at which the typing indicator is resent while the user types. */
const TYPING_REFRESH_MS = 3_000;
/** A typing indicator expires after this long without a refresh. */
const TYPING_EXPIRY_MS = 6_000;
/** Granularity of last-seen times: a crash of this app loses at most this much. */
const LAST_SEEN_STEP_MS = 10 * 60_000;

/** This many read marks of each device are kept. */
const KNOWN_MARKS_MAX = 256;

/** trace-sharing.ts handles the frames about traces. */
type PresenceFrame = Exclude<EphemeralFrame, TraceFrame>;

type StoredMessages = Readonly<{ ids?: readonly MessageId[]; seq?: Seq }>;

const NEVER_SEEN: LastKnownMember = { at: 0, storedTo: 0, confirmedTo: 0, readTo: 0 };

export class PresenceTracker {
  readonly #context: SessionContext;
  readonly #onViewChanged: () => void;
  /** Members who are typing, each with its expiry timer. */
  readonly #typing = new Map<PeerKey, Timer>();
  readonly #lastKnownByDevice: Map<PeerKey, LastKnownMember>;
  #connected: ReadonlySet<PeerKey> = new Set();
  /** Members that were online, directly or through another peer, at the last {@link updateOnline}. */
  #online: readonly PeerKey[] = [];
  /** When the typing indicator was last sent; null while the user is not typing. */
  #typingSentAt: number | null = null;

  /** `onViewChanged` is called when {@link view} has changed. */
  constructor(context: SessionContext, onViewChanged: () => void) {
    this.#context = context;
    this.#onViewChanged = onViewChanged;
    this.#lastKnownByDevice = new Map(Object.entries(context.groupSettings?.people ?? {}));
    // Stored times may lie in the future if the clock was wrong.
    const now = wallNow();
    for (const [key, known] of this.#lastKnownByDevice) {
      const { activeAt = 0, aliveAt = 0, at, confirmedTo = known.storedTo } = known;
      this.#update(key, { at: Math.min(at, now), aliveAt: Math.min(aliveAt, now), confirmedTo });
      if (activeAt > now) this.#update(key, { activeAt: now });
    }
  }

  /** The other members' presence, for the renderer. */
  get view(): Omit<PresenceView, 'traceSubscribers'> {
    const { readReceipts, typingIndicators } = this.#context.settingsStore.settings();
    return {
      typing: typingIndicators ? [...this.#typing.keys()] : [],
      readReceipts: readReceipts ? this.#mapLastKnown(({ readTo }) => readTo) : {},
      readIn: readReceipts ? this.#mapLastKnown(({ readIn = {} }) => readIn) : {},
      readOwnTo: readReceipts ? this.#mapLastKnown(({ readOwnTo = '' }) => readOwnTo) : {},
      lastSeen: this.#mapLastKnown(({ activeAt, aliveAt, at, confirmedTo, holds, storedTo }) => ({
        activeAt,
        aliveAt,
        at,
        confirmedTo,
        holds,
        storedTo,
      })),
    };
  }

  #mapLastKnown<Part>(part: (known: LastKnownMember) => Part): Readonly<Record<PeerKey, Part>> {
    return Object.fromEntries(
      [...this.#lastKnownByDevice].map(([key, known]) => [key, part(known)]),
    );
  }

  receive(device: PeerKey, frame: PresenceFrame): void {
    if (frame.kind === 'read-receipt') {
      // An empty receipt says that the member has switched receipts off.
      const isEmpty = frame.seq === 0 && frame.topics === undefined;
      const known = isEmpty ? undefined : this.#lastKnownByDevice.get(device);
      const topics = this.#context.lastStatus?.topics;
      const received = upgradedMarks({ readTo: frame.seq, readIn: frame.topics }, topics);
      const marks = mergedMarks(upgradedMarks(known ?? NEVER_SEEN, topics), received);
      this.#update(device, newestMarks(marks, KNOWN_MARKS_MAX));
      this.#trackPendingReads(device, frame.pending ?? []);
      this.#persist();
      this.#onViewChanged();
      return;
    }
    if (frame.kind !== 'typing') return;
    if (this.#context.isBlocked(personOf(device, this.#context.lastStatus?.members ?? []))) return;
    const timer = this.#typing.get(device);
    clearTimeout(timer);
    if (frame.isTyping) {
      const stop = (): void => this.receive(device, { kind: 'typing', isTyping: false });
      this.#typing.set(device, runtime.unref(setTimeout(stop, TYPING_EXPIRY_MS)));
    } else {
      this.#typing.delete(device);
    }
    if ((timer === undefined) === frame.isTyping) this.#onViewChanged();
  }

  /** Updates who is online. `others` are members that are connected only to other peers. */
  updateOnline(peers: readonly RemotePeerStatus[], others: readonly PeerKey[] = []): void {
    const livePeers = peers.filter(isLive);
    const before = this.#connected;
    this.#connected = new Set(livePeers.map(({ key }) => key));
    const heard = [...this.#connected, ...others];
    const gone = this.#online.filter((key) =>
      before.has(key) ? !this.#connected.has(key) : !heard.includes(key),
    );
    const now = wallNow();
    for (const key of gone) this.#update(key, { at: now });
    for (const { commit, key } of livePeers) {
      const { at, storedTo } = this.#lastKnownByDevice.get(key) ?? NEVER_SEEN;
      const isDue = !before.has(key) || now - at > LAST_SEEN_STEP_MS;
      this.#update(key, { at: isDue ? now : at, storedTo: Math.max(commit, storedTo) });
    }
    // Also treat the previously online members as heard now, because no event says exactly when a member went offline.
    this.trackHeardNow([...this.#online, ...heard]);
    this.#online = heard;
    this.#persist();
    if (gone.length > 0) this.#onViewChanged();
  }

  /** Records the last-seen times of the connected peers when this peer stops. */
  trackStopping(peers: readonly RemotePeerStatus[]): void {
    this.updateOnline(peers);
    this.updateOnline([]);
  }

  trackFinal(entries: readonly Entry[]): void {
    this.#trackAuthors(entries);
    this.#trackActivity(entries.filter(({ kind }) => kind === 'message'));
    const own = entries.findLast(({ author }) => author === this.#context.lastStatus?.key);
    if (own !== undefined) this.#trackFinalAtLeader(own.seq);
  }

  trackPending(message: DecodedMessage): void {
    if (message.provisionalSeq !== null) this.#trackAuthors([message]);
    this.#trackActivity([message]);
  }

  /** An established leader has every final entry. That stays known if it goes offline before its next heartbeat. */
  #trackFinalAtLeader(seq: Seq): void {
    // The last reported status may still name the previous leader.
    const status = this.#context.openGroup?.peerHandle.status();
    if (status?.established !== true || status.leader === null || status.leader === status.id)
      return;
    const leader = memberWithId(status, status.leader);
    if (!leader || seq <= (this.#lastKnownByDevice.get(leader.key)?.storedTo ?? 0)) return;
    this.#update(leader.key, { storedTo: seq });
    this.#persist();
  }

  /** Marks the messages' authors as heard now, even though a message may have been relayed and its timestamp may be wrong. */
  #trackAuthors(messages: readonly TimestampedMessage[]): void {
    const authors = new Set(messages.map(signerOf));
    const status = this.#context.lastStatus;
    const others = (status?.members ?? []).filter(({ key }) => key !== status?.key);
    this.trackHeardNow(others.map(({ key }) => key).filter((key) => authors.has(key)));
  }

  /** Updates each author's last-activity time from its newest record of any type, such as a message, a vote or a reaction. */
  #trackActivity(records: readonly TimestampedMessage[]): void {
    const newest = new Map(records.map((record) => [signerOf(record), record.sentAt]));
    for (const [device, sentAt] of newest)
      if (device !== this.#context.lastStatus?.key) this.#trackActivityAt(device, sentAt);
  }

  /** Records that this peer has just heard from these members, directly or not, by this peer's clock. */
  trackHeardNow(devices: Iterable<PeerKey>): void {
    const now = wallNow();
    for (const device of new Set(devices)) {
      const { aliveAt = 0 } = this.#lastKnownByDevice.get(device) ?? NEVER_SEEN;
      if (now - aliveAt > LAST_SEEN_STEP_MS) this.#update(device, { aliveAt: now });
    }
  }

  /** Records that a member did something at the time `at`, by that member's clock, which may be ahead. */
  #trackActivityAt(device: PeerKey, at: number): void {
    const clockOffset = this.#context.groupSettings?.clocks?.[device] ?? 0;
    const activeAt = Math.min(at - clockOffset, wallNow());
    // A connected member's last-seen time is set when it disconnects.
    if (
      this.#connected.has(device) ||
      activeAt <= (this.#lastKnownByDevice.get(device)?.activeAt ?? 0)
    )
      return;
    this.#update(device, { activeAt });
    this.#persist();
    this.#onViewChanged();
  }

  /** Counts a read receipt in a letter as activity. Its time reveals when the sender was reading, so the user must share receipts too. */
  trackReadByMail(device: PeerKey, postedAt: number): void {
    if (this.#context.settingsStore.settings().readReceipts)
      this.#trackActivityAt(device, postedAt);
  }

  /** A fork gives the seqs after `seq` to other messages, which nobody has stored or read yet. */
  rewindTo(seq: Seq): void {
    for (const [device, { confirmedTo = 0, readIn, readTo, storedTo }] of this.#lastKnownByDevice)
      this.#update(device, {
        confirmedTo: Math.min(confirmedTo, seq),
        ...marksCappedAt({ readIn, readTo }, seq),
        storedTo: Math.min(storedTo, seq),
      });
    this.#persist();
  }

  /** Records a device's word that it has these pending messages of the user, or the final log up to `seq`. */
  trackConfirmed(device: PeerKey, { ids = [], seq = 0 }: StoredMessages): void {
    const { confirmedTo = 0, holds = [] } = this.#lastKnownByDevice.get(device) ?? NEVER_SEEN;
    const { conversation } = this.#context;
    let kept = holds;
    // Once the seq covers all rows, only the ids of pending messages are needed.
    if (
      holds.length > 0 &&
      conversation !== null &&
      seq >= Math.max(1, conversation.allTopics.seq)
    ) {
      const pending = new Set(conversation.pending.map(({ id }) => id));
      kept = holds.filter((id) => pending.has(id));
    }
    this.#update(device, {
      confirmedTo: Math.max(confirmedTo, seq),
      holds: [...new Set([...kept, ...ids])].slice(-CONFIRMED_PENDING_MAX),
    });
    this.#persist();
    this.#onViewChanged();
  }

  /**
   * Keeps the highest id of the user's pending messages that `device` has read. It never decreases, because a message that is final at the
   * reader, and so missing from its receipt, may still be pending on this peer.
   */
  #trackPendingReads(device: PeerKey, reads: PendingReads): void {
    const last = lastReadOf(reads, this.#context.selfPerson ?? '') ?? '';
    const before = this.#lastKnownByDevice.get(device)?.readOwnTo ?? '';
    if (last <= before) return;
    this.#update(device, { readOwnTo: last });
    // Whoever has a message has the earlier ones of the same device.
    const pending = this.#context.conversation?.pending ?? [];
    const read = pending.find(({ id }) => id === last);
    const earlier = pending.filter(
      (each) => read && signerOf(each) === signerOf(read) && each.id < last,
    );
    this.trackConfirmed(device, { ids: [...earlier.map(({ id }) => id), last] });
  }

  #update(device: PeerKey, change: Partial<LastKnownMember>): void {
    this.#lastKnownByDevice.set(device, {
      ...NEVER_SEEN,
      ...this.#lastKnownByDevice.get(device),
      ...change,
    });
  }

  #persist(): void {
    this.#context.updateSettingsLater({ people: Object.fromEntries(this.#lastKnownByDevice) });
  }

  /** Call when the user types or empties the composer. */
  setTyping(isTyping: boolean): void {
    const now = performance.now();
    const sentAt = this.#typingSentAt;
    if (isTyping ? sentAt !== null && now - sentAt < TYPING_REFRESH_MS : sentAt === null) return;
    this.#typingSentAt = isTyping ? now : null;
    if (this.#context.settingsStore.settings().typingIndicators) {
      this.#context.openGroup?.peerHandle.sendEphemeral({ kind: 'typing', isTyping });
    }
  }

  applySettings(): void {
    this.#onViewChanged();
  }
}
