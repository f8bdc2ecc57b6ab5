/** Rename dialog. A rejection is shown at the field. */
import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { PeerError } from '../../../shared/model.ts';
import { err, type Result } from '../../../shared/util/result.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useCommand } from '../../hooks/use-command.ts';

export function NameDialog(props: {
  readonly title: string;
  readonly label: string;
  readonly hint: string;
  /** The current name. */
  readonly name: string;
  /** Publishes the new name to the group. */
  readonly onSave: (name: string) => Promise<Result<unknown, Pick<PeerError, 'message'>>>;
  readonly onClose: () => void;
  /** Further fields. */
  readonly children?: ReactNode;
}) {
  const { onClose, onSave } = props;
  const [name, setName] = useState(props.name);
  const { clear, problem, run } = useCommand();
  const field = useRef<HTMLInputElement>(null);

  // Select the old name, so that typing replaces it.
  useEffect(() => {
    field.current?.focus();
    field.current?.select();
  }, []);

  async function save() {
    return name.trim() === '' ? err({ message: t.errors.nameMissing }) : onSave(name.trim());
  }

  return (
    <Dialog title={props.title} onClose={onClose}>
      <form
        className="dialog-form"
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void run(save, onClose);
        }}
      >
        <Field
          label={props.label}
          hint={props.hint}
          value={name}
          error={problem}
          inputRef={field}
          onChange={(next) => {
            setName(next);
            clear();
          }}
        />
        {props.children}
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
