/** A dismissible note above the composer. */
import { type LucideIcon, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../shared/i18n/texts.ts';
import './composer-note.css';

export function ComposerNote(props: {
  readonly Icon: LucideIcon;
  readonly onClose: () => void;
  /** A button beside the text. */
  readonly action?: { readonly words: string; readonly run: () => void } | undefined;
  readonly children: ReactNode;
}) {
  const { action, Icon } = props;
  return (
    <div className="composer-note" role="status">
      <Icon size={16} aria-hidden />
      <p>{props.children}</p>
      {action !== undefined && (
        <button type="button" className="quiet-button composer-note-action" onClick={action.run}>
          {action.words}
        </button>
      )}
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
