/** Selectors for the selected group's topics. Pure. */
import type { MessageId, TopicId, TopicView } from '../../shared/model.ts';
import { mayWriteIn } from '../../shared/topic-rights.ts';
import type { ChatState } from './chat-state.ts';
import { messageById } from './conversation/references.ts';
import type { Place } from './composer/place.ts';
import { canSendToGroup, isAdmin, isSelfPerson, selectedGroup } from './selectors.ts';
import type { PeerStatus } from '../../shared/status/peer.ts';

const NO_TOPICS: readonly TopicView[] = [];

/** The selected group's topics, oldest first. */
export function topicsIn({ status }: Pick<ChatState, 'status'>): readonly TopicView[] {
  return status?.topics ?? NO_TOPICS;
}

export function topicById(
  state: Pick<ChatState, 'status'>,
  topic: TopicId | undefined,
): TopicView | undefined {
  return topic === undefined ? undefined : topicsIn(state).find(({ id }) => id === topic);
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
        file.group === app.selected && file.thread === undefined && (file.topic ?? null) === topic,
    )
  );
}

/** Whether the user may change a list, topic or message. Its creator and admins may. */
export function mayManage(status: PeerStatus | null, creator: string): boolean {
  return canSendToGroup(status) && (isSelfPerson(status, creator) || isAdmin(status));
}
