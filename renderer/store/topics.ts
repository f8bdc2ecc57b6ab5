/** What components read of the topics of the selected group. Pure. */
import type { GroupRef, TopicsHere } from '../../shared/ipc/contract.ts';
import type { MessageId, NodeStatus, TopicId, TopicView } from '../../shared/model.ts';
import type { ChatState } from './chat-state.ts';
import { messageWith } from './conversation/references.ts';
import { canSpeak, isAdmin, isSelf, selectedGroup } from './selectors.ts';

const NONE: readonly TopicView[] = [];
const NOTHING_HERE: TopicsHere = { unread: {}, muted: [] };

/** The oldest first. */
export function topicsIn({ status }: Pick<ChatState, 'status'>): readonly TopicView[] {
  return status?.topics ?? NONE;
}

export function topicWith(
  state: Pick<ChatState, 'status'>,
  topic: TopicId | undefined,
): TopicView | undefined {
  return topicsIn(state).find(({ id }) => id === topic);
}

/** The topic on screen; undefined while everything is. */
export function shownTopic(state: ChatState): TopicView | undefined {
  return topicWith(state, state.conversation.topic);
}

/** Nothing new can be written there. The author of a message can still edit it. */
export function isInClosedTopic(state: ChatState): boolean {
  return shownTopic(state)?.isClosed === true && state.aim?.kind !== 'edit';
}

export function topicsHere({ app }: ChatState): TopicsHere {
  return selectedGroup(app)?.topics ?? NOTHING_HERE;
}

/** Where a new message goes: into the topic on screen, and else an answer into the topic of its message. */
export function topicFor(state: ChatState, re: MessageId | null): { readonly topic?: TopicId } {
  const answered = re === null ? undefined : topicWith(state, messageWith(state, re)?.topic);
  const topic =
    state.conversation.topic ?? (answered?.isClosed === false ? answered.id : undefined);
  return topic === undefined ? {} : { topic };
}

/** Which draft something unsent is part of. */
export interface DraftPlace {
  readonly group: GroupRef;
  /** Missing for the view of all topics. */
  readonly topic?: TopicId | undefined;
}

/** The draft of a group that is on screen, or comes on screen with the group. */
export function draftPlaceIn({ app, conversation }: ChatState, group: GroupRef): DraftPlace {
  const topic =
    group === app.selected
      ? conversation.topic
      : app.groups.find(({ ref }) => ref === group)?.shownTopic;
  return { group, topic };
}

/** Drafts of topics that the group has lost stand in the view of all topics. */
export function isDraftShown(state: ChatState, { group, topic }: DraftPlace): boolean {
  const shown = state.conversation.topic;
  return group === state.app.selected && (topic === shown || topicWith(state, topic)?.id === shown);
}

/** Whether text or files wait in a topic of the selected group that is not on screen; null for the view of all topics. */
export function hasHiddenDraft(state: ChatState, topic: TopicId | null): boolean {
  const { app, conversation, ownFiles } = state;
  if (topic === (conversation.topic ?? null)) return false;
  return (
    selectedGroup(app)?.draftTopics?.includes(topic) === true ||
    ownFiles.some((file) => file.group === app.selected && (file.topic ?? null) === topic)
  );
}

/** Whether this user can change something that somebody has made: that person can, and admins can. */
export function mayManage(status: NodeStatus | null, maker: string): boolean {
  return canSpeak(status) && (isSelf(status, maker) || isAdmin(status));
}
