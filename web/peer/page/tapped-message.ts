/**
 * Opens the group and the message of a tapped notification. A push arrives faster than the message does through the mailbox, so
 * the message may not be here yet.
 */
import type { ChatState } from '../../../renderer/store/chat-state.ts';
import type { ChatStore } from '../../../renderer/store/chat-store.ts';
import { messageById, rowIndexOf } from '../../../renderer/store/conversation/references.ts';
import { selectedGroup } from '../../../renderer/store/selectors.ts';
import { topicById } from '../../../renderer/store/topics.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { TapTarget } from '../push-messages.ts';

const USER_INPUT = ['wheel', 'pointerdown', 'keydown', 'input'];

/** Each tap supersedes the previous one. */
export function createTapHandler(chat: ChatStore): (target: TapTarget) => void {
  let stop: (() => void) | null = null;
  return ({ group, message }) => {
    stop?.();
    void chat.actions.selectGroup({ group });
    if (message === null) return;
    chat.actions.openDialog(null);
    stop = followMessage(chat, group, message);
  };
}

/**
 * Keeps the message in view until it is final, since earlier messages arriving from the mailbox move a pending row. Stops on any
 * user input, when the user leaves the conversation, or when the returned function is called.
 */
function followMessage(
  { actions, store }: ChatStore,
  group: GroupRef,
  messageId: MessageId,
): () => void {
  // A direct chat's push carries the group id, not the local `GroupRef`, so both are matched.
  const isInGroup = ({ app }: ChatState): boolean =>
    app.selected === group || selectedGroup(app)?.sharedId === group;
  let lastStep = '';
  const once = (step: string, run: () => void): void => {
    if (step === lastStep) return;
    lastStep = step;
    run();
  };

  function advance(state: ChatState): void {
    if (!isInGroup(state) || state.phase.kind !== 'open') return;
    const { conversation } = state;
    const pending = conversation.pending.find(({ id }) => id === messageId);
    const found = pending ?? messageById(state, messageId) ?? null;
    const topic = topicById(state, found?.topic)?.id;
    if (found === null) {
      once(`find ${conversation.seq}`, () => actions.ensureMessageLoaded(messageId));
    } else if (topic === conversation.topic) {
      if (pending === undefined) stop();
      once(`jump ${rowIndexOf(conversation, messageId)}`, () => actions.goToMessage(messageId));
    } else {
      once(`topic ${topic}`, () => void actions.selectTopic({ topic: topic ?? null }));
    }
  }

  function stop(): void {
    unsubscribe();
    for (const type of USER_INPUT) removeEventListener(type, stop, true);
  }

  const unsubscribe = store.subscribe((state, before) => {
    // A snapshot replaces the phase, and discards the store's looked-up messages and its scroll request.
    const isSnapshot = state.phase !== before.phase;
    if (isSnapshot) lastStep = '';
    const hasLeft =
      !isSnapshot && before.attention.cameAt !== null && state.attention.cameAt === null;
    if (isInGroup(before) && (hasLeft || !isInGroup(state))) stop();
    else advance(state);
  });
  for (const type of USER_INPUT) addEventListener(type, stop, { capture: true, passive: true });
  advance(store.getState());
  return stop;
}
