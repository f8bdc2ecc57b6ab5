/** A checkbox or radio button with a label and a hint. */
import { useId } from 'react';
import './toggle.css';

export function ToggleField(props: {
  readonly label: string;
  readonly hint?: string;
  /** Makes this a radio button in the group of this name. */
  readonly radioGroup?: string;
  readonly checked: boolean;
  readonly disabled?: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  const { checked, disabled, hint, radioGroup } = props;
  const id = useId();
  return (
    <div className="option">
      <input
        id={id}
        type={radioGroup === undefined ? 'checkbox' : 'radio'}
        name={radioGroup}
        checked={checked}
        disabled={disabled}
        aria-describedby={hint === undefined ? undefined : `${id}-hint`}
        onChange={(event) => props.onChange(event.target.checked)}
      />
      <label htmlFor={id}>{props.label}</label>
      {hint !== undefined && (
        <p className="field-hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}
