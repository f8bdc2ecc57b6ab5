/** The contacts whose name matches the query in the group list. Each opens the chat of two. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions } from '../../store/store-context.tsx';
import { ContactSummary, SharedGroups } from './contact-row.tsx';
import { isFoundBy, placeKeyOf, placeOf, useContacts } from './use-contacts.ts';

/** More would push the messages out of sight. */
const HITS_MAX = 12;

export function ContactHits(props: { readonly query: string; readonly onOpened: () => void }) {
  const { openDirectChat } = useActions();
  const title = useId();
  const found = (useContacts(null) ?? []).filter((contact) => isFoundBy(props.query, contact));
  if (found.length === 0) return null;
  return (
    <section className="contact-hits">
      <h2 className="section-title" id={title}>
        {t.people.title}
      </h2>
      <ul aria-labelledby={title}>
        {found.slice(0, HITS_MAX).map((contact) => (
          <li key={placeKeyOf(contact)}>
            <button
              type="button"
              className="group"
              onClick={() => {
                void openDirectChat({ ...placeOf(contact), name: contact.name });
                props.onOpened();
              }}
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
