/** A confirmation dialog: its content, why the action has failed, if it has, and the buttons to cancel and to confirm. */
import type { ReactNode } from 'react';
import { t } from '../../shared/i18n/texts.ts';
import type { Result } from '../../shared/util/result.ts';
import { useCommand } from '../hooks/use-command.ts';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';

export function ConfirmDialog(props: {
  readonly title: string;
  /** The text of the confirming button. */
  readonly label: string;
  readonly cancelLabel?: string;
  /** The confirming button is red, and does not get the initial focus. */
  readonly isDestructive?: boolean;
  /** If it returns a promise, the dialog stays open until that has succeeded. */
  readonly onConfirm: () => Promise<Result<unknown, { readonly message: string }>> | void;
  /** Defaults to `onClose`. */
  readonly onCancel?: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const { cancelLabel = t.common.cancel, isDestructive = false, onClose } = props;
  const { isBusy, problem, run } = useCommand();
  function confirm(): void {
    if (isBusy) return;
    const request = props.onConfirm();
    if (request === undefined) onClose();
    else void run(() => request, onClose);
  }
  return (
    <Dialog title={props.title} onClose={onClose}>
      {props.children}
      {problem !== null && <p role="alert">{problem}</p>}
      <div className="dialog-actions">
        <Button onClick={props.onCancel ?? onClose}>{cancelLabel}</Button>
        <Button look={isDestructive ? 'alarm' : 'primary'} aria-disabled={isBusy} onClick={confirm}>
          {props.label}
        </Button>
      </div>
    </Dialog>
  );
}
