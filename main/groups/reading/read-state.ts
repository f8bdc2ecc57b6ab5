/**
 * The user's read state in one group: read marks and muted topics. It is persisted in the
 * settings store, and the conversation counts unread messages from it.
 */
import { announcementScopeOf } from '../../../shared/announcements.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { MessageId, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { TopicLevels } from '../../../shared/mute.ts';
import {
  FLOOR,
  highest,
  marksAbove,
  marksCappedAt,
  marksIn,
  mergedMarks,
  type PlaceMarks,
  placeKeyOf,
  type ReadMarks,
  threadPlace,
  upgradedMarks,
} from '../../../shared/read-marks.ts';
import { UNREAD_MAX } from '../../../shared/view/row.ts';
import type { SentElsewhere, SettledMarks } from '../../view/view-messages.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import { placesInAllTopics, type TopicReadState } from '../conversation/unread-counter.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';

/** What the user's devices tell each other: the read marks, and how far each author's pending messages are read. */
export type SyncedMarks = Pick<GroupSettings, 'readPending'> & ReadMarks;

type Reader = Pick<SessionContext, 'groupSettings' | 'lastStatus'>;

/** The mutes that are in force. Announcements pass a mute. */
export function mutedTopicsOf({ groupSettings, lastStatus }: Reader): readonly TopicId[] {
  const { muted = [] } = groupSettings ?? {};
  const announcing = muted.length === 0 ? undefined : announcementScopeOf(lastStatus)?.topics;
  return muted.filter((topic) => announcing?.includes(topic) !== true);
}

/** The topics' levels that are in force. */
export function topicLevelsOf({ groupSettings, lastStatus }: Reader): TopicLevels {
  const chosen = Object.entries(groupSettings?.topicLevels ?? {});
  const announcing = chosen.length === 0 ? undefined : announcementScopeOf(lastStatus)?.topics;
  return Object.fromEntries(chosen.filter(([topic]) => announcing?.includes(topic) !== true));
}

/** The user's marks. In those that 72161344e has stored, `readTo` holds for all topics but the muted ones, which stay at `mutedSince`. */
export function readMarksOf(reader: Reader): ReadMarks {
  const { mutedSince = {}, readIn = {} } = reader.groupSettings ?? {};
  const readTo = reader.groupSettings?.readTo ?? 0;
  if (FLOOR in readIn) return { readTo, readIn };
  const behind = mutedTopicsOf(reader).map((topic) => [topic, mutedSince[topic] ?? readTo]);
  const marks = { readTo, readIn: Object.fromEntries(behind) };
  return mergedMarks(upgradedMarks(marks, reader.lastStatus?.topics), { readTo, readIn });
}

/**
 * Each author's newest message among those read. A mark covers the author's earlier messages too, so none is set behind a gap. A device
 * without any history is exempt, since all its messages are detached.
 */
function marksFor(read: readonly PendingMessage[], readTo: Seq): Record<PersonKey, MessageId> {
  const gapless = read.filter(({ isDetached }) => isDetached !== true || readTo === 0);
  return Object.fromEntries(gapless.map(({ author, id }) => [author, id]));
}

export class ReadState {
  readonly #context: SessionContext;
  readonly #onRead: () => void;

  /** `onRead` is called when the user has read the group up to some position. */
  constructor(context: SessionContext, onRead: () => void) {
    this.#context = context;
    this.#onRead = onRead;
  }

  /** True while the group is being reopened. Read marks are then ignored, because the seqs on screen may now belong to other messages. */
  get #isRendererStale(): boolean {
    return this.#context.attempt?.isOpen === false;
  }

  /** Null until the user has viewed the group, here or on another device. */
  get marks(): ReadMarks | null {
    const { groupSettings, lastStatus, peerHandle } = this.#context;
    if (groupSettings === null || (groupSettings.readTo ?? groupSettings.readIn) === undefined)
      return null;
    // Messages are counted before the first status event.
    const isUpgraded = groupSettings.readIn?.[FLOOR] !== undefined;
    const status = lastStatus ?? (isUpgraded ? null : peerHandle?.status()) ?? null;
    return readMarksOf({ groupSettings, lastStatus: status });
  }

  get readIds(): readonly MessageId[] {
    const { readAside = [], readIds = readAside } = this.#context.groupSettings ?? {};
    return readIds;
  }

  get topics(): TopicReadState {
    const { lastStatus } = this.#context;
    return {
      topics: lastStatus?.topics?.map(({ id }) => id) ?? [],
      muted: mutedTopicsOf(this.#context),
      announcements: announcementScopeOf(lastStatus),
    };
  }

  markRead(seen: GroupArgs<'markRead'>): null {
    this.#markListRead(seen, this.#context.conversation?.pending ?? []);
    return null;
  }

  async markPartlyRead({ pending, ...seen }: GroupArgs<'markPartlyRead'>): Promise<number | null> {
    const conversation = this.#context.conversation;
    if (conversation === null || this.#isRendererStale) return null;
    const end = conversation.pending.findIndex(({ id }) => id === pending) + 1;
    this.#markListRead(seen, conversation.pending.slice(0, end));
    await conversation.unread.recount();
    return conversation.unread.countInView;
  }

  /** `pending` has the pending messages down to the end of the screen, in all places. */
  #markListRead(
    { seq, shown, topic }: GroupArgs<'markRead'>,
    pending: readonly PendingMessage[],
  ): void {
    const places = topic === undefined ? placesInAllTopics(this.topics) : [topic];
    const marks = shown ?? Object.fromEntries(places.map((place) => [place, seq]));
    const rows = new Map(this.#context.conversation?.pendingRows.map((row) => [row.id, row]));
    const isShown = ({ id, payload }: PendingMessage): boolean => {
      const row = rows.get(id);
      if (row === undefined) return payload.kind !== 'call' || topic === undefined;
      return (marks[placeKeyOf(row)] ?? -1) >= seq;
    };
    this.#markShown(
      marks,
      pending.filter(isShown).map(({ id }) => id),
    );
  }

  markThreadRead({ pending, seq, thread }: GroupArgs<'markThreadRead'>): null {
    this.#markShown({ [threadPlace(thread)]: seq }, pending);
    return null;
  }

  /** Marks everything as read, also in threads and muted topics. */
  markAllRead(): void {
    const { conversation } = this.#context;
    if (conversation === null) return;
    this.#markShown(
      { [FLOOR]: conversation.allTopics.seq },
      conversation.pending.map(({ id }) => id),
    );
  }

  /** Every reading on this device ends here. */
  #markShown(shown: PlaceMarks, pending: readonly MessageId[]): void {
    if (this.#isRendererStale) return;
    const { conversation, groupSettings } = this.#context;
    const before = this.marks ?? marksIn({ [FLOOR]: conversation?.unread.firstFloor ?? 0 });
    const marks = mergedMarks(before, marksIn(shown));
    const read = conversation?.unread.markPendingRead(pending) ?? [];
    const byAuthor = marksFor(read, marks.readTo);
    const readPending = Object.keys(byAuthor).length === 0 ? undefined : byAuthor;
    const covered = new Set(
      read.flatMap(({ author, id }) => (id <= (byAuthor[author] ?? '') ? id : [])),
    );
    const readIds = new Set([...this.readIds, ...pending.filter((id) => !covered.has(id))]);
    if (readPending ?? groupSettings?.readPending)
      this.#context.updateSettingsLater({ readPending });
    this.#store(marks, [...readIds].slice(-UNREAD_MAX));
    const hasOutlivedCut =
      groupSettings?.readBeforeCut !== undefined &&
      conversation?.pending.length === 0 &&
      conversation.unread.unreadAfterSeqIn() >= (this.#context.lastStatus?.commit ?? Infinity);
    if (hasOutlivedCut) this.#context.updateSettingsLater({ readBeforeCut: undefined });
    conversation?.unread.recountSoon();
    this.#onRead();
  }

  /** Stores marks that have risen by themselves. Returns whether a place's mark has. */
  settle({ covered, marks }: SettledMarks): boolean {
    const before = this.marks;
    if (before === null || this.#isRendererStale || this.#context.lastStatus === null) return false;
    const needless = new Set(covered);
    this.#store(
      mergedMarks(before, marks),
      this.readIds.filter((id) => !needless.has(id)),
    );
    return marksAbove(marks, before).some(([place]) => place !== FLOOR);
  }

  #store({ readIn, readTo }: ReadMarks, readIds = this.readIds): void {
    const stored = this.#context.groupSettings;
    if (isDeepEqual([readTo, readIn, readIds], [stored?.readTo, stored?.readIn, stored?.readIds]))
      return;
    this.#context.updateSettingsLater({
      readTo,
      readIn,
      readIds: [...readIds],
      mutedSince: undefined,
      readAside: undefined,
    });
  }

  markGreetingsRead({ until }: GroupArgs<'markGreetingsRead'>): null {
    const { readAsGuestUntil = 0, ref, settingsStore } = this.#context;
    const join = settingsStore.join(ref);
    if (join !== null && until > readAsGuestUntil)
      settingsStore.saveJoin({ ...join, readAsGuestUntil: until });
    return null;
  }

  /** Merges read marks, such as those of another device; the higher mark wins. False if nothing has changed. */
  raise({ readPending: others, ...received }: SyncedMarks): boolean {
    const { conversation, groupSettings: stored, lastStatus } = this.#context;
    if (stored === null) return false;
    const known = this.marks ?? { readTo: 0 };
    const marks = upgradedMarks(
      received,
      (lastStatus ?? this.#context.peerHandle?.status())?.topics,
    );
    const readPending = highest(stored.readPending ?? {}, others);
    if (marksAbove(marks, known).length === 0 && isDeepEqual(readPending, stored.readPending ?? {}))
      return false;
    this.#store(mergedMarks(known, marks));
    this.#context.updateSettingsLater({ readPending });
    conversation?.unread.applyPendingMarks(readPending);
    conversation?.unread.recountSoon();
    return true;
  }

  /**
   * Records the user's newest text from another device. Unlike a read mark it is not synced: that device may have been
   * offline, and only it knows which messages it has shown.
   */
  trackSentElsewhere({ sentAt, seq }: SentElsewhere): void {
    this.#context.updateSettingsLater({ lastSentElsewhere: { sentAt, seq } });
  }

  async setTopicLevel({ level, topic }: GroupArgs<'setTopicLevel'>): Promise<null> {
    this.#context.settingsStore.choose(this.#context.ref, 'topicLevel', level, { id: topic });
    this.#context.onCardChanged();
    await this.#context.conversation?.applyMutes();
    return null;
  }

  /** After a fork at `after`, later sequence numbers belong to new messages, so no read mark may lie beyond it. */
  rewindTo(after: Seq): void {
    const { lastSentElsewhere } = this.#context.groupSettings ?? {};
    if (lastSentElsewhere !== undefined && lastSentElsewhere.seq > after)
      this.trackSentElsewhere({ ...lastSentElsewhere, seq: after });
    const { marks } = this;
    if (marks !== null) this.#store(marksCappedAt(marks, after));
  }
}
