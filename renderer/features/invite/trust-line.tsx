/** Tells the inviter what access the link gives. */
import { t } from '../../../shared/i18n/texts.ts';
import { useChat } from '../../store/store-context.tsx';
import { isMailLink } from '../../text/invite-link.ts';
import { previewKindOf } from './preview-offer.tsx';

export function TrustLine(props: {
  readonly link: string;
  /** The result of copying, announced before the sentence; null until there is one. */
  readonly outcome?: string | null;
}) {
  const { link, outcome } = props;
  const { trust, trustWithIntro, trustWithoutPreview } = t.mailbox.invite;
  const byMail = { intro: trustWithIntro, info: trust, empty: trustWithoutPreview }[
    useChat(previewKindOf)
  ];
  return (
    <p className="field-hint" role={outcome === undefined ? undefined : 'status'}>
      {typeof outcome === 'string' && (
        <>
          <strong>{outcome}</strong>
          <br />
        </>
      )}
      {isMailLink(link) ? byMail : t.invite.trust}
    </p>
  );
}
