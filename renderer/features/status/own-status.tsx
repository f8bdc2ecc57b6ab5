/** The status panel. Visible on every tab, or in touch mode only on “Under the hood”. */
import { useId } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { hasTypedIds } from '../../../shared/names.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { useCapabilities } from '../../hooks/use-capabilities.ts';
import { useMinute, useRoughNow } from '../../hooks/use-today.ts';
import type { GroupHealth } from '../../store/group-health.ts';
import {
  describeLead,
  describeLeaderChange,
  describeQuorum,
  describeWhy,
  ownAddresses,
  roleTextOf,
} from '../../store/role.ts';
import { authorName, isLearner, nameWithId } from '../../store/selectors.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { Button } from '../../ui/button.tsx';
import { CopyAddressButton } from '../invite/copy-address-button.tsx';
import { OtherAddresses } from '../invite/other-addresses.tsx';
import { HealthBox } from '../people/health-box.tsx';
import { StatusRow } from './status-row.tsx';
import { hasReachSetting, reachOf } from '../../store/reach.ts';

export function OwnStatus({ health }: { readonly health: GroupHealth }) {
  const { state, status } = health;
  const { listens } = useCapabilities();
  const title = useId();
  const now = useRoughNow();
  const [address, ...otherAddresses] = listens ? ownAddresses(status) : [];
  // Otherwise the id and the quorum are under the hood.
  const isTyped = hasTypedIds(status);
  return (
    <section className="own-status" aria-labelledby={title}>
      <div className="own-status-head">
        <h2 id={title}>{t.status.title}</h2>
        <bdi className="details-note">
          {isTyped ? nameWithId(status, status.id) : authorName(status, status.key)}
        </bdi>
      </div>
      <p className="own-lead" data-state={state.kind}>
        <strong>{describeLead(health)}</strong> {describeWhy(health, now)}
      </p>
      <dl className="facts">
        <StatusRow name={t.protocolPanel.role}>{roleTextOf(health)}</StatusRow>
        {isTyped && <StatusRow name={t.protocolPanel.quorum}>{describeQuorum(state)}</StatusRow>}
        {address !== undefined && (
          <StatusRow name={t.status.address}>
            <span className="own-address">{address}</span>
            <CopyAddressButton address={address} />
          </StatusRow>
        )}
        <ReachRow status={status} />
      </dl>
      <OtherAddresses addresses={otherAddresses} />
      <News health={health} />
      {isLearner(status, status.key) && <p className="details-note">{t.browser.explained}</p>}
    </section>
  );
}

function ReachRow({ status }: { readonly status: PeerStatus }) {
  const { openDialog } = useActions();
  if (!useChat(hasReachSetting)) return null;
  return (
    <StatusRow name={t.reach.works}>
      <Button look="link" title={t.reach.change} onClick={() => openDialog({ kind: 'reach' })}>
        {t.reach.short[reachOf(status)]}
      </Button>
    </StatusRow>
  );
}

/** The last change of the leader, and below it what neither the headline nor the composer says. */
function News({ health }: { readonly health: GroupHealth }) {
  const { state, status } = health;
  const change = useChat(({ conversation }) => conversation.leaderChange);
  const now = useMinute();
  if (state.kind === 'stopped') return <HealthBox health={health} />;
  const detail = health.detail === health.composerHint ? '' : health.detail;
  return (
    <HealthBox health={{ ...health, detail }} note={state.isSlow ? t.status.slow : ''}>
      <p aria-live="polite">
        {state.kind !== 'mailed' && describeLeaderChange(status, change, now)}
      </p>
    </HealthBox>
  );
}
