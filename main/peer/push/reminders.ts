/** Reminds this device's user of events and, on a computer, the members' closed phones (shared/reminders.ts). */
import type { MessageId, PeerKey, PersonKey } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import * as types from '../../../shared/record/record-types.ts';
import { recordTypeOf } from '../../../shared/record/record.ts';
import {
  guestsOf,
  type Reminder,
  reminderIn,
  reminderKeyOf,
  reminderPeriodOf,
  type ReminderTerms,
} from '../../../shared/reminders.ts';
import { DAY_MS } from '../../../shared/util/durations.ts';
import { ownZone } from '../../../shared/util/zones.ts';
import { isCurrentList } from '../../../shared/view/events.ts';
import { unpickedListsAround } from '../../../shared/view/series.ts';
import { wallNow } from '../../util/clock.ts';
import { freesAllSeats } from '../commands/change-index.ts';
import type { Attendance, ListIndex } from '../commands/list-index.ts';
import type { MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { LazyPushSender } from './lazy-push-sender.ts';
import type { OwnSubscription } from './own-subscription.ts';

/** How long a device knows of a due reminder before it acts. After a start or a sleep, its mail may cancel the event, or have the reminder. */
const OWN_WAIT_MS = 20_000;
/** A computer leaves the first turn to the phone, and then to each computer with a lower key. */
const TURN_MS = 20_000;
const TURNS_MAX = 30;
/** The delay before a changed list is read, so that a run of picks costs one read. */
const READ_DELAY_MS = 10_000;
/** Settings, subscriptions and the wall clock may change without notice. */
const RECHECK_MS = 5 * 60_000;

const LIST_CHANGES: ReadonlySet<unknown> = new Set([
  types.LIST_PICK,
  types.STANDING_PICK,
  types.SCHEDULE,
  types.ADMIN_RESCHEDULE,
  types.ADMIN_SCHEDULE,
  types.SERIES,
  types.ADMIN_SERIES_END,
  types.HIDING,
]);

export interface RemindersDeps extends Pick<
  ServiceParts,
  'group' | 'guard' | 'lifecycle' | 'options' | 'outbox' | 'status'
> {
  readonly listIndex: ListIndex;
  readonly ownSubscription: Pick<OwnSubscription, 'isPublished'>;
  readonly pushSender: Pick<LazyPushSender, 'subscribers'>;
}

interface Recipient extends ReminderTerms {
  readonly device: PeerKey;
  readonly person: PersonKey;
  readonly waitMs: number;
}

interface Planned {
  readonly reminder: Reminder;
  readonly title: string;
  /** When a check first found it due; undefined while it is not. */
  readonly dueSince: number | undefined;
  readonly dueAt: number;
}

export class Reminders implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: RemindersDeps;
  readonly #unread = new Set<MessageId>();
  /** The coming events that have guests. */
  readonly #coming = new Map<MessageId, Attendance>();
  /** The keys of the reminders that were given. */
  readonly #given = new Set<string>();
  /** `Planned.dueSince` at the last check, by the reminder's key. */
  #dueSince = new Map<string, number | undefined>();
  /** By the wall clock. */
  #checkAt = Infinity;
  #isChecking = false;

  constructor(deps: RemindersDeps) {
    this.#deps = deps;
  }

  apply({ body }: Message): void {
    const type = recordTypeOf(body);
    const reminder = type === types.REMINDER ? reminderIn(body) : null;
    if (reminder !== null && reminder.start > wallNow() - 2 * DAY_MS)
      this.#given.add(reminderKeyOf(reminder));
    if (freesAllSeats(body)) for (const message of this.#coming.keys()) this.#readSoon(message);
    const payload = LIST_CHANGES.has(type) ? payloadOf(body) : null;
    if (payload !== null && 'message' in payload) this.#readSoon(payload.message);
  }

  #readSoon(message: MessageId): void {
    this.#unread.add(message);
    this.#checkWithin(READ_DELAY_MS);
  }

  /** A timer is late after a sleep. */
  afterTurn(): void {
    if (this.#checkAt !== Infinity) this.#checkIfDue();
  }

  #checkWithin(ms: number): void {
    if (wallNow() + ms >= this.#checkAt) return;
    const at = (this.#checkAt = wallNow() + ms);
    this.#deps.lifecycle.timeouts.after(ms, () => {
      if (this.#checkAt !== at) return;
      this.#checkAt = 0;
      this.#checkIfDue();
    });
  }

  #checkIfDue(): void {
    if (this.#isChecking || wallNow() < this.#checkAt) return;
    this.#checkAt = Infinity;
    if (this.#deps.lifecycle.isClosingOrFailed) return;
    this.#isChecking = true;
    this.#deps.guard(async () => {
      await this.#check();
      this.#isChecking = false;
      this.#checkIfDue();
    });
  }

  async #check(): Promise<void> {
    // A list that changes meanwhile waits for the next check.
    if (this.#recipients().length > 0) await this.#read([...this.#unread]);
    const planned = this.#plan([...this.#coming.keys()]);
    // A list may have been deleted or edited since it was read.
    const due = new Set(planned.filter(isDue).map(({ reminder }) => reminder.message));
    await this.#read([...due]);
    const confirmed = this.#plan([...due]);
    const others = planned.filter(({ reminder }) => !due.has(reminder.message));
    const toGive = confirmed.filter(isDue);
    for (const one of toGive) this.#remind(one);
    const waiting = [...others, ...confirmed.filter((one) => !toGive.includes(one))];
    this.#dueSince = new Map(waiting.map((one) => [reminderKeyOf(one.reminder), one.dueSince]));
    const waits = waiting.map(({ dueAt }) => Math.max(0, dueAt - wallNow()));
    if (this.#coming.size + this.#unread.size > 0)
      this.#checkWithin(Math.min(RECHECK_MS, ...waits));
  }

  async #read(messages: readonly MessageId[]): Promise<void> {
    const { lifecycle, listIndex } = this.#deps;
    for (const message of messages) {
      if (lifecycle.isClosingOrFailed || lifecycle.rejectsCommands) return;
      this.#unread.delete(message);
      const attendance = await listIndex.attendanceOf(message);
      if (attendance === null) this.#coming.delete(message);
      else this.#coming.set(message, attendance);
    }
  }

  /** The reminders of these events that are still to give. */
  #plan(messages: readonly MessageId[]): readonly Planned[] {
    if (messages.length === 0 || this.#deps.lifecycle.rejectsCommands) return [];
    const now = wallNow();
    const recipients = this.#recipients();
    const planned: Planned[] = [];
    for (const message of messages) {
      const coming = this.#coming.get(message);
      if (coming === undefined) continue;
      const { pickedAt, series, title } = coming;
      const lists = [...coming.lists, ...(series ? unpickedListsAround(series, now) : [])].filter(
        (list) => isCurrentList(list, now) && guestsOf(list).length > 0,
      );
      if (lists.length === 0 && !(series && isCurrentList(series, now)))
        this.#coming.delete(message);
      for (const list of lists) {
        const { isAllDay = false, occurrence, start = 0 } = list.event ?? {};
        const guests = guestsOf(list);
        for (const { device, person, waitMs, ...terms } of recipients) {
          const reminder = { kind: 'reminder', message, start, isAllDay, device } as const;
          const key = reminderKeyOf(reminder);
          if (!guests.includes(person) || this.#given.has(key)) continue;
          const period = reminderPeriodOf(reminder, terms, pickedAt(person, occurrence));
          if (period === null || now >= period.until) continue;
          const dueSince = now >= period.from ? (this.#dueSince.get(key) ?? now) : undefined;
          const dueAt = dueSince === undefined ? period.from : dueSince + waitMs;
          planned.push({ reminder, title, dueSince, dueAt });
        }
      }
    }
    return planned;
  }

  #recipients(): readonly Recipient[] {
    const { group, options, pushSender, status } = this.#deps;
    const leadHours = options.reminderLead?.() ?? 0;
    const own = { device: group.self, person: group.selfPerson, waitMs: OWN_WAIT_MS };
    const self = leadHours === 0 ? [] : [{ ...own, leadHours, zone: ownZone() }];
    if (options.mayEndAbruptly === true) return self;
    const ahead = status
      .current()
      .members.filter(({ key, learner }) => learner !== true && key < group.self)
      .filter(({ key }) => group.roster.isCurrentMember(key));
    const waitMs = OWN_WAIT_MS + (2 + Math.min(ahead.length, TURNS_MAX)) * TURN_MS;
    const phones = pushSender
      .subscribers()
      .filter(({ isConnected, pushedBy }) => !isConnected && pushedBy !== 'another-computer')
      .flatMap(({ key, person, subscription: { reminder } }) =>
        reminder === undefined ? [] : { ...reminder, device: key, person, waitMs },
      );
    return [...self, ...phones];
  }

  #remind({ reminder, title }: Planned): void {
    const { group, lifecycle, outbox, ownSubscription } = this.#deps;
    this.#given.add(reminderKeyOf(reminder));
    const isOwn = reminder.device === group.self;
    if (isOwn) lifecycle.emit({ ...reminder, title });
    if (!isOwn || ownSubscription.isPublished)
      void outbox.sendWithoutEvent(types.REMINDER, reminder);
  }
}

function isDue({ dueAt, dueSince }: Planned): boolean {
  return dueSince !== undefined && dueAt <= wallNow();
}
