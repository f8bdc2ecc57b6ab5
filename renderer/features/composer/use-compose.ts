/** The text in a composer's field, and its submission. The text of an edit temporarily replaces that of the new message. */
import { t } from '../../../shared/i18n/texts.ts';
import { TEXT_BYTES_MAX } from '../../../shared/model.ts';
import type { Place } from '../../store/composer/place.ts';
import { useActions, useChat, useDraft } from '../../store/store-context.tsx';
import { counterpartOf, timerDialogFor } from '../../store/composer/typed-commands.ts';
import { isCommandEnabled } from '../../store/ui-commands.ts';
import { previewIn, useLinkPreview } from '../link-preview/use-link-preview.ts';
import { parseListCommand } from '../lists/list-draft.ts';
import { useCommandQuestion } from './use-command-question.tsx';
import { useTranslatedSend } from './use-translated-send.ts';

/** Threshold above which the composer shows the text's size and the limit, in bytes. */
export const LENGTH_WARNING_BYTES = TEXT_BYTES_MAX * 0.9;

/** `hasFiles`: the draft has attachments that are not sent yet. `onSend` is called when a new message is submitted. */
export function useCompose(place: Place, hasFiles: boolean, onSend?: () => void) {
  const actions = useActions();
  const draft = useDraft(place, (whole) => whole);
  const edit = draft.target?.kind === 'edit' ? draft.target : null;
  const text = edit?.typed ?? draft.text;
  const hasGroup = place.person === undefined;
  const link = useLinkPreview(text, hasGroup && !hasFiles && edit === null);
  const bytes = text.length * 3 > LENGTH_WARNING_BYTES ? new TextEncoder().encode(text).length : 0;
  const change = (next: string): void => actions.changeDraft(place, next);
  const command = useChat((state) => {
    const counterpart = counterpartOf(text);
    return counterpart !== null && isCommandEnabled(state, counterpart) ? counterpart : null;
  });
  const submit = useTranslatedSend(text, edit?.text, (message) => {
    if (edit !== null) return void actions.saveEdit(place, message);
    onSend?.();
    void actions.sendDraft(place, message, previewIn(link));
  });
  const { question, sendOrAsk } = useCommandQuestion(text, submit);

  function send(): void {
    if (text.trim() === '' && (edit !== null || !hasFiles)) {
      if (edit !== null) actions.showDraftError(place, t.composer.emptyEdit);
      return;
    }
    actions.setDiscardedRecording(null);
    const takesCommands = hasGroup && edit === null && !hasFiles;
    const form = takesCommands ? (parseListCommand(text) ?? timerDialogFor(text)) : null;
    if (takesCommands && command !== null) {
      change('');
      actions.run(command);
    } else if (form !== null) {
      change('');
      actions.openDialog(form);
    } else if (bytes > TEXT_BYTES_MAX) {
      actions.showDraftError(place, t.errors.tooLong(bytes, TEXT_BYTES_MAX));
    } else if (edit === null) sendOrAsk();
    else submit();
  }

  const { error, submitted, target: draftTarget } = draft;
  return { draftTarget, text, bytes, error, change, submitted, link, question, send };
}
