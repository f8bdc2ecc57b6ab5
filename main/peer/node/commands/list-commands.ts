/** What the user of a peer does with lists that are there, and their results for a peer that has no view. */
import {
  type MessageId,
  type PersonKey,
  personOf,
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
  wrongOption,
} from '../../../../shared/record/list.ts';
import { payloadOf, saidBy, waitingOf } from '../../../../shared/record/payload.ts';
import {
  ADMIN_CLOSING,
  CLOSING,
  DELETION,
  DEPARTURE,
  HIDING,
  LIST,
  OPTION,
  PICK,
  REMOVAL,
} from '../../../../shared/record/record.ts';
import { foldWaiting, type MessageChange, whatAfter } from '../../../../shared/view/changes.ts';
import { foldEntries, NOTHING_DECIDED, viewAfter } from '../../../../shared/view/fold.ts';
import { leaverIn } from '../../../../shared/view/row.ts';
import type { Gone } from '../../../../shared/view/seats.ts';
import type { History } from '../history.ts';
import type { GroupState } from '../membership/group-state.ts';
import type { StatusReporter } from '../runtime/status-reporter.ts';
import { badCommand, type Outbox } from './outbox.ts';
import type { OwnAdditions } from './own-additions.ts';

export interface ListCommandsDeps {
  readonly additions: Pick<OwnAdditions, 'hasDeleted'>;
  readonly group: GroupState;
  readonly history: History;
  readonly outbox: Outbox;
  readonly status: StatusReporter;
}

/** A list with its result. */
export interface ListResult {
  readonly author: PersonKey;
  /** The question. */
  readonly text: string;
  readonly list: List;
  /** Final entries up to this number are in it. */
  readonly seq: Seq;
}

export const NO_LIST = 'that message is no list';
export const IS_CLOSED = 'that list is closed';

/** The types of records that decide which options a list has and whether it is closed, … */
const SHAPING: ReadonlySet<unknown> = new Set([OPTION, CLOSING, ADMIN_CLOSING]);
/** and those that can take it away. Once these are final, the log and the roster tell. */
const REMOVING: ReadonlySet<unknown> = new Set([DELETION, HIDING]);

export class ListCommands {
  readonly #deps: ListCommandsDeps;
  /** The number of the option that this process has added last to a list. Its record may not be stored yet. */
  readonly #added = new Map<MessageId, number>();
  /** Such records by the message that they are about, so that no pick has to read earlier picks. Final ones are entries. */
  readonly #steps = new Map<MessageId, Map<MessageId, Entry | Message>>();
  /** Lists whose added options were read from the log. A start reads only acts, which closings are. */
  readonly #withOptions = new Set<MessageId>();

  constructor(deps: ListCommandsDeps) {
    this.#deps = deps;
  }

  /** Takes every final message from this start on, and the acts before it. */
  noteFinal(entry: Entry): void {
    const target = targetOf(entry);
    if (target === null) return;
    if (SHAPING.has(entry.body[0])) this.#stepsOf(target).set(entry.id, copyOf(entry));
    else if (this.#steps.get(target)?.delete(entry.id) && this.#stepsOf(target).size === 0) {
      this.#steps.delete(target);
    }
  }

  /** Takes every message that waits for its number. */
  noteWaiting(message: Message): void {
    const target = targetOf(message);
    if (target === null || this.#stepsOf(target).has(message.id)) return;
    this.#stepsOf(target).set(message.id, messageOf(message));
  }

  #stepsOf(target: MessageId): Map<MessageId, Entry | Message> {
    const steps = this.#steps.get(target) ?? new Map<MessageId, Entry | Message>();
    this.#steps.set(target, steps);
    return steps;
  }

  /** Puts this user on an option, or takes them off. Resolves once the disk has it, or with the reason why it was refused. */
  pick(pick: OptionPick, ref?: unknown): Promise<SendOutcome> {
    return this.#deps.outbox.act(PICK, encodePick(pick), ref);
  }

  /** Like {@link pick}, for people who type numbers: refuses a pick that would have no effect, as far as this peer knows. */
  async checkedPick(pick: OptionPick, ref?: unknown): Promise<SendOutcome> {
    const list = (await this.outlineOf(pick.message))?.list;
    if (list === undefined) return badCommand(NO_LIST);
    if (list.isClosed) return badCommand(IS_CLOSED);
    const hasOption = list.options.some(({ number }) => number === pick.option);
    return hasOption ? this.pick(pick, ref) : badCommand(`that list has no option ${pick.option}`);
  }

  /** Gives one of this user's lists one more option. Resolves like {@link pick}. */
  async addOption(
    added: NewOption & { readonly message: MessageId },
    ref?: unknown,
  ): Promise<SendOutcome> {
    const { message } = added;
    const wrong = wrongOption(added);
    if (wrong !== null) return badCommand(wrong);
    const result = await this.outlineOf(message);
    if (result === null || this.#deps.additions.hasDeleted(message)) return badCommand(NO_LIST);
    if (!this.#deps.group.isSelf(result.author))
      return badCommand('only its author adds options to a list');
    if (result.list.isClosed) return badCommand(IS_CLOSED);
    const numbers = result.list.options.map(({ number }) => number);
    const option = Math.max(...numbers, this.#added.get(message) ?? 0) + 1;
    if (option > OPTIONS_MAX) return badCommand(`a list has at most ${OPTIONS_MAX} options`);
    this.#added.set(message, option);
    return this.#deps.outbox.act(OPTION, encodeOption({ ...added, option }), ref);
  }

  /** Closes a list for everybody; its author and admins can. Resolves like {@link pick}. */
  async closeList({ message }: Closing, ref?: unknown): Promise<SendOutcome> {
    const { group, history, outbox } = this.#deps;
    const found = await history.find(message);
    if (found?.body[0] !== LIST) return badCommand(NO_LIST);
    const isOwn = group.isSelf(found.author);
    if (!isOwn && !group.isAdmin) return badCommand('only its author and admins can close a list');
    return outbox.act(isOwn ? CLOSING : ADMIN_CLOSING, encodeClosing({ message }), ref);
  }

  /** A list after all final entries. Null if this peer has no such list, and for one that is deleted or hidden. */
  async resultOf(message: MessageId): Promise<ListResult | null> {
    const list = await this.#find(message);
    if (list === null) return null;
    const { commit } = this.#deps.status.current();
    const changes = isFinal(list) ? this.#changesIn(await this.#stepsUpTo(list, commit), list) : [];
    return this.#after(list, changes, commit);
  }

  /** A list without its picks and edits, also after what waits for its number. Null as in {@link resultOf}. */
  async outlineOf(message: MessageId): Promise<Pick<ListResult, 'author' | 'list'> | null> {
    const { history, status } = this.#deps;
    const list = await this.#find(message);
    if (list === null) return null;
    if (isFinal(list) && !this.#withOptions.has(message)) {
      const additions = await this.#read(
        { editsBy: list.author },
        list.seq,
        status.current().commit,
      );
      for (const entry of additions) if (targetOf(entry) === message) this.noteFinal(entry);
      this.#withOptions.add(message);
    }
    const steps = [...(this.#steps.get(message)?.values() ?? [])];
    const final = isFinal(list) ? this.#changesIn(steps.filter(isFinal), list) : [];
    const open = steps.flatMap((one) =>
      isFinal(one) ? [] : waitingOf(one, null, history.hasEffect),
    );
    const waiting = foldWaiting(open).changes.get(message) ?? [];
    return this.#after(list, [...final, ...waiting], status.current().commit);
  }

  /** The record of a list; its entry if it is final. */
  async #find(message: MessageId): Promise<Entry | Message | null> {
    const { history, status } = this.#deps;
    const found = await history.find(message);
    if (found?.body[0] !== LIST || history.hiderOf(message) !== null) return null;
    const [entry] = await this.#read({ message }, 1, Infinity);
    return entry !== undefined && entry.seq <= status.current().commit ? entry : messageOf(found);
  }

  #after(list: Message, changes: readonly (MessageChange | Gone)[], seq: Seq): ListResult | null {
    const [author, payload] = [personOf(list.author), saidBy(list, this.#deps.history.isSigned)];
    const now = payload.kind === 'text' ? whatAfter(payload, author, changes) : null;
    if (now?.kind !== 'text' || now.list === undefined) return null;
    return { author, text: now.text, list: now.list, seq };
  }

  /** The final entries about a list, and those by which somebody leaves all lists. */
  async #stepsUpTo(list: Entry, to: Seq): Promise<readonly Entry[]> {
    const kinds = ['acts', { editsBy: list.author }] as const;
    const read = await Promise.all(kinds.map((only) => this.#read(only, list.seq, to)));
    return read.flat().filter(({ body }) => {
      const payload = payloadOf(body);
      return 'message' in payload
        ? payload.message === list.id
        : body[0] === DEPARTURE || body[0] === REMOVAL;
    });
  }

  /** What these entries do to a list, as a view would fold them. */
  #changesIn(steps: readonly Entry[], list: Entry): readonly (MessageChange | Gone)[] {
    const entries = steps.filter(({ seq }) => seq > list.seq).sort((a, b) => a.seq - b.seq);
    const decided = this.#deps.group.roster?.decisionsFrom(list.seq) ?? NOTHING_DECIDED;
    const { changes } = foldEntries(
      viewAfter(list.seq),
      entries,
      this.#deps.history.isSigned,
      decided,
    );
    return changes.flatMap((change): readonly (MessageChange | Gone)[] => {
      if (change.kind !== 'added') return [change];
      const author = leaverIn(change.row);
      return author === null ? [] : [{ kind: 'gone', author }];
    });
  }

  async #read(only: Parameters<History['all']>[0], from: Seq, to: Seq): Promise<readonly Entry[]> {
    const found: (readonly Entry[])[] = [];
    for await (const entries of this.#deps.history.all(only, to, from)) found.push(entries);
    return found.flat();
  }
}

/** The bytes of an entry are part of a large buffer, which must not stay in memory with it. */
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
