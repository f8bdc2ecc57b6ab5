/** What the user of a peer does with lists that are there, and their results for a peer that has no view. */
import type { MessageId, PersonKey, SendOutcome, Seq } from '../../shared/model.ts';
import { personOf } from '../../shared/model.ts';
import type { Entry } from '../../shared/protocol/types.ts';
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
} from '../../shared/record/list.ts';
import {
  ADMIN_CLOSING,
  CLOSING,
  DEPARTURE,
  LIST,
  OPTION,
  PICK,
  REMOVAL,
} from '../../shared/record/record.ts';
import { saidBy, saidIn } from '../../shared/record/said.ts';
import { foldWaiting, type MessageChange, whatAfter } from '../../shared/view/changes.ts';
import { foldEntries, NOTHING_DECIDED, viewAfter } from '../../shared/view/fold.ts';
import { leaverIn } from '../../shared/view/row.ts';
import type { Gone } from '../../shared/view/seats.ts';
import { badCommand } from './own-messages.ts';
import type { Parts } from './parts.ts';

type Needs = Pick<Parts, 'door' | 'history' | 'isAdmin' | 'isSelf' | 'own' | 'speech' | 'status'>;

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

export class Lists {
  readonly #peer: Needs;
  /** The number of the option that this process has added last to a list. Its record may not be stored yet. */
  readonly #added = new Map<MessageId, number>();

  constructor(peer: Needs) {
    this.#peer = peer;
  }

  /** Puts this user on an option, or takes them off. Resolves once the disk has it, or with the reason why it was refused. */
  pick(pick: OptionPick, ref?: unknown): Promise<SendOutcome> {
    return this.#peer.own.act(PICK, encodePick(pick), ref);
  }

  /** Like {@link pick}, for people who type numbers: refuses a pick that would have no effect, as far as this peer knows. */
  async checkedPick(pick: OptionPick, ref?: unknown): Promise<SendOutcome> {
    const list = (await this.resultOf(pick.message, 'so-far'))?.list;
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
    const result = await this.resultOf(message, 'so-far');
    if (result === null || this.#peer.speech.hasDeleted(message)) return badCommand(NO_LIST);
    if (!this.#peer.isSelf(result.author))
      return badCommand('only its author adds options to a list');
    if (result.list.isClosed) return badCommand(IS_CLOSED);
    const numbers = result.list.options.map(({ number }) => number);
    const option = Math.max(...numbers, this.#added.get(message) ?? 0) + 1;
    if (option > OPTIONS_MAX) return badCommand(`a list has at most ${OPTIONS_MAX} options`);
    this.#added.set(message, option);
    return this.#peer.own.act(OPTION, encodeOption({ ...added, option }), ref);
  }

  /** Closes a list for everybody; its author and admins can. Resolves like {@link pick}. */
  async closeList({ message }: Closing, ref?: unknown): Promise<SendOutcome> {
    const { history, isAdmin, isSelf, own } = this.#peer;
    const found = await history.find(message);
    if (found?.body[0] !== LIST) return badCommand(NO_LIST);
    const isOwn = isSelf(found.author);
    if (!isOwn && !isAdmin()) return badCommand('only its author and admins can close a list');
    return own.act(isOwn ? CLOSING : ADMIN_CLOSING, encodeClosing({ message }), ref);
  }

  /**
   * A list after all final entries; `so-far` adds what waits for its number. Null if this peer has no such list, and for one
   * that is deleted or hidden.
   */
  async resultOf(message: MessageId, when: 'final' | 'so-far'): Promise<ListResult | null> {
    const { history, status } = this.#peer;
    const found = await history.find(message);
    if (found?.body[0] !== LIST || history.hiderOf(message) !== null) return null;
    const [entry] = await this.#read({ message }, 1, Infinity);
    // Both at one moment: else a change could be in neither.
    const { commit } = status();
    const waiting =
      when === 'final' ? [] : (foldWaiting(history.waiting()).changes.get(message) ?? []);
    const isFinal = entry !== undefined && entry.seq <= commit;
    const changes = isFinal ? await this.#changesOf(entry, commit) : [];
    const [author, said] = [personOf(found.author), saidBy(found, history.isSigned)];
    const now = said.kind === 'text' ? whatAfter(said, author, [...changes, ...waiting]) : null;
    if (now?.kind !== 'text' || now.list === undefined) return null;
    return { author, text: now.text, list: now.list, seq: commit };
  }

  /** What has happened to a list since it was made, as a view would fold it. */
  async #changesOf(list: Entry, to: Seq): Promise<readonly (MessageChange | Gone)[]> {
    const kinds = ['acts', { editsBy: list.author }] as const;
    const read = await Promise.all(kinds.map((only) => this.#read(only, list.seq, to)));
    const about = read.flat().filter(({ body }) => {
      const said = saidIn(body);
      return 'message' in said
        ? said.message === list.id
        : body[0] === DEPARTURE || body[0] === REMOVAL;
    });
    const entries = about.sort((a, b) => a.seq - b.seq);
    const decided = this.#peer.door()?.roster.decisionsFrom(list.seq) ?? NOTHING_DECIDED;
    const { changes } = foldEntries(
      viewAfter(list.seq),
      entries,
      this.#peer.history.isSigned,
      decided,
    );
    return changes.flatMap((change): readonly (MessageChange | Gone)[] => {
      if (change.kind !== 'added') return [change];
      const author = leaverIn(change.row);
      return author === null ? [] : [{ kind: 'gone', author }];
    });
  }

  async #read(
    only: Parameters<Needs['history']['all']>[0],
    from: Seq,
    to: Seq,
  ): Promise<readonly Entry[]> {
    const found: (readonly Entry[])[] = [];
    for await (const entries of this.#peer.history.all(only, to, from)) found.push(entries);
    return found.flat();
  }
}
