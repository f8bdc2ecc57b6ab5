/** A list of people that renders a page of them at a time, with a filter field once it is long. */
import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { moveFocusByArrow } from '../../ui/arrow-focus.ts';
import { Button } from '../../ui/button.tsx';
import { isFoundBy } from './use-contacts.ts';
import './contacts.css';

/** The shortest list that gets a filter field. */
const FILTERED_MIN = 7;
const PAGE_LENGTH = 40;

export function BoundedList<Person extends { readonly name: string }>(props: {
  readonly label: string;
  readonly people: readonly Person[];
  /** Renders an `<li>` with a key. */
  readonly rowOf: (person: Person) => ReactNode;
}) {
  const { label, people, rowOf } = props;
  const [query, setQuery] = useState('');
  const [limit, setLimit] = useState(PAGE_LENGTH);
  const isLong = people.length >= FILTERED_MIN;
  const found =
    isLong && query !== '' ? people.filter((person) => isFoundBy(query, person)) : people;
  return (
    <div
      className="contacts"
      role="group"
      aria-label={label}
      onKeyDown={(event) => moveFocusByArrow(event, 'input:enabled, .list-button')}
    >
      {isLong && (
        <input
          className="field-input"
          type="search"
          aria-label={t.people.search}
          placeholder={t.people.search}
          autoComplete="off"
          spellCheck={false}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
          onKeyDown={(event) => {
            // Enter would submit the form around the list, and Escape would close its dialog.
            if (event.key === 'Enter') event.preventDefault();
            if (event.key !== 'Escape' || query === '') return;
            event.preventDefault();
            setQuery('');
          }}
        />
      )}
      <div className="contacts-scroller" data-long={isLong}>
        <ul>{found.slice(0, limit).map(rowOf)}</ul>
        <p className="field-hint" role="status">
          {found.length === 0 && t.people.nobody}
        </p>
        {found.length > limit && (
          <Button look="quiet" onClick={() => setLimit(limit + PAGE_LENGTH)}>
            {t.contacts.more(found.length - limit)}
          </Button>
        )}
      </div>
    </div>
  );
}
