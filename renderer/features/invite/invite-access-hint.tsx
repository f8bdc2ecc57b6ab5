/** Tells the inviter what access the link gives. */
import { t } from '../../../shared/i18n/texts.ts';
import type { InviteView } from '../../../shared/model.ts';
import { needsAdminsYes } from '../../../shared/persons.ts';
import { useChat } from '../../store/store-context.tsx';

export function InviteAccessHint(props: {
  readonly invite: InviteView;
  /** The result of copying, announced before the sentence; null until there is one. */
  readonly outcome?: string | null;
}) {
  const { invite, outcome } = props;
  const needsAdmin = useChat(({ status }) => needsAdminsYes(status));
  const usual = invite.asks === true ? t.invite.trustAsking : t.invite.trust;
  return (
    <p className="field-hint" role={outcome === undefined ? undefined : 'status'}>
      {typeof outcome === 'string' && (
        <>
          <strong>{outcome}</strong>
          <br />
        </>
      )}
      {needsAdmin ? t.invite.trustAdmins : usual}
    </p>
  );
}
