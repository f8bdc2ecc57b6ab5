/** Tells the inviter what access the link gives. */
import { t } from '../../../shared/i18n/texts.ts';
import { trustLineFor } from '../../text/invite-link.ts';
import { useOffersDescription } from './preview-offer.tsx';

export function TrustLine(props: {
  readonly link: string;
  /** The result of copying, announced in place of the sentence; null until there is one. */
  readonly outcome?: string | null;
}) {
  const { link, outcome } = props;
  const offersDescription = useOffersDescription(link);
  return (
    <p className="field-hint" role={outcome === undefined ? undefined : 'status'}>
      {outcome ?? (offersDescription ? t.mailbox.invite.trustWithoutPreview : trustLineFor(link))}
    </p>
  );
}
