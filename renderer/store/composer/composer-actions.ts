/** The actions of a composer. Each takes its place as an argument, and none sends to what happens to be on screen. */
import { t } from '../../../shared/i18n/texts.ts';
import type { DraftTarget } from '../../../shared/ipc/contract.ts';
import { withoutSpoilerMarks } from '../../../shared/markup/spoilers.ts';
import type { MessageId } from '../../../shared/model.ts';
import type { LinkPreview } from '../../../shared/record/link-preview.ts';
import { joinLines } from '../../../shared/util/join-lines.ts';
import { editTargetFor, isEditable, lastMessage } from '../conversation/references.ts';
import type { ShownText } from '../conversation/rows.ts';
import type { Drafts } from './drafts.ts';
import type { DraftAttachments } from '../files/draft-attachments.ts';
import type { SendOrder } from '../files/send-order.ts';
import { draftArgsOf, type Place } from './place.ts';
import type { PlaceSwitcher } from './place-switcher.ts';
import type { ReadReporter } from '../read-mark.ts';
import type { IpcRequests } from '../requests.ts';
import type { StateStore } from '../state-store.ts';
import type { TapJournal } from '../tap-journal.ts';
import { placementFor } from '../topics.ts';

export interface ComposerActions extends Pick<IpcRequests, 'deleteMessage'> {
  /** Sets the text in the field: that of the edit in progress, or else that of the new message. */
  readonly changeDraft: (place: Place, text: string) => void;
  readonly appendToDraft: (place: Place, text: string) => void;
  readonly showDraftError: (place: Place, error: string) => void;
  /** Sets the reply or edit target; null for a plain message. It asks before another target replaces a changed edit. */
  readonly setDraftTarget: (place: Place, target: DraftTarget | null) => void;
  /** Starts editing the user's last message, if there is one near the end. In a thread that is the last answer. */
  readonly editLast: (place: Place) => void;
  /** Sets whether a thread's next answer goes to the conversation too. */
  readonly setAlsoSent: (place: Place, isAlsoSent: boolean) => void;
  /** Sends the draft with its attachments, and empties it. If it is refused, it returns. */
  readonly sendDraft: (place: Place, text: string, preview?: LinkPreview | null) => Promise<void>;
  /** Saves the edit in progress as `text`, and ends it. If it is refused, it returns. */
  readonly saveEdit: (place: Place, text: string) => Promise<void>;
  /** Lets the held texts of the place's group overtake their files. */
  readonly sendHeldTexts: (place: Place) => void;
}

interface ComposerDeps {
  readonly requests: IpcRequests;
  readonly journal: TapJournal;
  readonly store: StateStore;
  readonly drafts: Drafts;
  readonly files: Pick<DraftAttachments, 'sendFiles' | 'unsentAt'>;
  readonly reading: Pick<ReadReporter, 'reportWriting'>;
  readonly sendOrder: SendOrder;
  readonly switcher: Pick<PlaceSwitcher, 'writeToPerson'>;
}

/** The message that a new one quotes. */
export function replyToOf(target: DraftTarget | null): MessageId | null {
  return target?.kind === 'reply' ? target.message : null;
}

export function createComposerActions(deps: ComposerDeps): ComposerActions {
  const { drafts, requests, sendOrder, store } = deps;
  return {
    changeDraft: (place, text) => {
      const { target } = drafts.at(place);
      if (target?.kind === 'edit') drafts.setTarget(place, { ...target, typed: text });
      else drafts.setText(place, text);
    },
    appendToDraft: (place, text) => drafts.setText(place, joinLines(drafts.at(place).text, text)),
    showDraftError: (place, error) => drafts.setError(place, error),
    setDraftTarget: (place, next) => {
      const { target: edit } = drafts.at(place);
      const hasChanges = edit?.kind === 'edit' && edit.typed !== withoutSpoilerMarks(edit.text);
      if (next === null || !hasChanges) drafts.setTarget(place, next);
      else if (next.kind !== 'edit' || next.message !== edit.message)
        store.setFields({ dialog: { kind: 'discard-edit', place, next } });
    },
    editLast: (place) => editLast(deps, place),
    setAlsoSent: (place, isAlsoSent) => drafts.setAlsoSent(place, isAlsoSent),
    sendDraft: (place, text, preview = null) => sendDraft(deps, place, text, preview),
    saveEdit: (place, text) => saveEdit(deps, place, text),
    sendHeldTexts: ({ group }) => sendOrder.releaseAll(group),
    deleteMessage: (args) => {
      for (const place of drafts.edits())
        if (drafts.at(place).target?.message === args.message) drafts.setTarget(place, null);
      return requests.deleteMessage(args);
    },
  };
}

function editLast({ drafts, store }: ComposerDeps, place: Place): void {
  const { conversation, status, thread } = store.getState();
  const isOwn = (message: ShownText): boolean =>
    message.id !== place.thread && isEditable(status, message);
  const shown = place.thread === undefined ? conversation : thread;
  const last = shown && lastMessage(shown, isOwn);
  if (last && drafts.at(place).text === '') drafts.setTarget(place, editTargetFor(status, last));
}

async function sendDraft(
  deps: ComposerDeps,
  place: Place,
  text: string,
  preview: LinkPreview | null,
): Promise<void> {
  const { drafts, files } = deps;
  const { isAlsoSent, target } = drafts.at(place);
  const replyTo = replyToOf(target);
  const hasFiles = files.unsentAt(place).length > 0;
  // Until its chat is made, a file can't be stored, and so neither can the tap that sends it.
  if (hasFiles && place.person !== undefined) return drafts.setError(place, t.files.notOpenYet);
  // Submit first: the journal then stores the end of the draft together with the tap.
  const submitting = hasFiles
    ? files.sendFiles(place, { text: text.trim(), replyTo }).then((unsent) => unsent === '')
    : submitText(deps, place, { text, replyTo }, preview);
  if (target !== null) drafts.setTarget(place, null);
  drafts.setText(place, '');
  drafts.setAlsoSent(place, false);
  if (await submitting) return;
  if (drafts.isLoaded(place)) drafts.setAlsoSent(place, isAlsoSent);
  const { error, target: chosenSince } = drafts.at(place);
  if (target === null || chosenSince !== null || !drafts.isLoaded(place)) return;
  drafts.setTarget(place, target);
  drafts.setError(place, error);
}

/** Resolves to whether the text was accepted. */
async function submitText(
  { drafts, journal, reading, requests, sendOrder, store, switcher }: ComposerDeps,
  place: Place,
  message: { readonly text: string; readonly replyTo: MessageId | null },
  preview: LinkPreview | null,
): Promise<boolean> {
  const { group, person } = place;
  const { isAlsoSent, text: typed } = drafts.at(place);
  if (person !== undefined) return switcher.writeToPerson(place, message.text, typed);
  const state = store.getState();
  reading.reportWriting(place);
  // `SendOrder` shows a text that waits for a file, and restores it if it is refused: the wait may outlast this window.
  const batch = sendOrder.lastBatchIn(group);
  const hide = batch === undefined ? drafts.showSubmitted(place, typed) : null;
  // In the view of all topics a reply is sent to its parent's topic, but its text belongs to that view's draft.
  const args = { group, ...message, ...placementFor(state, place, { ...message, isAlsoSent }) };
  const sent = await journal.sendText(args, draftArgsOf(place), batch);
  hide?.();
  // The text is already sent. If this fails, the link just has no preview.
  if (sent.ok && preview !== null)
    void requests.addLinkPreview({ group, message: sent.value, preview });
  if (!sent.ok && batch === undefined) {
    drafts.restore(place, typed);
    drafts.setError(place, sent.error.message);
  }
  return sent.ok;
}

async function saveEdit(
  { drafts, journal }: ComposerDeps,
  place: Place,
  text: string,
): Promise<void> {
  const { target: edit } = drafts.at(place);
  if (edit?.kind !== 'edit') return;
  const saving =
    edit.typed === withoutSpoilerMarks(edit.text)
      ? null
      : journal.keep(
          { name: 'editMessage', args: { group: place.group, message: edit.message, text } },
          { name: 'saveDraftTarget', args: { ...draftArgsOf(place), draftTarget: edit } },
        );
  drafts.setTarget(place, null);
  const saved = await saving;
  // If the user has left, the journal has put the edit back into the stored draft.
  if (saved === null || saved.ok || !drafts.isLoaded(place)) return;
  const { target: chosenSince } = drafts.at(place);
  // A text that was typed since stays in the draft, behind the edit. Another reply or edit keeps the field.
  drafts.setTarget(place, chosenSince ?? edit);
  if (chosenSince !== null) drafts.restore(place, edit.typed);
  drafts.setError(place, saved.error.message);
}
