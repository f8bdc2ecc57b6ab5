/** The start card's heading in a browser that an invite link has opened. The user sees it right after the site's invitation page. */
import { t } from '../../../shared/i18n/texts.ts';
import type { InviteLinkInfo } from '../../../shared/ipc/contract.ts';
import { sanitizeLine } from '../../../shared/util/sanitize-line.ts';
import { preferredColourOf } from '../../store/colours.ts';
import { Avatar } from '../../ui/avatar.tsx';
import { RichSentence } from '../../ui/rich-sentence.tsx';

export function InvitedHead({ invite }: { readonly invite: InviteLinkInfo }) {
  const name = sanitizeLine(invite.groupName);
  const by = sanitizeLine(invite.inviterName);
  return (
    <header className="start-head start-invited">
      <Avatar name={name} colour={preferredColourOf(invite.groupId)} size="huge" isGroup />
      <h1>
        <RichSentence of={t.invitation.invitesTo(by, <bdi>{name}</bdi>)} />
      </h1>
    </header>
  );
}
