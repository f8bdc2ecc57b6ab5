/** Invite reachability: warnings about who cannot join, and the switch that allows joining over the internet. */
import { useState } from 'react';
import type { InviteReach } from '../../../shared/ipc/contract.ts';
import { t } from '../../../shared/i18n/texts.ts';
import { useCommand } from '../../hooks/use-command.ts';
import { useActions, useChat } from '../../store/store-context.tsx';
import { ToggleField } from '../../ui/toggle.tsx';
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

/** Switch for joining over the internet, with a note on what it reveals about this computer. */
export function InternetJoinToggle() {
  const { setNatTraversal } = useActions();
  const reachability = useChat((state) => state.status?.anywhere ?? 'off');
  const { isBusy, problem, run } = useCommand();
  const [asked, setAsked] = useState(false);

  function ask(isOn: boolean): void {
    setAsked(isOn);
    void run(() => setNatTraversal({ isOn }));
  }

  const state = isBusy ? '' : t.invite.reachability[reachability];
  return (
    <div>
      <ToggleField
        label={t.invite.anywhere}
        hint={t.invite.anywhereHint}
        checked={isBusy ? asked : reachability !== 'off'}
        disabled={isBusy}
        onChange={ask}
      />
      {state !== '' && (
        <p className="dialog-note" role="status">
          {state}
        </p>
      )}
      {problem !== null && <p role="alert">{problem}</p>}
    </div>
  );
}
