/** What a browser shows while its join request goes by mail: the group, its people and its inviter, then what happens next. */
import { Check, LoaderCircle } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import type { InvitePeople } from '../../../shared/invites/people.ts';
import type { GroupCard } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/sanitize-line.ts';
import { GroupAvatar } from '../group-info/avatars.tsx';
import { InvitedPeople } from './invited-people.tsx';
import { NoteToSend } from './note-to-send.tsx';

export function PageWelcome(props: {
  readonly by: string;
  readonly group: GroupCard;
  readonly people: InvitePeople | undefined;
  readonly isPosted: boolean;
}) {
  const { by, group, isPosted, people } = props;
  const name = sanitizeLine(group.name);
  const words = t.mailbox.joining.inBrowser;
  return (
    <div className="page-welcome">
      <GroupAvatar group={group} size="huge" />
      <h2>
        <bdi>{name}</bdi>
      </h2>
      <InvitedPeople people={people} />
      {by !== '' && <p className="page-welcome-line">{words.invitedBy(by)}</p>}
      <div className="page-welcome-state" role="status">
        <h3>
          {isPosted ? (
            <Check size={18} aria-hidden />
          ) : (
            <LoaderCircle className="spinner" size={18} aria-hidden />
          )}
          {isPosted ? words.title : t.joining.title}
        </h3>
        <p>{isPosted ? words.next(by, people !== undefined) : words.posting}</p>
      </div>
      {isPosted && <NoteToSend by={by} words={words.tell(by)} text={words.toSend(name)} />}
    </div>
  );
}
