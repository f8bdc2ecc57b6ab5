/** The group's safety number: if two screens show the same one, both have the same public keys for all members. */
import { useEffect, useState } from 'react';
import { isAuthorised, type SafetyNumber } from '../../../shared/model.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { personsOf } from '../../../shared/persons.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import './safety-number-dialog.css';

export function SafetyNumberDialog({ onClose }: { readonly onClose: () => void }) {
  const { getSafetyNumber, confirmSafetyNumber } = useActions();
  const [safetyNumber, setSafetyNumber] = useState<SafetyNumber | null>(null);
  const [result, setResult] = useState<'done' | 'changed' | null>(null);
  const members = useChat(({ status }) =>
    personsOf(status?.members ?? [])
      .filter(isAuthorised)
      .map(({ key }) => key)
      .join(),
  );
  useEffect(() => void getSafetyNumber().then(setSafetyNumber), [getSafetyNumber, members]);

  if (safetyNumber === null) return null;
  return (
    <Dialog title={t.safetyNumber.title} onClose={onClose}>
      <p>{t.safetyNumber.body}</p>
      <ol className="safety-number mono" aria-label={t.safetyNumber.digits}>
        {safetyNumber.digits.map((digits, at) => (
          // The key includes the index, since two groups of digits may be equal.
          <li key={`${at} ${digits}`}>{digits}</li>
        ))}
      </ol>
      <div>
        <p className="field-label">{t.safetyNumber.inWords}</p>
        <p className="safety-number-words" lang="en">
          {safetyNumber.words.join(' ')}
        </p>
      </div>
      {result === 'done' ? (
        <p role="status">{t.safetyNumber.done}</p>
      ) : (
        <>
          <p>{t.safetyNumber.different}</p>
          {result === 'changed' && <p role="alert">{t.safetyNumber.changed}</p>}
          <div className="dialog-actions">
            <Button
              look="primary"
              onClick={() =>
                void confirmSafetyNumber({ digits: safetyNumber.digits }).then((verifiedKeys) =>
                  setResult(verifiedKeys === null ? 'changed' : 'done'),
                )
              }
            >
              {t.safetyNumber.isSame}
            </Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
