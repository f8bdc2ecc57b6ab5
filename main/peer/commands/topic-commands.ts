/** The user's topic commands: open, rename and close a topic, file a message under one, and move a message. */
import type {
  MessageId,
  PeerError,
  SendOutcome,
  TopicId,
  TopicView,
} from '../../../shared/model.ts';
import type { Entry } from '../../../shared/protocol/types.ts';
import { encodeUtf8 } from '../../../shared/protocol/wire/utf8.ts';
import { payloadOf } from '../../../shared/record/payload.ts';
import {
  ADMIN_TOPIC_MOVE,
  EDIT,
  LINK_PREVIEW,
  LIST_OPTION,
  SCHEDULE,
  SERIES,
  TOPIC_MOVE,
  TOPIC,
} from '../../../shared/record/record-types.ts';
import {
  findTopicByName,
  normalizeTopicName,
  TOPICS_MAX,
} from '../../../shared/record/directories/topic-directory.ts';
import { type TopicAction, topicIdIn } from '../../../shared/record/topic.ts';
import type { TapId, Tapped } from '../../../shared/taps.ts';
import { mayWriteIn, type Writing } from '../../../shared/topic-rights.ts';
import { ok, type Result } from '../../../shared/util/result.ts';
import { topicAfter } from '../../../shared/view/changes.ts';
import { EMPTY_FOLD_STATE, foldEntries } from '../../../shared/view/fold.ts';
import type { Row } from '../../../shared/view/row.ts';
import { badCommand, onlyAdminsCan, type Rejected } from '../command-errors.ts';
import { sha256 } from '../keys/identity.ts';
import { EMPTY_NAME, nameError } from '../peer-options.ts';
import type { ServiceParts } from '../services/parts.ts';
import type { ChangeIndex } from './change-index.ts';
import { type Prepared, submit } from './prepared.ts';

export interface TopicCommandsDeps extends Pick<
  ServiceParts,
  'directories' | 'group' | 'history' | 'outbox' | 'runner'
> {
  readonly changeIndex: Pick<ChangeIndex, 'foldAll'>;
}

/** A topic by id or by name. An unknown name opens a new topic. */
export type TopicRef = TopicId | { readonly name: string };

type Move = { readonly message: MessageId; readonly topic: TopicRef | null } & Tapped;

export const NO_TOPIC = badCommand('unknown-topic', 'the group has no such topic');
const NAME_TAKEN = badCommand('topic-name-taken', 'another topic has this name');
const CLOSED = badCommand('topic-closed', 'that topic is closed');
const ADMINS_ONLY = badCommand('not-admin', 'only admins can write in an announcement topic');

const MOVES: ReadonlySet<number> = new Set([TOPIC_MOVE, ADMIN_TOPIC_MOVE]);
/** A rewording that its topic does not allow takes a message out of it, once it is final. */
const MOVES_AND_REWORDINGS: ReadonlySet<number> = new Set([
  ...MOVES,
  EDIT,
  LINK_PREVIEW,
  LIST_OPTION,
  SCHEDULE,
  SERIES,
]);

export class TopicCommands {
  readonly #deps: TopicCommandsDeps;
  /** Topics whose opening records are not durable yet. */
  readonly #opening = new Map<TopicId, Promise<SendOutcome>>();

  constructor(deps: TopicCommandsDeps) {
    this.#deps = deps;
  }

  /** The id of the topic with this name. If the group has none, this opens it. */
  #findOrOpen(name: string): Result<TopicId, PeerError> {
    const problem = topicNameError(name);
    if (problem !== null) return problem;
    const topics = this.#deps.directories.topics.all;
    const existing = findTopicByName(topics, name);
    if (existing !== undefined) return ok(existing.id);
    if (topics.length + this.#opening.size >= TOPICS_MAX)
      return badCommand('limit-reached', `a group has at most ${TOPICS_MAX} topics`);
    const topic = this.#freeId(name);
    if (!this.#opening.has(topic)) {
      const opened = this.#send({ topic, verb: 'open', name });
      this.#opening.set(topic, opened);
      void opened.then(() => this.#opening.delete(topic));
    }
    return ok(topic);
  }

  /** Opens a topic unless one has this name. Resolves with its id once it is durable. */
  async getOrCreateTopic({ name }: { readonly name: string }): Promise<Result<TopicId, PeerError>> {
    const topic = this.#findOrOpen(name);
    const opened = topic.ok ? await this.#opening.get(topic.value) : undefined;
    return opened?.ok === false ? opened : topic;
  }

  /**
   * Derives an unused topic id from the name, so that two members who open the same name concurrently get the same topic. A renamed topic
   * keeps its id, so reusing its old name yields the id of the next `attempt`.
   */
  #freeId(name: string): TopicId {
    for (let attempt = 0; ; attempt++) {
      const id = topicIdIn(sha256(encodeUtf8(`${attempt} ${normalizeTopicName(name)}`)));
      if (this.#find(id) === undefined) return id;
    }
  }

  /** The id of the topic for the user's next message, which the caller must enqueue synchronously. A new name opens a topic. */
  topicForMessage(wanted: TopicRef | undefined): Result<TopicId | undefined, PeerError> {
    return wanted === undefined ? ok(undefined) : this.#resolveOpenTopic(wanted);
  }

  /** Only the topic's creator and admins may rename it. Resolves once the record is durable. */
  async renameTopic({
    name,
    tap,
    topic,
  }: { name: string; topic: TopicId } & Tapped): Promise<SendOutcome> {
    const other = findTopicByName(this.#deps.directories.topics.all, name);
    const taken = other !== undefined && other.id !== topic ? NAME_TAKEN : null;
    const problem = this.#changeError(topic) ?? topicNameError(name) ?? taken;
    if (problem !== null) return problem;
    return this.#send({ topic, verb: 'rename', name }, tap);
  }

  /** Closes or reopens a topic; for its creator and admins. Resolves once the record is durable. */
  async closeTopic(change: { isClosed: boolean; topic: TopicId } & Tapped): Promise<SendOutcome> {
    const { isClosed, topic } = change;
    const problem = this.#changeError(topic);
    if (problem !== null) return problem;
    return this.#send({ topic, verb: isClosed ? 'close' : 'reopen' }, change.tap);
  }

  /** Lets only admins write in a topic. An opener who is no admin loses the right to change it. */
  async reserveForAnnouncements(
    change: { readonly topic: TopicRef } & Tapped,
  ): Promise<SendOutcome> {
    const { group } = this.#deps;
    if (!group.isAdmin) return onlyAdminsCan('make an announcement topic');
    const wanted = change.topic;
    const found = typeof wanted === 'string' ? ok(wanted) : await this.getOrCreateTopic(wanted);
    if (!found.ok) return found;
    const existing = this.#find(found.value);
    if (existing === undefined) return NO_TOPIC;
    void this.#send({ topic: existing.id, verb: 'close' });
    return this.#send({ topic: existing.id, verb: 'announce' }, change.tap);
  }

  /** Moves a message to another topic, or to none; for its author and admins. Resolves once the record is durable. */
  moveMessage(move: Move): Promise<SendOutcome> {
    return this.prepareMove(move).then(submit);
  }

  async prepareMove(move: Move): Promise<Prepared> {
    const { group, history, outbox } = this.#deps;
    const message = await history.find(move.message);
    if (message === null)
      return badCommand('unknown-message', 'this peer has no message with that id');
    const isOwn = group.isSelfPerson(message.author);
    if (!isOwn && !group.isAdmin)
      return badCommand('not-owner', 'only its author and admins can move a message');
    return ok(async () => {
      const topic = move.topic === null ? ok(null) : this.#resolveOpenTopic(move.topic);
      if (!topic.ok) return topic;
      const type = isOwn ? TOPIC_MOVE : ADMIN_TOPIC_MOVE;
      return outbox.send(type, { message: move.message, topic: topic.value }, move.tap);
    });
  }

  #resolveOpenTopic(wanted: TopicRef): Result<TopicId, PeerError> {
    const topic = typeof wanted === 'string' ? ok(wanted) : this.#findOrOpen(wanted.name);
    if (!topic.ok || this.#opening.has(topic.value)) return topic;
    const existing = this.#find(topic.value);
    if (existing === undefined) return NO_TOPIC;
    return this.#writingError(existing, 'message') ?? topic;
  }

  /** Why the user may not write in the topic in which a message now stands; null if they may. */
  async errorInTopicOf(message: MessageId, writing: Writing): Promise<Rejected | null> {
    const errorIn = (topic: TopicView | undefined) => this.#writingError(topic, writing);
    if (!this.#deps.directories.topics.all.some(errorIn)) return null;
    return errorIn(this.#find((await this.placeOfFinal(message))?.topic ?? ''));
  }

  /** Where a message stands now. Null for one that is not final: the order will decide. */
  async placeOfFinal(message: MessageId): Promise<Pick<Row, 'topic'> | null> {
    const entry = await this.#finalEntryOf(message);
    if (entry === undefined) return null;
    return this.#deps.changeIndex.foldAll(entry, {
      name: 'topic',
      types: MOVES_AND_REWORDINGS,
      pendingTypes: MOVES,
      start: () => this.#firstPlaceOf(entry),
      apply: (before, changes) =>
        before && { author: before.author, ...topicAfter(before, changes) },
    });
  }

  /** The message's author, and its topic before any change. Null for a record without a row. */
  async #firstPlaceOf(entry: Entry): Promise<Pick<Row, 'author' | 'topic'> | null> {
    const { directories, group, history } = this.#deps;
    const payload = payloadOf(entry.body);
    // In a log of an earlier build, the author's record before the message names its topic.
    const namesTopic = payload.kind === 'text' && payload.writtenIn !== undefined;
    const before =
      namesTopic || entry.after === null ? undefined : await this.#finalEntryOf(entry.after);
    // Neither record needs a ruling on an admin's rights.
    const rulings = directories.topics.rulingsFrom(Infinity, group.roster);
    const entries = before === undefined ? [entry] : [before, entry];
    const { updates } = foldEntries(EMPTY_FOLD_STATE, entries, history.hasValidSignature, rulings);
    const row = updates.flatMap((update) => (update.kind === 'added' ? update.row : [])).at(-1);
    return row?.id === entry.id ? { author: row.author, ...topicAfter(row, []) } : null;
  }

  async #finalEntryOf(message: MessageId): Promise<Entry | undefined> {
    const { history, runner } = this.#deps;
    return (await history.read({ only: { message }, from: 1, to: runner.commitIndex }))[0];
  }

  #writingError(topic: TopicView | undefined, writing: Writing): Rejected | null {
    if (mayWriteIn(topic, writing, this.#deps.group.isAdmin)) return null;
    return topic?.isForAnnouncements === true ? ADMINS_ONLY : CLOSED;
  }

  #changeError(topic: TopicId): Rejected | null {
    const existing = this.#find(topic);
    if (existing === undefined) return NO_TOPIC;
    const mayChange = this.#deps.group.isSelfPerson(existing.by) || this.#deps.group.isAdmin;
    return mayChange
      ? null
      : badCommand('not-owner', 'only admins and the member who has opened a topic can change it');
  }

  #find(topic: TopicId): TopicView | undefined {
    return this.#deps.directories.topics.all.find(({ id }) => id === topic);
  }

  #send(action: TopicAction, tap?: TapId): Promise<SendOutcome> {
    return this.#deps.outbox.send(TOPIC, action, tap);
  }
}

function topicNameError(name: string): Rejected | null {
  const problem = nameError(name) ?? (normalizeTopicName(name) === '' ? EMPTY_NAME : null);
  return problem && badCommand(problem.reason, problem.message);
}
