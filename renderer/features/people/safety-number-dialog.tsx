/** The comparison of the group's safety number with one person. shared/safety-check.ts says what that proves. */
import { useEffect, useState } from 'react';
import { partnerOf } from '../../../shared/direct-partner.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { ResponseTo } from '../../../shared/ipc/requests.ts';
import type { PersonKey } from '../../../shared/model.ts';
import { safetyListOf } from '../../../shared/safety-check.ts';
import { authorName, isSelfPerson, listedMembersOf } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Select } from '../../ui/select.tsx';
import './safety-number-dialog.css';

export function SafetyNumberDialog(props: {
  /** The person from whose card the dialog was opened. */
  readonly who?: PersonKey;
  readonly onClose: () => void;
}) {
  const { getSafetyNumber, confirmSafetyNumber } = useActions();
  const [safetyNumber, setSafetyNumber] = useState<ResponseTo<'getSafetyNumber'>>(null);
  const [picked, setPicked] = useState<PersonKey | ''>('');
  const [result, setResult] = useState<'done' | 'changed' | null>(null);
  const status = useChat((state) => state.status);
  const list = JSON.stringify(
    safetyListOf(status?.members ?? []).map((one) => [one.key, one.name]),
  );
  useEffect(() => void getSafetyNumber().then(setSafetyNumber), [getSafetyNumber, list]);

  if (safetyNumber === null || status === null) return null;
  const texts = t.safetyNumber;
  const { digits, hasListCheck, persons, words } = safetyNumber;
  const given = props.who ?? (status.direct === undefined ? undefined : partnerOf(status)?.key);
  const who = given ?? picked;
  const place = who === '' ? 0 : persons.indexOf(who) + 1;
  const { offline, online } = listedMembersOf(status);
  const candidates = [...online, ...offline]
    .filter(({ key }) => persons.includes(key) && !isSelfPerson(status, key))
    .toSorted((a, b) => t.compare(a.name, b.name));

  async function confirm(): Promise<void> {
    if (who === '' || place === 0) return;
    setResult((await confirmSafetyNumber({ digits, who })) === null ? 'changed' : 'done');
  }

  return (
    <Dialog title={texts.title} onClose={props.onClose}>
      <p>{texts.body}</p>
      <ol className="safety-number mono" aria-label={texts.digits}>
        {digits.map((group, at) => (
          // The key includes the index, since two groups of digits may be equal.
          <li key={`${at} ${group}`}>{group}</li>
        ))}
      </ol>
      <div>
        <p className="field-label">{texts.inWords}</p>
        <p className="safety-number-words" lang="en">
          {words.join(' ')}
        </p>
      </div>
      <p>
        <strong>{texts.ownPlace(safetyNumber.place)}</strong>
      </p>
      {result === 'done' ? (
        <p role="status">{texts.done(authorName(status, who))}</p>
      ) : (
        <>
          {given === undefined && (
            <Select
              label={texts.withWhom}
              chosen={picked}
              choices={candidates.map(({ key }) => key)}
              describe={(key) => (key === '' ? texts.choose : authorName(status, key))}
              onChoose={setPicked}
            />
          )}
          {place > 0 && <p role="status">{texts.check(authorName(status, who), place)}</p>}
          <p className="field-hint">{texts.different}</p>
          {hasListCheck && <p className="field-hint">{texts.listCheck}</p>}
          {result === 'changed' && <p role="alert">{texts.changed}</p>}
          <div className="dialog-actions">
            {/* Not the primary button, which would get the focus: Enter must not give a shield. */}
            <Button aria-disabled={place === 0} onClick={() => void confirm()}>
              {texts.isSame}
            </Button>
          </div>
        </>
      )}
    </Dialog>
  );
}
