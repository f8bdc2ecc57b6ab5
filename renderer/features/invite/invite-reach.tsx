/** What the invite dialog shows while the internet can't reach this app yet. */
import type { InviteReach } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { ProgressLine } from '../../ui/progress-line.tsx';

/** Warns that joining over the internet does not work yet, or is blocked on this network. Disappears once it works. */
export function InternetUnreachableWarning({ isBlocked }: { readonly isBlocked: boolean }) {
  if (isBlocked) {
    return (
      <p className="dialog-note" role="status">
        {t.invite.reachability.blocked}
      </p>
    );
  }
  return <InviteInProgress reach="elsewhere" />;
}

/** Placeholder while the invite is being created. */
export function InviteInProgress({ reach }: { readonly reach: InviteReach | null }) {
  return (
    <ProgressLine words={reach === 'elsewhere' ? t.invite.reachability.seeking : t.invite.making} />
  );
}
