/** The actions that send a text, or change a draft or its reply or edit target. */
import type { DraftTarget } from '../../shared/ipc/contract.ts';
import type { ChatActions } from './chat-actions.ts';
import { editTargetFor, lastEditableMessage } from './conversation/references.ts';
import { reportReadByWriting } from './read-mark.ts';
import type { IpcRequests } from './requests.ts';
import { topicFor } from './topics.ts';
import type { StateStore } from './state-store.ts';

export function createComposerActions(
  requests: IpcRequests,
  store: StateStore,
  saveDraftTarget: (draftTarget: DraftTarget | null) => void,
): Pick<
  ChatActions,
  'deleteMessage' | 'editLast' | 'sendText' | 'setTextToAppend' | 'setDraftTarget'
> {
  function setDraftTarget(draftTarget: DraftTarget | null): void {
    store.setFields({ draftTarget });
    saveDraftTarget(draftTarget);
  }

  return {
    sendText: (args) => {
      reportReadByWriting(requests, store.getState());
      return requests.sendText({ ...args, ...topicFor(store.getState(), args.replyTo) });
    },
    setTextToAppend: (textToAppend) => store.setFields({ textToAppend }),
    setDraftTarget,
    deleteMessage: (args) => {
      const { draftTarget } = store.getState();
      // Cancel an edit of this message in the composer.
      if (draftTarget?.kind === 'edit' && draftTarget.message === args.message)
        setDraftTarget(null);
      return requests.deleteMessage(args);
    },
    editLast: () => {
      const last = lastEditableMessage(store.getState());
      if (last !== null) setDraftTarget(editTargetFor(last));
    },
  };
}
