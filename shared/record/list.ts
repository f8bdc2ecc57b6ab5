/** A list is a message with options, each with a number of seats; polls, tasks and queues are all lists. The rules are in view/seats.ts. */
import type { MessageId, PersonKey } from '../model.ts';
import { encodeUtf8 } from '../protocol/wire/utf8.ts';
import type { ValueOf } from './declaration.ts';
import type { LIST_CLOSING, SEAT_NOTICE } from './record-types.ts';
import type { CalendarEvent } from './schedule.ts';

/** How a list is displayed. All styles follow the same rules. */
export const LIST_STYLES = ['poll', 'task', 'list', 'queue'] as const;
export type ListStyle = (typeof LIST_STYLES)[number];

/** Defaults for each style. Without `hasLabels` a list has a single, unlabelled option. */
export const LIST_PRESETS = {
  poll: { isSingle: true, seats: 0, hasLabels: true },
  task: { isSingle: true, seats: 1, hasLabels: false },
  list: { isSingle: false, seats: 1, hasLabels: true },
  queue: { isSingle: true, seats: 0, hasLabels: false },
} as const satisfies Record<ListStyle, object>;

/** Options per list, including those added later. */
export const OPTIONS_MAX = 100;
/** Longest label of an option, UTF-8 bytes. */
export const LABEL_BYTES_MAX = 255;
/** Most seats that an option can be limited to. */
export const SEATS_MAX = 65_535;

/** An option as its author writes it. */
export interface NewOption {
  /** Empty if the question alone describes the option, as in a task. */
  readonly label: string;
  /** 0 for no limit. */
  readonly seats: number;
}

/** A list as its author writes it, without the question. */
export interface NewList {
  readonly style: ListStyle;
  /** Each member can pick only one option. */
  readonly isSingle: boolean;
  readonly options: readonly NewOption[];
}

export interface ListOption extends NewOption {
  /** 1-based and stable. */
  readonly number: number;
  /** Members in the order of their picks. The first ones get the seats; the rest form a waiting list. */
  readonly by: readonly PersonKey[];
}

/** A list at one point of the conversation. */
export interface List extends NewList {
  readonly options: readonly ListOption[];
  readonly isClosed: boolean;
  readonly event?: CalendarEvent;
  /** The options of each occurrence of a series that has had a pick, by its number. */
  readonly occurrences?: Readonly<Record<number, readonly ListOption[]>>;
  readonly standing?: readonly StandingPick[];
}

/** A person is on an option of each occurrence that begins in this period, unless they have picked something on that occurrence. */
export interface StandingPick {
  readonly who: PersonKey;
  readonly option: number;
  readonly since: number;
  /** Null until the person ends it. */
  readonly until: number | null;
}

/** A list, or one occurrence of a series. */
export interface ListRef {
  readonly message: MessageId;
  readonly occurrence?: number | undefined;
}

/** A member picks an option, or withdraws the pick. */
export interface OptionPick extends ListRef {
  readonly option: number;
  readonly isOn: boolean;
  /** Makes it a standing pick, or the end of one, from this time on. */
  readonly since?: number | undefined;
}

/** Closes a list: later picks have no effect. */
export type Closing = ValueOf<typeof LIST_CLOSING>;

/** Says that a person has moved up from a waiting list to a seat. */
export type SeatNotice = ValueOf<typeof SEAT_NOTICE>;

/** Returns why the list is invalid, or null if it is valid. */
export function listProblem({ options }: NewList): string | null {
  if (options.length < 1 || options.length > OPTIONS_MAX) {
    return `a list has 1 to ${OPTIONS_MAX} options`;
  }
  return options.map(listOptionProblem).find((problem) => problem !== null) ?? null;
}

/** Returns why the option is invalid, or null if it is valid. */
export function listOptionProblem({ label, seats }: NewOption): string | null {
  if (!Number.isInteger(seats) || seats < 0 || seats > SEATS_MAX) {
    return `an option has 1 to ${SEATS_MAX} seats, or 0 for no limit`;
  }
  if (/[\p{Cc}\p{Surrogate}]/u.test(label)) return 'an option is one line of well-formed text';
  const isTooLong = encodeUtf8(label).length > LABEL_BYTES_MAX;
  return isTooLong ? `an option has at most ${LABEL_BYTES_MAX} bytes` : null;
}

/** A list as it begins, without picks. */
export function openListOf(list: NewList): List {
  const options = list.options.map(({ label, seats }, i) => ({
    number: i + 1,
    label,
    seats,
    by: [],
  }));
  return { ...list, options, isClosed: false };
}
