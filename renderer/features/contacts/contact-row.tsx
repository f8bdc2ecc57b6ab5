/** How a person of any of the user's groups is shown in a list. */
import type { ReactNode } from 'react';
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

export function SharedGroups({ contact }: { readonly contact: ContactView }) {
  const nameOf = useGroupNames();
  const names = new Set(contact.memberships.map(({ group }) => nameOf(group)));
  return <span className="field-hint truncate">{[...names].join(', ')}</span>;
}
