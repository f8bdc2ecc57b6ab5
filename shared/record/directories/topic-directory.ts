/**
 * A group's topics, derived from its control records in log order. Any member can open a topic. That member and admins
 * can rename, close and reopen it. An admin's `announce` lets admins write in a closed topic, until the next `close` or `reopen`.
 * If the opener is no admin, that admin takes the opener's place.
 * Pending records apply too, so that topics work without a quorum.
 */
import type { MessageId, PersonKey, Seq, TopicId, TopicView } from '../../model.ts';
import type { Message } from '../../protocol/types.ts';
import type { TopicState } from '../../topic-rights.ts';
import { sanitizeLine } from '../../util/sanitize-line.ts';
import { type SignatureCheck, verifiedPayloadOf } from '../payload.ts';
import { TOPIC } from '../record-types.ts';
import { recordTypeOf } from '../record.ts';
import type { Roster } from '../roster/roster.ts';
import type { Rulings } from '../roster/rulings.ts';
import type { TopicAction } from '../topic.ts';

/** Topics per group, including closed ones. Every status report contains all of them. */
export const TOPICS_MAX = 1_000;

/** A topic operation, with its author's rights at that point in the log. */
interface TopicStep {
  readonly author: PersonKey;
  readonly isAdmin: boolean;
  readonly action: TopicAction;
  readonly isAdminPerson: (person: PersonKey) => boolean;
}

/** Normalises a name: names with the same result denote the same topic. */
export function normalizeTopicName(name: string): string {
  return sanitizeLine(name).toLowerCase();
}

/** A renamed topic is a new object. */
const normalizedNames = new WeakMap<TopicView, string>();

export function findTopicByName(topics: Iterable<TopicView>, name: string): TopicView | undefined {
  const wanted = normalizeTopicName(name);
  return [...topics].find((topic) => {
    if (!normalizedNames.has(topic)) normalizedNames.set(topic, normalizeTopicName(topic.name));
    return normalizedNames.get(topic) === wanted;
  });
}

type Rights = Pick<
  Roster,
  | 'admins'
  | 'finalPersonOf'
  | 'isAuthorised'
  | 'isAdminPerson'
  | 'isFinalAdmin'
  | 'isFinalAdminPerson'
  | 'isAuthorisedByFinalLog'
  | 'personOf'
>;

export class TopicDirectory {
  readonly #hasValidSignature: SignatureCheck;
  readonly #final = new Map<TopicId, TopicView>();
  /** The final states of each topic that was ever closed. */
  readonly #states = new Map<TopicId, [from: Seq, state: TopicState][]>();
  readonly #pending = new Map<MessageId, TopicStep>();
  /** The topics with pending records applied; computed lazily. */
  #withPending: readonly TopicView[] | null = null;

  constructor(hasValidSignature: SignatureCheck) {
    this.#hasValidSignature = hasValidSignature;
  }

  /** Applies a final message; call in log order. Returns true if the topics may have changed. */
  applyFinal(message: Message & { readonly seq: Seq }, rights: Rights): boolean {
    const { author, id, seq } = message;
    const action = this.#actionIn(message);
    if (action === null) return false;
    const person = rights.finalPersonOf(author);
    const isAdmin = rights.isFinalAdmin(author, seq);
    const isAdminPerson = (who: PersonKey): boolean => rights.isFinalAdminPerson(who, seq);
    const before = this.#final.get(action.topic);
    if (rights.isAuthorisedByFinalLog(author))
      apply(this.#final, { action, author: person, isAdmin, isAdminPerson });
    const now = this.#final.get(action.topic);
    if (before && now && stateOf(before) !== stateOf(now)) {
      const timeline = this.#states.get(now.id) ?? [];
      timeline.push([seq, now]);
      this.#states.set(now.id, timeline);
    }
    this.#pending.delete(id);
    this.#withPending = null;
    return true;
  }

  /** Applies a pending message. Returns true if the topics may have changed. */
  applyPending(message: Message, rights: Rights): boolean {
    const action = this.#actionIn(message);
    if (action === null || !rights.isAuthorised(message.author)) return false;
    const author = rights.personOf(message.author);
    const isAdmin = rights.admins.has(message.author);
    const isAdminPerson = (who: PersonKey): boolean => rights.isAdminPerson(who);
    this.#pending.set(message.id, { action, author, isAdmin, isAdminPerson });
    this.#withPending = null;
    return true;
  }

  #actionIn(message: Message): TopicAction | null {
    if (recordTypeOf(message.body) !== TOPIC) return null;
    const payload = verifiedPayloadOf(message, this.#hasValidSignature);
    return payload.kind === 'topic' ? payload : null;
  }

  /** The roster's rulings on the final records from `seq` on, with those on the topics. */
  rulingsFrom(seq: Seq, roster: Pick<Roster, 'adminTimeline' | 'rulingsFrom'>): Rulings {
    const states = this.#states;
    const topics = states.size > 0 && { topics: { states, admins: roster.adminTimeline } };
    return { ...roster.rulingsFrom(seq), ...topics };
  }

  /** All topics, the oldest first. */
  get all(): readonly TopicView[] {
    if (this.#withPending !== null) return this.#withPending;
    const topics = new Map(this.#final);
    for (const step of this.#pending.values()) apply(topics, step);
    this.#withPending = [...topics.values()];
    return this.#withPending;
  }
}

function stateOf({ isClosed, isForAnnouncements }: TopicView): 'announcing' | 'closed' | 'open' {
  return isForAnnouncements === true ? 'announcing' : isClosed ? 'closed' : 'open';
}

/** Two members who open the same name concurrently derive the same id. The first in the log counts as the opener. */
function apply(topics: Map<TopicId, TopicView>, step: TopicStep): void {
  const { action, author, isAdmin, isAdminPerson } = step;
  const id = action.topic;
  const known = topics.get(id);
  if (action.verb === 'open') {
    if (known !== undefined || topics.size >= TOPICS_MAX) return;
    topics.set(id, { id, name: action.name, by: author, isClosed: false });
  } else if (known !== undefined && (isAdmin || known.by === author)) {
    const { by, isClosed, name } = known;
    if ('name' in action) topics.set(id, { ...known, name: action.name });
    else if (action.verb !== 'announce')
      topics.set(id, { id, name, by, isClosed: action.verb === 'close' });
    else if (isAdmin && isClosed)
      topics.set(id, { ...known, by: isAdminPerson(by) ? by : author, isForAnnouncements: true });
  }
}
