/** The contacts whose name matches the query in the group list. Each opens the chat of two. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions } from '../../store/store-context.tsx';
import { FieldError } from '../../ui/field-error.tsx';
import { ContactSummary, SharedGroups } from './contact-row.tsx';
import { isFoundBy, placeKeyOf, placeOf, useContacts } from './use-contacts.ts';

/** More would push the messages out of sight. */
const HITS_MAX = 12;

export function ContactHits(props: { readonly query: string; readonly onOpened: () => void }) {
  const { openDirectChat } = useActions();
  const { problem, run } = useCommand();
  const title = useId();
  const found = (useContacts(null) ?? []).filter((contact) => isFoundBy(props.query, contact));
  if (found.length === 0) return null;
  return (
    <section className="contact-hits">
      <h2 className="section-title" id={title}>
        {t.people.title}
      </h2>
      <FieldError message={problem} />
      <ul aria-labelledby={title}>
        {found.slice(0, HITS_MAX).map((contact) => (
          <li key={placeKeyOf(contact)}>
            <button
              type="button"
              className="group"
              onClick={() => void run(() => openDirectChat(placeOf(contact)), props.onOpened)}
            >
              <ContactSummary person={contact}>
                <SharedGroups contact={contact} />{' '}
                {contact.adding === 'lost' && (
                  <span className="field-hint contact-obstacle">{t.contacts.obstacles.lost}</span>
                )}
              </ContactSummary>
            </button>
          </li>
        ))}
      </ul>
      {found.length > HITS_MAX && (
        <p className="groups-note">{t.contacts.typeOn(found.length - HITS_MAX)}</p>
      )}
    </section>
  );
}
