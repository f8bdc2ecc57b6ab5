/** Tells a user who had to wait for admission that they have joined. */
import { Check } from 'lucide-react';
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { ComposerHint } from '../composer/composer-hint.tsx';

/** Whether the selected group opened after the window had shown that no member answered. */
export function useHasWaited(): boolean {
  const selected = useChat((state) => state.app.selected);
  const isWaiting = useChat(({ phase }) => phase.kind === 'joining' && phase.notice !== null);
  const [waited, setWaited] = useState<string | null>(null);
  const now = isWaiting || waited === selected ? selected : null;
  if (now !== waited) setWaited(now);
  return now !== null;
}

/** Shown until the user types or dismisses it, or another member writes. */
export function WelcomeLine() {
  const [isClosed, setClosed] = useState(false);
  const [since] = useState(() => Date.now());
  const isAnswered = useChat(({ app }) => {
    const newest = selectedGroup(app)?.newest ?? null;
    return newest !== null && !newest.isSelf && newest.sentAt > since;
  });
  if (isAnswered && !isClosed) setClosed(true);
  useEffect(() => {
    const close = (): void => setClosed(true);
    document.addEventListener('input', close, { once: true });
    return () => document.removeEventListener('input', close);
  }, []);
  if (isClosed) return null;
  return (
    <ComposerHint Icon={Check} onClose={() => setClosed(true)}>
      {t.joining.welcome}
    </ComposerHint>
  );
}
