/** A dismissible note above the composer. */
import { type LucideIcon, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import './composer-note.css';

export function ComposerNote(props: {
  readonly Icon: LucideIcon;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { Icon } = props;
  return (
    <div className="composer-note" role="status">
      <Icon size={16} aria-hidden />
      <p>{props.children}</p>
      <button
        type="button"
        className="icon-button"
        aria-label={t.header.dismiss}
        title={t.header.dismiss}
        onClick={props.onClose}
      >
        <X size={16} aria-hidden />
      </button>
    </div>
  );
}
