/** Says that nothing can be sent, because the computer that serves this browser peer, or every mailbox relay, is unreachable. */
import { WifiOff } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import type { PeerStatus } from '../../../shared/status/peer.ts';
import { isAlone, isDisconnectedBrowser } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { addressScopeOf } from '../../text/address-scope.ts';
import { NoticeBanner } from '../../ui/banner.tsx';
import { useDelayedValue } from '../../hooks/use-delayed-value.ts';
import { useIsVisible } from '../../hooks/use-is-visible.ts';
import { useListener } from '../../hooks/use-listener.ts';

/** Delays the notice, so that it does not flash during a reload or a wake-up; milliseconds. */
const SHOWN_AFTER_MS = 3_000;

/** Whether this is a browser peer that was served by a member's computer and has no connection to it. */
export function useIsServingPeerGone(): boolean {
  return useChat(
    (chat) =>
      chat.app.capabilities.relays === 'none' &&
      chat.status !== null &&
      isDisconnectedBrowser(chat),
  );
}

/** Whether this peer reaches neither a member nor a relay of the group's mailbox. */
export function useIsOffline(): boolean {
  const hasLostNetwork = useHasLostNetwork();
  return useChat(({ status }) => {
    if (status === null || !isAlone(status)) return false;
    const relays = status.mailbox?.relays ?? [];
    return (
      relays.length > 0 && (hasLostNetwork || relays.every(({ state }) => state === 'unreachable'))
    );
  });
}

/** The status as it will be once the relays' sockets have timed out. Until then it would promise mail to a device that is offline. */
export function withoutRelays(status: PeerStatus): PeerStatus {
  const { mailbox } = status;
  if (mailbox === undefined) return status;
  const relays = mailbox.relays.map(({ url }) => ({ url, state: 'unreachable' }) as const);
  return { ...status, mailbox: { ...mailbox, relays } };
}

export function ConnectionNotice() {
  const isHostGone = useIsServingPeerGone();
  const hasNoConnection = useIsOffline();
  // Show no notice in a hidden tab, because it closes its connections on purpose.
  const isVisible = useIsVisible();
  const isCutOff = isVisible && (isHostGone || hasNoConnection);
  if (!useDelayedValue(isCutOff, (next) => (next ? SHOWN_AFTER_MS : 0), false)) return null;
  return (
    <NoticeBanner
      kind="no-connection"
      Icon={WifiOff}
      className="notice-news host-gone"
      role="status"
    >
      {isHostGone ? <HostGone /> : <p>{t.health.noConnection}</p>}
    </NoticeBanner>
  );
}

/**
 * Whether the system has reported the loss of its network, which a socket notices only after a timeout. It follows the events and not
 * `navigator.onLine`, which is also false where relays on this computer work.
 */
function useHasLostNetwork(): boolean {
  const [isLost, setLost] = useState(false);
  useListener(window, 'offline', () => setLost(true));
  useListener(window, 'online', () => setLost(false));
  return isLost;
}

/** A browser can't tell a computer that is off from one with a new address, so the text covers both. */
function HostGone() {
  const { gone, goneAdvice, goneHint, goneLocal, goneMore } = t.phones;
  const { advice, hint, more } =
    addressScopeOf([`${location.hostname}:80`]) === 'network'
      ? goneLocal
      : { advice: [goneAdvice], hint: goneHint, more: goneMore };
  return (
    <details>
      <summary>
        <span>{gone}</span> {hint} <u>{more}</u>
      </summary>
      {advice.map((words) => (
        <p key={words}>{words}</p>
      ))}
    </details>
  );
}
