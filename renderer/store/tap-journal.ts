/**
 * The journal of taps. A request that the screen accepts before its answer is stored under a fresh id, then sent, and removed once it is
 * answered. Each start replays what is left, in order. The handlers take an id once (shared/taps.ts), so a tap happens exactly once.
 *
 * It uses no DOM, so that the checker of cuts can drive it.
 */
import type { DraftScope, GroupRef } from '../../shared/ipc/contract.ts';
import {
  type Args,
  type NameWith,
  type RequestName,
  REQUESTS,
  type ResponseTo,
} from '../../shared/ipc/requests.ts';
import { withoutSpoilerMarks } from '../../shared/markup/spoilers.ts';
import type { PeerError, TopicId } from '../../shared/model.ts';
import type { TapId, TapStorage } from '../../shared/taps.ts';
import type { Result } from '../../shared/util/result.ts';
import { type Entry, entriesIn, textOf } from './taps/tap-entries.ts';
import { typedTextOf } from './taps/typed-text.ts';

/** Sends a request. A journalled one must not reject. */
export type Ask = (name: RequestName, args: object) => Promise<unknown>;

type JournalledName = NameWith<'journalled' | 'draft'>;

export type Call = { [Name in JournalledName]: { name: Name; args: Args<Name> } }[JournalledName];

/** A text that is journalled, and waits for a batch of files. Its scope is that of the draft in which it was typed. */
export interface HeldText extends DraftScope {
  readonly tap: TapId;
  readonly group: GroupRef;
  readonly text: string;
  readonly after: number;
}

export interface TextOrder {
  /** Calls `send` when it is the text's turn. */
  readonly hold: (
    held: HeldText,
    send: () => Promise<ResponseTo<'sendText'>>,
  ) => Promise<ResponseTo<'sendText'>>;
}

export interface TapJournalDeps {
  readonly ask: Ask;
  /** Without one, and while it fails, taps are only sent. */
  readonly storage: TapStorage | undefined;
  readonly newId: () => TapId;
  /** Without one, no text waits. */
  readonly order?: TextOrder;
}

const DRAFT_REQUESTS: readonly RequestName[] = ['returnToDraft', 'saveDraft', 'saveDraftTarget'];

export class TapJournal {
  readonly #deps: TapJournalDeps;
  #entries: readonly Entry[] = [];
  /** Each sends an entry that is not stored yet. */
  readonly #unsent: (() => void)[] = [];
  readonly #replays = new Map<GroupRef, Promise<unknown>>();
  /** By group: the answer to the last entry of a series, until it has come. */
  readonly #lastInSeries = new Map<GroupRef, Promise<unknown>>();
  /** For each entry of a series that this run has made, all its entries. */
  readonly #series = new WeakMap<Entry, readonly Entry[]>();
  /** Present while a group has unanswered entries that may change its stored drafts. */
  readonly #draftChanges = new Map<GroupRef, Promise<unknown>>();
  readonly #draftChangeCounts = new Map<GroupRef, number>();

  constructor(deps: TapJournalDeps) {
    this.#deps = deps;
  }

  /** Sends what the last run has left. Call it before any other request about a group. */
  replay(onRefused: (group: GroupRef, error: PeerError) => void): void {
    const stored = this.#tryStorage((storage) => storage.read()) ?? '';
    this.#entries = entriesIn(stored).map((entry) => this.#withReturnOfText(entry));
    if (stored !== '' && this.#entries.length === 0)
      this.#tryStorage((storage) => storage.write(''));
    for (const entry of this.#entries) {
      const { group } = entry.args;
      const answered = this.#sendInTurn(entry);
      if (group !== undefined && DRAFT_REQUESTS.includes(entry.name))
        this.#trackDraftChange(group, answered);
      // A held text may wait long, and `TextOrder` reports its refusal.
      if (entry.after !== undefined || group === undefined) continue;
      // No composer is told if a replayed text returns to its draft.
      if (entry.ifRefused !== undefined) this.#trackDraftChange(group, answered);
      const done = answered.then((answer) => isRefusal(answer) && onRefused(group, answer.error));
      this.#replays.set(group, Promise.all([this.#replays.get(group), done]));
    }
  }

  /** A form keeps its text if it is refused, but a replayed tap has no form any more. Its text goes into the draft. */
  #withReturnOfText(entry: Entry): Entry {
    const { group } = entry.args;
    const text = entry.ifRefused === undefined ? typedTextOf(entry) : '';
    if (text === '' || group === undefined) return entry;
    // Only a list's `topic` is the one in whose view it was typed.
    const topic =
      entry.name === 'sendList' ? (entry.args['topic'] as TopicId | undefined) : undefined;
    const args = { group, text, ...(topic && { topic }) };
    return { ...entry, ifRefused: this.#withId({ name: 'returnToDraft', args }) };
  }

  /** Resolves once the group's drafts are as its replayed taps leave them; undefined if it has none. */
  whenReplayed(group: GroupRef): Promise<unknown> | undefined {
    return this.#replays.get(group);
  }

  /** Resolves once the entries so far that may change the group's stored drafts are answered; undefined if it has none. */
  whenDraftsSettled(group: GroupRef): Promise<unknown> | undefined {
    return this.#draftChanges.get(group);
  }

  /** Call it before reading a group's stored drafts, and its result afterwards. That says whether no entry can have changed them meanwhile. */
  watchDrafts(group: GroupRef): () => boolean {
    const wasSettled = !this.#draftChanges.has(group);
    const count = this.#draftChangeCounts.get(group);
    return () => wasSettled && count === this.#draftChangeCounts.get(group);
  }

  #trackDraftChange(group: GroupRef, answered: Promise<unknown>): void {
    this.#draftChangeCounts.set(group, (this.#draftChangeCounts.get(group) ?? 0) + 1);
    keepUntilDone(
      this.#draftChanges,
      group,
      Promise.all([this.#draftChanges.get(group), answered]),
    );
  }

  /** Sends any request, through the journal if {@link keeps} says so. */
  readonly ask: Ask = (name, args) => {
    const call = { name, args } as Call;
    if (call.name === 'sendText') return this.sendText(call.args, call.args);
    if (this.keeps(call)) return this.keep(call);
    this.#flush();
    return this.#deps.ask(name, args);
  };

  /**
   * Whether a request must be journalled now. A change of a draft is journalled while its group has other entries. So a tap is stored
   * together with the end of the draft that it has consumed, and what the user types next is replayed after it.
   */
  keeps(call: Call): boolean {
    const { effect } = REQUESTS[call.name];
    if (effect === 'journalled') return true;
    if (call.name === 'saveDraftFile' && call.args.sending !== undefined) return true;
    const { group } = call.args as Entry['args'];
    return effect === 'draft' && this.#entries.some((entry) => entry.args.group === group);
  }

  /** The text waits for the batch of files `after`. If it is refused, it returns to the draft of this topic or thread. It keeps a given `tap`. */
  sendText(
    args: Args<'sendText'>,
    { thread, topic }: DraftScope = {},
    after?: number,
  ): Promise<ResponseTo<'sendText'>> {
    const draft = {
      group: args.group,
      text: withoutSpoilerMarks(args.text),
      ...(topic && { topic }),
      ...(thread && { thread }),
    };
    return this.#add({
      name: 'sendText',
      args: { ...args, tap: args.tap ?? this.#deps.newId() },
      ifRefused: this.#withId({ name: 'returnToDraft', args: draft }),
      ...(after !== undefined && { after }),
    }) as Promise<ResponseTo<'sendText'>>;
  }

  /**
   * Journals a request. All that one event handler journals is stored in one write, before the next paint. If the request is refused,
   * `ifRefused` takes its place.
   */
  keep<Kept extends Call>(call: Kept, ifRefused?: Call): Promise<ResponseTo<Kept['name']>> {
    const entry = {
      ...this.#withId(call),
      ...(ifRefused && { ifRefused: this.#withId(ifRefused) }),
    };
    return this.#add(entry) as Promise<ResponseTo<Kept['name']>>;
  }

  /**
   * Journals requests of one group in one write, and sends each once the one before it is answered. The group's later texts wait for the
   * last. A refusal drops the rest, whose answers are null. A replay sends all that are left, since no screen could offer them again.
   */
  keepInOrder<Kept extends Call>(
    calls: readonly Kept[],
  ): readonly Promise<ResponseTo<Kept['name']> | null>[] {
    const entries = calls.map((call): Entry => ({ ...this.#withId(call), isInSeries: true }));
    for (const entry of entries) this.#series.set(entry, entries);
    return entries.map((entry) => this.#add(entry) as Promise<ResponseTo<Kept['name']> | null>);
  }

  /** Drops the entries of a group that is deleted. */
  forget(group: GroupRef): void {
    this.#remove((entry) => entry.args.group === group);
  }

  #withId({ args, name }: Call): Entry {
    return { name, args: REQUESTS[name].takesTap ? { ...args, tap: this.#deps.newId() } : args };
  }

  #add(entry: Entry): Promise<unknown> {
    this.#entries = [...this.#entries, entry];
    queueMicrotask(() => this.#flush());
    const answered = new Promise(
      (resolve) => void this.#unsent.push(() => resolve(this.#sendInTurn(entry))),
    );
    const { group } = entry.args;
    if (group !== undefined && DRAFT_REQUESTS.includes(entry.name))
      this.#trackDraftChange(group, answered);
    return answered;
  }

  #flush(): void {
    if (this.#unsent.length === 0) return;
    this.#tryStorage((storage) => storage.write(textOf(this.#entries)));
    for (const send of this.#unsent.splice(0)) send();
    // Last, so that the host works on the requests meanwhile.
    this.#tryStorage((storage) => storage.flush?.());
  }

  #sendInTurn(entry: Entry): Promise<unknown> {
    const { after, ifRefused } = entry;
    const { order } = this.#deps;
    if (after === undefined || ifRefused === undefined || order === undefined)
      return this.#sendAfterSeries(entry);
    const held = { ...ifRefused.args, after } as unknown as HeldText;
    return order.hold(held, () => this.#sendAfterSeries(entry) as Promise<ResponseTo<'sendText'>>);
  }

  #sendAfterSeries(entry: Entry): Promise<unknown> {
    const { group } = entry.args;
    const isInSeries = entry.isInSeries === true;
    if (group === undefined || !(isInSeries || entry.name === 'sendText')) return this.#send(entry);
    const isDropped = (): boolean => isInSeries && !this.#entries.includes(entry);
    const answered =
      this.#lastInSeries.get(group)?.then(() => (isDropped() ? null : this.#send(entry))) ??
      this.#send(entry);
    if (isInSeries) keepUntilDone(this.#lastInSeries, group, answered);
    return answered;
  }

  async #send(entry: Entry): Promise<unknown> {
    const answer = await this.#deps.ask(entry.name, entry.args);
    const undone = isRefusal(answer) && entry.ifRefused && this.#add(entry.ifRefused);
    const dropped = (isRefusal(answer) && this.#series.get(entry)) || [entry];
    this.#remove((other) => dropped.includes(other));
    await undone;
    return answer;
  }

  #remove(isDone: (entry: Entry) => boolean): void {
    const left = this.#entries.filter((entry) => !isDone(entry));
    if (left.length === this.#entries.length) return;
    this.#entries = left;
    if (this.#unsent.length === 0)
      this.#tryStorage((storage) => storage.write(textOf(this.#entries)));
  }

  #tryStorage<Value>(use: (storage: TapStorage) => Value): Value | undefined {
    try {
      return this.#deps.storage && use(this.#deps.storage);
    } catch {
      return undefined;
    }
  }
}

/** Sets `work` as the group's value, and removes it when it ends, unless it was replaced. */
function keepUntilDone(
  byGroup: Map<GroupRef, Promise<unknown>>,
  group: GroupRef,
  work: Promise<unknown>,
): void {
  byGroup.set(group, work);
  void work.then(() => byGroup.get(group) === work && byGroup.delete(group));
}

function isRefusal(answer: unknown): answer is Extract<Result<never, PeerError>, { ok: false }> {
  return (answer as { readonly ok?: boolean } | null)?.ok === false;
}
