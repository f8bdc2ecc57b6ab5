/** The question before a text is sent that begins like a command. */
import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { isTerminalCommand } from '../../../shared/terminal-commands.ts';
import { commandIn } from '../../store/composer/typed-commands.ts';
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx';

interface CommandQuestion {
  /** The dialog, while it is open. */
  readonly question: ReactNode;
  /** Sends the text, after a yes if it is such a line. */
  readonly sendOrAsk: () => void;
}

export function useCommandQuestion(text: string, send: () => void): CommandQuestion {
  const [asked, setAsked] = useState<string | null>(null);
  const texts = t.composer.command;
  const question = asked !== null && (
    <ConfirmDialog
      title={texts.title(asked)}
      label={texts.send}
      cancelLabel={texts.keep}
      // A second Enter must not answer.
      isDestructive
      onConfirm={send}
      onClose={() => setAsked(null)}
    >
      <p>{isTerminalCommand(asked) ? texts.words : texts.unknown}</p>
      {asked === '/remind' && <p>{t.bookmarks.remind.instead}</p>}
    </ConfirmDialog>
  );
  function sendOrAsk(): void {
    const command = commandIn(text);
    if (command === null) send();
    else setAsked(command);
  }
  return { question, sendOrAsk };
}
