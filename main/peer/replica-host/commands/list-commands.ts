/** Commands on existing lists (polls, tasks, queues), and their results for a headless peer, which has no view. */
import type { ListHandlers } from '../../../../shared/ipc/requests.ts';
import {
  type MessageId,
  type PersonKey,
  type SendOutcome,
  type Seq,
} from '../../../../shared/model.ts';
import { type Entry, type Message, messageOf } from '../../../../shared/protocol/types.ts';
import {
  type Closing,
  encodeClosing,
  encodeOption,
  encodePick,
  type List,
  type NewOption,
  type OptionPick,
  OPTIONS_MAX,
  listOptionProblem,
} from '../../../../shared/record/list.ts';
import { payloadOf, verifiedPayloadOf } from '../../../../shared/record/payload.ts';
import {
  ADMIN_CLOSING,
  CLOSING,
  DELETION,
  DEPARTURE,
  HIDING,
  LIST,
  OPTION,
  DEVICE_DELETION,
  PICK,
  REMOVAL,
} from '../../../../shared/record/record.ts';
import {
  foldPending,
  type MessageChange,
  contentAfterChanges,
} from '../../../../shared/view/changes.ts';
import { foldEntries, NOTHING_DECIDED, viewAfter } from '../../../../shared/view/fold.ts';
import { leaverIn } from '../../../../shared/view/row.ts';
import type { MemberGoneStep } from '../../../../shared/view/seats.ts';
import type { History } from '../history.ts';
import type { GroupState } from '../membership/group-state.ts';
import type { StatusReporter } from '../runtime/status-reporter.ts';
import { badCommand } from './command-errors.ts';
import type { Outbox } from './outbox.ts';
import type { OwnAdditions } from './own-additions.ts';

export interface ListCommandsDeps {
  readonly additions: Pick<OwnAdditions, 'hasDeleted'>;
  readonly group: GroupState;
  readonly history: History;
  readonly outbox: Outbox;
  readonly status: StatusReporter;
}

export interface ListResult {
  readonly author: PersonKey;
  /** The question. */
  readonly text: string;
  readonly list: List;
  /** The result covers the committed entries up to here. */
  readonly seq: Seq;
}

export const NO_LIST = 'that message is no list';
export const IS_CLOSED = { reason: 'list-closed', message: 'that list is closed' } as const;

/** Record types that add an option to a list or close it. */
const SHAPING: ReadonlySet<unknown> = new Set([OPTION, CLOSING, ADMIN_CLOSING]);
/**
 * Record types that delete or hide a list. They are tracked only while pending; once they are final, the log has erased the list
 * or the roster reports it as hidden.
 */
const REMOVING: ReadonlySet<unknown> = new Set([DELETION, HIDING, DEVICE_DELETION]);

export class ListCommands implements ListHandlers {
  readonly #deps: ListCommandsDeps;
  /** The last option number that this process has assigned in each list. Its record may not be stored yet. */
  readonly #lastOptionNumbers = new Map<MessageId, number>();
  /**
   * The {@link SHAPING} and {@link REMOVING} records of each list, so that validating a pick reads no earlier picks.
   * Committed ones are entries.
   */
  readonly #steps = new Map<MessageId, Map<MessageId, Entry | Message>>();
  /**
   * Lists whose added options have been loaded from the log. The replay at startup covers closings, but not options.
   */
  readonly #listsWithLoadedOptions = new Set<MessageId>();

  constructor(deps: ListCommandsDeps) {
    this.#deps = deps;
  }

  /** Call with every new message, and with the control records replayed at startup. `entry` is null unless the message is final. */
  apply(message: Message, entry: Entry | null): void {
    const target = targetOf(message);
    if (target === null) return;
    const steps = this.#stepsOf(target);
    if (entry === null) steps.set(message.id, steps.get(message.id) ?? messageOf(message));
    else if (SHAPING.has(entry.body[0])) steps.set(entry.id, copyOf(entry));
    else steps.delete(entry.id);
    if (steps.size === 0) this.#steps.delete(target);
  }

  #stepsOf(target: MessageId): Map<MessageId, Entry | Message> {
    const steps = this.#steps.get(target) ?? new Map<MessageId, Entry | Message>();
    this.#steps.set(target, steps);
    return steps;
  }

  /** Adds the user to an option, or removes them. Resolves once the record is durable, or with the refusal. */
  pick(pick: OptionPick, correlationId?: unknown): Promise<SendOutcome> {
    return this.#deps.outbox.send(PICK, encodePick(pick), correlationId);
  }

  /** Like {@link pick}, but refuses a pick that would have no effect according to this peer's state. For commands that a user types. */
  async checkedPick(pick: OptionPick, correlationId?: unknown): Promise<SendOutcome> {
    const list = (await this.outlineOf(pick.message))?.list;
    if (list === undefined) return badCommand(NO_LIST);
    if (list.isClosed) return badCommand(IS_CLOSED);
    const hasOption = list.options.some(({ number }) => number === pick.option);
    return hasOption
      ? this.pick(pick, correlationId)
      : badCommand(`that list has no option ${pick.option}`);
  }

  /** Adds an option to one of the user's lists. */
  async addOption(
    added: NewOption & { readonly message: MessageId },
    correlationId?: unknown,
  ): Promise<SendOutcome> {
    const { message } = added;
    const wrong = listOptionProblem(added);
    if (wrong !== null) return badCommand(wrong);
    const result = await this.outlineOf(message);
    if (result === null || this.#deps.additions.hasDeleted(message)) return badCommand(NO_LIST);
    if (!this.#deps.group.isSelf(result.author))
      return badCommand('only its author adds options to a list');
    if (result.list.isClosed) return badCommand(IS_CLOSED);
    const numbers = result.list.options.map(({ number }) => number);
    const option = Math.max(...numbers, this.#lastOptionNumbers.get(message) ?? 0) + 1;
    if (option > OPTIONS_MAX) return badCommand(`a list has at most ${OPTIONS_MAX} options`);
    this.#lastOptionNumbers.set(message, option);
    return this.#deps.outbox.send(OPTION, encodeOption({ ...added, option }), correlationId);
  }

  /** Only the list's author and admins may close it. */
  async closeList({ message }: Closing, correlationId?: unknown): Promise<SendOutcome> {
    const { group, history, outbox } = this.#deps;
    const found = await history.find(message);
    if (found?.body[0] !== LIST) return badCommand(NO_LIST);
    const isOwn = group.isSelf(found.author);
    if (!isOwn && !group.isAdmin) return badCommand('only its author and admins can close a list');
    return outbox.send(isOwn ? CLOSING : ADMIN_CLOSING, encodeClosing({ message }), correlationId);
  }

  /** The committed result of a list. Null for an unknown, deleted or hidden list. */
  async resultOf(message: MessageId): Promise<ListResult | null> {
    const list = await this.#find(message);
    if (list === null) return null;
    const { commit } = this.#deps.status.current();
    const changes = isFinal(list) ? this.#changesIn(await this.#stepsUpTo(list, commit), list) : [];
    return this.#resultAfter(list, changes, commit);
  }

  /**
   * A list's options and closed state, pending records included, without picks and edits. Null as in {@link resultOf}.
   */
  async outlineOf(message: MessageId): Promise<Pick<ListResult, 'author' | 'list'> | null> {
    const { history, status } = this.#deps;
    const list = await this.#find(message);
    if (list === null) return null;
    if (isFinal(list) && !this.#listsWithLoadedOptions.has(message)) {
      const additions = await this.#additionsTo(list, status.current().commit);
      for (const entry of additions) if (targetOf(entry) === message) this.apply(entry, entry);
      this.#listsWithLoadedOptions.add(message);
    }
    const steps = [...(this.#steps.get(message)?.values() ?? [])];
    const final = isFinal(list) ? this.#changesIn(steps.filter(isFinal), list) : [];
    const open = steps.flatMap((one) => (isFinal(one) ? [] : history.describe(one, null)));
    const pending = foldPending(open).changes.get(message) ?? [];
    return this.#resultAfter(list, [...final, ...pending], status.current().commit);
  }

  /** The list's record; its entry if it is committed. */
  async #find(message: MessageId): Promise<Entry | Message | null> {
    const { history, status } = this.#deps;
    const found = await history.find(message);
    if (found?.body[0] !== LIST || history.hiderOf(message) !== null) return null;
    const [entry] = await history.read({ only: { message }, from: 1, to: Infinity });
    return entry !== undefined && entry.seq <= status.current().commit ? entry : messageOf(found);
  }

  #resultAfter(
    list: Message,
    changes: readonly (MessageChange | MemberGoneStep)[],
    seq: Seq,
  ): ListResult | null {
    const [author, payload] = [
      this.#deps.group.personOf(list.author),
      verifiedPayloadOf(list, this.#deps.history.isSigned),
    ];
    const now = payload.kind === 'text' ? contentAfterChanges(payload, author, changes) : null;
    if (now?.kind !== 'text' || now.list === undefined) return null;
    return { author, text: now.text, list: now.list, seq };
  }

  /** The committed entries about a list, and the departures and removals, which free seats in all lists. */
  async #stepsUpTo(list: Entry, to: Seq): Promise<readonly Entry[]> {
    const controls = this.#deps.history.read({ only: 'control-records', from: list.seq, to });
    const read = await Promise.all([controls, this.#additionsTo(list, to)]);
    return read.flat().filter(({ body }) => {
      const payload = payloadOf(body);
      return 'message' in payload
        ? payload.message === list.id
        : body[0] === DEPARTURE || body[0] === REMOVAL;
    });
  }

  /** The committed additions by all devices of the list's author, to any message. */
  async #additionsTo(list: Entry, to: Seq): Promise<readonly Entry[]> {
    const devices = this.#deps.group.everyDeviceOf(list.author);
    const read = await Promise.all(
      devices.map((additionsBy) =>
        this.#deps.history.read({ only: { additionsBy }, from: list.seq, to }),
      ),
    );
    return read.flat();
  }

  /** Folds these entries into changes of the list, as the view does. */
  #changesIn(steps: readonly Entry[], list: Entry): readonly (MessageChange | MemberGoneStep)[] {
    const entries = steps.filter(({ seq }) => seq > list.seq).sort((a, b) => a.seq - b.seq);
    const decided = this.#deps.group.roster?.decisionsFrom(list.seq) ?? NOTHING_DECIDED;
    const { changes } = foldEntries(
      viewAfter(list.seq),
      entries,
      this.#deps.history.isSigned,
      decided,
    );
    return changes.flatMap((change): readonly (MessageChange | MemberGoneStep)[] => {
      if (change.kind !== 'added') return [change];
      const author = leaverIn(change.row);
      return author === null ? [] : [{ kind: 'gone', author }];
    });
  }
}

/** An entry's bytes are a slice of a large buffer, which a retained entry would keep alive. */
function copyOf(entry: Entry): Entry {
  return { ...entry, body: Uint8Array.from(entry.body), hash: Uint8Array.from(entry.hash) };
}

function isFinal(message: Entry | Message): message is Entry {
  return 'seq' in message;
}

/** The message that a record of {@link SHAPING} or {@link REMOVING} is about; null for other records. */
function targetOf({ body }: Message): MessageId | null {
  const payload = SHAPING.has(body[0]) || REMOVING.has(body[0]) ? payloadOf(body) : null;
  return payload !== null && 'message' in payload ? payload.message : null;
}
