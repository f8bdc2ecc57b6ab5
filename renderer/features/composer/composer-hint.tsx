/** A dismissible note: a banner, or a remark on the draft above the composer. */
import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../ui/button.tsx';
import { DismissButton } from '../../ui/icon-button.tsx';
import './composer-hint.css';

export function ComposerHint(props: {
  readonly Icon: LucideIcon;
  readonly onClose: () => void;
  /** A button beside the text. */
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
  readonly children: ReactNode;
}) {
  const { action, Icon } = props;
  return (
    <div className="composer-hint" role="status">
      <Icon size={16} aria-hidden />
      <p>{props.children}</p>
      {action !== undefined && (
        <Button look="quiet" className="composer-hint-action" onClick={action.run}>
          {action.label}
        </Button>
      )}
      <DismissButton onClick={props.onClose} />
    </div>
  );
}
