/** Offers a restore beside an invitation that has ended, which a member who has lost their data tends to try first. */
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';

export function RestoreOffer() {
  const { openDialog } = useActions();
  return (
    <p className="field-hint">
      {t.recovery.wasMember}{' '}
      <Button look="link" onClick={() => openDialog({ kind: 'restore-backup' })}>
        {t.recovery.comeBack}
      </Button>
    </p>
  );
}
