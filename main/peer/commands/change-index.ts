/**
 * Finds the records that change a message, and folds them into a state, such as the message's topic or a list's result. A fold resumes
 * where it last stopped, so a command costs the same however many changes its message or any other has had.
 */
import type { MessageId, PeerKey, Seq } from '../../../shared/model.ts';
import type { Entry, Message } from '../../../shared/protocol/types.ts';
import { erasureTargetsOf } from '../../../shared/record/erasure.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import * as types from '../../../shared/record/record-types.ts';
import { isAddition, isReplayedRecord, recordTypeOf } from '../../../shared/record/record.ts';
import { changesIn, type MessageChange } from '../../../shared/view/changes.ts';
import { foldEntries, foldStateAfter } from '../../../shared/view/fold.ts';
import { memberLeftIn } from '../../../shared/view/row.ts';
import type { MemberLeftEvent } from '../../../shared/view/seats.ts';
import type { MessageArrival, MessageListener } from '../runtime/message-listener.ts';
import type { ServiceParts } from '../services/parts.ts';

export type ChangeIndexDeps = Pick<
  ServiceParts,
  'detachedMessages' | 'directories' | 'group' | 'history' | 'runner'
>;

export type Change = MessageChange | MemberLeftEvent;

export interface ChangeFilter {
  readonly types: ReadonlySet<number>;
  /** Selects the picks on a series by their occurrence. It does not apply to pending ones. */
  readonly hasOccurrence?: ((occurrence: number) => boolean) | undefined;
}

export interface ChangeFold<State> extends ChangeFilter {
  /** Folds of one name and message must be the same, since they share their progress. */
  readonly name: string;
  /** The types that count while they are pending. */
  readonly pendingTypes: ReadonlySet<number>;
  readonly start: () => State | Promise<State>;
  /** Must not mutate `state`. */
  readonly apply: (state: State, changes: readonly Change[]) => State;
}

/** Where the log has a change. */
interface ChangeRef extends Pick<Entry, 'author' | 'id' | 'seq'> {
  readonly type: number;
  /** Only of a pick. */
  readonly occurrence: number | undefined;
  /** Undefined until the record is first read. */
  hasValidSignature: boolean | undefined;
}

/** The changes that no start replays are read on demand: the additions of one device, or the moves of all authors. */
type Source = PeerKey | 'moves';

/** A state after the final changes up to `seq`. */
interface Progress<State> {
  readonly seq: Seq;
  readonly state: State;
}

/** `base` after these pending changes. */
interface PendingProgress {
  readonly base: unknown;
  readonly messages: readonly Message[];
  readonly state: unknown;
}

/** The indexed types beside additions. */
const OTHER_CHANGES: ReadonlySet<unknown> = new Set([
  types.TOPIC_MOVE,
  types.ADMIN_TOPIC_MOVE,
  types.LIST_PICK,
  types.STANDING_PICK,
  types.LIST_CLOSING,
  types.ADMIN_LIST_CLOSING,
  types.ADMIN_SCHEDULE,
  types.ADMIN_SERIES_END,
  types.SEAT_NOTICE,
]);

/** These are indexed only while pending. Once they are final, the log has erased their message, or the roster reports it as hidden. */
export const DELETIONS_AND_HIDINGS: ReadonlySet<number> = new Set([
  types.DELETION,
  types.HIDING,
  types.DEVICE_DELETION,
  types.ADMIN_DELETION,
]);

/** Records per read. Their signatures are verified in one task, at 0.1 ms each. */
const READ_BATCH = 100;

export class ChangeIndex implements MessageListener {
  readonly wantsPlainTexts = false;
  readonly #deps: ChangeIndexDeps;
  /** The final changes of each message, in log order. */
  readonly #final = new Map<MessageId, ChangeRef[]>();
  /** The final departures and removals, which free seats in all lists. */
  readonly #seatFreeing: ChangeRef[] = [];
  /** Once `loaded` has resolved, `#final` has all records of a source from `from` on. */
  readonly #sources = new Map<Source, { readonly from: Seq; readonly loaded: Promise<void> }>();
  /** The changes that are not final, by message and type, each with its number in the order of arrival. */
  readonly #pending = new Map<MessageId, Map<number, Map<MessageId, number>>>();
  #arrivals = 0;
  /** The folds of each message, by name. */
  readonly #folds = new Map<MessageId, Map<string, Promise<Progress<unknown>>>>();
  /** The message of each folded change that can be erased. */
  readonly #foldedInto = new Map<MessageId, MessageId>();
  /** By the first of the pending changes, and the name of the fold. */
  readonly #pendingFolds = new WeakMap<Message, Map<string, PendingProgress>>();

  constructor(deps: ChangeIndexDeps) {
    this.#deps = deps;
  }

  apply(message: Message, { entry }: Pick<MessageArrival, 'entry'>): void {
    // A fold can't take a change back, so it begins anew if it has used an erased record.
    for (const erased of erasureTargetsOf(message.body)) {
      this.#folds.delete(this.#foldedInto.get(erased) ?? erased);
      this.#foldedInto.delete(erased);
    }
    if (entry === null) return this.trackPending(message);
    const { author, body, id } = entry;
    if (freesAllSeats(body)) this.#seatFreeing.push(refOf(entry));
    const target = targetOf(body);
    if (target === null) return;
    const type = typeOf(body);
    const pending = this.#pending.get(target);
    pending?.get(type)?.delete(id);
    if (pending?.get(type)?.size === 0) pending.delete(type);
    if (pending?.size === 0) this.#pending.delete(target);
    if (DELETIONS_AND_HIDINGS.has(type)) return;
    if (isReplayedRecord(body) || this.#sources.has(type === types.TOPIC_MOVE ? 'moves' : author))
      valueIn(this.#final, target, () => []).push(refOf(entry));
  }

  /** The user's own records are tracked as they are submitted. */
  trackPending({ body, id }: Pick<Message, 'body' | 'id'>): void {
    const target = targetOf(body);
    if (target === null) return;
    const byType = valueIn(this.#pending, target, () => new Map());
    const ids = valueIn(byType, typeOf(body), () => new Map());
    if (!ids.has(id)) ids.set(id, this.#arrivals++);
  }

  /** The changes of these types that are not final, in the order of their arrival. */
  pendingOf(target: MessageId, wanted: ReadonlySet<number>): readonly Message[] {
    const { detachedMessages, runner } = this.#deps;
    const byType = [...(this.#pending.get(target) ?? [])].filter(([type]) => wanted.has(type));
    const ids = byType.flatMap(([, ofType]) => [...ofType]);
    if (byType.length > 1) ids.sort((a, b) => a[1] - b[1]);
    return ids.flatMap(
      ([id]) => runner.replica?.messageInMemory(id) ?? detachedMessages.get(id) ?? [],
    );
  }

  /** The additions of these devices to a message, final or not. Some may be erased by now. */
  async additionsOf(
    target: MessageId,
    devices: readonly PeerKey[],
  ): Promise<readonly Pick<Message, 'author' | 'id'>[]> {
    await Promise.all(devices.map((device) => this.#load(device, 1)));
    const isWanted = (type: number): boolean => types.hasTrait(type, 'deleted-with-message');
    const pendingTypes = [...(this.#pending.get(target)?.keys() ?? [])].filter(isWanted);
    return [
      ...(this.#final.get(target) ?? []).filter(({ type }) => isWanted(type)),
      ...this.pendingOf(target, new Set(pendingTypes)),
    ].filter(({ author }) => devices.includes(author));
  }

  /** The state of a final message after all final changes, and the seq up to which that holds. */
  foldFinal<State>(target: Entry, fold: ChangeFold<State>): Promise<Progress<State>> {
    const to = this.#deps.runner.commitIndex;
    const folds = valueIn(this.#folds, target.id, () => new Map());
    const before = folds.get(fold.name) as Promise<Progress<State>> | undefined;
    const advance = async (): Promise<Progress<State>> => {
      const { seq, state } = (await before) ?? { seq: target.seq, state: await fold.start() };
      const entries = await this.entriesOf(target, fold, to, seq);
      const changes = this.changesIn(entries);
      return { seq: to, state: changes.length === 0 ? state : fold.apply(state, changes) };
    };
    const progress = advance();
    folds.set(fold.name, progress);
    return progress;
  }

  /** The state of a message after all changes, final or not. Only a final message has a `seq`. */
  async foldAll<State>(target: Entry | Message, fold: ChangeFold<State>): Promise<State> {
    const { history } = this.#deps;
    const messages = this.pendingOf(target.id, fold.pendingTypes).filter(history.isTrusted);
    const base = 'seq' in target ? (await this.foldFinal(target, fold)).state : undefined;
    const [first] = messages;
    if (first === undefined) return base ?? fold.start();
    const folds = valueIn(this.#pendingFolds, first, () => new Map());
    const last = folds.get(fold.name);
    const resumes =
      last !== undefined &&
      last.base === base &&
      last.messages.every((one, i) => one === messages[i]);
    const rest = messages.slice(resumes ? last.messages.length : 0);
    const changes = changesIn(rest.map((one) => history.decodePending(one, null))).get(target.id);
    const before = resumes ? (last.state as State) : (base ?? (await fold.start()));
    const state = changes === undefined ? before : fold.apply(before, changes);
    folds.set(fold.name, { base, messages, state });
    return state;
  }

  /** The final changes of a message between `after` and `to`, in log order, without forged ones. Of additions only its author's are certain to be there. */
  async entriesOf(
    target: Entry,
    filter: ChangeFilter,
    to: Seq,
    after = target.seq,
  ): Promise<readonly Entry[]> {
    if (after >= to) return [];
    const { types: wanted, hasOccurrence = () => true } = filter;
    const devices = this.#deps.group.devicesOf(target.author);
    const sources: readonly Source[] = wanted.has(types.TOPIC_MOVE)
      ? [...devices, 'moves']
      : devices;
    await Promise.all(sources.map((source) => this.#load(source, after + 1)));
    const refs = [this.#final.get(target.id) ?? [], this.#seatFreeing]
      .flatMap((all) => all.slice(all.findLastIndex(({ seq }) => seq <= after) + 1))
      .filter(
        ({ occurrence, seq, type }) =>
          seq <= to && wanted.has(type) && (occurrence === undefined || hasOccurrence(occurrence)),
      );
    for (const { id, type } of refs) if (type < types.DELETION) this.#foldedInto.set(id, target.id);
    const entries: Entry[] = [];
    for (let at = 0; at < refs.length; at += READ_BATCH)
      entries.push(...(await this.#readSigned(refs.slice(at, at + READ_BATCH), to)));
    return entries.sort((a, b) => a.seq - b.seq);
  }

  /** Folds entries from {@link entriesOf} into changes, as the view does. */
  changesIn(entries: readonly Entry[]): readonly Change[] {
    const { directories, group } = this.#deps;
    const from = entries[0]?.seq;
    if (from === undefined) return [];
    const rulings = directories.topics.rulingsFrom(from, group.roster);
    const { updates } = foldEntries(foldStateAfter(from - 1), entries, () => true, rulings);
    return updates.flatMap((update): readonly Change[] => {
      if (update.kind !== 'added') return [update];
      const left = memberLeftIn(update.row);
      return left === null ? [] : [left];
    });
  }

  /** Recent entries come from memory, since a read of the store waits behind every fsync. */
  async #readSigned(refs: readonly ChangeRef[], to: Seq): Promise<readonly Entry[]> {
    const { history, runner } = this.#deps;
    const log = runner.replica?.inspect();
    const bySeq = new Map(refs.map(({ seq }) => [seq, log?.entryAt(seq)]));
    const seqs = refs.flatMap(({ seq }) => (bySeq.get(seq) === undefined ? seq : []));
    if (seqs.length > 0)
      for (const entry of await history.read({ only: { seqs }, from: 1, to }))
        bySeq.set(entry.seq, entry);
    return refs.flatMap((ref) => {
      const entry = bySeq.get(ref.seq);
      return entry && (ref.hasValidSignature ??= history.hasValidSignature(entry)) ? entry : [];
    });
  }

  /** Reads the part of a source that the index lacks. From the first call on, {@link apply} adds its new records. */
  #load(source: Source, from: Seq): Promise<void> {
    const { history, runner } = this.#deps;
    const known = this.#sources.get(source);
    if (known !== undefined && known.from <= from) return known.loaded;
    const to = known === undefined ? runner.commitIndex : known.from - 1;
    const load = async (): Promise<void> => {
      await known?.loaded;
      const found = new Map<MessageId, ChangeRef[]>();
      const only = source === 'moves' ? 'changes' : { additionsBy: source };
      for await (const entries of history.all(only, to, from))
        for (const entry of entries) {
          const isOfSource = source !== 'moves' || typeOf(entry.body) === types.TOPIC_MOVE;
          const target = isOfSource ? targetOf(entry.body) : null;
          if (target !== null) valueIn(found, target, () => []).push(refOf(entry));
        }
      for (const [target, refs] of found) {
        const merged = [...refs, ...(this.#final.get(target) ?? [])];
        this.#final.set(
          target,
          merged.sort((a, b) => a.seq - b.seq),
        );
      }
    };
    const loaded = load();
    this.#sources.set(source, { from: Math.min(from, to + 1), loaded });
    return loaded;
  }
}

function valueIn<Key, Value>(
  map: { get: (key: Key) => Value | undefined; set: (key: Key, value: Value) => unknown },
  key: Key,
  create: () => NoInfer<Value>,
): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

function typeOf(body: Uint8Array): number {
  return recordTypeOf(body) ?? 0;
}

/** The message that a record changes; null if the record is not indexed. */
function targetOf(body: Uint8Array): MessageId | null {
  const type = typeOf(body);
  if (!isAddition(body) && !OTHER_CHANGES.has(type) && !DELETIONS_AND_HIDINGS.has(type))
    return null;
  const payload = payloadOf(body);
  return 'message' in payload ? payload.message : null;
}

function refOf({ author, body, id, seq }: Entry): ChangeRef {
  const type = typeOf(body);
  const payload = type === types.LIST_PICK ? payloadOf(body) : null;
  const occurrence = payload?.kind === 'pick' ? payload.occurrence : undefined;
  return { author, id, seq, type, occurrence, hasValidSignature: undefined };
}

/** Whether the record is a departure or a removal. */
export function freesAllSeats(body: Uint8Array): boolean {
  return recordTypeOf(body) === types.DEPARTURE || recordTypeOf(body) === types.REMOVAL;
}
