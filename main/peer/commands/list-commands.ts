/** Commands on existing lists (polls, tasks, queues, events). */
import { changeNoticeOf } from '../../../shared/event-records.ts';
import type { MessageId, PeerError, SendOutcome } from '../../../shared/model.ts';
import {
  type Closing,
  type List,
  type ListRef,
  type NewOption,
  type OptionPick,
  OPTIONS_MAX,
  listOptionProblem,
} from '../../../shared/record/list.ts';
import {
  ADMIN_LIST_CLOSING,
  ADMIN_RESCHEDULE,
  ADMIN_SERIES_END,
  LIST_CLOSING,
  LIST_OPTION,
  LIST_PICK,
  SCHEDULE,
  SERIES,
  STANDING_PICK,
} from '../../../shared/record/record-types.ts';
import { hasList } from '../../../shared/record/record.ts';
import {
  type CalendarEvent,
  isSameSchedule,
  type Schedule,
  type ScheduleChange,
  scheduleProblem,
} from '../../../shared/record/schedule.ts';
import type { Tapped } from '../../../shared/taps.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { isCurrentList } from '../../../shared/view/events.ts';
import { isSeries } from '../../../shared/view/recurrence.ts';
import {
  endedAt,
  endOf,
  finalOccurrenceOf,
  listAt,
  occurrenceOf,
  occurrenceOnDay,
  occurrencesFromDay,
  pickedListsOf,
  positionOf,
  standingListAt,
  standingSince,
  presentListOf,
} from '../../../shared/view/series.ts';
import { wallNow } from '../../util/clock.ts';
import { badCommand } from '../command-errors.ts';
import { type EncodedRecord, recordOf } from '../record/encoded-record.ts';
import type { SendCompletion } from '../runtime/outbox.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { ListIndex, ListResult, ListScope } from './list-index.ts';
import type { CascadingDeletion } from './cascading-deletion.ts';
import { type Prepared, submit } from './prepared.ts';
import type { TopicCommands, TopicRef } from './topic-commands.ts';
import { messageRecordOf } from './message-record.ts';

export type { ListResult };

export interface ListCommandsDeps extends Pick<
  ServiceParts,
  'expiries' | 'group' | 'history' | 'outbox' | 'status'
> {
  readonly cascadingDeletion: Pick<CascadingDeletion, 'hasDeleted'>;
  readonly listIndex: ListIndex;
  readonly topics: Pick<TopicCommands, 'errorInTopicOf' | 'topicForMessage'>;
}

/** Of a series, the next occurrence unless one is named. */
interface EventTarget extends ListRef, Tapped {
  /** The topic of the notice. */
  readonly topic?: TopicRef | undefined;
}

/** Where to move an event, or how to cancel it. */
type Wish = Schedule | 'cancel' | 'end';

export const NO_LIST = badCommand('wrong-kind', 'that message is no list');
const NO_EVENT = badCommand('wrong-kind', 'that message is no event');
const NO_SERIES = badCommand('wrong-kind', 'that message is no series');
export const NO_OCCURRENCE = badCommand('invalid-argument', 'that event has no such date');
const CANCELLED = badCommand('list-closed', 'that event is cancelled');
const OUTLASTS_EXPIRY = badCommand(
  'invalid-argument',
  'that event disappears before then, so it takes a new event',
);
export const CLOSED_REJECTION = badCommand('list-closed', 'that list is closed');

export class ListCommands {
  readonly #deps: ListCommandsDeps;
  /** The last option number that this process has assigned in each list. Its record may not be stored yet. */
  readonly #lastOptionNumbers = new Map<MessageId, number>();

  constructor(deps: ListCommandsDeps) {
    this.#deps = deps;
  }

  /** Adds the user to an option, or removes them. Resolves once the record is durable, or with the rejection. */
  pick({ since, tap, ...pick }: OptionPick & Tapped): Promise<SendOutcome> {
    const { outbox } = this.#deps;
    return since === undefined
      ? outbox.send(LIST_PICK, pick, tap)
      : outbox.send(STANDING_PICK, { ...pick, since }, tap);
  }

  /** Makes or ends a standing pick from now on, if it would have an effect. */
  async pickEveryTime(pick: OptionPick): Promise<SendOutcome> {
    const list = await this.outlineOf(pick.message);
    if (list === undefined || !isSeries(list.event)) return NO_SERIES;
    if (list.isClosed) return CLOSED_REJECTION;
    return list.options.some(({ number, seats }) => number === pick.option && seats === 0)
      ? this.pick({ ...pick, since: standingSince(list.event, wallNow()) })
      : badCommand('invalid-argument', `that list has no option ${pick.option} without a limit`);
  }

  /** Like {@link pick}, but rejects a pick that would have no effect according to this peer's state. For commands that a user types. On a series it is for the next occurrence, unless it names one. */
  checkedPick(pick: OptionPick): Promise<SendOutcome> {
    return this.prepareCheckedPick(pick).then(submit);
  }

  async prepareCheckedPick(pick: OptionPick): Promise<Prepared> {
    const whole = await this.outlineOf(pick.message);
    if (whole === undefined) return NO_LIST;
    if (whole.isClosed) return CLOSED_REJECTION;
    const list = targetIn(whole, pick.occurrence);
    if (list === null) return NO_OCCURRENCE;
    const occurrence = list.event?.occurrence;
    if (occurrence !== undefined && !isCurrentList(list, wallNow()))
      return badCommand('list-closed', 'that date is cancelled or over');
    if (!pick.isOn && occurrence !== undefined && (await this.#isHeld({ ...pick, occurrence })))
      return badCommand(
        'invalid-argument',
        'you are going every time: pick another option for that date',
      );
    if (!list.options.some(({ number }) => number === pick.option))
      return badCommand('invalid-argument', `that list has no option ${pick.option}`);
    return ok(() => this.pick({ ...pick, occurrence }));
  }

  /** Whether a standing pick would put the user back on this option. */
  async #isHeld({ message, occurrence, option }: OptionPick): Promise<boolean> {
    const { group, listIndex } = this.#deps;
    const whole = (await listIndex.resultSoFar(message, 'standing'))?.list;
    const standing = whole && standingListAt(whole, occurrence)?.options;
    const people = standing?.find(({ number }) => number === option)?.by ?? [];
    return people.some((who) => group.isSelfPerson(who));
  }

  /** Adds an option to one of the user's lists. */
  async addOption({
    tap,
    ...added
  }: NewOption & { readonly message: MessageId } & Tapped): Promise<SendOutcome> {
    const { message } = added;
    const problem = listOptionProblem(added);
    if (problem !== null) return badCommand('invalid-argument', problem);
    const barred = await this.#deps.topics.errorInTopicOf(message, 'rewording');
    if (barred !== null) return barred;
    const result = await this.#deps.listIndex.listStateOf(message);
    if (result === null || this.#deps.cascadingDeletion.hasDeleted(message)) return NO_LIST;
    if (!this.#deps.group.isSelfPerson(result.author))
      return badCommand('not-owner', 'only its author adds options to a list');
    if (result.list.isClosed) return CLOSED_REJECTION;
    const numbers = result.list.options.map(({ number }) => number);
    const option = Math.max(...numbers, this.#lastOptionNumbers.get(message) ?? 0) + 1;
    if (option > OPTIONS_MAX)
      return badCommand('limit-reached', `a list has at most ${OPTIONS_MAX} options`);
    this.#lastOptionNumbers.set(message, option);
    return this.#deps.outbox.send(LIST_OPTION, { ...added, option }, tap);
  }

  /** Only the list's author and admins may close it. */
  async closeList({ message, tap }: Closing & Tapped): Promise<SendOutcome> {
    const { group, history, outbox } = this.#deps;
    const found = await history.find(message);
    if (found === null || !hasList(found.body)) return NO_LIST;
    const isOwn = group.isSelfPerson(found.author);
    if (!isOwn && !group.isAdmin)
      return badCommand('not-owner', 'only its author and admins can close a list');
    return outbox.send(isOwn ? LIST_CLOSING : ADMIN_LIST_CLOSING, { message }, tap);
  }

  /** Gives an event another time or place. The picks stay. */
  async moveEvent({
    schedule,
    ...target
  }: EventTarget & { readonly schedule: Schedule }): Promise<SendOutcome> {
    const problem = schedule.rule ? 'only a new event can repeat' : scheduleProblem(schedule);
    return problem === null
      ? this.#changeEvent(target, schedule)
      : badCommand('invalid-argument', problem);
  }

  /** Cancels an event for good, and closes its list. Of a series it cancels one occurrence, or with `endsSeries` also all that stand after it. */
  cancelEvent({
    endsSeries,
    ...target
  }: EventTarget & { readonly endsSeries?: boolean | undefined }): Promise<SendOutcome> {
    return this.#changeEvent(target, endsSeries === true ? 'end' : 'cancel');
  }

  /** Only the event's author and admins may change it. Resolves with the id of the notice. */
  async #changeEvent(
    { message, occurrence, tap, topic }: EventTarget,
    wish: Wish,
  ): Promise<SendOutcome> {
    const { cascadingDeletion, group, listIndex, outbox, status } = this.#deps;
    const barred = await this.#deps.topics.errorInTopicOf(message, 'rewording');
    if (barred !== null) return barred;
    const expiresAt = await this.#deps.expiries.expiryOfMessage(message);
    const result = await listIndex.resultSoFar(message);
    const event = result?.list.event;
    if (result === null || event === undefined || cascadingDeletion.hasDeleted(message))
      return NO_EVENT;
    const isOwn = group.isSelfPerson(result.author);
    if (!isOwn && !group.isAdmin)
      return badCommand('not-owner', 'only its author and admins can change an event');
    const list = targetIn(result.list, occurrence);
    if (list?.event === undefined) return NO_OCCURRENCE;
    if (event.isCancelled || (list.event.isCancelled && wish !== 'end')) return CANCELLED;
    if (typeof wish !== 'string' && isSameSchedule(wish, list.event))
      return badCommand('no-change', 'the event has that time and place');
    if (typeof wish !== 'string' && expiresAt !== null && endOf(wish) > expiresAt)
      return OUTLASTS_EXPIRY;
    const { members } = status.current();
    const change = { message, ...changeFor(wish, event, list.event) };
    const affected =
      wish === 'end'
        ? [
            ...listsEndedBy(change, result.list),
            standingListAt(result.list, list.event.occurrence) ?? list,
          ]
        : [list];
    const closing = recordOf(isOwn ? LIST_CLOSING : ADMIN_LIST_CLOSING, { message });
    const followUps: SendCompletion['followUps'] = (notice) => [
      scheduleRecordOf({ ...change, notice }, isOwn, expiresAt),
      // A schedule never affects who is on the list: only a closing ends the picks.
      ...(change.isCancelled && change.occurrence === undefined ? [closing] : []),
    ];
    // If the topic is closed, the notice has none.
    const open = this.#deps.topics.topicForMessage(topic);
    const record = messageRecordOf({
      ...changeNoticeOf(
        change,
        { affected, event, before: list.event },
        { members, selfPerson: group.selfPerson },
      ),
      writtenIn: open.ok ? open.value : undefined,
    });
    return new Promise((settle) => {
      outbox.enqueue({ ...record, expiresAt: expiresAt ?? undefined }, { followUps, settle, tap });
      // A deletion of the event in the same flush would precede the schedule, and so miss it.
      outbox.flush();
    });
  }

  resultOf(messageId: MessageId, scope?: ListScope): Promise<ListResult | null> {
    return this.#deps.listIndex.resultOf(messageId, scope);
  }

  /** A list without its picks, pending changes included. */
  async outlineOf(message: MessageId): Promise<List | undefined> {
    return (await this.#deps.listIndex.listStateOf(message))?.list;
  }

  /** The number of a series' occurrence on a day, which is given as its midnight in UTC. `from` asks for the first that stands on that day or later. */
  async occurrenceOn(
    message: MessageId,
    day: number,
    which: 'on' | 'from',
  ): Promise<Result<number, PeerError>> {
    const event = (await this.outlineOf(message))?.event;
    if (!isSeries(event)) return NO_SERIES;
    const named = occurrenceOnDay(event, day);
    const [found] = named && which === 'from' ? occurrencesFromDay(event, day) : [named];
    return found ? ok(found.occurrence) : NO_OCCURRENCE;
  }
}

/** The list that a command is for: of a series the named occurrence, or else the next one. */
export function targetIn(list: List, occurrence: number | undefined): List | null {
  return occurrence === undefined ? presentListOf(list, wallNow()) : listAt(list, occurrence);
}

/** `target` is `event` itself, or one of its occurrences. */
function changeFor(
  wish: Wish,
  event: CalendarEvent,
  target: CalendarEvent,
): Omit<ScheduleChange, 'message' | 'notice'> {
  const { occurrence } = target;
  const first = isSeries(event) && occurrenceOf(event, occurrence ?? 0);
  if (wish === 'end' && first) {
    const ending = positionOf(event, first);
    const endsWith = finalOccurrenceOf(endedAt(event, ending));
    return endsWith?.isCancelled === false
      ? { schedule: event, isCancelled: false, ending, endsWith }
      : { schedule: event, isCancelled: true };
  }
  const isCancelled = typeof wish === 'string';
  return { schedule: isCancelled ? target : wish, isCancelled, ...(occurrence && { occurrence }) };
}

function listsEndedBy({ ending }: Pick<ScheduleChange, 'ending'>, list: List): readonly List[] {
  const ended = ending && isSeries(list.event) && endedAt(list.event, ending);
  return pickedListsOf(list).filter(
    ({ event }) => !ended || occurrenceOf(ended, event?.occurrence ?? 0) === null,
  );
}

function scheduleRecordOf(
  change: ScheduleChange,
  isOwn: boolean,
  expiresAt: number | null,
): EncodedRecord {
  const { schedule } = change;
  if (!isSeries(schedule))
    return { ...recordOf(isOwn ? SCHEDULE : ADMIN_RESCHEDULE, change), expiresAt };
  return isOwn
    ? { ...recordOf(SERIES, change), expiresAt }
    : recordOf(ADMIN_SERIES_END, { ...change, schedule: { ...schedule, place: '' } });
}
