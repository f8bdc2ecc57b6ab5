/** Chooses after which time new messages disappear. A member who may not choose only reads it. */
import { type FormEvent, useId, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { parseLifetime } from '../../../shared/i18n/typed-lifetime.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { maySetTimer } from '../../store/group-info.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { Field } from '../../ui/field.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
import './timer.css';

/** Seconds: off, a day, a week, four weeks and a year. */
const PRESETS: readonly number[] = [0, 1, 7, 28, 365].map((days) => days * 86_400);

interface TimerDialogProps {
  readonly typed?: string;
  readonly onClose: () => void;
}

export function TimerDialog(props: TimerDialogProps) {
  const lifetime = useChat(({ status }) => status?.lifetime ?? 0);
  const maySet = useChat(({ status }) => maySetTimer(status));
  return (
    <Dialog title={t.timer.title} onClose={props.onClose}>
      {maySet ? (
        <TimerForm {...props} lifetime={lifetime} />
      ) : (
        <>
          <p>{t.timer.state(lifetime)}</p>
          {lifetime > 0 && <Caveats />}
          <p className="field-hint">{t.timer.adminsOnly}</p>
        </>
      )}
    </Dialog>
  );
}

function TimerForm({ lifetime, onClose, typed }: TimerDialogProps & { readonly lifetime: number }) {
  const { setLifetime } = useActions();
  const { isBusy, problem, run } = useCommand();
  const name = useId();
  const first = typed === undefined ? lifetime : parseLifetime(typed);
  /** Null stands for the user's own time. */
  const [preset, setPreset] = useState(PRESETS.find((one) => one === first) ?? null);
  const [own, setOwn] = useState(first === null ? (typed ?? '') : editableTimeOf(first));
  const [hasTried, setTried] = useState(first === null);
  const seconds = preset ?? parseLifetime(own);

  function save(event: FormEvent): void {
    event.preventDefault();
    setTried(true);
    if (seconds === lifetime) onClose();
    else if (seconds !== null) void run(() => setLifetime({ seconds }), onClose);
  }

  return (
    <form className="timer-form" onSubmit={save}>
      <fieldset>
        <legend className="field-label">{t.timer.question}</legend>
        {[...PRESETS, null].map((one) => (
          <ToggleField
            key={one ?? 'own'}
            radioGroup={name}
            label={one === null ? t.timer.own : t.timer.time(one)}
            checked={one === preset}
            onChange={() => setPreset(one)}
          />
        ))}
      </fieldset>
      {preset === null && (
        <Field
          label={t.timer.ownLabel}
          value={own}
          onChange={setOwn}
          hint={seconds === null ? t.timer.examples : t.timer.state(seconds)}
          error={hasTried && seconds === null && t.timer.unreadable}
        />
      )}
      <Caveats />
      <FieldError message={problem} />
      <div className="dialog-actions">
        <Button onClick={onClose}>{t.common.cancel}</Button>
        <Button type="submit" look="primary" aria-disabled={isBusy}>
          {t.timer.save}
        </Button>
      </div>
    </form>
  );
}

/** The field can't read a number whose thousands are grouped. */
function editableTimeOf(seconds: number): string {
  if (seconds === 0) return '';
  const words = t.timer.time(seconds);
  return parseLifetime(words) === seconds ? words : `${seconds} s`;
}

function Caveats() {
  return (
    <ul className="timer-caveats">
      <li>{t.timer.onlyNew}</li>
      <li>{t.timer.copies}</li>
      <li>{t.timer.away}</li>
    </ul>
  );
}
