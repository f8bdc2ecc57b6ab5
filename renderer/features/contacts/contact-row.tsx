/** How a person of any of the user's groups is shown in a list. */
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { ContactView, PersonView } from '../../../shared/ipc/people.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { attachmentUrl } from '../../store/files/file-url.ts';
import { useLoadableUrl } from '../../store/files/loadable-url.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { useGroupNames } from './use-contacts.ts';
import './contacts.css';

export function ContactAvatar({ person }: { readonly person: PersonView }) {
  const { colour, group, name, picture } = person;
  const url = useLoadableUrl(
    picture === undefined ? null : attachmentUrl(group, picture, ['avatar']),
  );
  return <Avatar name={sanitizeLine(name)} colour={colour} size="large" picture={url} />;
}

/** The avatar, and beside it the name above `children`. */
export function ContactSummary(props: {
  readonly person: PersonView;
  readonly children: ReactNode;
}) {
  return (
    <>
      <ContactAvatar person={props.person} />
      <span className="contact-words">
        <bdi className="contact-name truncate">{sanitizeLine(props.person.name)}</bdi>{' '}
        {props.children}
      </span>
    </>
  );
}

/** The groups that the user shares with the contact, each with the contact's name there if it is another. */
export function SharedGroups({ contact }: { readonly contact: ContactView }) {
  const nameOf = useGroupNames();
  const places = contact.memberships.map(({ group }, index) => {
    const name = contact.names[index] ?? contact.name;
    const isOther = name !== contact.name;
    return { isOther, text: isOther ? t.contacts.as(nameOf(group), name) : nameOf(group) };
  });
  // The line may be cut off.
  const texts = places.toSorted((a, b) => Number(b.isOther) - Number(a.isOther));
  return (
    <span className="field-hint truncate">
      {[...new Set(texts.map(({ text }) => text))].join(', ')}
    </span>
  );
}
