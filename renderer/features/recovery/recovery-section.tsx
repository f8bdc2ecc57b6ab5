/** The part of *My devices* about the passkey, and the groups that the user's recovery file can restore. */
import { useEffect, useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { formatDateTime } from '../../text/dates.ts';
import { Button } from '../../ui/button.tsx';
import { RequestButton } from '../../ui/requests/request-button.tsx';
import { noteDismissal } from './offer-dismissals.ts';
import { useCanMakePasskey } from './passkey-support.ts';
import { usePasskey } from './use-passkey.ts';
import './recovery.css';

export function RecoverySection() {
  return (
    <>
      <PasskeySection />
      <FileSection />
    </>
  );
}

function PasskeySection() {
  const { misses = [], state } = useChat(({ app }) => app.recovery?.passkey) ?? {};
  const canMake = useCanMakePasskey();
  const { check, end, make, problem } = usePasskey();
  const title = useId();
  if (state === undefined || (state === 'off' && canMake !== true)) return null;
  const texts = t.recovery.passkey;
  return (
    <section className="recovery" aria-labelledby={title}>
      <h3 className="section-title" id={title}>
        {texts.title}
      </h3>
      <p role="status">{texts.states[state]}</p>
      {misses.length > 0 && <p className="field-hint">{texts.misses(misses.map(sanitizeLine))}</p>}
      <div className="recovery-buttons">
        {(state === 'unchecked' || state === 'unsynced') && (
          <Button onClick={check}>{texts.check}</Button>
        )}
        <Button onClick={state === 'off' ? make : () => end(noteDismissal)}>
          {state === 'off' ? texts.turnOn : texts.turnOff}
        </Button>
      </div>
      <FieldError message={problem} />
    </section>
  );
}

function FileSection() {
  const { checkRecovery, revokeRecoveryFiles, openDialog } = useActions();
  const recovery = useChat(({ app }) => app.recovery);
  const title = useId();
  // Check on mount, because no event reports that another device has created or revoked a recovery file.
  useEffect(() => void checkRecovery(), [checkRecovery]);
  if (recovery === undefined) return null;
  const { coverable, file, hasOtherFiles, hasUnconfirmedFile, uncovered } = recovery;
  const texts = t.recovery;
  return (
    <section className="recovery" aria-labelledby={title}>
      <h3 className="section-title" id={title}>
        {texts.title}
      </h3>
      <p>
        {file === null
          ? texts.offer
          : texts.opens(formatDateTime(file.madeAt), file.opens.map(sanitizeLine))}
      </p>
      <UncoveredGroups groups={uncovered.filter((name) => file?.opens.includes(name) !== true)} />
      <div className="recovery-buttons">
        {coverable.length > 0 && (
          <Button onClick={() => openDialog({ kind: 'recovery' })}>
            {file === null ? texts.make : texts.makeAnother}
          </Button>
        )}
        {file !== null && (
          <RequestButton look="quiet" request={() => revokeRecoveryFiles({ keepsOwn: false })}>
            {texts.end}
          </RequestButton>
        )}
      </div>
      {(hasOtherFiles || hasUnconfirmedFile) && (
        <div className="dialog-note">
          {hasOtherFiles && <p>{texts.others}</p>}
          {hasUnconfirmedFile && <p>{texts.unconfirmed}</p>}
          <RequestButton request={() => revokeRecoveryFiles({ keepsOwn: true })}>
            {texts.endOthers}
          </RequestButton>
        </div>
      )}
    </section>
  );
}

export function UncoveredGroups({ groups }: { readonly groups: readonly string[] }) {
  if (groups.length === 0) return null;
  return <p className="field-hint">{t.recovery.uncovered(groups.map(sanitizeLine))}</p>;
}
