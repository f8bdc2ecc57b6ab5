/** Actions that pass a message's attachment to other programs: save, open, drag and copy. */
import type { MessageId } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { Result } from '../../../shared/util/result.ts';
import type { IpcRequests } from '../requests.ts';
import { attachmentUrl } from './file-url.ts';
import { withLoadableUrl } from './loadable-url.ts';
import { pixelsAt } from './picture-copy.ts';
import type { StateStore } from '../state-store.ts';

export interface AttachmentActions {
  /** Saves a message's file to a location that the user picks. */
  readonly saveFileOf: (messageId: MessageId) => Promise<void>;
  /** Opens a temporary copy in another program. */
  readonly openFileOf: (messageId: MessageId) => Promise<void>;
  /** Starts a native drag of a temporary copy. */
  readonly dragFileOf: (messageId: MessageId) => Promise<void>;
  /** Puts the picture of a message on the clipboard. */
  readonly copyPictureOf: (messageId: MessageId) => Promise<void>;
}

export function createAttachmentActions(
  requests: Pick<IpcRequests, 'copyPicture' | 'dragFile' | 'openFile' | 'saveFile'>,
  store: StateStore,
): AttachmentActions {
  const warnOnFailure = (outcome: Result<unknown, { readonly message: string }>): void => {
    if (!outcome.ok) store.showWarning(outcome.error.message);
  };
  return {
    saveFileOf: (message) => requests.saveFile({ message }).then(warnOnFailure),
    openFileOf: (message) => requests.openFile({ message }).then(warnOnFailure),
    dragFileOf: (message) => requests.dragFile({ message }).then(warnOnFailure),
    copyPictureOf: async (message) => {
      const { selected } = store.getState().app;
      let free = (): void => undefined;
      const url = await new Promise<string>((resolve) => {
        free = withLoadableUrl(attachmentUrl(selected, message), resolve);
      });
      const pixels = await pixelsAt(url).catch(() => null);
      free();
      const isCopied = pixels !== null && (await requests.copyPicture(pixels));
      if (!isCopied) store.showWarning(t.files.notPictured);
    },
  };
}
