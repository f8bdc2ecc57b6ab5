/** What header and composer show while new messages disappear. */
import { Timer } from 'lucide-react';
import { t } from '../../../shared/i18n/texts.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import './timer.css';

export function HeaderTimer() {
  const lifetime = useChat(({ status }) => status?.lifetime);
  if (lifetime === undefined) return null;
  return (
    <span className="header-timer" role="img" aria-label={t.timer.state(lifetime)}>
      <Timer size={14} aria-hidden />
      <span>{t.timer.time(lifetime)}</span>
    </span>
  );
}

export function ComposerTimer() {
  const { run } = useActions();
  const lifetime = useChat(({ status }) => status?.lifetime);
  if (lifetime === undefined) return null;
  return (
    <IconButton
      className="composer-timer"
      Icon={Timer}
      label={t.timer.state(lifetime)}
      onClick={() => run('disappear')}
    />
  );
}
