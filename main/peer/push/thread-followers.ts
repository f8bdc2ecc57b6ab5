/** Finds the persons who follow a thread (shared/notifications.ts). A peer may have no view, so this reads the end of the log once, and then what is new. */
import type { MessageId, PersonKey, Seq } from '../../../shared/model.ts';
import { followersAddedBy } from '../../../shared/notifications.ts';
import type { Message } from '../../../shared/protocol/types.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import { textIn } from '../../../shared/record/record.ts';
import type { GroupState } from '../group/group-state.ts';
import type { History } from '../group/history.ts';

/** Answers that are more entries than this before the end of the log are not read. */
const ENTRIES_MAX = 20_000;

const BATCH = 1_000;

export interface ThreadFollowersDeps {
  readonly group: Pick<GroupState, 'personOf'>;
  readonly history: Pick<History, 'entries' | 'find' | 'snapshot'>;
}

export class ThreadFollowers {
  readonly #deps: ThreadFollowersDeps;
  /** By root, the persons who follow because of an answer. */
  readonly #byAnswers = new Map<MessageId, Set<PersonKey>>();
  #readTo: Seq = 0;

  constructor(deps: ThreadFollowersDeps) {
    this.#deps = deps;
  }

  /** Takes any record, as often as it comes. */
  track({ author, body }: Message): void {
    const payload = textIn(body) === null ? payloadOf(body) : null;
    const root = payload?.kind === 'text' ? (payload.thread ?? payload.replyTo) : undefined;
    if (payload?.kind !== 'text' || root === undefined) return;
    const followers = this.#byAnswers.get(root) ?? new Set();
    const answer = { ...payload, author: this.#deps.group.personOf(author) };
    for (const person of followersAddedBy(answer)) followers.add(person);
    this.#byAnswers.set(root, followers);
  }

  /** Reads the records that the peer has stored since the last call. */
  async catchUp(): Promise<void> {
    const { history } = this.#deps;
    const { commit = 0, uncommitted = [] } = history.snapshot() ?? {};
    for (const message of uncommitted) this.track(message);
    for (let from = Math.max(this.#readTo, commit - ENTRIES_MAX) + 1; from <= commit; from += BATCH)
      for (const entry of await history.entries(from, BATCH))
        if (entry.kind === 'message') this.track(entry);
    this.#readTo = commit;
  }

  async of(root: MessageId): Promise<readonly PersonKey[]> {
    const { group, history } = this.#deps;
    const first = await history.find(root).catch(() => null);
    const payload = first && payloadOf(first.body);
    const mentions = payload?.kind === 'text' ? payload.mentions : undefined;
    return [
      ...(first === null
        ? []
        : followersAddedBy({ author: group.personOf(first.author), mentions })),
      ...(this.#byAnswers.get(root) ?? []),
    ];
  }
}
