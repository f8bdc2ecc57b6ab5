/** Offers a restore to a member without their data, who tends to try an invitation first. */
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { allowsPasskeys } from '../recovery/passkey-support.ts';

/** On a club's page that has no group, also below an invitation. The passkey may be on another phone. */
export function PasskeyDoor() {
  const { openDialog } = useActions();
  const isEmptyClubPage = useChat(
    ({ app }) => app.capabilities.relays === 'club' && app.groups.length === 0,
  );
  if (!isEmptyClubPage || !allowsPasskeys()) return null;
  return (
    <div className="start-form">
      <Button className="start-go" onClick={() => openDialog({ kind: 'restore-passkey' })}>
        {t.recovery.passkey.door}
      </Button>
    </div>
  );
}

/** Comes before the form of a moved club's invitation, because joining makes a new person. */
export function MovedClubQuestion({ onNew }: { readonly onNew: () => void }) {
  const { openDialog } = useActions();
  const texts = t.club.move;
  return (
    <section className="start-form">
      <p className="start-found">
        <span>
          <strong>{texts.wasMember}</strong> {texts.asBefore}
        </span>
      </p>
      <Button
        look="primary"
        className="start-go"
        onClick={() => openDialog({ kind: 'restore-backup' })}
      >
        {texts.restore}
      </Button>
      <Button onClick={onNew}>{texts.asNew}</Button>
    </section>
  );
}

/** Beside an invitation that has ended. */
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
