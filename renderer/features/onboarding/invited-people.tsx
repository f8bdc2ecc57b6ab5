/** Who is in the group according to its invite link: initials, and “Ada, Ben, Cleo and 9 others”. */
import { t } from '../../../shared/i18n/texts.ts';
import type { InvitePeople } from '../../../shared/invites/people.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { coloursOf } from '../../store/colours.ts';
import { Avatar } from '../../ui/avatar.tsx';
import './invited-people.css';

export function InvitedPeople({ people }: { readonly people: InvitePeople | undefined }) {
  if (people === undefined) return null;
  const names = people.names.map(sanitizeLine);
  const colours = coloursOf(names);
  return (
    <p className="invited-people">
      <span className="invited-faces">
        {names.map((name, at) => (
          // oxlint-disable-next-line react/no-array-index-key -- Two people may have one name.
          <Avatar key={at} name={name} colour={colours.get(name) ?? 0} size="medium" />
        ))}
      </span>
      {t.invitation.people(names, people.count - names.length)}
    </p>
  );
}
