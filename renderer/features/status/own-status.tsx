/** This peer's name, id, role and address, and the leader. Visible on every tab, or in touch mode only on “Under the hood”. */
import { t } from '../../../shared/i18n/texts.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import { statusQuorumOf } from '../../../shared/quorum-view.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import {
  describeLeader,
  describePeer,
  roleTextOf,
  describeTakeover,
  ownAddress,
} from '../../store/role.ts';
import { isLearner } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { StatusRow } from './status-row.tsx';

export function OwnStatus() {
  const status = useChat((state) => state.status);
  const { listens } = useCapabilities();
  if (status === null) return null;
  const address = listens ? ownAddress(status) : null;
  const takeover = describeTakeover(status);
  const { connected, isQuorum, voters } = statusQuorumOf(status);
  const lacksQuorum = !isQuorum && !status.established && !status.diverged && voters.length > 0;
  return (
    <section className="own-status" aria-label={t.status.title}>
      <dl className="facts">
        <StatusRow name={t.status.you}>
          <bdi>{describePeer(status, status.id)}</bdi>
        </StatusRow>
        <StatusRow name={t.protocolPanel.role}>{roleTextOf(status)}</StatusRow>
        <StatusRow name={t.protocolPanel.leader}>
          <bdi>{describeLeader(status)}</bdi>
        </StatusRow>
        {address !== null && (
          <StatusRow name={t.status.address}>
            <span className="own-address">{address}</span>
          </StatusRow>
        )}
      </dl>
      {isLearner(status, status.key) && <p className="details-note">{t.browser.explained}</p>}
      {lacksQuorum && hasTypedIds(status) && (
        <p className="details-note">{t.protocolPanel.noQuorum(connected.length, voters.length)}</p>
      )}
      {takeover !== '' && <p className="details-note">{takeover}</p>}
    </section>
  );
}
