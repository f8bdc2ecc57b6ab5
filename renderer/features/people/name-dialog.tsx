/** Rename dialog. A rejection is shown at the field. */
import { useEffect, useRef, useState } from 'react';
import type { PeerError } from '../../../shared/model.ts';
import type { Result } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useMounted } from '../../hooks/use-mounted.ts';

export function NameDialog(props: {
  readonly title: string;
  readonly label: string;
  readonly hint: string;
  /** The current name. */
  readonly name: string;
  /** Publishes the new name to the group. */
  readonly onSave: (name: string) => Promise<Result<unknown, PeerError>>;
  readonly onClose: () => void;
}) {
  const { onClose, onSave } = props;
  const [name, setName] = useState(props.name);
  const [error, setError] = useState<string | null>(null);
  const field = useRef<HTMLInputElement>(null);
  const mounted = useMounted();

  // Select the old name, so that typing replaces it.
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);

  async function save(): Promise<void> {
    if (name.trim() === '') {
      setError(t.errors.nameMissing);
      return;
    }
    const saved = await onSave(name.trim());
    if (!mounted.current) return;
    if (saved.ok) onClose();
    else setError(saved.error.message);
  }

  return (
    <Dialog title={props.title} onClose={onClose}>
      <form
        className="dialog-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void save();
        }}
      >
        <Field
          label={props.label}
          hint={props.hint}
          value={name}
          error={error}
          inputRef={field}
          onChange={(next) => {
            setName(next);
            setError(null);
          }}
        />
        <div className="dialog-actions">
          <Button onClick={onClose}>{t.common.cancel}</Button>
          <Button type="submit" look="primary">
            {t.common.save}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
