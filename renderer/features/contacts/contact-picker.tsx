/** The contacts, each with a checkbox. Those who can't be added say why. */
import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import {
  type ContactView,
  PEOPLE_PER_REQUEST_MAX,
  type PersonInGroup,
} from '../../../shared/ipc/people.ts';
import { BoundedList } from './bounded-list.tsx';
import { ContactSummary, SharedGroups } from './contact-row.tsx';
import { placeKeyOf, placeOf } from './use-contacts.ts';

export function ContactPicker(props: {
  readonly contacts: readonly ContactView[];
  readonly ticked: readonly PersonInGroup[];
  readonly onChange: (ticked: readonly PersonInGroup[]) => void;
  /** A further control at the end of a row. */
  readonly actionOf?: (contact: ContactView) => ReactNode;
}) {
  const { actionOf, contacts, onChange, ticked } = props;
  const keys = new Set(ticked.map(placeKeyOf));
  // Those who are ticked from the start come first. No row moves afterwards.
  const [initialKeys] = useState(keys);
  const rank = (contact: ContactView): number => Number(!isAmong(initialKeys, contact));

  function rowOf(contact: ContactView): ReactNode {
    const { adding, memberships } = contact;
    const isTicked = isAmong(keys, contact);
    const isAddable =
      (adding === 'possible' || adding === 'lost') && ticked.length < PEOPLE_PER_REQUEST_MAX;
    const toggle = (): void => {
      const own = new Set(memberships.map(placeKeyOf));
      const others = ticked.filter((place) => !own.has(placeKeyOf(place)));
      onChange(isTicked ? others : [...others, placeOf(contact)]);
    };
    return (
      <li key={placeKeyOf(contact)} className="contact">
        <label>
          <input
            type="checkbox"
            checked={isTicked}
            disabled={!isAddable && !isTicked}
            onChange={toggle}
          />
          <ContactSummary person={contact}>
            <SharedGroups contact={contact} />{' '}
            {adding !== 'possible' && adding !== 'member' && adding !== 'invited' && (
              <span className="field-hint contact-obstacle">{t.contacts.obstacles[adding]}</span>
            )}
          </ContactSummary>
        </label>
        {actionOf?.(contact)}
      </li>
    );
  }

  return (
    <BoundedList
      label={t.contacts.title}
      people={initialKeys.size === 0 ? contacts : contacts.toSorted((a, b) => rank(a) - rank(b))}
      rowOf={rowOf}
    />
  );
}

/** By any membership, because the group that reaches a contact best can change. */
export function isAmong(placeKeys: ReadonlySet<string>, { memberships }: ContactView): boolean {
  return memberships.some((place) => placeKeys.has(placeKeyOf(place)));
}
