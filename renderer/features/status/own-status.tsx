/** The status panel. Visible on every tab, or in touch mode only on “Under the hood”. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useMinute } from '../../hooks/use-today.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import {
  describeLead,
  describeLeaderChange,
  describeQuorum,
  describeWhy,
  ownAddresses,
  roleTextOf,
} from '../../store/role.ts';
import { isLearner, nameWithId } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { CopyAddressButton } from '../invite/copy-address-button.tsx';
import { OtherAddresses } from '../invite/other-addresses.tsx';
import { HealthBox } from '../people/health-box.tsx';
import { StatusRow } from './status-row.tsx';

export function OwnStatus({ health }: { readonly health: GroupHealth }) {
  const { state, status } = health;
  const { listens } = useCapabilities();
  const title = useId();
  const [address, ...otherAddresses] = listens ? ownAddresses(status) : [];
  return (
    <section className="own-status" aria-labelledby={title}>
      <div className="own-status-head">
        <h2 id={title}>{t.status.title}</h2>
        <bdi className="details-note">{nameWithId(status, status.id)}</bdi>
      </div>
      <p className="own-lead" data-state={state.kind}>
        <strong>{describeLead(health)}</strong> {describeWhy(health)}
      </p>
      <dl className="facts">
        <StatusRow name={t.protocolPanel.role}>{roleTextOf(health)}</StatusRow>
        <StatusRow name={t.protocolPanel.quorum}>{describeQuorum(state)}</StatusRow>
        {address !== undefined && (
          <StatusRow name={t.status.address}>
            <span className="own-address">{address}</span>
            <CopyAddressButton address={address} />
          </StatusRow>
        )}
      </dl>
      <OtherAddresses addresses={otherAddresses} />
      <News health={health} />
      {isLearner(status, status.key) && <p className="details-note">{t.browser.explained}</p>}
    </section>
  );
}

/** The last change of the leader, and below it what is happening now. */
function News({ health }: { readonly health: GroupHealth }) {
  const { state, status } = health;
  const change = useChat(({ conversation }) => conversation.leaderChange);
  const now = useMinute();
  if (state.kind === 'stopped') return <HealthBox health={health} />;
  return (
    <HealthBox health={health} note={state.isSlow ? t.status.slow : ''}>
      <p aria-live="polite">{describeLeaderChange(status, change, now) || t.status.explained}</p>
    </HealthBox>
  );
}
