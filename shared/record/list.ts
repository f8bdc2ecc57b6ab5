/**
 * Encodings of lists. A list is a message with options, each with a number of seats; polls, tasks and queues are all
 * lists. The rules are in view/seats.ts.
 *
 *     a list             style 1 · single choice? 1 · count 1 · options · mentions · text
 *     an option          seats 2 · length 1 · label
 *     an added option    list 16 · number 1 · option
 *     a pick             list 16 · number of the option 1 · is on 1 · (occurrence 2)
 *     a closing          list 16
 *     a seat notice      list 16 · person 32 · (occurrence 2)
 */
import type { MessageId, PersonKey } from '../model.ts';
import { type ByteReader, decodeWhole } from '../protocol/wire/byte-reader.ts';
import { ByteWriter } from '../protocol/wire/byte-writer.ts';
import { decodeUtf8, encodeUtf8 } from '../protocol/wire/utf8.ts';
import { type CalendarEvent, readOccurrence } from './schedule.ts';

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
}

/** A list, or one occurrence of a series. */
export interface ListRef {
  readonly message: MessageId;
  readonly occurrence?: number | undefined;
}

/** A member picks an option. */
export interface OptionPick extends ListRef {
  readonly option: number;
  /** False withdraws the pick. */
  readonly isOn: boolean;
}

/** An option that the list's author adds later, with its number. */
export interface AddedOption extends NewOption {
  readonly message: MessageId;
  readonly option: number;
}

/** Closes a list: later picks have no effect. */
export interface Closing {
  readonly message: MessageId;
}

/** Says that a person has moved up from a waiting list to a seat. */
export interface SeatNotice extends ListRef {
  readonly who: PersonKey;
}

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

export function writeList(w: ByteWriter, { isSingle, style, options }: NewList): void {
  w.u8(LIST_STYLES.indexOf(style));
  w.u8(isSingle ? 1 : 0);
  w.u8(options.length);
  for (const option of options) writeOption(w, option);
}

/** Reads a list, with no picks yet. */
export function readList(r: ByteReader): List {
  const style = LIST_STYLES[r.u8()];
  const isSingle = r.flag();
  const count = r.u8();
  if (style === undefined) r.fail('unknown style');
  if (count < 1 || count > OPTIONS_MAX) r.fail('wrong number of options');
  const options = Array.from({ length: r.count(count, 3) }, (_, i): ListOption => {
    return { number: i + 1, ...readOption(r), by: [] };
  });
  return { style: style ?? 'list', isSingle, options, isClosed: false };
}

function writeOption(w: ByteWriter, { label, seats }: NewOption): void {
  const bytes = encodeUtf8(label);
  w.u16(seats);
  w.u8(bytes.length);
  w.bytes(bytes);
}

function readOption(r: ByteReader): NewOption {
  const seats = r.u16();
  const label = decodeUtf8(r.bytes(r.u8()));
  if (label === null || listOptionProblem({ label, seats }) !== null) r.fail('wrong option');
  return { label: label ?? '', seats };
}

function readOptionNumber(r: ByteReader): number {
  const option = r.u8();
  if (option < 1 || option > OPTIONS_MAX) r.fail('no such option');
  return option;
}

function occurrenceAtEnd(r: ByteReader): Pick<ListRef, 'occurrence'> {
  return r.remaining > 0 ? { occurrence: readOccurrence(r) } : {};
}

const writer = new ByteWriter();

export function encodePick({ isOn, message, occurrence, option }: OptionPick): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writer.u8(option);
  writer.u8(isOn ? 1 : 0);
  if (occurrence !== undefined) writer.u16(occurrence);
  return writer.take();
}

/** Null if malformed. */
export function decodePick(content: Uint8Array): OptionPick | null {
  return decodeWhole(content, (r) => ({
    message: r.uuid(),
    option: readOptionNumber(r),
    isOn: r.flag(),
    ...occurrenceAtEnd(r),
  }));
}

export function encodeOption(added: AddedOption): Uint8Array {
  writer.reset();
  writer.uuid(added.message);
  writer.u8(added.option);
  writeOption(writer, added);
  return writer.take();
}

/** Null if malformed. */
export function decodeOption(content: Uint8Array): AddedOption | null {
  return decodeWhole(content, (r) => ({
    message: r.uuid(),
    option: readOptionNumber(r),
    ...readOption(r),
  }));
}

export function encodeClosing({ message }: Closing): Uint8Array {
  writer.reset();
  writer.uuid(message);
  return writer.take();
}

/** Null if malformed. */
export function decodeClosing(content: Uint8Array): Closing | null {
  return decodeWhole(content, (r) => ({ message: r.uuid() }));
}

export function encodeSeatNotice({ message, occurrence, who }: SeatNotice): Uint8Array {
  writer.reset();
  writer.uuid(message);
  writer.key(who);
  if (occurrence !== undefined) writer.u16(occurrence);
  return writer.take();
}

/** Null if malformed. */
export function decodeSeatNotice(content: Uint8Array): SeatNotice | null {
  return decodeWhole(content, (r) => ({ message: r.uuid(), who: r.key(), ...occurrenceAtEnd(r) }));
}
