/** The confirmation shown on quit while the user has messages or files that no other peer has. Pure. */
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import type { UnreplicatedCounts } from '../session/unreplicated.ts';

interface ClosingQuestion {
  readonly message: string;
  readonly detail: string;
  readonly buttons: [keep: string, close: string];
}

/** The warning for files that the user has sent, but whose log records have not been written yet. */
export function unfinishedFilesWarning(): ClosingQuestion {
  const { files, keepRunning, unfinished } = t.closing;
  return { ...unfinished, buttons: [keepRunning, files.close] };
}

/** Null if everything is replicated. The warning names unsent messages before files, since a file is not sent without its message. */
export function quitWarning(groups: readonly UnreplicatedCounts[]): ClosingQuestion | null {
  const about = (what: 'files' | 'messages'): readonly [number, readonly string[]] => [
    groups.reduce((sum, group) => sum + group[what], 0),
    groups.filter((group) => group[what] > 0).map(({ name }) => sanitizeLine(name)),
  ];
  const [messages, files] = [about('messages'), about('files')];
  const { close, keepRunning, question } = t.closing;
  if (messages[0] > 0) {
    const isByMail = groups.every((group) => group.messages === 0 || group.isByMail === true);
    const words = isByMail ? t.mailbox.closing : t.closing.body;
    const detail = files[0] > 0 ? `${words} ${t.closing.files.question(...files)}` : words;
    return { message: question(...messages), detail, buttons: [keepRunning, close(messages[0])] };
  }
  const guests = groups.reduce((sum, { unwelcomed = 0 }) => sum + unwelcomed, 0);
  if (guests > 0) {
    const { body, question: message } = t.closing.guests;
    return {
      message: message(guests),
      detail: body,
      buttons: [keepRunning, t.closing.files.close],
    };
  }
  if (files[0] === 0) return null;
  return {
    message: t.closing.files.question(...files),
    detail: t.closing.files.body,
    buttons: [keepRunning, t.closing.files.close],
  };
}
