/** Says that a link or a file did not open, until the user closes it or opens another. */
import { X } from 'lucide-react';
import { IconButton } from '../../renderer/ui/icon-button.tsx';
import { texts } from '../i18n/index.ts';
import { session, usePlaygroundState } from './page-session.ts';

export function DamageAlert() {
  const { damaged } = usePlaygroundState();
  if (damaged === null) return null;
  return (
    <div className="damage-alert" role="alert">
      <p>{texts.damaged[damaged]}</p>
      <IconButton label={texts.close} size={24} Icon={X} onClick={() => session.setDamaged(null)} />
    </div>
  );
}
