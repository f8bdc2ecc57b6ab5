/** Tells somebody who had to wait that the group has let them in. */
import { Check } from 'lucide-react';
import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import { selectedGroup } from '../../store/selectors.ts';
import { useChat } from '../../store/store-context.tsx';
import { ComposerNote } from '../composer/composer-note.tsx';

/** Whether the group on screen has opened after this page showed that nobody answered. */
export function useHasWaited(): boolean {
  const selected = useChat((state) => state.app.selected);
  const isWaiting = useChat(({ phase }) => phase.kind === 'joining' && phase.notice !== null);
  const [waited, setWaited] = useState<string | null>(null);
  const now = isWaiting || waited === selected ? selected : null;
  if (now !== waited) setWaited(now);
  return now !== null;
}

/** It stays until its reader types something or closes it, or somebody else writes. */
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
    <ComposerNote Icon={Check} onClose={() => setClosed(true)}>
      {t.joining.welcome}
    </ComposerNote>
  );
}
