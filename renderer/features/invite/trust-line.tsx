/** Tells the inviter what access the link gives. */
import { t } from '../../../shared/i18n/texts.ts';
import { trustLineFor } from '../../text/invite-link.ts';
import { useOffersDescription } from './preview-offer.tsx';

export function TrustLine(props: {
  readonly link: string;
  /** The result of copying, announced before the sentence; null until there is one. */
  readonly outcome?: string | null;
}) {
  const { link, outcome } = props;
  const offersDescription = useOffersDescription(link);
  return (
    <p className="field-hint" role={outcome === undefined ? undefined : 'status'}>
      {typeof outcome === 'string' && (
        <>
          <strong>{outcome}</strong>
          <br />
        </>
      )}
      {offersDescription ? t.mailbox.invite.trustWithoutPreview : trustLineFor(link)}
    </p>
  );
}
