/** Selectors for the selected group's topics. Pure. */
import type { TopicUnreadState } from '../../shared/ipc/contract.ts';
import type { MessageId, TopicId, TopicView } from '../../shared/model.ts';
import { mayWriteIn } from '../../shared/topic-rights.ts';
import { NAME_MATCHES, nameMatchOf } from '../../shared/view/search-text.ts';
import type { ChatState } from './chat-state.ts';
import { messageById } from './conversation/references.ts';
import type { Place } from './composer/place.ts';
import { canSendToGroup, isAdmin, isSelfPerson, selectedGroup } from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

const NO_TOPICS: readonly TopicView[] = [];

/** So many topics are featured also where there is no room for them. */
export const FEATURED_TOPICS_MIN = 12;

const NOTHING_STARRED: readonly TopicId[] = [];

const BY_NAME = new Intl.Collator('en', { numeric: true });

/** Computes a value once for each list of topics. Every row asks for its topic at each change of the state. */
function oncePerList<Value>(compute: (topics: readonly TopicView[]) => Value): typeof compute {
  const known = new WeakMap<readonly TopicView[], Value>();
  return (topics) => {
    const value = known.get(topics) ?? compute(topics);
    known.set(topics, value);
    return value;
  };
}

const indexOf = oncePerList((topics) => new Map(topics.map((topic) => [topic.id, topic])));

/** The order of every list of topics. It is the same in English and German. */
export const topicsByName = oncePerList<readonly TopicView[]>((topics) =>
  topics.toSorted((a, b) => BY_NAME.compare(a.name, b.name)),
);

/** The selected group's topics, oldest first. */
export function topicsIn({ status }: Pick<ChatState, 'status'>): readonly TopicView[] {
  return status?.topics ?? NO_TOPICS;
}

export function topicById(
  state: Pick<ChatState, 'status'>,
  topic: TopicId | undefined,
): TopicView | undefined {
  return topic === undefined ? undefined : indexOf(topicsIn(state)).get(topic);
}

/** A closed topic is only in the list of all topics. An announcement topic is closed too, but in use. */
export function isFoldedAway({ isClosed, isForAnnouncements }: TopicView): boolean {
  return isClosed && isForAnnouncements !== true;
}

/** Announcements pass a mute. */
export function isTopicMuted(muted: TopicUnreadState['muted'], topic: TopicView): boolean {
  return topic.id in muted && topic.isForAnnouncements !== true;
}

export function starredIn({ app }: Pick<ChatState, 'app'>): readonly TopicId[] {
  return selectedGroup(app)?.starred ?? NOTHING_STARRED;
}

/**
 * The topics that always have a button: all starred ones, and then others until there are `room`, both by name. Of the others, announcement
 * topics are kept first and muted ones last. Neither a message nor an unread count changes the result.
 */
export function featuredTopics(
  topics: readonly TopicView[],
  {
    muted,
    starred,
  }: { readonly muted: TopicUnreadState['muted']; readonly starred: readonly TopicId[] },
  room: number,
): readonly TopicView[] {
  const sorted = topicsByName(topics);
  const stars = new Set(starred);
  const first = sorted.filter(({ id }) => stars.has(id));
  const open = sorted.filter((topic) => !stars.has(topic.id) && !isFoldedAway(topic));
  const rank = (topic: TopicView): number =>
    topic.isForAnnouncements === true ? 0 : topic.id in muted ? 2 : 1;
  const left = Math.max(0, Math.max(room, FEATURED_TOPICS_MIN) - first.length);
  const kept = new Set(open.toSorted((a, b) => rank(a) - rank(b)).slice(0, left));
  return [...first, ...open.filter((topic) => kept.has(topic))];
}

/** The featured topics, and below them the unread ones and the shown one, so that no featured topic moves when those come and go. */
export function listedTopics(
  topics: readonly TopicView[],
  featured: readonly TopicView[],
  topicUnread: TopicUnreadState,
  shown: TopicView | undefined,
): readonly TopicView[] {
  const isFeatured = new Set(featured);
  const further = topicsByName(topics).filter(
    (topic) => !isFeatured.has(topic) && (topic === shown || isUnread(topicUnread, topic)),
  );
  return [...featured, ...further];
}

/** The topic before or after the shown one, among all open ones in the sidebar's order. Null stands for the view of all topics, which is first. */
export function adjacentTopic(state: ChatState, step: 1 | -1): TopicId | null | undefined {
  const ids = [
    null,
    ...topicsInOrder(state).flatMap((topic) =>
      isFoldedAway(topic) && topic !== shownTopic(state) ? [] : topic.id,
    ),
  ];
  return ids[ids.indexOf(state.conversation.topic ?? null) + step];
}

/** The next topic with unread messages; with `wraps`, also one above the shown one. */
export function nextUnreadTopic(state: ChatState, wraps: boolean): TopicId | undefined {
  const topics = topicsInOrder(state);
  const at = topics.findIndex(({ id }) => id === state.conversation.topic);
  const others = [...topics.slice(at + 1), ...topics.slice(0, wraps ? Math.max(0, at) : 0)];
  return others.find((topic) => isUnread(state.topicUnread, topic))?.id;
}

function topicsInOrder(state: ChatState): readonly TopicView[] {
  const stars = new Set(starredIn(state));
  return topicsByName(topicsIn(state)).toSorted(
    (a, b) => Number(stars.has(b.id)) - Number(stars.has(a.id)),
  );
}

/** A muted topic counts only if it mentions the user. */
function isUnread({ mentioned, muted, unread }: TopicUnreadState, topic: TopicView): boolean {
  return topic.id in unread && (topic.id in mentioned || !isTopicMuted(muted, topic));
}

/** The topics whose name matches, the best match first. */
export function topicsMatching(topics: readonly TopicView[], query: string): readonly TopicView[] {
  const sorted = topicsByName(topics);
  const matches = sorted.map(({ name }) => nameMatchOf(name, query));
  return NAME_MATCHES.flatMap((match) => sorted.filter((_, at) => matches[at] === match));
}

/** The sum of these topics' unread messages. */
export function unreadAmong(
  topicUnread: TopicUnreadState,
  topics: readonly TopicView[],
): { readonly unread: number; readonly isMentioned: boolean } {
  const { mentioned, unread } = topicUnread;
  const counted = topics.filter((topic) => isUnread(topicUnread, topic));
  return {
    unread: counted.reduce((sum, { id }) => sum + (unread[id] ?? 0), 0),
    isMentioned: counted.some(({ id }) => id in mentioned),
  };
}

/** The visible topic; undefined in the view of all topics. */
export function shownTopic(state: ChatState): TopicView | undefined {
  return topicById(state, state.conversation.topic);
}

/** An announcement topic is closed for all but admins. */
export function isClosedToUser(status: PeerStatus | null, topic: TopicView | undefined): boolean {
  return !mayWriteIn(topic, 'message', isAdmin(status));
}

/** Whether a topic lets the user give a message in it other words: an edit, a further option, or another schedule. */
export function mayReword(status: PeerStatus | null, topic: TopicId | undefined): boolean {
  return mayWriteIn(topicById({ status }, topic), 'rewording', isAdmin(status));
}

export function isInClosedTopic(state: ChatState): boolean {
  return isClosedToUser(state.status, shownTopic(state));
}

/** The topic for a new message: that of its place, or else that of the message being replied to, if the user may write there. */
function topicFor(
  state: ChatState,
  place: Place,
  replyTo: MessageId | null,
): { readonly topic?: TopicId } {
  const repliedTopic =
    replyTo === null ? undefined : topicById(state, messageById(state, replyTo)?.topic);
  const topic =
    place.topic ?? (isClosedToUser(state.status, repliedTopic) ? undefined : repliedTopic?.id);
  return topic === undefined ? {} : { topic };
}

/** Where a new message stands. In a thread it stays there, unless `isAlsoSent`. A reply outside a thread joins that of its parent. */
export function placementFor(
  state: ChatState,
  place: Place,
  { isAlsoSent, replyTo }: { readonly isAlsoSent: boolean; readonly replyTo: MessageId | null },
): { readonly topic?: TopicId; readonly thread?: MessageId; readonly isThreadOnly?: true } {
  const topic = topicFor(state, place, replyTo);
  if (place.thread !== undefined)
    return { ...topic, thread: place.thread, ...(!isAlsoSent && { isThreadOnly: true }) };
  const parent = replyTo === null ? null : messageById(state, replyTo);
  return parent ? { ...topic, thread: parent.threadRoot ?? parent.id } : topic;
}

/** Whether a topic that is not visible has a draft with text or files. Null stands for the view of all topics. */
export function hasHiddenDraft(state: ChatState, topic: TopicId | null): boolean {
  const { app, conversation, draftAttachments } = state;
  if (topic === (conversation.topic ?? null)) return false;
  return (
    selectedGroup(app)?.draftTopics?.includes(topic) === true ||
    draftAttachments.some(
      (file) =>
        file.group === app.selected &&
        file.person === undefined &&
        file.thread === undefined &&
        (file.topic ?? null) === topic,
    )
  );
}

/** Whether the user may change a list, topic or message. Its creator and admins may. */
export function mayManage(status: PeerStatus | null, creator: string): boolean {
  return canSendToGroup(status) && (isSelfPerson(status, creator) || isAdmin(status));
}
