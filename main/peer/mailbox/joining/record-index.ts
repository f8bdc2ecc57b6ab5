/** Finds the current state of messages, pins and lists in the log, without the view's database. */
import { sizeOf } from '../../../../shared/mailbox/select-records.ts';
import type { Attribution, MessageId, PersonKey, Seq } from '../../../../shared/model.ts';
import type { Entry, Message } from '../../../../shared/protocol/types.ts';
import type { Text } from '../../../../shared/record/contents.ts';
import type { InfoChange } from '../../../../shared/record/group-info.ts';
import type { List } from '../../../../shared/record/list.ts';
import {
  topicNamingIn,
  type SignatureCheck,
  payloadOf,
} from '../../../../shared/record/payload.ts';
import { LIST_PICK, STANDING_PICK } from '../../../../shared/record/record-types.ts';
import { hasList, recordTypeOf } from '../../../../shared/record/record.ts';
import type { Rulings } from '../../../../shared/record/roster/rulings.ts';
import type { DescriptionView } from '../../../../shared/status/group-info.ts';
import { orderBacklog } from '../../../../shared/view/backlog-order.ts';
import {
  changesIn,
  contentAfterChanges,
  topicSetBy,
  type MessageChange,
} from '../../../../shared/view/changes.ts';
import { isCurrentList } from '../../../../shared/view/events.ts';
import { foldEntries, foldStateAfter } from '../../../../shared/view/fold.ts';
import { memberLeftIn } from '../../../../shared/view/row.ts';
import { listAfter, type MemberLeftEvent } from '../../../../shared/view/seats.ts';
import { listAt, pickedListsOf } from '../../../../shared/view/series.ts';
import { wallNow } from '../../../util/clock.ts';
import type { GroupParts } from '../../group/parts.ts';

/** Only this many of the newest open lists are considered; the UI shows no more than that either. */
const LISTS_MAX = 100;

export type RecordIndexDeps = Pick<GroupParts, 'group' | 'history'>;

export interface LogScope {
  readonly commit: Seq;
  /** The detached and the pending records. */
  readonly uncommitted: readonly Message[];
}

type Content = Pick<Text, 'file' | 'list' | 'text'>;

/** An authorised change, with the record that makes it. */
type RecordedChange = (MessageChange | MemberLeftEvent) & { readonly record: Message };

/** Compares records by seq. Records without one go last, and compare as equal. */
export function byLogOrder(a: Message, b: Message): number {
  const seqOf = (record: Message): number =>
    isEntry(record) ? record.seq : Number.MAX_SAFE_INTEGER;
  return seqOf(a) - seqOf(b);
}

export function totalSizeOf(records: readonly Message[]): number {
  return records.reduce((sum, record) => sum + sizeOf(record), 0);
}

function isEntry(record: Message): record is Entry {
  return 'seq' in record;
}

/** Finds the records that a welcome needs for the group's info, a list or a changed message. Signatures are checked on demand. */
export class RecordIndex {
  readonly #deps: RecordIndexDeps;
  readonly #scope: LogScope;
  readonly #rulings: Rulings;
  readonly #info: { readonly change: InfoChange; readonly record: Message }[] = [];
  readonly #lists: Message[] = [];
  readonly #leavers: RecordedChange[] = [];
  readonly #byTarget = new Map<MessageId, Message[]>();

  constructor(deps: RecordIndexDeps, scope: LogScope) {
    this.#deps = deps;
    this.#scope = scope;
    this.#rulings = deps.group.roster.rulingsFrom(1);
  }

  async load(): Promise<void> {
    const { group, history } = this.#deps;
    const { commit, uncommitted } = this.#scope;
    for (const only of ['control-records', 'lists-and-changes'] as const) {
      for await (const entries of history.all(only, commit))
        for (const entry of entries) this.#add(entry);
    }
    const context = { self: group.self, now: Infinity, personOf: group.personOf };
    for (const record of orderBacklog(uncommitted, context)) this.#add(record);
  }

  #add(record: Message): void {
    const payload = payloadOf(record.body);
    if (hasList(record.body)) this.#lists.push(record);
    else if (payload.kind === 'group-info') this.#info.push({ change: payload.change, record });
    else if (payload.kind === 'departure' || payload.kind === 'removal')
      this.#leavers.push(...this.#changesMadeBy(record));
    else if ('message' in payload) {
      const records = this.#byTarget.get(payload.message) ?? [];
      records.push(record);
      this.#byTarget.set(payload.message, records);
    }
  }

  async find(messageId: MessageId): Promise<Message | undefined> {
    const { commit, uncommitted } = this.#scope;
    const [entry] = await this.#deps.history.read({
      only: { message: messageId },
      from: 1,
      to: commit,
    });
    return entry ?? uncommitted.find(({ id }) => id === messageId);
  }

  /**
   * The last signed group-info record that `matches` and, if given, has the author and time of `attribution`. Returns a list of one, or an
   * empty list if that record is newer than the scope.
   */
  lastInfo(
    matches: (change: InfoChange) => boolean,
    attribution?: Attribution,
  ): readonly Message[] {
    const { hasValidSignature, personOf } = this.#deps.group;
    const hasAttribution = ({ author, sentAt }: Message): boolean =>
      attribution === undefined ||
      (attribution.at === sentAt && attribution.by === personOf(author));
    const found = this.#info.findLast(
      ({ change, record }) =>
        matches(change) && hasAttribution(record) && hasValidSignature(record),
    );
    return found === undefined ? [] : [found.record];
  }

  /** The record that has set this description, after its text if that is a record of its own. */
  async descriptionRecords(description: DescriptionView): Promise<readonly Message[]> {
    const [record] = this.lastInfo(
      ({ verb }) => verb === 'adopt' || verb === 'describe',
      description,
    );
    if (record === undefined) return [];
    const payload = payloadOf(record.body);
    if (payload.kind !== 'group-info' || payload.change.verb !== 'adopt') return [record];
    const text = await this.find(payload.change.description);
    return text === undefined ? [] : [text, record];
  }

  /** The newest first. */
  openLists(): readonly Message[] {
    const open: Message[] = [];
    for (const list of this.#lists.toReversed()) {
      const changes = this.#changesOf(list, ({ body }) => !isPick(body));
      const state = this.#contentOf(list, changes)?.list;
      if (state !== undefined && isCurrentList(state, wallNow())) open.push(list);
      if (open.length === LISTS_MAX) break;
    }
    return open;
  }

  /**
   * The records needed to show a message's current state. Empty if the message is deleted or hidden, if the records exceed `room`, or if
   * the new member would reject any of them.
   */
  async stateOf(message: Message, room: number): Promise<readonly Message[]> {
    const { group, history } = this.#deps;
    // Signature checks take most of the time, so the size is estimated without them.
    if (totalSizeOf(this.#recordsOf(message, () => true)) > room) return [];
    const records = this.#recordsOf(message);
    if (records.length === 0) return [];
    const isEffective = (record: Message): boolean =>
      group.roster.isAuthorised(record.author) && history.isTrusted(record);
    if (!records.every((record) => isPick(record.body) || isEffective(record))) return [];
    const before = message.after === null ? undefined : await this.find(message.after);
    return before !== undefined && topicNamingIn(before.body).kind === 'topic-assignment'
      ? [before, ...records]
      : records;
  }

  #allChangesOf(message: Message, hasValidSignature?: SignatureCheck): readonly RecordedChange[] {
    return [
      ...this.#changesOf(message, (record) => !this.#isDeleted(record), hasValidSignature),
      ...this.#leavers,
    ].sort((a, b) => byLogOrder(a.record, b.record));
  }

  #recordsOf(message: Message, hasValidSignature?: SignatureCheck): readonly Message[] {
    const owner = this.#deps.group.personOf(message.author);
    const changes = this.#allChangesOf(message, hasValidSignature);
    const content = this.#contentOf(message, changes);
    if (content === null) return [];
    const schedules = changes.filter(
      (change) => change.kind === 'schedule' && (change.asAdmin || change.author === owner),
    );
    const needed = [
      changes.findLast(({ author, kind }) => kind === 'edit' && author === owner),
      changes.findLast(
        (change) => change.kind === 'move' && topicSetBy(change, { author: owner }) !== undefined,
      ),
      // The new member would reject a former admin's schedule, which a later one may have replaced.
      ...schedules.filter(
        (change) => change === schedules.at(-1) || this.#deps.history.isPermitted(change.record),
      ),
      ...(content.list === undefined ? [] : changesNeededFor(content.list, owner, changes)),
    ];
    return [message, ...needed.flatMap((change) => change?.record ?? [])];
  }

  #contentOf({ author, body }: Message, changes: readonly RecordedChange[]): Content | null {
    const payload = payloadOf(body);
    if (payload.kind !== 'text') return null;
    const content = contentAfterChanges(payload, this.#deps.group.personOf(author), changes);
    return content.kind === 'text' ? content : null;
  }

  #isDeleted(record: Message): boolean {
    const owner = this.#deps.group.personOf(record.author);
    return this.#changesOf(record, () => true).some(
      ({ author, kind }) => kind === 'deletion' && author === owner,
    );
  }

  #changesOf(
    { id }: Message,
    isWanted: (record: Message) => boolean,
    hasValidSignature?: SignatureCheck,
  ): readonly RecordedChange[] {
    return (this.#byTarget.get(id) ?? [])
      .filter(isWanted)
      .flatMap((record) => this.#changesMadeBy(record, hasValidSignature));
  }

  /** The changes that one record makes, computed with the same fold as the view uses. */
  #changesMadeBy(
    record: Message,
    hasValidSignature: SignatureCheck = this.#deps.history.hasValidSignature,
  ): readonly RecordedChange[] {
    const { history } = this.#deps;
    if (!isEntry(record)) {
      const changes = changesIn([history.decodePending(record, null)]);
      return [...changes.values()].flat().map((change) => ({ ...change, record }));
    }
    const { updates } = foldEntries(
      foldStateAfter(record.seq - 1),
      [record],
      hasValidSignature,
      this.#rulings,
    );
    return updates.flatMap((change): readonly RecordedChange[] => {
      if (change.kind !== 'added') return [{ ...change, record }];
      const left = memberLeftIn(change.row);
      return left === null ? [] : [{ ...left, record }];
    });
  }
}

function isPick(body: Uint8Array): boolean {
  return recordTypeOf(body) === LIST_PICK || recordTypeOf(body) === STANDING_PICK;
}

/** The changes needed to reproduce a list's current state: its added options, the picks that still stand, and its closing. Of a series, only the coming occurrences, and each person's last standing pick. */
function changesNeededFor(
  result: List,
  owner: PersonKey,
  changes: readonly RecordedChange[],
): readonly RecordedChange[] {
  const options = result.options.map((option) => ({ ...option, by: [] }));
  const blank: List = { ...result, options, occurrences: {}, standing: [], isClosed: false };
  const coming = pickedListsOf(result).filter((list) => isCurrentList(list, wallNow()));
  const wanted = new Set([undefined, ...coming.map(({ event }) => event?.occurrence)]);
  const structural: RecordedChange[] = [];
  const picks = new Map<PersonKey, readonly Extract<RecordedChange, { kind: 'pick' }>[]>();
  for (const change of changes) {
    const { author } = change;
    if (change.kind === 'member-left') picks.delete(author);
    else if (change.kind === 'option' && author === owner) structural.push(change);
    else if (change.kind === 'closing' && listAfter(blank, owner, [change]).isClosed) {
      structural.push(change);
      break;
    } else if (change.kind === 'pick' && change.since !== undefined) {
      const others = (picks.get(author) ?? []).filter(({ since }) => since === undefined);
      picks.set(author, change.isOn ? [...others, change] : others);
    } else if (change.kind === 'pick' && wanted.has(change.occurrence)) {
      // Of repeated picks the first is kept, since it holds the person's place in line.
      const all = [...(picks.get(author) ?? []), change];
      const here = all.filter(
        ({ occurrence, since }) => occurrence === change.occurrence && since === undefined,
      );
      const picked = listAt(listAfter(blank, owner, here), change.occurrence)?.options ?? [];
      const standing = picked.flatMap(
        ({ by, number }) => (by.length > 0 && here.find(({ option }) => option === number)) || [],
      );
      picks.set(author, [...all.filter((pick) => !here.includes(pick)), ...standing]);
    }
  }
  return [...structural, ...[...picks.values()].flat()];
}
