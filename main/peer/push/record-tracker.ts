/**
 * Tracks the newest records, from letters or from the replica. Turns each chat message among them into an alert (a reason for a push
 * notification), and applies later edits and deletions to it.
 */
import type { AckRange } from '../../../shared/mailbox/letter.ts';
import type { MessageId, PersonKey, Seq, TopicId } from '../../../shared/model.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import type { TextAlert } from '../../../shared/push/ringer.ts';
import type { Text } from '../../../shared/record/contents.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import type { History } from '../group/history.ts';
import type { GroupState } from '../group/group-state.ts';

const RECORDS_MAX = 2_000;

export interface PushRecordTrackerDeps {
  readonly group: Pick<GroupState, 'personOf' | 'roster'>;
  readonly history: Pick<History, 'find' | 'hasEffect'>;
}

type Source = 'letter' | 'replica';

/** What is known about one id. A deletion or a hiding may come before its target. */
interface Facts {
  readonly sources: Set<Source>;
  /** The author's previous record. */
  after?: MessageId | null;
  seq?: Seq;
  alert?: TextAlert;
  /** A topic assignment's topic, which applies to the text that follows it. */
  topic?: TopicId;
  isHidden?: boolean;
  deleters?: readonly PersonKey[];
}

export class PushRecordTracker {
  readonly #deps: PushRecordTrackerDeps;
  readonly #facts = new Map<MessageId, Facts>();
  /** The replies whose addressee is not looked up yet, with their targets. */
  #replies: (readonly [TextAlert, MessageId])[] = [];
  #resolving: Promise<unknown> = Promise.resolve();

  constructor(deps: PushRecordTrackerDeps) {
    this.#deps = deps;
  }

  /** Returns the texts that this source brings for the first time. */
  add(
    records: readonly (Message & { readonly seq?: Seq })[],
    source: Source,
  ): readonly TextAlert[] {
    return records.flatMap((record) => {
      const facts = this.#factsOf(record.id);
      if (record.seq !== undefined) facts.seq = record.seq;
      if (facts.sources.has(source)) return [];
      facts.after = record.after;
      if (facts.sources.add(source).size === 1) this.#apply(record, facts);
      return facts.alert ?? [];
    });
  }

  /** Adds to each reply's `mentioned` the person that it answers. */
  async resolveReplies(): Promise<void> {
    const { group, history } = this.#deps;
    const lookups = this.#replies.splice(0).map(async ([alert, target]) => {
      const found =
        this.#facts.get(target)?.alert ?? (await history.find(target).catch(() => null));
      if (found !== null) alert.mentioned.push(group.personOf(found.author));
    });
    await (this.#resolving = Promise.all([this.#resolving, ...lookups]).then(() => null));
  }

  isPosted(id: MessageId): boolean {
    return this.#facts.get(id)?.sources.has('letter') === true;
  }

  /**
   * Whether a device holds the record `id`. The device has the log up to `seen`, and `head` is its receipt's range for the record's
   * author.
   */
  isCovered(id: MessageId, seen: Seq, head: AckRange | undefined): boolean {
    if ((this.#facts.get(id)?.seq ?? Infinity) <= seen) return true;
    let at: MessageId | null | undefined = head?.last;
    for (let steps = 0; at && at !== id && at !== head?.first && steps < RECORDS_MAX; steps++)
      at = this.#facts.get(at)?.after;
    return at === id;
  }

  #factsOf(id: MessageId): Facts {
    const facts = this.#facts.get(id) ?? { sources: new Set() };
    this.#facts.set(id, facts);
    const [oldest = id] = this.#facts.keys();
    if (this.#facts.size > RECORDS_MAX) this.#facts.delete(oldest);
    return facts;
  }

  #apply(record: Message, facts: Facts): void {
    const { group, history } = this.#deps;
    const [payload, person] = [payloadOf(record.body), group.personOf(record.author)];
    if (payload.kind === 'text') facts.alert = this.#alertOf(record, payload, facts);
    if (payload.kind === 'topic-assignment') facts.topic = payload.topic;
    if (payload.kind !== 'edit' && payload.kind !== 'deletion' && payload.kind !== 'hiding') return;
    if (!history.hasEffect(record)) return;
    const target = this.#factsOf(payload.message);
    if (payload.kind === 'hiding') target.isHidden = payload.isHidden;
    else if (payload.kind === 'deletion') target.deleters = [...(target.deleters ?? []), person];
    else if (target.alert && group.personOf(target.alert.author) === person)
      target.alert.text = payload.text;
  }

  #alertOf(record: Message, { mentions = [], re, text }: Text, facts: Facts): TextAlert {
    const { group, history } = this.#deps;
    const { after, author, id, sentAt } = record;
    let hasValidSignature: boolean | undefined;
    const alert: TextAlert = {
      kind: 'text',
      id,
      author,
      sentAt,
      text,
      topic: this.#facts.get(after ?? '')?.topic ?? '',
      mentioned: mentions.map(({ who }) => who),
      isValid: () =>
        facts.isHidden !== true &&
        facts.deleters?.includes(group.personOf(author)) !== true &&
        group.roster.isMember(author) &&
        (hasValidSignature ??= history.hasEffect(record)),
    };
    if (re !== undefined)
      this.#replies = [...this.#replies, [alert, re] as const].slice(-RECORDS_MAX);
    return alert;
  }
}
