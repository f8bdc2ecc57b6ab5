/** The layouts of lists and their schedules. */
import {
  flag,
  last,
  type Layout,
  list,
  map,
  merge,
  mergeIf,
  oneOf,
  optional,
  orNull,
  range,
  struct,
  text,
  u8,
  u16,
  u53,
  where,
} from './combinators.ts';
import {
  LIST_STYLES,
  listOptionProblem,
  type NewList,
  type NewOption,
  OPTIONS_MAX,
} from '../list.ts';
import {
  EVENT_TIME_MAX,
  INTERVALS,
  OCCURRENCES_MAX,
  type Rule,
  type Schedule,
  type ScheduleChange,
  scheduleProblem,
} from '../schedule.ts';
import { messageId } from './fields.ts';

export const listOption: Layout<NewOption> = where(
  struct({ seats: u16, label: text(u8) }),
  (option) => listOptionProblem(option) === null,
);

export const newList: Layout<NewList> = struct({
  style: oneOf(LIST_STYLES),
  isSingle: flag,
  options: list(u8, listOption, { min: 1, max: OPTIONS_MAX }),
});

export const optionNumber = range(u8, 1, OPTIONS_MAX);

const occurrenceNumber = range(u16, 1, OCCURRENCES_MAX);
/** Missing unless the record is about one occurrence of a series. */
export const lastOccurrence = last(occurrenceNumber);

const lastNumber = map(
  u16,
  (number) => number || null,
  (number) => number ?? 0,
);

const repetition: Layout<Rule> = struct({
  every: oneOf<Rule['every']>(['week', 'fortnight', 'month']),
  last: lastNumber,
  zone: text(u8),
});

const IS_CANCELLED = 1;
const HAS_OCCURRENCE = 2;
const HAS_RULE = 4;

const head = struct({
  message: messageId,
  notice: orNull(optional(messageId)),
  flags: range(u8, 0, IS_CANCELLED | HAS_OCCURRENCE | HAS_RULE),
});
const withOccurrence = mergeIf(
  head,
  ({ flags }) => (flags & HAS_OCCURRENCE) !== 0,
  struct({ occurrence: occurrenceNumber }),
);
const withRule = mergeIf(
  withOccurrence,
  ({ flags }) => (flags & HAS_RULE) !== 0,
  struct({ rule: repetition }),
);
const timeAndPlace = struct({
  isAllDay: flag,
  start: u53,
  end: orNull(optional(u53)),
  place: text('rest'),
});

export const scheduleChange = where(
  map(
    merge(withRule, struct({ schedule: timeAndPlace })),
    ({ flags, rule, schedule, ...rest }): ScheduleChange => ({
      ...rest,
      isCancelled: (flags & IS_CANCELLED) !== 0,
      schedule: { ...schedule, ...(rule && { rule }) },
    }),
    (change) => {
      const { rule } = change.schedule;
      const flags =
        (change.isCancelled ? IS_CANCELLED : 0) |
        (change.occurrence === undefined ? 0 : HAS_OCCURRENCE) |
        (rule === undefined ? 0 : HAS_RULE);
      return { ...change, flags, ...(rule && { rule }) };
    },
  ),
  ({ schedule }) => scheduleProblem(schedule) === null,
);

const seriesRule: Layout<Rule> = struct({
  every: oneOf(INTERVALS),
  last: lastNumber,
  zone: text(u8),
  wall: optional(struct({ start: u53, end: u53 })),
});

const eventTime = range(u53, 0, EVENT_TIME_MAX - 1);

const startOnly = map(
  struct({ isAllDay: flag, start: eventTime }),
  (start): Schedule => ({ ...start, end: null, place: '' }),
  (schedule) => schedule,
);

/** A change of a whole series. Its schedule always has a rule. */
export const seriesChange: Layout<ScheduleChange> = struct({
  message: messageId,
  notice: orNull(optional(messageId)),
  isCancelled: flag,
  ending: optional(struct({ time: eventTime, occurrence: occurrenceNumber })),
  endsWith: optional(startOnly),
  schedule: where<Schedule>(
    merge(struct({ rule: seriesRule }), timeAndPlace),
    (schedule) => scheduleProblem(schedule) === null,
  ),
});
