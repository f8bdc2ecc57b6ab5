/** Answers what the page asks of the computer about files that came with messages: to save, to open, to drag and to copy them. */
import { canBeOpened, savedNameOf } from '../../../shared/files/names.ts';
import { type Answers, type COMPUTER_REQUESTS, REQUESTS } from '../../../shared/ipc/requests.ts';
import type { MessageId } from '../../../shared/model.ts';
import { ok } from '../../../shared/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { isAnimated } from '../../peer/files/first-frame.ts';
import type { GroupManager } from '../../peer/groups/group-manager.ts';
import type { UserCommands } from '../../peer/groups/user-commands.ts';
import { saveFile } from './save-dialog.ts';
import { openPath } from './open-path.ts';
import { copyPixels } from './picture-clipboard.ts';

interface SentFileOptions {
  readonly home: Pick<GroupManager, 'get'>;
  /** Asks where a file of this name shall be saved; null if nowhere. */
  readonly askWhereFile: (name: string) => Promise<string | null>;
  readonly onSaved: (path: string) => void;
  readonly startDrag: (path: string) => void;
}

type SentFileAnswers = Pick<
  Answers<typeof COMPUTER_REQUESTS>,
  'copyPicture' | 'dragFile' | 'isAnimated' | 'openFile' | 'saveFile'
>;

export function createSentFiles(options: SentFileOptions): SentFileAnswers {
  const { askWhereFile, home, onSaved, startDrag } = options;
  return {
    saveFile: async ({ group, message }) => {
      const participant = home.get(group)?.participant ?? null;
      if (participant === null) return REQUESTS.saveFile.unanswered(t.errors.notOpen);
      const file = participant.files.whole(message);
      if (file === null) return REQUESTS.saveFile.unanswered(t.files.notHere);
      const path = await askWhereFile(await nameOf(participant, message));
      if (path === null) return ok(null);
      const written = await saveFile(path, file);
      if (!written.ok) return written;
      onSaved(path);
      return ok(path);
    },
    openFile: async ({ group, message }) => {
      const participant = home.get(group)?.participant ?? null;
      if (participant === null) return REQUESTS.openFile.unanswered(t.errors.notOpen);
      const name = await nameOf(participant, message);
      if (!canBeOpened(name)) return REQUESTS.openFile.unanswered(t.files.onlySaved);
      const lent = await participant.files.lend(message, savedNameOf(name));
      if (!lent.ok) return lent;
      const problem = await openPath(lent.value);
      return problem === '' ? ok(null) : REQUESTS.openFile.unanswered(t.files.notOpened(problem));
    },
    dragFile: async ({ group, message }) => {
      const participant = home.get(group)?.participant ?? null;
      if (participant === null) return REQUESTS.dragFile.unanswered(t.errors.notOpen);
      const name = savedNameOf(await nameOf(participant, message));
      const lent = await participant.files.lend(message, name);
      if (!lent.ok) return lent;
      startDrag(lent.value);
      return ok(null);
    },
    isAnimated: async ({ group, message }) => {
      const file = home.get(group)?.participant?.files.whole(message) ?? null;
      return file !== null && isAnimated(file);
    },
    copyPicture: async ({ height, pixels, width }) => {
      if (pixels.length !== 4 * width * height) return false;
      await copyPixels(pixels, { width, height });
      return true;
    },
  };
}

/** What the sender of a message has called its file. */
async function nameOf(participant: UserCommands, message: MessageId): Promise<string> {
  return (await participant.fileOf(message))?.name ?? t.files.media.file;
}
