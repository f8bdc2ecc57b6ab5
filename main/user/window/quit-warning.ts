/** The confirmation shown on quit while changes are unsaved, or the user has messages or files that no other peer has. Pure. */
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { UnreplicatedCounts } from '../../groups/session/unreplicated.ts';
import type { UnsavedFile } from '../../util/state-writer.ts';

interface QuitWarning {
  readonly message: string;
  readonly detail: string;
  readonly buttons: [keep: string, close: string];
}

/** The warning for files that the user has sent, but whose log records have not been written yet. */
export function unfinishedFilesWarning(): QuitWarning {
  const { files, keepRunning, unfinished } = t.closing;
  return { ...unfinished, buttons: [keepRunning, files.close] };
}

/** Null if all files of state are saved. */
export function unsavedWarning([file]: readonly UnsavedFile[]): QuitWarning | null {
  if (file === undefined) return null;
  return {
    message: t.unsaved.question,
    detail: `${t.unsaved.atStake} ${t.unsaved.remedies[file.cause]}`,
    buttons: [t.closing.keepRunning, t.closing.files.close],
  };
}

/** Null if everything is replicated. The warning names unsent messages before files, since a file is not sent without its message. */
export function quitWarning(groups: readonly UnreplicatedCounts[]): QuitWarning | null {
  const tally = (kind: 'files' | 'messages'): { count: number; names: readonly string[] } => ({
    count: groups.reduce((sum, group) => sum + group[kind], 0),
    names: groups.filter((group) => group[kind] > 0).map(({ name }) => sanitizeLine(name)),
  });
  const messages = tally('messages');
  const files = tally('files');
  const { close, guests, keepRunning, question } = t.closing;
  const aboutFiles = files.count > 0 ? t.closing.files.question(files.count, files.names) : null;
  if (messages.count > 0) {
    const isByMail = groups.every((group) => group.messages === 0 || group.isByMail === true);
    const body = isByMail ? t.mailbox.closing : t.closing.body;
    return {
      message: question(messages.count, messages.names),
      detail: aboutFiles === null ? body : `${body} ${aboutFiles}`,
      buttons: [keepRunning, close(messages.count)],
    };
  }
  const buttons: QuitWarning['buttons'] = [keepRunning, t.closing.files.close];
  const guestCount = groups.reduce((sum, { unwelcomed = 0 }) => sum + unwelcomed, 0);
  if (guestCount > 0) return { message: guests.question(guestCount), detail: guests.body, buttons };
  return aboutFiles === null
    ? null
    : { message: aboutFiles, detail: t.closing.files.body, buttons };
}
