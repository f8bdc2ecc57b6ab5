/** Who is in the group according to its invite link: initials, and “Ada, Ben, Cleo and 9 others”. */
import { t } from '../../../shared/i18n/texts.ts';
import type { InvitePeople } from '../../../shared/invites/people.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { initialsOf } from '../../text/initials.ts';
import '../../ui/avatar.css';
import './invited-people.css';

export function InvitedPeople({ people }: { readonly people: InvitePeople | undefined }) {
  if (people === undefined) return null;
  const names = people.names.map(sanitizeLine);
  return (
    <p className="invited-people">
      <span className="invited-faces" aria-hidden>
        {names.map((name, at) => (
          // oxlint-disable-next-line react/no-array-index-key -- Two people may have one name.
          <span key={at} className="avatar" data-size="medium">
            {initialsOf(name, 1)}
          </span>
        ))}
      </span>
      {t.invitation.people(names, people.count - names.length)}
    </p>
  );
}
