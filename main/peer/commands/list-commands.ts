/** Commands on existing lists (polls, tasks, queues, events). */
import { changeNoticeOf } from '../../../shared/event-records.ts';
import type { MessageId, SendOutcome } from '../../../shared/model.ts';
import { encodeText } from '../../../shared/record/contents.ts';
import {
  type Closing,
  encodeClosing,
  encodeOption,
  encodePick,
  type NewOption,
  type OptionPick,
  OPTIONS_MAX,
  listOptionProblem,
} from '../../../shared/record/list.ts';
import {
  ADMIN_LIST_CLOSING,
  ADMIN_SCHEDULE,
  LIST,
  LIST_CLOSING,
  LIST_OPTION,
  LIST_PICK,
  SCHEDULE,
  TEXT_WITH_REFERENCES,
} from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import {
  encodeScheduleChange,
  isSameSchedule,
  type Schedule,
  scheduleProblem,
} from '../../../shared/record/schedule.ts';
import type { Tapped } from '../../../shared/taps.ts';
import { badCommand } from '../command-errors.ts';
import type { SendCompletion } from '../runtime/outbox.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { ListIndex, ListResult } from './list-index.ts';
import type { CascadingDeletion } from './cascading-deletion.ts';
import type { TopicCommands, TopicRef } from './topic-commands.ts';

export type { ListResult };

export interface ListCommandsDeps extends Pick<
  ServiceParts,
  'group' | 'history' | 'outbox' | 'status'
> {
  readonly cascadingDeletion: Pick<CascadingDeletion, 'hasDeleted'>;
  readonly listIndex: ListIndex;
  readonly topics: Pick<TopicCommands, 'enqueueTopicAssignment' | 'rewordingError'>;
}

interface EventTarget {
  readonly message: MessageId;
  /** The topic of the notice. */
  readonly topic?: TopicRef | undefined;
}

export const NO_LIST = badCommand('wrong-kind', 'that message is no list');
const NO_EVENT = badCommand('wrong-kind', 'that message is no event');
export const CLOSED_REJECTION = badCommand('list-closed', 'that list is closed');

export class ListCommands {
  readonly #deps: ListCommandsDeps;
  /** The last option number that this process has assigned in each list. Its record may not be stored yet. */
  readonly #lastOptionNumbers = new Map<MessageId, number>();

  constructor(deps: ListCommandsDeps) {
    this.#deps = deps;
  }

  /** Adds the user to an option, or removes them. Resolves once the record is durable, or with the rejection. */
  pick({ tap, ...pick }: OptionPick & Tapped): Promise<SendOutcome> {
    const { outbox } = this.#deps;
    return outbox.once(tap, () => outbox.send(LIST_PICK, encodePick(pick), tap));
  }

  /** Like {@link pick}, but rejects a pick that would have no effect according to this peer's state. For commands that a user types. */
  async checkedPick(pick: OptionPick): Promise<SendOutcome> {
    const list = (await this.#deps.listIndex.listStateOf(pick.message))?.list;
    if (list === undefined) return NO_LIST;
    if (list.isClosed) return CLOSED_REJECTION;
    const hasOption = list.options.some(({ number }) => number === pick.option);
    return hasOption
      ? this.pick(pick)
      : badCommand('invalid-argument', `that list has no option ${pick.option}`);
  }

  /** Adds an option to one of the user's lists. */
  async addOption(added: NewOption & { readonly message: MessageId }): Promise<SendOutcome> {
    const { message } = added;
    const problem = listOptionProblem(added);
    if (problem !== null) return badCommand('invalid-argument', problem);
    const barred = await this.#deps.topics.rewordingError(message);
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
    return this.#deps.outbox.send(LIST_OPTION, encodeOption({ ...added, option }));
  }

  /** Only the list's author and admins may close it. */
  async closeList({ message }: Closing): Promise<SendOutcome> {
    const { group, history, outbox } = this.#deps;
    const found = await history.find(message);
    if (found === null || recordTypeOf(found.body) !== LIST) return NO_LIST;
    const isOwn = group.isSelfPerson(found.author);
    if (!isOwn && !group.isAdmin)
      return badCommand('not-owner', 'only its author and admins can close a list');
    return outbox.send(isOwn ? LIST_CLOSING : ADMIN_LIST_CLOSING, encodeClosing({ message }));
  }

  /** Gives an event another time or place. The picks stay. */
  async moveEvent({
    schedule,
    ...target
  }: EventTarget & { readonly schedule: Schedule }): Promise<SendOutcome> {
    const problem = scheduleProblem(schedule);
    return problem === null
      ? this.#changeEvent(target, schedule)
      : badCommand('invalid-argument', problem);
  }

  /** Cancels an event for good, and closes its list. */
  cancelEvent(target: EventTarget): Promise<SendOutcome> {
    return this.#changeEvent(target, null);
  }

  /** Only the event's author and admins may change it. Resolves with the id of the notice. */
  async #changeEvent(
    { message, topic }: EventTarget,
    movedTo: Schedule | null,
  ): Promise<SendOutcome> {
    const { cascadingDeletion, group, listIndex, outbox, status } = this.#deps;
    const barred = await this.#deps.topics.rewordingError(message);
    if (barred !== null) return barred;
    const result = await listIndex.resultSoFar(message);
    const event = result?.list.event;
    if (result === null || event === undefined || cascadingDeletion.hasDeleted(message))
      return NO_EVENT;
    const isOwn = group.isSelfPerson(result.author);
    if (!isOwn && !group.isAdmin)
      return badCommand('not-owner', 'only its author and admins can change an event');
    if (event.isCancelled) return badCommand('list-closed', 'that event is cancelled');
    if (movedTo !== null && isSameSchedule(movedTo, event))
      return badCommand('no-change', 'the event has that time and place');
    const { members } = status.current();
    const change = { message, schedule: movedTo ?? event, isCancelled: movedTo === null };
    const closing = {
      type: isOwn ? LIST_CLOSING : ADMIN_LIST_CLOSING,
      content: encodeClosing({ message }),
    };
    const followUps: SendCompletion['followUps'] = (notice) => [
      {
        type: isOwn ? SCHEDULE : ADMIN_SCHEDULE,
        content: encodeScheduleChange({ ...change, notice }),
      },
      // A schedule never affects who is on the list: only a closing ends the picks.
      ...(change.isCancelled ? [closing] : []),
    ];
    const content = encodeText(
      changeNoticeOf(change, result.list, { members, selfPerson: group.selfPerson }),
    );
    // If the topic is closed, the notice has none.
    this.#deps.topics.enqueueTopicAssignment(topic);
    return new Promise((settle) =>
      outbox.enqueue({ type: TEXT_WITH_REFERENCES, content }, { followUps, settle }),
    );
  }

  resultOf(messageId: MessageId): Promise<ListResult | null> {
    return this.#deps.listIndex.resultOf(messageId);
  }
}
