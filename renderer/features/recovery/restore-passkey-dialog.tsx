/** Restores with a passkey: the browser's own check follows the tap that opens this, and one answer starts the restore. */
import { useEffect, useEffectEvent, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { ok } from '../../../shared/util/result.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { readPasskey, type UsedPasskey } from './webauthn.ts';
import './recovery.css';

interface Unlocked extends UsedPasskey {
  readonly opens: readonly string[];
}

export function RestorePasskeyDialog({ onClose }: { readonly onClose: () => void }) {
  const { openDialog, readPasskeyFile, restoreFromPasskey } = useActions();
  const [unlocked, setUnlocked] = useState<Unlocked | null>(null);
  const { problem, run } = useCommand();

  async function unlock() {
    const used = await readPasskey();
    if (!used.ok) return used;
    const { isCrossPlatform, output } = used.value;
    const preview = await readPasskeyFile({ isCrossPlatform, output });
    return preview.ok ? ok({ ...used.value, opens: preview.value.opens }) : preview;
  }

  const ask = useEffectEvent(() => void run(unlock, setUnlocked));
  useEffect(() => ask(), []);

  const restore = (
    { isBackedUp, isBackupEligible, output }: Unlocked,
    retiresOthers: boolean,
  ): void =>
    void run(
      () => restoreFromPasskey({ isBackedUp, isBackupEligible, output, retiresOthers }),
      onClose,
    );
  const texts = t.recovery.passkey;
  return (
    <Dialog title={texts.comeBack} onClose={onClose}>
      {unlocked !== null && (
        <>
          <p className="recovery">{texts.opens(unlocked.opens.map(sanitizeLine))}</p>
          {unlocked.opens.length > 1 && <p className="field-hint">{texts.needsMember}</p>}
          <p>{texts.question}</p>
          <p className="field-hint">{texts.lostHint}</p>
        </>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
      {unlocked === null && problem === null && <p role="status">{texts.checking}</p>}
      {unlocked === null && problem !== null && (
        <div className="dialog-actions">
          <Button onClick={() => openDialog({ kind: 'restore' })}>{t.recovery.restore.door}</Button>
          <Button look="primary" onClick={() => void run(unlock, setUnlocked)}>
            {texts.again}
          </Button>
        </div>
      )}
      {unlocked !== null && (
        <div className="dialog-actions">
          <Button onClick={() => restore(unlocked, false)}>{texts.kept}</Button>
          <Button look="primary" onClick={() => restore(unlocked, true)}>
            {texts.lost}
          </Button>
        </div>
      )}
    </Dialog>
  );
}
