/** The contacts on the start card: ticked, they are invited to the new group. Each also leads to the chat of two. */
import { MessageCircle } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PersonInGroup } from '../../../shared/ipc/people.ts';
import { useActions } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { ContactPicker } from './contact-picker.tsx';
import { placeOf, useContacts } from './use-contacts.ts';

export function StartPeople(props: {
  readonly ticked: readonly PersonInGroup[];
  readonly onChange: (ticked: readonly PersonInGroup[]) => void;
}) {
  const { openDirectChat } = useActions();
  const contacts = useContacts(null);
  if (contacts === null) return null;
  if (contacts.length === 0) return <p className="field-hint">{t.contacts.nobodyYet}</p>;
  return (
    <ContactPicker
      {...props}
      contacts={contacts}
      actionOf={(contact) => (
        <IconButton
          Icon={MessageCircle}
          label={t.direct.write(contact.name)}
          onClick={() => void openDirectChat({ ...placeOf(contact), name: contact.name })}
        />
      )}
    />
  );
}
