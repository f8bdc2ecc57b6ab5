/** Advanced fields that most users leave at their defaults: the peer id and the listening address. */
import { ChevronDown, ChevronRight } from 'lucide-react';
import { useId, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { Field } from '../../ui/field.tsx';
import { bindField, type FieldsProps } from './start-form.ts';

/** Placed below the submit button, so that expanding them shifts nothing. */
export function AdvancedFields(props: FieldsProps & { readonly version: string }) {
  const panel = useId();
  const [open, setOpen] = useState(false);
  const hasError = (['id', 'host', 'port'] as const).some(
    (field) => props.errorAt(field) !== undefined,
  );
  // Expand the section if one of its fields has an error.
  if (hasError && !open) setOpen(true);
  const Icon = open ? ChevronDown : ChevronRight;
  return (
    <>
      <button
        type="button"
        className="start-advanced"
        aria-expanded={open}
        aria-controls={panel}
        onClick={() => setOpen(!open)}
      >
        <Icon size={16} aria-hidden />
        {t.start.advanced}
      </button>
      <div className="start-details" id={panel} hidden={!open}>
        <Field
          label={t.start.id}
          numeric
          mono
          placeholder={t.start.idPicked}
          hint={t.start.idHint}
          {...bindField(props, 'id')}
        />
        <div className="field-pair">
          <Field label={t.start.host} mono hint={t.start.hostHint} {...bindField(props, 'host')} />
          <Field
            label={t.start.port}
            numeric
            mono
            hint={t.start.portHint}
            {...bindField(props, 'port')}
          />
        </div>
        <p className="field-hint">Lockstep {props.version}</p>
      </div>
    </>
  );
}
