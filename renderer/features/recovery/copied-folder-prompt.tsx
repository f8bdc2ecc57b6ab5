/** For a copied data folder whose original is running: offers to adopt the copy as another device of the user. */
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';

export function CopiedFolderPrompt() {
  const { reopenAsNewDevice } = useActions();
  const { host } = useCapabilities();
  const { problem, run } = useCommand();
  if (host !== 'desktop') return null;
  return (
    <>
      {problem !== null && <p role="alert">{problem}</p>}
      <Button onClick={() => void run(reopenAsNewDevice)}>{t.recovery.copy.use}</Button>
    </>
  );
}
