/** Computes the state of a list (poll, task, queue) from the log, for commands and for a headless peer, which has no view. */
import type { MessageId, PersonKey, Seq } from '../../../shared/model.ts';
import { type Entry, type Message, messageOf } from '../../../shared/protocol/types.ts';
import type { List, SeatNotice } from '../../../shared/record/list.ts';
import { type Payload, payloadOf, verifiedPayloadOf } from '../../../shared/record/payload.ts';
import {
  ADMIN_DELETION,
  ADMIN_LIST_CLOSING,
  ADMIN_RESCHEDULE,
  ADMIN_SCHEDULE,
  ADMIN_SERIES_END,
  DELETION,
  DEPARTURE,
  DEVICE_DELETION,
  HIDING,
  LIST_CLOSING,
  LIST_OPTION,
  LIST_PICK,
  REMOVAL,
  SCHEDULE,
  SEAT_NOTICE,
  SERIES,
  STANDING_PICK,
} from '../../../shared/record/record-types.ts';
import { hasList, recordTypeOf } from '../../../shared/record/record.ts';
import { titleOf } from '../../../shared/record/schedule.ts';
import { must } from '../../../shared/util/assert.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import {
  changesIn,
  contentAfterChanges,
  isListEvent,
  type MessageChange,
} from '../../../shared/view/changes.ts';
import { isCurrentList } from '../../../shared/view/events.ts';
import { foldEntries, foldStateAfter } from '../../../shared/view/fold.ts';
import { memberLeftIn } from '../../../shared/view/row.ts';
import { type MemberLeftEvent, owedSeatNotices } from '../../../shared/view/seats.ts';
import { listAt, pickedListsOf } from '../../../shared/view/series.ts';
import { wallNow } from '../../util/clock.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';

export type ListIndexDeps = Pick<ServiceParts, 'group' | 'history' | 'runner'>;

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

/** Where the log has a control record that concerns a list. */
interface ControlRef {
  readonly seq: Seq;
  /** Only of a pick. */
  readonly occurrence: number | undefined;
  /** Undefined until the record is first read. */
  hasValidSignature: boolean | undefined;
}

/** Selects the occurrences whose picks are read. */
export type OccurrenceFilter = (occurrence: number) => boolean;

type IndexedListChange = MessageChange | MemberLeftEvent;

/** Record types that change a list other than by a pick. */
const STRUCTURAL: ReadonlySet<unknown> = new Set([
  LIST_OPTION,
  LIST_CLOSING,
  ADMIN_LIST_CLOSING,
  SCHEDULE,
  ADMIN_RESCHEDULE,
  ADMIN_SCHEDULE,
  SERIES,
  ADMIN_SERIES_END,
]);
/**
 * Record types that delete or hide a list. They are tracked only while pending; once they are final, the log has erased the list
 * or the roster reports it as hidden.
 */
const DELETION_OR_HIDING: ReadonlySet<unknown> = new Set([
  DELETION,
  HIDING,
  DEVICE_DELETION,
  ADMIN_DELETION,
]);

/** The control records that concern one list. */
const LIST_CONTROLS: ReadonlySet<unknown> = new Set([
  LIST_PICK,
  STANDING_PICK,
  LIST_CLOSING,
  ADMIN_LIST_CLOSING,
  ADMIN_RESCHEDULE,
  ADMIN_SCHEDULE,
  ADMIN_SERIES_END,
  SEAT_NOTICE,
]);

/** Records per read. Their signatures are verified in one task, at 0.1 ms each. */
const READ_BATCH = 100;

/** A seat that was freed longer ago is no news. A stalled group may take weeks to make a withdrawal final. */
const SEAT_NEWS_MS = 60 * DAY_MS;

export class ListIndex implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: ListIndexDeps;
  /**
   * The {@link STRUCTURAL} and {@link DELETION_OR_HIDING} records of each list, by list id and record id. They are kept so that
   * validating a pick need not read earlier picks from the log. Committed records are stored as `Entry`.
   */
  readonly #records = new Map<MessageId, Map<MessageId, Entry | Message>>();
  /**
   * Lists whose added options and schedules have been loaded from the log. The replay at startup covers only control records.
   */
  readonly #listsWithLoadedOptions = new Set<MessageId>();
  /** The committed {@link LIST_CONTROLS} of each list, so that reading one list reads no other's picks. */
  readonly #controls = new Map<MessageId, ControlRef[]>();
  /** The committed departures and removals, which free seats in all lists. */
  readonly #seatFreeing: ControlRef[] = [];

  constructor(deps: ListIndexDeps) {
    this.#deps = deps;
  }

  apply(message: Message, { entry }: Pick<MessageArrival, 'entry'>): void {
    if (entry !== null) this.#trackControl(entry);
    const target = targetOf(message);
    if (target === null) return;
    const records = this.#recordsOf(target);
    if (entry === null) records.set(message.id, records.get(message.id) ?? messageOf(message));
    else if (STRUCTURAL.has(recordTypeOf(entry.body))) records.set(entry.id, copyOf(entry));
    else records.delete(entry.id);
    if (records.size === 0) this.#records.delete(target);
  }

  #trackControl({ body, seq }: Entry): void {
    if (freesAllSeats(body))
      this.#seatFreeing.push({ seq, occurrence: undefined, hasValidSignature: undefined });
    const payload = LIST_CONTROLS.has(recordTypeOf(body)) ? payloadOf(body) : null;
    if (payload === null || !('message' in payload)) return;
    const refs = this.#controls.get(payload.message) ?? [];
    const occurrence = payload.kind === 'pick' ? payload.occurrence : undefined;
    refs.push({ seq, occurrence, hasValidSignature: undefined });
    this.#controls.set(payload.message, refs);
  }

  #recordsOf(target: MessageId): Map<MessageId, Entry | Message> {
    const records = this.#records.get(target) ?? new Map<MessageId, Entry | Message>();
    this.#records.set(target, records);
    return records;
  }

  /** The committed result of a list. Null for an unknown, deleted or hidden list. */
  async resultOf(messageId: MessageId, isWanted?: OccurrenceFilter): Promise<ListResult | null> {
    const list = await this.#find(messageId);
    if (list === null) return null;
    const commit = this.#deps.runner.commitIndex;
    // A pending event has its first schedule, as a pending list has its options.
    const changes = isFinal(list)
      ? this.#changesIn(await this.#entriesUpTo(list, commit, isWanted), list)
      : this.#pendingChangesOf(messageId).filter(
          (change) => change.kind === 'schedule' && change.notice === null,
        );
    return this.#resultAfter(list, changes, commit);
  }

  /** Like {@link resultOf}, with the pending records applied too. */
  async resultSoFar(messageId: MessageId): Promise<ListResult | null> {
    return (await this.#readSoFar(messageId))?.result ?? null;
  }

  /** Pending records included. Null unless the message is a coming event. */
  async attendanceOf(messageId: MessageId): Promise<Attendance | null> {
    // This reads no picks, and so rules out polls and past events quickly.
    const outline = (await this.listStateOf(messageId))?.list;
    if (outline?.event === undefined || !isCurrentList(outline, wallNow())) return null;
    const read = await this.#readSoFar(messageId, currentOccurrencesOf(outline));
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

  async #readSoFar(messageId: MessageId, isWanted?: OccurrenceFilter) {
    const list = await this.#find(messageId);
    if (list === null) return null;
    const commit = this.#deps.runner.commitIndex;
    const pending = this.#deps.history.pending((body) => isAbout(body, messageId));
    const entries = isFinal(list) ? await this.#entriesUpTo(list, commit, isWanted) : [];
    const changes = [
      ...(isFinal(list) ? this.#changesIn(entries, list) : []),
      ...(changesIn(pending).get(messageId) ?? []),
    ];
    return { entries, pending, result: this.#resultAfter(list, changes, commit) };
  }

  #pendingChangesOf(messageId: MessageId): readonly MessageChange[] {
    const pending = this.#deps.history.pending((body) => isAbout(body, messageId));
    return changesIn(pending).get(messageId) ?? [];
  }

  /** The people who have lately moved up on a current list by its committed steps, and whom no seat notice names yet, not even a pending one. */
  async untoldOn(messageId: MessageId): Promise<readonly SeatNotice[]> {
    const { history, runner } = this.#deps;
    const outline = (await this.listStateOf(messageId))?.list;
    if (outline?.options.some(({ seats }) => seats > 0) !== true) return [];
    const list = await this.#find(messageId);
    if (list === null || !isFinal(list)) return [];
    const commit = runner.commitIndex;
    const pending = history.pending(
      (body) => recordTypeOf(body) === SEAT_NOTICE && isAbout(body, messageId),
    );
    const entries = await this.#entriesUpTo(list, commit, currentOccurrencesOf(outline));
    const result = this.#resultAfter(list, this.#changesIn(entries, list), commit);
    if (result === null || !isCurrentList(result.list, wallNow())) return [];
    const firstRecent = entries.findIndex(({ sentAt }) => sentAt > wallNow() - SEAT_NEWS_MS);
    if (firstRecent < 0) return [];
    const before = this.#resultAfter(
      list,
      this.#changesIn(entries.slice(0, firstRecent), list),
      commit,
    );
    if (before === null) return [];
    const noticeIn = (payload: Payload) => (payload.kind === 'seat-notice' ? [payload] : []);
    const steps = [
      ...entries
        .slice(firstRecent)
        .flatMap((entry) => [
          ...noticeIn(payloadOf(entry.body)),
          ...this.#changesIn([entry], list).filter(isListEvent),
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

  /** A list's options, schedule and closed state, pending records included, without picks and edits. Null for an unknown, deleted or hidden list. */
  async listStateOf(messageId: MessageId): Promise<Pick<ListResult, 'author' | 'list'> | null> {
    const { history, runner } = this.#deps;
    const list = await this.#find(messageId);
    if (list === null) return null;
    if (isFinal(list) && !this.#listsWithLoadedOptions.has(messageId)) {
      const additions = await this.#additionsTo(list, runner.commitIndex);
      for (const entry of additions)
        if (targetOf(entry) === messageId) this.apply(entry, { entry });
      this.#listsWithLoadedOptions.add(messageId);
    }
    const records = [...(this.#records.get(messageId)?.values() ?? [])];
    const final = isFinal(list) ? this.#changesIn(records.filter(isFinal), list) : [];
    const uncommitted = records.flatMap((record) =>
      isFinal(record) ? [] : history.decodePending(record, null),
    );
    const pending = changesIn(uncommitted).get(messageId) ?? [];
    return this.#resultAfter(list, [...final, ...pending], runner.commitIndex);
  }

  /** The list's record, as an `Entry` if it is committed. Null for an unknown, deleted or hidden list. */
  async #find(messageId: MessageId): Promise<Entry | Message | null> {
    const { history, runner } = this.#deps;
    const found = await history.find(messageId);
    if (found === null || !hasList(found.body) || history.hiderOf(messageId) !== null) return null;
    const [entry] = await history.read({ only: { message: messageId }, from: 1, to: Infinity });
    return entry !== undefined && entry.seq <= runner.commitIndex ? entry : messageOf(found);
  }

  #resultAfter(list: Message, changes: readonly IndexedListChange[], seq: Seq): ListResult | null {
    const author = this.#deps.group.personOf(list.author);
    const payload = verifiedPayloadOf(list, this.#deps.history.hasValidSignature);
    const content = payload.kind === 'text' ? contentAfterChanges(payload, author, changes) : null;
    if (content?.kind !== 'text' || content.list === undefined) return null;
    return { author, text: content.text, list: content.list, seq };
  }

  /** The committed entries about a list, and the departures and removals, in log order. */
  async #entriesUpTo(
    list: Entry,
    to: Seq,
    isWanted: OccurrenceFilter = () => true,
  ): Promise<readonly Entry[]> {
    const refs = [...(this.#controls.get(list.id) ?? []), ...this.#seatFreeing].filter(
      ({ occurrence, seq }) =>
        seq > list.seq && seq <= to && (occurrence === undefined || isWanted(occurrence)),
    );
    const additions = await this.#additionsTo(list, to);
    const entries = additions.filter(({ body }) => isAbout(body, list.id));
    for (let at = 0; at < refs.length; at += READ_BATCH)
      entries.push(...(await this.#readSigned(refs.slice(at, at + READ_BATCH), to)));
    return entries.sort((a, b) => a.seq - b.seq);
  }

  /** Leaves out forged records. */
  async #readSigned(refs: readonly ControlRef[], to: Seq): Promise<readonly Entry[]> {
    const { history } = this.#deps;
    const bySeq = new Map(refs.map((ref) => [ref.seq, ref]));
    const entries = await history.read({ only: { seqs: [...bySeq.keys()] }, from: 1, to });
    return entries.filter((entry) => {
      const ref = must(bySeq.get(entry.seq), 'only these entries are read');
      return (ref.hasValidSignature ??= history.hasValidSignature(entry));
    });
  }

  /** The committed additions by all devices of the list's author, to any message. */
  async #additionsTo(list: Entry, to: Seq): Promise<readonly Entry[]> {
    const devices = this.#deps.group.devicesOf(list.author);
    const read = await Promise.all(
      devices.map((additionsBy) =>
        this.#deps.history.read({ only: { additionsBy }, from: list.seq, to }),
      ),
    );
    return read.flat();
  }

  /** Folds these entries into changes of the list, as the view does. */
  #changesIn(records: readonly Entry[], list: Entry): readonly IndexedListChange[] {
    const entries = records.filter(({ seq }) => seq > list.seq).sort((a, b) => a.seq - b.seq);
    const { group, history } = this.#deps;
    const view = foldStateAfter(list.seq);
    const rulings = group.roster.rulingsFrom(list.seq);
    // Picks come only from `#readSigned`.
    const isSigned = (message: Message): boolean =>
      recordTypeOf(message.body) === LIST_PICK || history.hasValidSignature(message);
    const { updates } = foldEntries(view, entries, isSigned, rulings);
    return updates.flatMap((change): readonly IndexedListChange[] => {
      if (change.kind !== 'added') return [change];
      const left = memberLeftIn(change.row);
      return left === null ? [] : [left];
    });
  }
}

function currentOccurrencesOf(list: List): OccurrenceFilter {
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

/** Whether the record is a departure or a removal. */
export function freesAllSeats(body: Uint8Array): boolean {
  return recordTypeOf(body) === DEPARTURE || recordTypeOf(body) === REMOVAL;
}

/** An entry's bytes are a slice of a large buffer, which a retained entry would keep alive. */
function copyOf(entry: Entry): Entry {
  return { ...entry, body: Uint8Array.from(entry.body), hash: Uint8Array.from(entry.hash) };
}

function isFinal(message: Entry | Message): message is Entry {
  return 'seq' in message;
}

/** The message that a record of {@link STRUCTURAL} or {@link DELETION_OR_HIDING} is about; null for other records. */
function targetOf({ body }: Message): MessageId | null {
  const type = recordTypeOf(body);
  if (!STRUCTURAL.has(type) && !DELETION_OR_HIDING.has(type)) return null;
  const payload = payloadOf(body);
  return 'message' in payload ? payload.message : null;
}
