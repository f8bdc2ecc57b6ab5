/** Actions that pass a message's attachment to other programs: save, open, drag and copy. */
import type { StoreApi } from 'zustand/vanilla';
import type { MessageId } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { IpcRequests } from '../requests.ts';
import type { ChatState } from '../chat-state.ts';
import { attachmentUrl } from './file-url.ts';
import { withLoadableUrl } from './loadable-url.ts';
import { pixelsAt } from './picture-copy.ts';

export interface AttachmentActions {
  /** Saves a message's file to a location that the user picks. */
  readonly saveFileOf: (message: MessageId) => Promise<void>;
  /** Opens a temporary copy in another program. */
  readonly openFileOf: (message: MessageId) => Promise<void>;
  /** Starts a native drag of a temporary copy. */
  readonly dragFileOf: (message: MessageId) => Promise<void>;
  /** Puts the picture of a message on the clipboard. */
  readonly copyPictureOf: (message: MessageId) => Promise<void>;
}

/** `report` shows an error to the user. */
export function createAttachmentActions(
  requests: Pick<IpcRequests, 'copyPicture' | 'dragFile' | 'openFile' | 'saveFile'>,
  store: StoreApi<ChatState>,
  report: (message: string) => void,
): AttachmentActions {
  return {
    saveFileOf: async (message) => {
      const saved = await requests.saveFile({ message });
      if (!saved.ok) report(saved.error.message);
    },
    openFileOf: async (message) => {
      const opened = await requests.openFile({ message });
      if (!opened.ok) report(opened.error.message);
    },
    dragFileOf: async (message) => {
      const dragged = await requests.dragFile({ message });
      if (!dragged.ok) report(dragged.error.message);
    },
    copyPictureOf: async (message) => {
      const { selected } = store.getState().app;
      let free = (): void => undefined;
      const url = await new Promise<string>((resolve) => {
        free = withLoadableUrl(attachmentUrl(selected, message), resolve);
      });
      const pixels = await pixelsAt(url).catch(() => null);
      free();
      const isCopied = pixels !== null && (await requests.copyPicture(pixels));
      if (!isCopied) report(t.files.notPictured);
    },
  };
}
