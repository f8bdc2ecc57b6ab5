/** Places: where a composer's text goes. Drafts, attachments and held texts are keyed by their place. Pure. */
import type { DraftScope, GroupRef } from '../../../shared/ipc/contract.ts';
import type { PersonKey } from '../../../shared/model.ts';
import type { ChatState } from '../chat-state.ts';

/** A group's view of all topics, a topic or a thread; or the chat of two with a person, while that chat's ref is unknown. */
export interface Place extends DraftScope {
  /** With `person`, the group in which the person was chosen. Nothing is then sent to this group. */
  readonly group: GroupRef;
  readonly person?: ChosenPerson | undefined;
}

export interface ChosenPerson {
  /** Null for the other person of a chat that has ended. */
  readonly who: PersonKey | null;
  readonly name: string;
}

/** A thread is one place, from whichever topic it is opened. */
export function placeKey({ group, person, thread, topic }: Place): string {
  if (person !== undefined) return `${group} with ${person.who}`;
  return thread === undefined ? `${group}/${topic ?? ''}` : `${group}//${thread}`;
}

export function isSamePlace(one: Place | null, other: Place | null): boolean {
  return one === null || other === null ? one === other : placeKey(one) === placeKey(other);
}

/** The arguments that name a place's draft in a request. */
export function draftArgsOf({ group, thread, topic }: Place): DraftScope & { group: GroupRef } {
  return { group, ...(topic !== undefined && { topic }), ...(thread !== undefined && { thread }) };
}

/** The place of the conversation on screen, not of its open thread; null if no conversation is on screen. */
export function shownPlace({ app, conversation, destination }: ChatState): Place | null {
  if (destination !== null) return destination;
  if (app.selected === null) return null;
  return draftArgsOf({ group: app.selected, topic: conversation.topic });
}

/** The place that is shown when this group is selected. */
export function placeIn(state: ChatState, group: GroupRef): Place {
  const { app, conversation } = state;
  const topic =
    group === app.selected
      ? conversation.topic
      : app.groups.find(({ ref }) => ref === group)?.shownTopic;
  return draftArgsOf({ group, topic });
}

/** Whether the composer at `place` shows what was left at `origin`. The view of all topics also shows what a dropped topic has left. */
export function belongsTo({ app, status }: ChatState, origin: Place, place: Place): boolean {
  if (isSamePlace(origin, place)) return true;
  const isDropped =
    origin.person === undefined &&
    origin.thread === undefined &&
    origin.group === app.selected &&
    status !== null &&
    status.topics?.some(({ id }) => id === origin.topic) !== true;
  return isDropped && isSamePlace({ group: origin.group }, place);
}
