/** The actions that send a text, or change a draft or its reply or edit target. */
import type { DraftTarget } from '../../shared/ipc/contract.ts';
import { withoutSpoilerMarks } from '../../shared/markup/spoilers.ts';
import type { ChatActions } from './chat-actions.ts';
import { topicFilterOf } from './conversation/conversation.ts';
import { editTargetFor, lastEditableMessage } from './conversation/references.ts';
import type { SendOrder } from './files/send-order.ts';
import { reportReadByWriting } from './read-mark.ts';
import type { IpcRequests } from './requests.ts';
import type { TapJournal } from './tap-journal.ts';
import { topicFor } from './topics.ts';
import type { StateStore } from './state-store.ts';

export function createComposerActions(
  requests: IpcRequests,
  journal: TapJournal,
  store: StateStore,
  {
    saveDraftTarget,
    sendOrder,
  }: {
    readonly sendOrder: SendOrder;
    readonly saveDraftTarget: (draftTarget: DraftTarget | null) => void;
  },
): Pick<
  ChatActions,
  | 'changeEdit'
  | 'isSendingFiles'
  | 'sendHeldTexts'
  | 'deleteMessage'
  | 'editLast'
  | 'editMessage'
  | 'sendText'
  | 'setTextToAppend'
  | 'setThreadDraft'
  | 'setDraftTarget'
> {
  function setDraftTarget(draftTarget: DraftTarget | null): void {
    store.setFields({ draftTarget });
    saveDraftTarget(draftTarget);
  }

  return {
    sendText: (args) => {
      const state = store.getState();
      const group = args.group ?? state.app.selected;
      if (group === null) return requests.sendText(args);
      reportReadByWriting(requests, state);
      // In the view of all topics a reply is sent to its parent's topic, but its text belongs to that view's draft.
      return journal.sendText(
        { ...args, group, ...topicFor(state, args.replyTo) },
        state.conversation.topic,
        sendOrder.lastBatchIn(group),
      );
    },
    editMessage: (args) => {
      const { app, conversation, draftTarget } = store.getState();
      if (
        app.selected === null ||
        draftTarget?.kind !== 'edit' ||
        draftTarget.message !== args.message
      )
        return requests.editMessage(args);
      const group = app.selected;
      const edited = journal.keep(
        { name: 'editMessage', args: { group, ...args } },
        { name: 'saveDraftTarget', args: { group, ...topicFilterOf(conversation), draftTarget } },
      );
      // The tap consumes the stored edit. The composer shows it until the answer.
      saveDraftTarget(null);
      return edited;
    },
    setTextToAppend: (textToAppend) => store.setFields({ textToAppend }),
    setThreadDraft: (root, text) =>
      store.setFields({ threadDrafts: new Map(store.getState().threadDrafts).set(root, text) }),
    isSendingFiles: () => sendOrder.lastBatchIn(store.getState().app.selected) !== undefined,
    sendHeldTexts: () => sendOrder.releaseAll(store.getState().app.selected),
    setDraftTarget: (next) => {
      const { draftTarget: edit } = store.getState();
      const hasChanges = edit?.kind === 'edit' && edit.typed !== withoutSpoilerMarks(edit.text);
      if (next === null || !hasChanges) setDraftTarget(next);
      else if (next.kind !== 'edit' || next.message !== edit.message)
        store.setFields({ dialog: { kind: 'discard-edit', next } });
    },
    changeEdit: (typed) => {
      const { draftTarget } = store.getState();
      if (draftTarget?.kind === 'edit') setDraftTarget({ ...draftTarget, typed });
    },
    deleteMessage: (args) => {
      const { draftTarget } = store.getState();
      // Cancel an edit of this message in the composer.
      if (draftTarget?.kind === 'edit' && draftTarget.message === args.message)
        setDraftTarget(null);
      return requests.deleteMessage(args);
    },
    editLast: () => {
      const last = lastEditableMessage(store.getState());
      if (last !== null) setDraftTarget(editTargetFor(store.getState().status, last));
    },
  };
}
