/** Tells a browser member that the computer which serves the page is out of reach. */
import { WifiOff } from 'lucide-react';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { isPageCutOff } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { reachOf } from '../../text/reach.ts';

/** Longer than a reload or a wake-up takes to reconnect, milliseconds. */
const HOST_GONE_AFTER_MS = 3_000;

/** Whether this is a page from a member's computer, with no connection to it. */
export function useIsHostGone(): boolean {
  const isCutOff = useChat((chat) => chat.status !== null && isPageCutOff(chat));
  // A member's page server has the page at its root. The site has it in a folder, and needs no such computer.
  return isCutOff && location.pathname === '/';
}

export function HostGoneNotice({ isHidden }: { readonly isHidden: boolean }) {
  const isGone = useIsHostGone();
  // A hidden page closes its connections itself.
  const isVisible = useSyncExternalStore(subscribeVisibility, () => !document.hidden);
  return isGone && isVisible && !isHidden ? <DelayedNotice /> : null;
}

function subscribeVisibility(onChange: () => void): () => void {
  document.addEventListener('visibilitychange', onChange);
  return () => document.removeEventListener('visibilitychange', onChange);
}

/** A browser can't tell a computer that is off from one with a new address, so the text covers both. */
function DelayedNotice() {
  const [isDue, setDue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setDue(true), HOST_GONE_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isDue) return null;
  const { gone, goneAdvice, goneHint, goneLocal, goneMore } = t.phones;
  const { advice, hint, more } =
    reachOf([`${location.hostname}:80`]) === 'network'
      ? goneLocal
      : { advice: [goneAdvice], hint: goneHint, more: goneMore };
  return (
    <div className="notice host-gone" role="status">
      <WifiOff size={16} aria-hidden />
      <details>
        <summary>
          <span>{gone}</span> {hint} <u>{more}</u>
        </summary>
        {advice.map((words) => (
          <p key={words}>{words}</p>
        ))}
      </details>
    </div>
  );
}
