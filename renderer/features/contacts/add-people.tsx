/** The part of the invite dialog that invites contacts, without a link. */
import { useRef, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonInGroup } from '../../../shared/ipc/people.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ContactPicker, isAmong } from './contact-picker.tsx';
import { placeKeyOf, placeOf, useContacts } from './use-contacts.ts';

export function AddPeople() {
  const { addPeople } = useActions();
  const { isBusy, problem, run } = useCommand();
  const [ticked, setTicked] = useState<readonly PersonInGroup[]>([]);
  const root = useRef<HTMLDivElement>(null);
  const contacts = (useContacts(useChat(({ app }) => app.selected)) ?? []).filter(
    ({ adding }) => adding !== 'member' && adding !== 'invited',
  );
  if (contacts.length === 0) return null;
  const keys = new Set(ticked.map(placeKeyOf));
  const people = contacts.filter((contact) => isAmong(keys, contact)).map(placeOf);

  function add(): void {
    if (people.length === 0) return;
    // The button vanishes with the last contact.
    root.current?.closest('dialog')?.focus();
    void run(
      () => addPeople({ people }),
      () => setTicked([]),
    );
  }

  return (
    <div className="field add-people" ref={root}>
      <span className="field-label">{t.contacts.title}</span>
      <ContactPicker contacts={contacts} ticked={ticked} onChange={setTicked} />
      <FieldError message={problem} />
      <Button
        look={people.length === 0 ? 'plain' : 'primary'}
        aria-disabled={isBusy || people.length === 0}
        onClick={add}
      >
        {t.contacts.add(people.length)}
      </Button>
    </div>
  );
}
