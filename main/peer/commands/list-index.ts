/** Computes the state of a list (poll, task, queue) from the log, for commands and for a headless peer, which has no view. */
import type { MessageId, PersonKey, Seq } from '../../../shared/model.ts';
import { type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import type { List, SeatNotice } from '../../../shared/record/list.ts';
import { type Payload, payloadOf, verifiedPayloadOf } from '../../../shared/record/payload.ts';
import * as types from '../../../shared/record/record-types.ts';
import { hasList, recordTypeOf } from '../../../shared/record/record.ts';
import { titleOf } from '../../../shared/record/schedule.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { changesIn, contentAfterChanges, isListEvent } from '../../../shared/view/changes.ts';
import { isCurrentList } from '../../../shared/view/events.ts';
import type { MessageRowContent } from '../../../shared/view/row.ts';
import { owedSeatNotices } from '../../../shared/view/seats.ts';
import { listAt, pickedListsOf } from '../../../shared/view/series.ts';
import { wallNow } from '../../util/clock.ts';
import type { ServiceParts } from '../services/parts.ts';
import {
  type Change,
  type ChangeFold,
  type ChangeIndex,
  DELETIONS_AND_HIDINGS,
} from './change-index.ts';

export interface ListIndexDeps extends Pick<ServiceParts, 'group' | 'history' | 'runner'> {
  readonly changeIndex: ChangeIndex;
}

export interface ListResult {
  readonly author: PersonKey;
  /** The question. */
  readonly text: string;
  readonly list: List;
  /** The result covers the committed entries up to here. */
  readonly seq: Seq;
}

/** An event, or the occurrences of a series, while they are neither over nor cancelled. */
export interface Attendance {
  readonly title: string;
  readonly lists: readonly List[];
  /** The whole list, if it has standing picks. */
  readonly series: List | undefined;
  /** When a person last picked on an occurrence, or else made a standing pick; 0 if never. */
  readonly pickedAt: (person: PersonKey, occurrence: number | undefined) => number;
}

/**
 * How much of a list is read: its `outline` without picks and edits, that with the `standing` picks, `all` of it, or all but the picks
 * on other occurrences than this one.
 */
export type ListScope = 'outline' | 'standing' | 'all' | number;

const SCHEDULES = [
  types.SCHEDULE,
  types.SERIES,
  types.ADMIN_RESCHEDULE,
  types.ADMIN_SCHEDULE,
  types.ADMIN_SERIES_END,
];
const OUTLINE = [
  ...SCHEDULES,
  ...DELETIONS_AND_HIDINGS,
  types.LIST_OPTION,
  types.LIST_CLOSING,
  types.ADMIN_LIST_CLOSING,
];
const STANDING = [...OUTLINE, types.STANDING_PICK, types.DEPARTURE, types.REMOVAL];
const ALL = [...STANDING, types.LIST_PICK, types.EDIT];

/** The record types that each scope reads. */
const TYPES = {
  outline: new Set<number>(OUTLINE),
  standing: new Set<number>(STANDING),
  all: new Set<number>(ALL),
};
const WITH_SEAT_NOTICES = new Set<number>([...ALL, types.SEAT_NOTICE]);

/** A seat that was freed longer ago is no news. A stalled group may take weeks to make a withdrawal final. */
const SEAT_NEWS_MS = 60 * DAY_MS;

export class ListIndex {
  readonly #deps: ListIndexDeps;

  constructor(deps: ListIndexDeps) {
    this.#deps = deps;
  }

  /** The committed result of a list. Null for an unknown, deleted or hidden list. */
  async resultOf(messageId: MessageId, scope: ListScope = 'all'): Promise<ListResult | null> {
    const { changeIndex, history, runner } = this.#deps;
    const list = await this.#find(messageId);
    if (list === null) return null;
    if (isFinal(list)) {
      const { seq, state } = await changeIndex.foldFinal(list, this.#foldOf(list, scope));
      return this.#resultIn(list, state, seq);
    }
    // A pending event has its first schedule, as a pending list has its options.
    const pending = changeIndex.pendingOf(messageId, new Set(SCHEDULES));
    const changes = changesIn(pending.map((one) => history.decodePending(one, null)));
    const first = (changes.get(messageId) ?? []).filter(
      (change) => change.kind === 'schedule' && change.notice === null,
    );
    return this.#resultAfter(list, first, runner.commitIndex);
  }

  /** Like {@link resultOf}, with the pending records applied too. */
  async resultSoFar(
    messageId: MessageId,
    scope: keyof typeof TYPES = 'all',
  ): Promise<ListResult | null> {
    const { changeIndex, runner } = this.#deps;
    const list = await this.#find(messageId);
    if (list === null) return null;
    const commit = runner.commitIndex;
    return this.#resultIn(list, await changeIndex.foldAll(list, this.#foldOf(list, scope)), commit);
  }

  /** A list's options, schedule and closed state, pending records included, without picks and edits. Null for an unknown, deleted or hidden list. */
  listStateOf(messageId: MessageId): Promise<Pick<ListResult, 'author' | 'list'> | null> {
    return this.resultSoFar(messageId, 'outline');
  }

  /** Pending records included. Null unless the message is a coming event. */
  async attendanceOf(messageId: MessageId): Promise<Attendance | null> {
    // This reads no picks, and so rules out polls and past events quickly.
    const outline = (await this.listStateOf(messageId))?.list;
    if (outline?.event === undefined || !isCurrentList(outline, wallNow())) return null;
    const read = await this.#readCurrent(messageId, outline);
    if (!read?.result) return null;
    const times = new Map<string, number>();
    const final = read.entries.map(({ author, body, sentAt }) => ({
      author: this.#deps.group.personOf(author),
      payload: payloadOf(body),
      sentAt,
    }));
    for (const { author, payload, sentAt } of [...final, ...read.pending])
      if (payload.kind === 'pick') times.set(`${author} ${payload.occurrence}`, sentAt);
    return {
      title: titleOf(read.result.text),
      series: read.result.list.standing && read.result.list,
      lists: pickedListsOf(read.result.list).filter((list) => isCurrentList(list, wallNow())),
      pickedAt: (person, occurrence) =>
        times.get(`${person} ${occurrence}`) ?? times.get(`${person} undefined`) ?? 0,
    };
  }

  /** Reads a list with the picks on its current occurrences. These depend on the time, so no fold can be resumed. */
  async #readCurrent(messageId: MessageId, outline: List) {
    const { changeIndex, history, runner } = this.#deps;
    const list = await this.#find(messageId);
    if (list === null) return null;
    const commit = runner.commitIndex;
    const pending = changeIndex
      .pendingOf(messageId, WITH_SEAT_NOTICES)
      .map((one) => history.decodePending(one, null));
    const filter = { types: WITH_SEAT_NOTICES, hasOccurrence: currentOccurrencesOf(outline) };
    const entries = isFinal(list) ? await changeIndex.entriesOf(list, filter, commit) : [];
    const changes = [
      ...changeIndex.changesIn(entries),
      ...(changesIn(pending).get(messageId) ?? []),
    ];
    return { entries, pending, result: this.#resultAfter(list, changes, commit) };
  }

  /** The people who have lately moved up on a current list by its committed steps, and whom no seat notice names yet, not even a pending one. */
  async untoldOn(messageId: MessageId): Promise<readonly SeatNotice[]> {
    const { changeIndex, history, runner } = this.#deps;
    const outline = (await this.listStateOf(messageId))?.list;
    if (outline?.options.some(({ seats }) => seats > 0) !== true) return [];
    const list = await this.#find(messageId);
    if (list === null || !isFinal(list)) return [];
    const commit = runner.commitIndex;
    const pending = history.pending(
      (body) => recordTypeOf(body) === types.SEAT_NOTICE && isAbout(body, messageId),
    );
    const filter = { types: WITH_SEAT_NOTICES, hasOccurrence: currentOccurrencesOf(outline) };
    const entries = await changeIndex.entriesOf(list, filter, commit);
    const result = this.#resultAfter(list, changeIndex.changesIn(entries), commit);
    if (result === null || !isCurrentList(result.list, wallNow())) return [];
    const firstRecent = entries.findIndex(({ sentAt }) => sentAt > wallNow() - SEAT_NEWS_MS);
    if (firstRecent < 0) return [];
    const before = this.#resultAfter(
      list,
      changeIndex.changesIn(entries.slice(0, firstRecent)),
      commit,
    );
    if (before === null) return [];
    const noticeIn = (payload: Payload) => (payload.kind === 'seat-notice' ? [payload] : []);
    const steps = [
      ...entries
        .slice(firstRecent)
        .flatMap((entry) => [
          ...noticeIn(payloadOf(entry.body)),
          ...changeIndex.changesIn([entry]).filter(isListEvent),
        ]),
      ...pending.flatMap(({ payload }) => noticeIn(payload)),
    ];
    // The first schedule may be among the steps.
    const earlier = { ...before.list, ...(result.list.event && { event: result.list.event }) };
    return pickedListsOf(result.list)
      .filter((current) => isCurrentList(current, wallNow()))
      .flatMap(({ event }) => {
        const occurrence = event?.occurrence;
        const owed = owedSeatNotices(listAt(earlier, occurrence) ?? earlier, before.author, steps);
        return owed.map((who) => ({ message: messageId, occurrence, who }));
      });
  }

  /** The list's record, as an `Entry` if it is committed. Null for an unknown, deleted or hidden list. */
  async #find(messageId: MessageId): Promise<Entry | Message | null> {
    const { history, runner } = this.#deps;
    const [entry] = await history.read({ only: { message: messageId }, from: 1, to: Infinity });
    const found = entry ?? (await history.find(messageId));
    if (found === null || !hasList(found.body) || history.hiderOf(messageId) !== null) return null;
    return entry !== undefined && entry.seq <= runner.commitIndex ? entry : messageOf(found);
  }

  #foldOf(list: Message, scope: ListScope): ChangeFold<MessageRowContent | null> {
    const wanted = TYPES[typeof scope === 'number' ? 'all' : scope];
    return {
      name: `list ${scope}`,
      types: wanted,
      pendingTypes: wanted,
      hasOccurrence: typeof scope === 'number' ? (one) => one === scope : undefined,
      start: () => this.#contentOf(list),
      apply: (content, changes) => this.#contentAfter(list, content, changes),
    };
  }

  /** Null for a forged list. */
  #contentOf(list: Message): MessageRowContent | null {
    const payload = verifiedPayloadOf(list, this.#deps.history.hasValidSignature);
    return payload.kind === 'text' ? payload : null;
  }

  #contentAfter(list: Message, content: MessageRowContent | null, changes: readonly Change[]) {
    return content && contentAfterChanges(content, this.#deps.group.personOf(list.author), changes);
  }

  #resultAfter(list: Message, changes: readonly Change[], seq: Seq): ListResult | null {
    return this.#resultIn(list, this.#contentAfter(list, this.#contentOf(list), changes), seq);
  }

  #resultIn({ author }: Message, content: MessageRowContent | null, seq: Seq): ListResult | null {
    if (content?.kind !== 'text' || content.list === undefined) return null;
    return {
      author: this.#deps.group.personOf(author),
      text: content.text,
      list: content.list,
      seq,
    };
  }
}

function currentOccurrencesOf(list: List): (occurrence: number) => boolean {
  const known = new Map<number, boolean>();
  return (occurrence) => {
    if (!known.has(occurrence)) {
      const one = listAt(list, occurrence);
      known.set(occurrence, one !== null && isCurrentList(one, wallNow()));
    }
    return known.get(occurrence) === true;
  };
}

function isAbout(body: Uint8Array, messageId: MessageId): boolean {
  const payload = payloadOf(body);
  return 'message' in payload && payload.message === messageId;
}

function isFinal(message: Entry | Message): message is Entry {
  return 'seq' in message;
}
