/** Handles the renderer's requests to save, open, drag and copy attachments. */
import { canBeOpened, portableFileName } from '../../../shared/files/names.ts';
import {
  type Handlers,
  type Args,
  type SYSTEM_REQUESTS,
  REQUESTS,
} from '../../../shared/ipc/requests.ts';
import type { MessageId, PeerError } from '../../../shared/model.ts';
import { err, ok, type Result } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { streamChunks } from '../../peer/files/complete-file.ts';
import { isAnimated } from '../../peer/files/first-frame.ts';
import type { GroupManager } from '../../groups/group-manager.ts';
import type { OpenGroup } from '../../groups/open-group/open-group.ts';
import { saveFile } from './save-dialog.ts';
import { openPath } from './open-path.ts';
import { copyPixels } from './picture-clipboard.ts';

export interface AttachmentHandlerOptions {
  readonly manager: Pick<GroupManager, 'get'>;
  /** Shows the save dialog for this file name; null if the user cancels. */
  readonly askSavePath: (name: string) => Promise<string | null>;
  /** Drags this file out of the window. */
  readonly startDrag: (path: string) => void;
}

type AttachmentHandlers = Pick<
  Handlers<typeof SYSTEM_REQUESTS>,
  'copyPicture' | 'dragFile' | 'isAnimated' | 'openFile' | 'saveFile'
>;

export function createAttachmentHandlers(
  { askSavePath, manager, startDrag }: AttachmentHandlerOptions,
  onSaved: (path: string) => void,
): AttachmentHandlers {
  return {
    saveFile: async ({ group, message }) => {
      const open = manager.get(group)?.openGroup ?? null;
      if (open === null) return REQUESTS.saveFile.fallback(t.errors.notOpen);
      const file = open.files.completeFile(message);
      if (file === null) return REQUESTS.saveFile.fallback(t.files.notHere);
      const path = await askSavePath(await fileNameOf(open, message));
      if (path === null) return ok(null);
      const written = await saveFile(path, streamChunks(file));
      if (!written.ok) return written;
      onSaved(path);
      return ok(path);
    },
    openFile: async (args) => {
      const copy = await createTemporaryCopy(manager, args, canBeOpened);
      if (!copy.ok) return copy;
      const problem = await openPath(copy.value);
      return problem === '' ? ok(null) : REQUESTS.openFile.fallback(t.files.notOpened(problem));
    },
    dragFile: async (args) => {
      const copy = await createTemporaryCopy(manager, args, () => true);
      if (!copy.ok) return copy;
      startDrag(copy.value);
      return ok(null);
    },
    isAnimated: async ({ group, message }) => {
      const file = manager.get(group)?.openGroup?.files.completeFile(message) ?? null;
      return file !== null && isAnimated(file);
    },
    copyPicture: async ({ height, pixels, width }) => {
      if (pixels.length !== 4 * width * height) return false;
      await copyPixels(pixels, { width, height });
      return true;
    },
  };
}

/** The path of a read-only copy of an attachment, for another program. `isAllowed` checks the file's name. */
async function createTemporaryCopy(
  manager: AttachmentHandlerOptions['manager'],
  { group, message }: Args<'dragFile' | 'openFile'>,
  isAllowed: (name: string) => boolean,
): Promise<Result<string, PeerError>> {
  const refuse = (why: string) => err<PeerError>({ code: 'NOT_READY', message: why, fatal: false });
  const open = manager.get(group)?.openGroup ?? null;
  if (open === null) return refuse(t.errors.notOpen);
  const name = await fileNameOf(open, message);
  if (!isAllowed(name)) return refuse(t.files.onlySaved);
  return open.files.createTemporaryCopy(message, portableFileName(name));
}

/** The file name that the sender gave. */
async function fileNameOf(open: OpenGroup, messageId: MessageId): Promise<string> {
  return (await open.queries.fileOf(messageId))?.name ?? t.files.media.file;
}
