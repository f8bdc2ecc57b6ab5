/** The editor of the group's description. */
import { useEffect, useId, useRef, useState } from 'react';
import { DESCRIPTION_LENGTH_MAX } from '../../../shared/record/group-info-limits.ts';
import { t } from '../../../shared/i18n/texts.ts';
import type { GroupRef } from '../../../shared/ipc/contract.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { TextArea } from '../../ui/text-area.tsx';
import './dialogs.css';

/** The count of characters appears when this many are left. */
const COUNTER_THRESHOLD = 100;

/** Unsaved descriptions, so that closing the dialog loses none. */
const drafts = new Map<GroupRef, string>();

/** The group's unsaved description and its setter; undefined means none. */
export function useDescriptionDraft(group: GroupRef) {
  const [draft, setDraft] = useState(drafts.get(group));

  function change(text: string | undefined): void {
    setDraft(text);
    if (text === undefined) drafts.delete(group);
    else drafts.set(group, text);
  }

  return [draft, change] as const;
}

/** `onChange` gets undefined when the editing ends. */
export function DescriptionForm(props: {
  readonly text: string;
  readonly saved: string;
  readonly onChange: (text: string | undefined) => void;
}) {
  const { onChange, saved, text } = props;
  const { setGroupDescription } = useActions();
  const { problem, run } = useCommand();
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const remaining = DESCRIPTION_LENGTH_MAX - Array.from(text.trim()).length;
  useEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(field.current.value.length, field.current.value.length);
  }, []);

  const end = (): void => onChange(undefined);
  const save = () =>
    text.trim() === saved ? end() : run(() => setGroupDescription({ text }), end);

  return (
    <div className="field description-form">
      <label className="field-label" htmlFor={id}>
        {t.groupInfo.description}
      </label>
      <TextArea
        ref={field}
        id={id}
        className="field-input"
        dir="auto"
        rows={4}
        value={text}
        aria-invalid={remaining < 0 || undefined}
        aria-describedby={`${id}-hint`}
        onChange={({ target }) => onChange(target.value)}
      />
      <p className={remaining < 0 ? 'field-error' : 'field-hint'} id={`${id}-hint`}>
        {remaining <= COUNTER_THRESHOLD
          ? t.groupInfo.remaining(remaining)
          : t.groupInfo.descriptionHint}
      </p>
      <FieldError message={problem} />
      <div className="dialog-actions">
        <Button onClick={end}>{t.common.cancel}</Button>
        <Button look="primary" disabled={remaining < 0} onClick={() => void save()}>
          {t.common.save}
        </Button>
      </div>
    </div>
  );
}
