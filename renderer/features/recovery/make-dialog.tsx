/** Creates a recovery file: lists the groups that it covers, shows its passphrase, and saves it. */
import { useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { NewRecoveryFile } from '../../../shared/ipc/recovery.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import { UncoveredGroups } from './recovery-section.tsx';
import { RecoveryWords } from './recovery-words.tsx';

export function MakeRecoveryFileDialog({ onClose }: { readonly onClose: () => void }) {
  const { finishRecoveryFile, makeRecoveryFile } = useActions();
  const recovery = useChat(({ app }) => app.recovery);
  const [newFile, setNewFile] = useState<NewRecoveryFile | null>(null);
  const { isBusy, problem, run } = useCommand();
  const mayHaveLeft = useRef(false);
  // A download may have succeeded whatever the user answers, so only a file that was never offered for saving is discarded.
  useEffect(() => {
    if (newFile === null) return undefined;
    return () => void (mayHaveLeft.current || finishRecoveryFile({ wasSaved: false }));
  }, [finishRecoveryFile, newFile]);
  if (newFile !== null)
    return (
      <PassphraseDialog
        file={newFile}
        onSave={() => (mayHaveLeft.current = true)}
        onClose={onClose}
      />
    );
  if (recovery === undefined) return null;

  const texts = t.recovery;
  const { coverable, file, hasOtherFiles, hasUnconfirmedFile, uncovered } = recovery;
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <p>{texts.explained}</p>
      <p>
        {coverable.length > 0 ? texts.wouldOpen(coverable.map(sanitizeLine)) : texts.nothingToOpen}
      </p>
      <UncoveredGroups groups={uncovered} />
      <p className="field-hint">{texts.coversLater}</p>
      {(file !== null || hasOtherFiles || hasUnconfirmedFile) && (
        <p className="dialog-note">{texts.replaces}</p>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        <Button
          look="primary"
          aria-disabled={isBusy}
          onClick={() => void run(makeRecoveryFile, setNewFile)}
        >
          {texts.make}
        </Button>
      </div>
    </Dialog>
  );
}

function PassphraseDialog({
  file,
  onClose,
  onSave,
}: {
  readonly file: NewRecoveryFile;
  readonly onSave: () => void;
  readonly onClose: () => void;
}) {
  const { finishRecoveryFile, saveRecoveryFile } = useActions();
  const [isNoted, setNoted] = useState(false);
  const [isSaved, setSaved] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);

  async function save(): Promise<void> {
    onSave();
    const saved = await saveRecoveryFile({ text: file.text });
    setProblem(saved.ok ? null : saved.error.message);
    if (!saved.ok || !saved.value) return;
    await finishRecoveryFile({ wasSaved: true });
    setSaved(true);
  }

  const texts = t.recovery.words;
  return (
    <Dialog title={texts.title} onClose={onClose}>
      <p>{texts.explained}</p>
      <RecoveryWords words={file.words} />
      <ToggleField label={texts.noted} checked={isNoted} onChange={setNoted} />
      <p role="status">{isSaved ? `${texts.saved} ${texts.where}` : texts.where}</p>
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        <Button
          look={isSaved ? 'plain' : 'primary'}
          disabled={!isNoted}
          onClick={() => void save()}
        >
          {texts.save}
        </Button>
        {isSaved && (
          <Button look="primary" onClick={onClose}>
            {texts.done}
          </Button>
        )}
      </div>
    </Dialog>
  );
}
