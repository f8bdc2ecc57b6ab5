/** The setting for the site that invite links point to. It applies only on “Save”, since a half-typed URL may be valid too. */
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { parseSite } from '../../../shared/invites/site.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import './site-field.css';

export function SiteField() {
  const { chooseSettings } = useActions();
  const { site = '', ...others } = useChat(({ app }) => app.settings);
  const [typed, setTyped] = useState(site);
  const [isWrong, setWrong] = useState(false);

  function save(): void {
    const parsed = typed.trim() === '' ? '' : parseSite(typed);
    setWrong(parsed === null);
    if (parsed === null) return;
    setTyped(parsed);
    chooseSettings(parsed === '' ? others : { ...others, site: parsed });
  }

  return (
    <form
      className="site-field"
      onSubmit={(event) => {
        event.preventDefault();
        save();
      }}
    >
      <Field
        label={t.invite.site.label}
        hint={t.invite.site.hint}
        error={isWrong && t.invite.site.wrong}
        value={typed}
        onChange={setTyped}
      />
      {(typed !== site || isWrong) && <Button type="submit">{t.common.save}</Button>}
    </form>
  );
}
