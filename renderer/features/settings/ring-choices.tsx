/** The settings for the user's own words and quiet hours. */
import { useEffect, useEffectEvent, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { QUIET_HOURS } from '../../../shared/mute.ts';
import { OWN_WORDS_LENGTH_MAX } from '../../../shared/view/own-words.ts';
import { useSettings } from '../../hooks/use-settings.ts';
import { Field } from '../../ui/field.tsx';
import { ToggleField } from '../../ui/toggle.tsx';

const FIRST_QUIET_HOURS = '22:00-07:00';

/** The words are saved once the user leaves the field, since each change is sent to their other devices. */
export function OwnWordsField() {
  const [{ ownWords = '' }, choose] = useSettings();
  const [typed, setTyped] = useState<string | null>(null);
  const isTooLong = typed !== null && typed.length > OWN_WORDS_LENGTH_MAX;
  const texts = t.settings.ownWords;

  function save(): void {
    if (typed === null || isTooLong) return;
    // Cells that are pasted from a spreadsheet have tabs between them.
    choose({ ownWords: typed.replaceAll(/[\p{Cc}\p{Cs}]/gu, ',') });
    setTyped(null);
  }

  // Escape closes the dialog without a blur.
  const onClosed = useEffectEvent(save);
  useEffect(() => () => onClosed(), []);
  return (
    <Field
      label={texts.label}
      hint={texts.hint}
      error={isTooLong && texts.tooLong(OWN_WORDS_LENGTH_MAX)}
      value={typed ?? ownWords}
      onChange={setTyped}
      onBlur={save}
    />
  );
}

export function QuietHoursFields() {
  const [{ quietHours = '' }, choose] = useSettings();
  // A time that is half typed is empty.
  const [unfinished, setUnfinished] = useState<string | null>(null);
  const [from = '', until = ''] = (unfinished ?? quietHours).split('-');
  const texts = t.settings.quietHours;

  function change(hours: string): void {
    const isValid = QUIET_HOURS.test(hours);
    setUnfinished(isValid ? null : hours);
    if (isValid) choose({ quietHours: hours });
  }

  return (
    <>
      <ToggleField
        label={texts.label}
        hint={texts.hint}
        checked={quietHours !== ''}
        onChange={(isOn) => change(isOn ? FIRST_QUIET_HOURS : '')}
      />
      {quietHours !== '' && (
        <div className="quiet-hours">
          <Field
            type="time"
            label={texts.from}
            value={from}
            onChange={(time) => change(`${time}-${until}`)}
          />
          <Field
            type="time"
            label={texts.until}
            value={until}
            error={from === until && texts.empty}
            onChange={(time) => change(`${from}-${time}`)}
          />
        </div>
      )}
    </>
  );
}
