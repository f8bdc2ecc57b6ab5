/** Tells the inviter what access the link gives. */
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { isMailLink } from '../../text/invite-link.ts';
import { previewKindOf } from './preview-prompt.tsx';
import type { InviteWithLink } from './use-invites.ts';
import type { ChatState } from '../../store/chat-state.ts';
import { personKeyOf } from '../../../shared/persons.ts';

/** Whether the first guest joined with this invite. If so, it was made while the founder was alone, and previews the founder's intro. */
function hasAdmittedFirstGuest({ status }: ChatState, { key, maker }: InviteWithLink): boolean {
  const guests = (status?.members ?? []).filter((member) => personKeyOf(member) !== maker);
  const [first] = guests.toSorted((a, b) => (a.admittedAt ?? 0) - (b.admittedAt ?? 0));
  return first?.invitedWith === key;
}

export function InviteAccessHint(props: {
  readonly invite: InviteWithLink;
  /** The result of copying, announced before the sentence; null until there is one. */
  readonly outcome?: string | null;
}) {
  const { invite, outcome } = props;
  const { trust, trustWithIntro, trustWithoutPreview } = t.mailbox.invite;
  const kind = useChat((state) =>
    hasAdmittedFirstGuest(state, invite) ? 'intro' : previewKindOf(state),
  );
  const byMail = { intro: trustWithIntro, info: trust, empty: trustWithoutPreview }[kind];
  return (
    <p className="field-hint" role={outcome === undefined ? undefined : 'status'}>
      {typeof outcome === 'string' && (
        <>
          <strong>{outcome}</strong>
          <br />
        </>
      )}
      {isMailLink(invite.link) ? byMail : t.invite.trust}
    </p>
  );
}
