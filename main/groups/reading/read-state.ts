/**
 * The user's read state in one group: read marks and muted topics. It is persisted in the
 * settings store, and the conversation counts unread messages from it.
 */
import { announcementScopeOf } from '../../../shared/announcements.ts';
import type { GroupArgs } from '../../../shared/ipc/requests.ts';
import type { PendingMessage } from '../../../shared/view/pending-message.ts';
import type { MessageId, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { TopicReads } from '../../../shared/protocol/topic-reads.ts';
import { ALL_THREADS, isThreadMarkKey, threadMarkKey } from '../../../shared/thread-marks.ts';
import { UNREAD_MAX } from '../../../shared/view/row.ts';
import type { SentElsewhere } from '../../view/view-messages.ts';
import { isDeepEqual } from '../../util/deep-equal.ts';
import type { SessionContext } from '../session-context.ts';
import type { GroupSettings } from '../settings/settings-schema.ts';

/** How far the user has read: in the group, in each topic and thread, and in each author's pending messages. */
export type ReadMarks = Pick<GroupSettings, 'readIn' | 'readPending'> & { readonly readTo: Seq };

/** Of the threads' marks that {@link ALL_THREADS} covers, this many are kept for read receipts. */
const COVERED_MARKS_MAX = 64;

type Reader = Pick<SessionContext, 'groupSettings' | 'lastStatus'>;

/** The mutes that are in force. Announcements pass a mute. */
export function mutedTopicsOf({ groupSettings, lastStatus }: Reader): readonly TopicId[] {
  const { muted = [] } = groupSettings ?? {};
  const announcing = muted.length === 0 ? undefined : announcementScopeOf(lastStatus)?.topics;
  return muted.filter((topic) => announcing?.includes(topic) !== true);
}

/** The marks of topics and threads, with one for each of {@link laggingTopicsOf}. */
export function marksWithMuted(reader: Reader): TopicReads {
  return highest(reader.groupSettings?.readIn ?? {}, mutedSinceIn(reader));
}

/** The topics for which `readTo` does not speak: the muted ones, and those that the user has not opened since they were muted. */
export function laggingTopicsOf(reader: Reader): readonly TopicId[] {
  return Object.keys(mutedSinceIn(reader));
}

function mutedSinceIn(reader: Reader): TopicReads {
  const { mutedSince = {}, readTo = null } = reader.groupSettings ?? {};
  if (readTo === null) return {};
  return {
    ...Object.fromEntries(mutedTopicsOf(reader).map((topic) => [topic, readTo])),
    ...mutedSince,
  };
}

/** Merges two sets of read marks, keeping the higher mark of each key. Message ids are ordered by their authors' times. */
export function highest<Mark extends Seq | MessageId>(
  known: Readonly<Record<string, Mark>>,
  others: Readonly<Record<string, Mark>> = {},
): Record<string, Mark> {
  const isHigher = ([key, mark]: [string, Mark]): boolean => {
    const before = known[key];
    return before === undefined || mark > before;
  };
  return { ...known, ...Object.fromEntries(Object.entries(others).filter(isHigher)) };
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

  markRead({ seq, topic }: GroupArgs<'markRead'>): null {
    if (this.#isRendererStale) return null;
    if (topic !== undefined) {
      void this.#markReadIn(topic, seq);
      return null;
    }
    this.#keepMutedUnread();
    this.#context.conversation?.unread.markRead(seq);
    const { conversation } = this.#context;
    const readTo = Math.max(seq, this.#context.groupSettings?.readTo ?? 0);
    const marks = marksFor(conversation?.unread.withoutAside(conversation.pending) ?? [], seq);
    const storedPending = this.#context.groupSettings?.readPending;
    const readPending = Object.keys(marks).length === 0 ? undefined : marks;
    const hasOutlivedCut =
      this.#context.groupSettings?.readBeforeCut !== undefined &&
      this.#context.conversation?.pending.length === 0 &&
      seq >= (this.#context.lastStatus?.commit ?? Infinity);
    this.#context.updateSettingsLater({
      readTo,
      ...((readPending ?? storedPending) && { readPending }),
      ...(hasOutlivedCut && { readBeforeCut: undefined }),
    });
    this.#onRead();
    return null;
  }

  async markPartlyRead({ pending, seq }: GroupArgs<'markPartlyRead'>): Promise<number | null> {
    const conversation = this.#context.conversation;
    if (conversation === null || this.#isRendererStale) return null;
    const end = conversation.pending.findIndex(({ id }) => id === pending) + 1;
    const readPending = marksFor(
      conversation.unread.withoutAside(conversation.pending.slice(0, end)),
      seq,
    );
    if (this.raise({ readTo: seq, readPending })) this.#onRead();
    await conversation.unread.recount();
    const unread = conversation.unread.inView;
    return unread && unread.count + (unread.pending?.length ?? 0);
  }

  markThreadRead({ pending, seq, thread }: GroupArgs<'markThreadRead'>): null {
    if (!this.#isRendererStale) this.#markAsideRead({ [threadMarkKey(thread)]: seq }, pending);
    return null;
  }

  /** Marks everything as read, also in threads and muted topics. */
  markAllRead(): void {
    const { conversation } = this.#context;
    if (conversation === null || this.#isRendererStale) return;
    const { seq } = conversation.allTopics;
    const inView = new Set(conversation.unread.withoutAside(conversation.pending));
    const hasAnswers = conversation.unread.aside.some(({ thread }) => thread !== undefined);
    const keys = [...mutedTopicsOf(this.#context), ...(hasAnswers ? [ALL_THREADS] : [])];
    this.#markAsideRead(
      Object.fromEntries(keys.map((key) => [key, seq])),
      conversation.pending.flatMap((message) => (inView.has(message) ? [] : message.id)),
    );
    this.#endLag(laggingTopicsOf(this.#context));
    this.markRead({ seq });
  }

  /** Stores that no answer up to `seq` is unread, so that neither the counts nor the marks grow with the number of threads. */
  trackThreadsRead(seq: Seq): void {
    const { readIn = {} } = this.#context.groupSettings ?? {};
    if (seq <= (readIn[ALL_THREADS] ?? 0) || this.#isRendererStale) return;
    const marks = Object.entries(readIn).toSorted((a, b) => b[1] - a[1]);
    const covered = marks.filter(([key, to]) => isThreadMarkKey(key) && to <= seq);
    const dropped = new Set(covered.slice(COVERED_MARKS_MAX));
    const kept = Object.fromEntries(marks.filter((mark) => !dropped.has(mark)));
    this.#context.updateSettingsLater({ readIn: { ...kept, [ALL_THREADS]: seq } });
  }

  #markAsideRead(marks: TopicReads, pending: readonly MessageId[]): void {
    const { readAside = [], readIn = {} } = this.#context.groupSettings ?? {};
    const raised = {
      readIn: highest(readIn, marks),
      readAside: [...new Set([...readAside, ...pending])].slice(-UNREAD_MAX),
    };
    if (isDeepEqual(raised, { readIn, readAside })) return;
    this.#context.updateSettingsLater(raised);
    this.#context.conversation?.unread.recountSoon();
    this.#onRead();
  }

  /** Call before `readTo` is raised. */
  #keepMutedUnread(): void {
    const mutedSince = mutedSinceIn(this.#context);
    if (!isDeepEqual(mutedSince, this.#context.groupSettings?.mutedSince ?? {}))
      this.#context.updateSettingsLater({ mutedSince });
  }

  /** Lets `readTo` speak for those of these topics that are not muted. Call it when they have nothing unread. */
  #endLag(topics: readonly TopicId[]): void {
    const muted = mutedTopicsOf(this.#context);
    const marks = Object.entries(this.#context.groupSettings?.mutedSince ?? {});
    const kept = marks.filter(([topic]) => muted.includes(topic) || !topics.includes(topic));
    if (kept.length < marks.length)
      this.#context.updateSettingsLater({ mutedSince: Object.fromEntries(kept) });
  }

  markGreetingsRead({ until }: GroupArgs<'markGreetingsRead'>): null {
    const { readAsGuestUntil = 0, ref, settingsStore } = this.#context;
    const join = settingsStore.join(ref);
    if (join !== null && until > readAsGuestUntil)
      settingsStore.saveJoin({ ...join, readAsGuestUntil: until });
    return null;
  }

  /** Merges read marks, such as those of another device; the higher mark wins. False if nothing has changed. */
  raise(marks: ReadMarks): boolean {
    const stored = this.#context.groupSettings;
    if (stored === null) return false;
    const known = {
      readTo: stored.readTo ?? 0,
      readIn: stored.readIn ?? {},
      readPending: stored.readPending ?? {},
    };
    const raised = {
      readTo: Math.max(known.readTo, marks.readTo),
      readIn: highest(known.readIn, marks.readIn),
      readPending: highest(known.readPending, marks.readPending),
    };
    if (isDeepEqual(known, raised)) return false;
    this.#keepMutedUnread();
    this.#context.updateSettingsLater(raised);
    this.#context.conversation?.unread.raiseMarks(raised.readTo, raised.readPending);
    return true;
  }

  /**
   * Records the user's newest text from another device. Unlike a read mark it is not synced: that device may have been
   * offline, and only it knows which messages it has shown.
   */
  trackSentElsewhere({ sentAt, seq }: SentElsewhere): void {
    this.#context.updateSettingsLater({ lastSentElsewhere: { sentAt, seq } });
  }

  /** Reading the last unread topic marks the view of all topics as read. */
  async #markReadIn(topic: TopicId, seq: Seq): Promise<void> {
    const conversation = this.#context.conversation;
    if (conversation === null) return;
    this.#context.updateSettingsLater({
      readIn: { ...this.#context.groupSettings?.readIn, [topic]: seq },
    });
    this.#endLag([topic]);
    const muted = mutedTopicsOf(this.#context);
    const isInTopic = ({ payload, topic: its }: PendingMessage): boolean =>
      its === topic && !('isThreadOnly' in payload);
    if (muted.includes(topic))
      this.#markAsideRead(
        {},
        conversation.pending.filter(isInTopic).map(({ id }) => id),
      );
    else conversation.unread.markReadIn(topic);
    this.#onRead();
    await conversation.unread.recount();
    const { aside, byTopic, total } = conversation.unread;
    const isAllRead =
      total.count === aside.length && Object.keys(byTopic).every((other) => muted.includes(other));
    if (isAllRead && conversation === this.#context.conversation) this.markRead({ seq });
  }

  async muteTopic({ isMuted, topic }: GroupArgs<'muteTopic'>): Promise<null> {
    const hasUnread = this.#context.conversation?.unread.byTopic[topic] !== undefined;
    this.#context.settingsStore.muteTopic(this.#context.ref, topic, isMuted);
    if (!hasUnread) this.#endLag([topic]);
    await this.#context.conversation?.applyMutes();
    return null;
  }

  /** After a fork at `after`, later sequence numbers belong to new messages, so no read mark may lie beyond it. */
  rewindTo(after: Seq): void {
    const {
      lastSentElsewhere,
      mutedSince,
      readIn,
      readTo = null,
    } = this.#context.groupSettings ?? {};
    if (lastSentElsewhere !== undefined && lastSentElsewhere.seq > after)
      this.trackSentElsewhere({ ...lastSentElsewhere, seq: after });
    if (readTo !== null && readTo > after) this.#context.updateSettingsLater({ readTo: after });
    const capped = (marks: TopicReads): TopicReads =>
      Object.fromEntries(Object.entries(marks).map(([key, seq]) => [key, Math.min(seq, after)]));
    if (readIn !== undefined) this.#context.updateSettingsLater({ readIn: capped(readIn) });
    if (mutedSince !== undefined)
      this.#context.updateSettingsLater({ mutedSince: capped(mutedSince) });
  }
}
